"""A board whose seats are filled by real elections."""

from datetime import timedelta

from govern.kernel.actor import Capacity, Role
from govern.people.accounts.queries.people import list_acting_holders
from govern.people.bodies.rules import BodyKind
from govern.services.cluster.queries import today_here
from govern.voting.bylaws.rules.terms import Terms
from govern.voting.elections.actions.nominations import answer_nomination
from govern.voting.elections.actions.preparing import prepare_contest
from govern.voting.elections.queries.contests import list_options
from govern.voting.elections.rules.contests import ContestDraft, Method, OptionDraft, OptionKind, Standing
from govern.voting.votes.actions.declaring import declare
from govern.voting.votes.actions.motions import draft_motion
from tests.support import contests, factories
from tests.support import votes as story

CODES = ("M01", "M02", "M03", "M04", "M05")
DAY = timedelta(days=1)


class Board:
    """Five members elect a board with terms of two years. Ada and Abe act for M01, Bo for M02, Cy for M03."""

    def __init__(self):
        self.house = story.found(members=CODES, weights=False)
        self.staff = self.house.staff
        self.body = factories.body("BOARD", "Board", BodyKind.BOARD)
        self.body.term_months = 24
        labels = ("Chair", "Vice chair", "Treasurer", "Seat 4", "Seat 5")
        self.seats = {
            label: factories.seat(
                self.body, position, label, is_chair=label == "Chair", is_office=position in {2, 3}
            ).id
            for position, label in enumerate(labels, 1)
        }
        self.people = {}
        for name, code in {"Ada": "M01", "Abe": "M01", "Bo": "M02", "Cy": "M03"}.items():
            self.people[name] = factories.user(name)
            member_id = self.house.members[code].id
            factories.appointment(self.people[name], Capacity.MEMBER, Role.ALTERNATE, member_id=member_id)
        self.rule = story.adopt(self.house, story.simple(), terms=Terms(purpose="election", majority="valid"))

    def sit(self, name, seat, *, days_left):
        appointment = factories.appointment(self.people[name], Capacity.SEAT, Role.SEAT, seat_id=self.seats[seat])
        appointment.term_to = None if days_left is None else today_here() + days_left * DAY
        return appointment

    def prepare(self, office, *candidates, seats=1):
        options = [
            OptionDraft(each, user_id=self.people[each].id) if isinstance(each, str) else each for each in candidates
        ]
        office_id = self.seats[office] if office else None
        draft = ContestDraft(
            OptionKind.PERSONS, Method.APPROVAL, options, seats=seats, body_id=self.body.id, office_id=office_id
        )
        motion = draft_motion(self.staff, title=f"Election of {office}", text="We elect.", mover="", subjects=[])
        vote = prepare_contest(self.staff, motion, self.rule, draft)
        for option in list_options(vote.id):
            answer_nomination(self.staff, option, Standing.ACCEPTED)
        return vote

    def open(self, vote):
        return story.open_now(self.house, vote, days=1 / 24)

    def decide(self, vote, *ballots):
        """Cast the ballots, each with its names between spaces, and declare the result."""
        for code, names in zip(CODES, ballots, strict=False):
            contests.mark(self.house, vote, code, *names.split())
        with story.after_closing(vote):
            return declare(self.staff, vote)

    def elect(self, office, winner, loser):
        vote = self.open(self.prepare(office, winner, loser))
        name = getattr(winner, "label", winner)
        return self.decide(vote, name, name, name, getattr(loser, "label", loser))

    def holders(self, days=0):
        labels = {seat: label for label, seat in self.seats.items()}
        return sorted(
            (labels[appointment.seat_id], user.name)
            for appointment, user in list_acting_holders(labels, today_here() + days * DAY)
        )
