"""What packages above this one hear of it, and answer for it."""

from govern.hooks import Signal
from govern.kernel.actor import Actor
from govern.people.bodies.models import Body

body_added: Signal[[Actor, Body], object] = Signal()
"""A new body is stored."""
