"""Tools for the real corosync-qnetd and its recordings."""
