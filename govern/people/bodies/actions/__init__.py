"""Changes to bodies and their seats."""
