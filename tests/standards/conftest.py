"""The standard and its members, which the tests of commitments and evidence share."""

from tests.support.commitments import world

__all__ = ["world"]
