"""A test client that checks every page it gets, so that no test has to remember to."""

import re
import sys
from collections import Counter
from contextlib import contextmanager
from datetime import timedelta
from functools import cache
from secrets import token_hex
from unittest.mock import patch

import html5lib
import lxml.html
import pytest
from flask import g
from flask.testing import FlaskClient
from sqlalchemy import event, select
from sqlalchemy.exc import DatabaseError

from govern import database
from govern.database import engines
from govern.extensions import db
from govern.kernel import clock
from govern.overview.queries.todo import list_pending
from govern.people.accounts.keys import token_hash
from govern.people.accounts.models import SignInSession, User
from govern.people.accounts.routes.session import ONLY
from govern.web.navigation import list_filled

PAGE_STATEMENTS = 25
PER_PREPARED_VOTE = 35
"""The page that confirms decisions runs all the checks of an opening for each prepared vote that they settle.
It checks the seats of each written election too. The page beside the minutes works out an applicant's competitors."""
COUNTED = re.compile(r"\s*(SELECT|INSERT|UPDATE|DELETE|WITH)", re.IGNORECASE)


def _asks_for_todo():
    frame = sys._getframe()
    while frame is not None and frame.f_code not in {list_pending.__code__, list_filled.__code__}:
        frame = frame.f_back
    return frame is not None


@contextmanager
def counted_statements(*, with_todo=False):
    """Collect the SELECT, INSERT, UPDATE and DELETE statements sent inside the block.

    Those for the to-do list and the menu are left out: any page may have to ask, and test_todo.py holds their number.
    """
    seen = []

    def note(_connection, _cursor, statement, *_rest):
        if COUNTED.match(statement) and (with_todo or not _asks_for_todo()):
            seen.append(statement)

    event.listen(db.engine, "before_cursor_execute", note)
    try:
        yield seen
    finally:
        event.remove(db.engine, "before_cursor_execute", note)


@contextmanager
def refused_by_database(match, kind=DatabaseError):
    """The database itself refuses what is done inside, in words that ``match``; Govern's errors never repeat them."""
    said, hide = [], engines.hide_text

    def note(error):
        said.append(str(error))
        hide(error)

    with patch.object(engines, "hide_text", note), pytest.raises(kind):
        yield
    assert re.search(match, said[0]), said


class CheckedClient(FlaskClient):
    """Checks HTML, title and heading, ids, forms, and the number of statements of every page."""

    statements = ()

    def open(self, *args, **kwargs):
        # The request must see the database as a browser would: nothing half-written by the test itself.
        db.session.commit()
        db.session.remove()
        for name in list(g):  # the test's application context outlives the request, what a request keeps there must not
            g.pop(name)
        with counted_statements() as seen:
            response = super().open(*args, **kwargs)
        self.statements = seen
        database.set_mode(database.WRITE)
        db.session.remove()
        if response.mimetype == "text/html" and response.status_code in {200, 422}:
            check_html(response.text, fragment="HX-Request" in (kwargs.get("headers") or {}))
            if kwargs.get("method", "GET") == "GET":
                most = PAGE_STATEMENTS + PER_PREPARED_VOTE * response.text.count("data-checks-vote")
                assert len(seen) <= most, "\n".join(f"{at}. {each}" for at, each in enumerate(seen, 1))
        return response

    def as_user(self, user, capacity_key=""):
        """Sign in as ``user`` in the capacity ``capacity_key`` ("member:3", "staff", "liaison:1", "seat:2")."""
        token = token_hex(16)
        now = clock.now()
        user_id = (
            user
            if isinstance(user, int)
            else db.session.scalar(select(User.id).where(User.email == user))
            if isinstance(user, str)
            else user.id
        )
        db.session.add(
            SignInSession(
                token_hash=token_hash(token),
                user_id=user_id,
                hat_key=capacity_key,
                created_at=now,
                expires_at=now + timedelta(days=3650),
                method="test",
            )
        )
        db.session.commit()
        with self.session_transaction() as session:
            session["_user_id"] = token
            session["_fresh"] = True
        return self

    def in_one_role(self):
        """Keep the session to its role, as a ballot's link does, but for every page. For tests of a role by itself."""
        with self.session_transaction() as session:
            session[ONLY] = [""]
        return self


def check_html(text, *, fragment=False):
    """Valid HTML5, one h1 that the title starts with, unique ids, forms that say where they go and carry a token."""
    check_shape(shape_of(text), fragment=fragment)
    tree = lxml.html.fromstring(f"<body>{text}" if fragment else text)
    double = [name for name, times in Counter(tree.xpath("//@id")).items() if times > 1]
    assert not double, f"duplicate ids: {double}"
    for form in tree.iter("form"):
        assert form.get("action"), "a form without action"
        if (form.get("method") or "get").lower() == "post":
            names = {e.get("name") for e in form.iter("input")}
            assert "csrf_token" in names, f"a form without csrf_token: {form.get('action')}"
    if fragment:
        assert "<html" not in text
        return
    headings = ["".join(h.itertext()).strip() for h in tree.iter("h1")]
    assert len(headings) == 1, f"one h1 wanted: {headings}"
    title = "".join(next(tree.iter("title")).itertext())
    heading = " ".join(headings[0].split())
    assert heading in " ".join(title.split()), f"title {title!r} does not name {heading!r}"


TEXTS = re.compile(r'>[^<]+|="[^"]*')
REFERENCES = re.compile(r"&[^;]{,9};?")
REPEATED = re.compile(r"(<(tr|li|option)\b.*?</\2>)\1+", re.DOTALL)


def shape_of(text):
    """The tags of a page without words and repeated rows: what decides whether it is valid."""
    bare = TEXTS.sub(lambda found: found[0][: 1 + (found[0][0] == "=")] + "".join(REFERENCES.findall(found[0])), text)
    return REPEATED.sub(r"\1", bare)


@cache
def check_shape(shape, *, fragment):
    """Parse it as browsers do. That takes longer than making the page, and the tests' pages have few shapes."""
    parser = html5lib.HTMLParser(strict=False)
    if fragment:
        # As htmx does, read a row as part of the table that it goes into.
        parser.parseFragment(shape, container="tbody" if shape.lstrip().startswith("<tr") else "div")
    else:
        parser.parse(shape)
    wrong = [
        (code, place) for place, code, _ in parser.errors if not (fragment and code.startswith("expected-doctype"))
    ]
    assert not wrong, f"invalid HTML: {wrong[:3]}"
