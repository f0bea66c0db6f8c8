"""The two ways in which a package reaches those above it: a ``Signal`` calls all of them, a ``Slot`` holds who answers.

A package declares its own in ``signals.py``; others connect to them or fill them in ``wiring.register(app)``. What they
hand in belongs to that application, so sending and asking need an application context.
"""

from collections.abc import Callable, Mapping
from typing import Any

from flask import Flask, current_app

EXTENSION = "govern_hooks"


def _hooks(app: Flask) -> Mapping[object, Any]:
    hooks: Mapping[object, Any] = app.extensions.get(EXTENSION, {})
    return hooks


def _store(app: Flask, hook: object, value: object) -> None:
    # Replaced, never changed in place: a copy of app.extensions stays what it was.
    app.extensions[EXTENSION] = {**_hooks(app), hook: value}


class Signal[**P, T]:
    """Calls its receivers in the order in which they were connected, in the sender's transaction."""

    def connect(self, app: Flask, *receivers: Callable[P, T]) -> None:
        _store(app, self, (*_hooks(app).get(self, ()), *receivers))

    def receivers(self) -> tuple[Callable[P, T], ...]:
        return tuple(_hooks(current_app).get(self, ()))

    def send(self, *args: P.args, **kwargs: P.kwargs) -> list[T]:
        """Return what each receiver returned; one that raises stops those after it, and the sender."""
        return [receiver(*args, **kwargs) for receiver in self.receivers()]


class Slot[T]:
    """Holds the one answer to a question."""

    def fill(self, app: Flask, answer: T) -> None:
        if self in _hooks(app):
            raise RuntimeError(f"two answers for one slot: {answer!r}")
        _store(app, self, answer)

    def get(self) -> T:
        """Return the answer of a package that cannot be left out."""
        answer: T = _hooks(current_app)[self]
        return answer

    def find(self) -> T | None:
        return _hooks(current_app).get(self)


class KeyedSlot[K, T]:
    """Holds one answer for each key, in the order in which they were given."""

    def fill(self, app: Flask, answers: Mapping[K, T]) -> None:
        given = _hooks(app).get(self, {})
        if twice := given.keys() & answers.keys():
            raise RuntimeError(f"two answers for {twice}")
        _store(app, self, {**given, **answers})

    def all(self) -> Mapping[K, T]:
        answers: Mapping[K, T] = _hooks(current_app).get(self, {})
        return answers

    def get(self, key: K) -> T:
        return self.all()[key]

    def find(self, key: K) -> T | None:
        return self.all().get(key)
