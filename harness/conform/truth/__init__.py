"""Recordings of real clusters, and their comparison with the simulator."""
