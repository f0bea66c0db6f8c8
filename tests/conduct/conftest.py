"""The cluster that the tests of cases share."""

from tests.support.cases import cluster

__all__ = ["cluster"]
