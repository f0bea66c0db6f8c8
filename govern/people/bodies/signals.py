"""What packages above this one hear of it, and answer for it."""

from govern.hooks import Signal
from govern.kernel.actor import Actor
from govern.people.bodies.models import Body

body_added: Signal[[Actor, Body], object] = Signal()
"""A new body is stored."""
body_renamed: Signal[[Body, str], None] = Signal()
"""A body has a new name; the old one is given."""
