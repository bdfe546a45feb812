"""Recordings and scenario libraries of earlier releases."""
