"""The core and the simulated cluster."""
