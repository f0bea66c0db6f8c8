"""Govern: the record in which a cluster of member organisations governs itself.

This file imports nothing, so that rules and engines load without Flask or a database.
"""

__version__ = "0.7.0"
