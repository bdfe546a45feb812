"""The scenario language, corosync.conf, and the tools for authors."""
