"""The viewer prepares papers for joining."""

from govern.services.viewer.rules.renderer import Joined, Renderer

__all__ = ["Joined", "Renderer"]
