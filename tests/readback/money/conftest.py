"""The clock that the stories of members move."""

from tests.finance.conftest import go_to

__all__ = ["go_to"]
