"""Generators of committed sources and documentation."""
