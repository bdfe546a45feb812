"""Pacemaker and CIBs."""
