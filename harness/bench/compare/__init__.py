"""Compares two revisions of votesim."""
