"""What packages above this one hear of it, and answer for it."""

from govern.hooks import Signal

dues_links: Signal[[], dict[str, str]] = Signal()
"""Asks for further pages about dues, each as label, href and icon."""
