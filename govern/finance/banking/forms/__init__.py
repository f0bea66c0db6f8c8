"""Shapes of what is typed on the pages of the bank."""
