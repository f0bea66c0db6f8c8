"""The page that calls a meeting."""

import pytest

from tests.support.assembly import AGENDA, Assembly
from tests.support.pages import text_in

pytestmark = pytest.mark.ci


def test_it_shows_the_words_for_which_the_caller_vouches(app, at_d):
    hall = Assembly(app)
    hall.prepare(3, "Saturdays", "The office opens at nine.")
    shown = text_in(hall.staff.get(f"{hall.page}/call"), "confirm")
    for words in (*AGENDA, "Discharge of the board", "Saturdays", "The office opens at nine."):
        assert words in shown
