"""Signals and slots belong to one application."""

import pytest
from flask import Flask

from govern.hooks import KeyedSlot, Signal, Slot

pytestmark = pytest.mark.ci


def test_receivers_run_in_the_order_of_connecting_and_in_their_application_alone():
    signal, one, other = Signal(), Flask("one"), Flask("other")
    signal.connect(one, str.upper, len)
    signal.connect(one, str.title)
    with one.app_context():
        assert signal.send("vote") == ["VOTE", 4, "Vote"]
    with other.app_context():
        assert signal.send("vote") == []


def test_a_slot_takes_one_answer():
    slot, app = Slot(), Flask("one")
    with app.app_context():
        assert slot.find() is None
        slot.fill(app, "first")
        with pytest.raises(RuntimeError, match="two answers"):
            slot.fill(app, "second")
        assert slot.get() == "first"


def test_a_copy_of_the_extensions_does_not_learn_later_answers():
    slot, app = KeyedSlot(), Flask("one")
    slot.fill(app, {"a": 1})
    before = dict(app.extensions)
    slot.fill(app, {"b": 2})
    with app.app_context():
        assert slot.all() == {"a": 1, "b": 2}
        app.extensions = before
        assert slot.all() == {"a": 1}
