"""Mutation testing: of the built-in core, and of corosync's executable."""
