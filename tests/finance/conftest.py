"""The fixtures that several tests of dues share."""

from tests.support.dues import cluster, needs_pdf

__all__ = ["cluster", "needs_pdf"]
