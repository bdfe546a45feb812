"""Inputs of the tests, and the tools that record them."""
