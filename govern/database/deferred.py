"""Work that waits for the end of its transaction, so that it sees the outcome of all steps and is stored with them."""

from collections.abc import Callable, Hashable

from sqlalchemy import event
from sqlalchemy.orm import Session, SessionTransaction

from govern.extensions import db

CALLS = "deferred calls"
"""The key in ``Session.info`` of the waiting calls: a dict that serves as an ordered set."""


def before_commit(function: Callable[..., None], *arguments: Hashable) -> None:
    """Make this call once when the transaction commits, however often it is asked for.

    A rollback forgets the call. One to a savepoint does not, so the function must look what there is to do.
    """
    calls = db.session.info.setdefault(CALLS, {})
    calls[function, arguments] = None


def watch_commits() -> None:
    """Have every session make its deferred calls."""
    for name, listener in (("before_commit", _make_calls), ("after_transaction_end", _forget_calls)):
        if not event.contains(db.session.session_factory, name, listener):
            event.listen(db.session.session_factory, name, listener)


def _make_calls(session: Session) -> None:
    if session.in_nested_transaction():
        return
    for function, arguments in session.info.pop(CALLS, {}):
        session.flush()
        function(*arguments)


def _forget_calls(session: Session, transaction: SessionTransaction) -> None:
    if transaction.parent is None:
        session.info.pop(CALLS, None)
