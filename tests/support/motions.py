"""Motions on their way through pages and discussion to a decision."""

from dataclasses import replace
from datetime import date

import lxml.html

from govern.extensions import db
from govern.kernel.actor import Actor, Capacity, Role
from govern.people.interests import actions as interests
from govern.people.interests.rules import Counterparty, InterestDraft
from govern.voting.bylaws.rules.terms import Terms
from govern.voting.discussion.actions import amendments
from govern.voting.discussion.queries.forum import get_forum
from govern.voting.votes.actions.declaring import declare
from govern.voting.votes.actions.preparing import announce_vote
from tests.support import factories
from tests.support import votes as story
from tests.support.reviews import send_letters

CHAIR = Terms(annulling="chair")


def decide(house, *subjects, code="budget", **given):
    """An adopted motion that a chair may annul."""
    profile = story.adopt(house, story.simple(), code=code, terms=CHAIR)
    vote = story.open_now(house, story.prepare(house, profile, subjects=list(subjects), **given))
    story.cast_all(house, vote, story.YES)
    with story.after_closing(vote):
        decision = declare(house.staff, vote)
        send_letters()
        return decision


def attached(house):
    """The same house after a request, which ends the session its rows belonged to."""
    for rows in (house.members, house.delegates):
        rows.update({code: db.session.merge(row) for code, row in rows.items()})
    house.staff_user, house.assembly = db.session.merge(house.staff_user), db.session.merge(house.assembly)
    return house


def fields_of(page):
    form = next(form for form in lxml.html.fromstring(page.text).forms if form.get("id") == "rule-form")
    return {name: value for name, value in form.form_values() if name != "csrf_token"}


TEXT = "The assembly decides this:\n\n1. The register is checked every year by the board.\n2. It begins in May."


def announced(house, text=TEXT, **terms):
    """A forum whose vote has notice."""
    profile = story.adopt(house, story.simple(), terms=replace(Terms(), **terms))
    vote = story.prepare(house, profile, text=text)
    announce_vote(house.staff, vote)
    return get_forum(vote.id)


def speaker(house, code):
    return replace(house.delegate(code), name=f"Delegate {code}", label=f"Member {code}")


def liaison():
    department = factories.department()
    person = factories.user("Rui Mendes")
    roles = frozenset({Role.LIAISON})
    return Actor(
        person.id,
        person.name,
        Capacity.LIAISON,
        label=department.name,
        roles=roles,
        department_id=department.id,
        capacity_key=f"liaison:{department.id}",
    )


def propose(house, forum, new, *, code="M01", key="/1"):
    return amendments.propose_amendment(
        speaker(house, code), forum, clause_key=key, new_text=new, reason="It reads better"
    )


YEAR = "1. The register is checked every year by the board."


def tie(house, who, kind, **given):
    values = {"counterparty": Counterparty.SUBJECT, "name": "", "since": date(2026, 1, 1)}
    interests.declare(house.delegate(who), InterestDraft(kind, **values | given), member_id=house.members[who].id)


def sign_in(app, house, who):
    attached(house)
    if who == "staff":
        return app.test_client().as_user(house.staff_user, "staff")
    return app.test_client().as_user(house.delegates[who], f"member:{house.members[who].id}")


def opened(house, **terms):
    profile = story.adopt(house, story.simple(), terms=replace(Terms(), **terms))
    return story.open_now(house, story.prepare(house, profile))
