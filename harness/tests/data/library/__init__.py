"""Programs that test libvotesim-services and libvotesim-time."""
