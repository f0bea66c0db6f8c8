"""Online votes in the small cluster, through its pages and the worker, on a clock that a test moves."""

import re
from dataclasses import replace
from datetime import date, time

from sqlalchemy import update

from govern import database
from govern.areas import PERIODIC
from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import SYSTEM
from govern.people.accounts.models import User
from govern.people.bodies.models import Body
from govern.voting.bylaws.actions.versions import store_version
from govern.voting.bylaws.rules.terms import Terms
from govern.voting.votes.queries.votes import get_vote
from tests.support.competition import ticked_for
from tests.support.decided import rule_draft
from tests.support.small_cluster import ZONE
from tests.support.votes import simple

TITLE = "A stand at the fair"
TEXT = "The cluster rents a stand for 15,000 pesos."


def instant(day, hour=10):
    """A time on this day of December 2026, in the cluster's zone."""
    return clock.at_local(date(2026, 12, day), time(hour), ZONE)


def on(day, hour=10):
    return clock.frozen_at(instant(day, hour))


def read_english():
    db.session.execute(update(User).values(locale="en"))
    db.session.commit()


def work():
    """Do a round of the worker, without sending anything."""
    db.session.commit()
    database.set_mode(database.WRITE)
    for step in PERIODIC:
        step()
        db.session.commit()


def adopt_rule(cluster, **terms):
    """Give the assembly a rule with a quorum of half, and return its code."""
    rule = simple(quorum=[{"count": "heads", "share": "1/2"}])
    draft = rule_draft(db.session.get(Body, cluster.assembly_id), "own", rule)
    store_version(SYSTEM, replace(draft, terms=Terms(**terms)))
    db.session.commit()
    return draft.code


def press(person, address, **fields):
    answer = person.client().post(address, data=fields)
    assert answer.status_code == 303, answer.text
    return answer


def key_in(answer):
    return int(re.search(r"/(\d+)", answer.location)[1])


def draft_vote(cluster, rule, **fields):
    return key_in(press(cluster.secretary, "/votes/new", title=TITLE, text=TEXT, profile=rule, **fields))


def open_until(cluster, vote_id, last_day):
    press(cluster.secretary, f"/votes/{vote_id}/open", **ticked_for(vote_id), closes_on=f"2026-12-{last_day:02}")
    return vote_id


def extend_until(cluster, vote_id, last_day):
    press(cluster.secretary, f"/votes/{vote_id}/extension", closes_on=f"2026-12-{last_day:02}", reason="Few replies")


def vote_yes(people, vote_id):
    for person in people:
        client = person.client(f"member:{person.member_id}")
        assert client.post(f"/votes/{vote_id}/ballots", data={"choice": "yes"}).status_code == 303


def closing_of(vote_id):
    db.session.rollback()
    return get_vote(vote_id).closes_at
