"""Records whether real corosync accepts many variants of corosync.conf, for comparison with votesim."""
