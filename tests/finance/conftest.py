"""The cluster that several tests of dues share."""

from tests.finance.test_dues import cluster

__all__ = ["cluster"]
