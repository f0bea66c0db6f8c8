"""Doors of what is being made: seen by who asked for it, tried on their own in tests/services/test_files.py."""

NOBODY_ELSE = {"secretariat"}
TABLE = {
    "files.show": ("may_read_export", NOBODY_ELSE),
    "files.cancel": ("may_read_export", NOBODY_ELSE),
    "files.download": ("may_read_export", NOBODY_ELSE),
}
