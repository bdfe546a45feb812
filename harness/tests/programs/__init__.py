"""Real programs on virtual nodes."""
