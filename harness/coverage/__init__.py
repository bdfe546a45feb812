"""Line and branch coverage: `make coverage`."""
