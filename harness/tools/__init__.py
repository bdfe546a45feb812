"""Generators of committed files, and checks of the project that are not tests."""
