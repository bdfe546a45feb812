"""Random search, shrinking and campaigns."""
