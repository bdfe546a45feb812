"""Compares the simulator with real daemons."""
