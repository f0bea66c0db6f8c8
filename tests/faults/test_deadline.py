"""Two hundred people cast, change and close around the deadline, at a real server on either engine."""

import json
import random
import re
import threading
import time
from collections import Counter
from contextlib import suppress
from datetime import timedelta
from urllib.parse import urlsplit

import pytest
from sqlalchemy import select

from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import Role
from govern.kernel.errors import GovernError
from govern.voting.votes.actions.declaring import declare
from govern.voting.votes.models import Ballot, Decision, Elector, Vote
from govern.voting.votes.queries.counting import count_bytes
from tests.faults.room import cast, members, open_one, read, run, send, serve, sign_in
from tests.support import factories
from tests.support.ports import free_port

MEMBERS = 100
SECONDS_OPEN = 15
CHOICES = ("yes", "no", "abstain")
pytestmark = [pytest.mark.usefixtures("true_clock"), pytest.mark.postgresql_in_all]


class Race:
    """What every client saw: (member, role, choice, sent at, acknowledged) by the one clock of this machine."""

    def __init__(self, address, vote_id, closes_at):
        self.address, self.vote_id, self.closes_at = address, vote_id, closes_at
        self.seen, self.declared = [], []

    def person(self, member, role, pair):
        """Casts, and changes what was cast, until once too late."""
        dice = random.Random(f"{member} {role}")  # noqa: S311 - which ballot is cast is no secret
        time.sleep(dice.random())
        sent = clock.now()
        while sent < self.closes_at:
            choice, sent = dice.choice(CHOICES), clock.now()
            self.seen.append((member, role, choice, sent, cast(self.address, self.vote_id, pair, choice)))
            time.sleep(dice.random() / 5)

    def officer(self, pair):
        """Tries all the time to have the result declared, once after the deadline."""
        sent = clock.now()
        while sent < self.closes_at:
            sent = clock.now()
            with suppress(OSError):
                self.declare(pair)
            time.sleep(0.05)

    def declare(self, pair):
        # Before the deadline the page has no result, and so no mark of one.
        page = read(self.address, f"/votes/{self.vote_id}/certification", pair)
        seen = re.findall(r'name="seen" value="(\w+)"', page)
        sent = clock.now()
        answer = send(self.address, f"/votes/{self.vote_id}/declare", pair, seen="".join(seen))
        self.declared.append((sent, clock.now(), answer.status))

    def run(self, people, officers):
        """Everybody at once; returns when all have come to an end."""
        # Behind two hundred ballots on a slow machine, no officer might be answered before the deadline.
        self.declare(officers[0])
        threads = [threading.Thread(target=self.person, args=person) for person in people]
        threads += [threading.Thread(target=self.officer, args=(pair,)) for pair in officers]
        for thread in threads:
            thread.start()
        for thread in threads:
            thread.join()


@pytest.fixture
def race(app, database_url, tmp_path):
    """Delegate and alternate of every member and two of the secretariat, after the race."""
    found = members(MEMBERS)
    people = [
        (member.id, role, sign_in(app, factories.delegate(member, role=role)))
        for member in found
        for role in (Role.DELEGATE, Role.ALTERNATE)
    ]
    officers = [sign_in(app, factories.staff()) for _ in range(2)]
    db.session.commit()
    db.session.remove()
    port = free_port()
    server = serve(tmp_path, port, GOVERN_DATABASE_URL=database_url, GOVERN_SECRET_KEY=app.config["SECRET_KEY"])
    address = urlsplit(f"http://127.0.0.1:{port}")
    try:
        send(address, "/votes/1/declare", officers[0])  # the first answer takes a server longest
        vote = open_one(clock.now() + timedelta(seconds=SECONDS_OPEN))
        made = Race(address, vote.id, vote.closes_at)
        db.session.commit()
        db.session.remove()
        made.run(people, officers)
    finally:
        server.terminate()
        server.wait(60)
    return made


def test_the_deadline_holds_and_the_recount_agrees(race, database_url, tmp_path):
    late = [line for line in race.seen if line[3] >= race.closes_at]
    assert late, "nobody came too late"
    assert not [line for line in late if line[4]], "taken after the deadline"
    early = [line for line in race.declared if line[1] < race.closes_at]
    assert early, "nobody tried to declare before the deadline"
    assert all(status >= 400 for _sent, _answered, status in early)

    acknowledged = {}
    for member, _role, choice, _sent, taken in race.seen:
        if taken:
            acknowledged.setdefault(member, set()).add(choice)
    rows = db.session.execute(select(Elector.member_id, Ballot).join(Ballot, Ballot.elector_id == Elector.id)).all()
    stored = {member: ballot.choice.value for member, ballot in rows}
    assert len(rows) == len(stored), "two ballots of one member"
    assert len(acknowledged) > MEMBERS / 2, "hardly anybody was heard"
    assert acknowledged.keys() <= stored.keys(), "an acknowledged ballot is missing"
    assert all(ballot.cast_at < race.closes_at for _member, ballot in rows)
    sent = {(member, choice) for member, _role, choice, _sent, _taken in race.seen}
    assert set(stored.items()) <= sent

    vote = db.session.get_one(Vote, race.vote_id)
    with suppress(GovernError):  # one of the officers may have been quick enough
        declare(factories.actor_of(factories.staff()), vote)
    db.session.commit()
    (decision,) = db.session.scalars(select(Decision)).all()
    file = tmp_path / "count.json"
    file.write_bytes(count_bytes(vote))
    counted = run(tmp_path, "count", str(file), "--method", "motion", "--json")
    assert counted.returncode == 0, counted.stderr
    result = json.loads(counted.stdout)
    assert result == json.loads(decision.result)
    tally = Counter(stored.values())
    (criterion,) = result["criteria"]
    assert {name: int(criterion[name]) for name in CHOICES} == {name: tally[name] for name in CHOICES}
    db.session.remove()
    bundle = tmp_path / "decision.zip"
    exported = run(tmp_path, "export", "--decision", decision.number, str(bundle), GOVERN_DATABASE_URL=database_url)
    assert exported.returncode == 0, exported.stderr
    verified = run(tmp_path, "verify", str(bundle))
    assert verified.returncode == 0, verified.stderr
