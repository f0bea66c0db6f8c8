"""Reads of people, of what they may act as, and of how they sign in."""
