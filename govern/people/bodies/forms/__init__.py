"""Shapes of what is typed about bodies and seats."""
