"""Real corosync daemons, in virtual and in real time."""
