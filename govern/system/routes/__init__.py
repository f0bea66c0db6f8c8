"""The page System, and those of the recovery key and of findings."""

from govern.system.routes import copies, findings, keys, overview
