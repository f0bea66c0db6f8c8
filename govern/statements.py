"""Where features written for 0.3.0 import these names from. Govern itself uses ``govern.database.statements``."""

from govern.database.statements import build_once, fetch_rows

__all__ = ["build_once", "fetch_rows"]
