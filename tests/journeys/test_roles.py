"""One person with a board seat and two members votes three times, from three mails in two tabs."""

import email
import email.policy
import re
from datetime import timedelta

from govern import database
from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import SYSTEM, Capacity, Role
from govern.people.accounts.models import Appointment, User
from govern.people.bodies.models import Body, Seat
from govern.people.members.models import Member
from govern.voting.bylaws.actions.versions import ProfileDraft, store_version
from govern.voting.votes.actions.motions import draft_motion
from govern.voting.votes.actions.opening import open_vote
from govern.voting.votes.actions.preparing import prepare_vote
from govern.voting.votes.models import Ballot, Elector
from tests.support import factories
from tests.support.votes import simple

TITLES = ("A hall for Sorriso", "A hall for the other", "A hall for the board")


def open_votes(house):
    """Three votes, one of them of the board; (address of the person, names of those it votes for, keys)."""
    with house.app.app_context():
        database.set_mode(database.WRITE)
        bodies = {
            kind: db.session.scalars(db.select(Body).where(Body.kind == kind)).one() for kind in ("assembly", "board")
        }
        person = db.session.scalars(db.select(User).where(User.name == "Miguel Sarmento")).one()
        posts = db.session.scalars(
            db.select(Appointment).where(Appointment.user_id == person.id, Appointment.ended_at.is_(None))
        ).all()
        own = next(db.session.get(Member, post.member_id) for post in posts if post.member_id)
        seat = next(db.session.get(Seat, post.seat_id) for post in posts if post.seat_id)
        other = db.session.scalars(db.select(Member).where(Member.code == "M12")).one()
        factories.appointment(person, Capacity.MEMBER, Role.DELEGATE, member_id=other.id)
        keys = []
        for number, title in enumerate(TITLES):
            profile = store_version(
                SYSTEM,
                ProfileDraft(
                    code=f"hall-{number}",
                    name="Halls",
                    source="Statutes",
                    body=bodies["board" if number == 2 else "assembly"],
                    counting="heads",
                    rule=simple(),
                    opening_days=14,
                    review_days=15,
                    in_force_from=clock.today("Europe/Lisbon"),
                ),
            )
            motion = draft_motion(SYSTEM, title=title, text="We rent it.", mover="Board", subjects=[])
            vote = prepare_vote(SYSTEM, motion, profile)
            open_vote(SYSTEM, vote, closes_at=clock.now() + timedelta(days=14))
            keys.append(vote.id)
        found = person.email, (own.name, other.name, seat.label), keys
        db.session.commit()
        return found


def links_of(mails, address, whom):
    """The ballot link of each vote's mail that is for this one of those the person votes for."""
    found = []
    for title, name in zip(TITLES, whom, strict=True):
        for text in mails:
            mail = email.message_from_string(text, policy=email.policy.default)
            body = mail.get_body(("plain",)).get_content()
            if (
                address in mail["To"]
                and mail["Subject"].endswith(title)
                and f"You are voting on behalf of: {name}" in body
            ):
                found.append(re.search(r"/ballot-link/\S+", body).group(0))
    return found


def test_three_mails_two_tabs_three_ballots(house, visitor):
    address, whom, votes = open_votes(house)
    first, second, third = links_of(house.mails(), address, whom)
    one = visitor()
    two = type(one)(one.context.browser, house.address)
    two.context.close()
    two.context, two.page = one.context, one.context.new_page()
    for tab, link in ((one, first), (two, second)):
        tab.page.goto(house.address + link)
        tab.press("Open your ballot")
        tab.page.get_by_role("radio", name="For").first.check()
    two.press("Submit vote")
    two.page.goto(house.address + third)
    two.press("Open your ballot")
    two.page.get_by_role("radio", name="Against").check()
    two.press("Submit vote")
    one.press("Submit vote")  # opened first, sent last: it still counts for the member it was opened for
    with house.app.app_context():
        cast = (
            db.select(Elector.label, Ballot.choice)
            .join(Ballot)
            .where(Ballot.vote_id.in_(votes))
            .order_by(Ballot.vote_id)
        )
        assert [(name, choice.value) for name, choice in db.session.execute(cast)] == [
            (whom[0], "yes"),
            (whom[1], "yes"),
            (whom[2], "no"),
        ]
