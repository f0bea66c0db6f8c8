"""Reads of the register of members."""
