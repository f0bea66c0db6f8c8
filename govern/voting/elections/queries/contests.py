"""A contest with its options, its conditions and its lot."""

from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass, field, replace
from functools import cached_property
from json import loads
from typing import Any

from sqlalchemy import Row, or_, select

from govern.extensions import db
from govern.kernel.errors import NotFoundError
from govern.people.accounts.models import Appointment
from govern.people.accounts.queries.validity import valid_on
from govern.people.bodies.queries import get_body_by_id, get_seat, list_seats
from govern.people.bodies.rules import BodyKind
from govern.people.members.models import Member
from govern.services.cluster.queries import today_here
from govern.voting.bylaws.rules.terms import Terms
from govern.voting.elections.models import Contest, ContestOffice, ContestOption, ContestReserve
from govern.voting.elections.queries.limits import list_limits
from govern.voting.elections.rules.ballots import ballots_file_head
from govern.voting.elections.rules.contests import ContestDraft, OptionDraft, Standing
from govern.voting.elections.rules.freezing import (
    Conditions,
    Frozen,
    Particulars,
    first_conditions,
    freeze,
    paper_of,
    tighten_limits,
)
from govern.voting.elections.rules.seats import count_seats_to_add
from govern.voting.votes.models import Motion, Vote
from govern.voting.votes.queries.lists import in_state
from govern.voting.votes.rules.ballots import BallotPaper
from govern.voting.votes.rules.lifecycle import VoteState


@dataclass(frozen=True)
class ContestDetail:
    """A contest with its options, and its reserved seats by college code.

    ``office_id`` is the one seat that it fills, if it names one. Three fields are filled only before it opens:
    ``barred`` says by option id why a candidate could not stand today, and ``conditions`` and ``particulars`` are those
    that opening would freeze today (see ``with_conditions``).
    """

    contest: Contest
    options: Sequence[ContestOption]
    reserved: dict[str, int]
    electorate: str
    counting: str
    office_id: int | None = None
    particulars: Particulars = field(default_factory=dict)
    barred: Mapping[int, str] = field(default_factory=dict)
    conditions: Conditions = field(default_factory=dict)
    # Totals that take the place of those that were typed in the room.
    corrected: Mapping[str, Any] | None = None

    def with_conditions(self, terms: Terms) -> ContestDetail:
        """Return the contest with the conditions it would open under: its by-law's, or those left by a ballot."""
        if self.contest.frozen:
            return self
        if self.contest.follows:
            conditions = tighten_limits(loads(self.contest.follows), self.list_limits())
        else:
            conditions = first_conditions(self.draft, terms, self.list_limits())
        return replace(self, conditions=conditions, particulars=list_particulars(self))

    def list_limits(self) -> list[dict[str, Any]]:
        """Return how many more seats each organisation with candidates may win today."""
        running = [option for option in self.eligible if option.standing in {Standing.NOMINATED, Standing.ACCEPTED}]
        return list_limits(self.contest, self.office_id, running)

    @property
    def withdrawn(self) -> list[str]:
        """The names of those who withdrew while the vote was open."""
        return [option.label for option in self.options if option.standing is Standing.WITHDRAWN]

    @property
    def declined(self) -> list[ContestOption]:
        return [option for option in self.options if option.declined_at]

    def head(self, title: str = "") -> dict[str, object]:
        """Return everything in the vote's ballots file except the ballots themselves."""
        counted = self.corrected or loads(self.contest.counted or "{}")
        return ballots_file_head(self.frozen, title, loads(self.contest.tie_order), self.withdrawn, counted)

    @property
    def draft(self) -> ContestDraft:
        """What is entered, all nominations included."""
        return self._draft(self.options)

    @cached_property
    def frozen(self) -> Frozen:
        """What was frozen at opening; before, what would be frozen now."""
        if self.contest.frozen:
            stored: Frozen = loads(self.contest.frozen)
            return stored
        return freeze(self._draft(self.standing), self.counting, self.conditions, self.particulars)

    @property
    def standing(self) -> list[ContestOption]:
        """The options that are on the ballot: eligible, accepted and not withdrawn."""
        return [option for option in self.eligible if option.standing is Standing.ACCEPTED]

    @property
    def eligible(self) -> list[ContestOption]:
        """The options that the by-law does not bar, whatever their answer to the nomination."""
        return [option for option in self.options if not option.barred and option.id not in self.barred]

    @property
    def paper(self) -> BallotPaper:
        return paper_of(self.frozen)

    @property
    def ballot_options(self) -> list[dict[str, Any]]:
        """The frozen options in the order in which the ballot shows them, without those who withdrew."""
        options = self.frozen["options"]
        # The order is drawn at opening; until then it is the one in which they were entered.
        if order := loads(self.contest.shown_order):
            by_number = {option["number"]: option for option in options}
            options = [by_number[number] for number in order]
        withdrawn = self.withdrawn
        return [option for option in options if option["label"] not in withdrawn]

    @property
    def tie_order(self) -> list[str]:
        """The names in the order of the lot: the first wins a tie. Empty before opening."""
        labels = {option["number"]: option["label"] for option in self.frozen["options"]}
        return [labels[number] for number in loads(self.contest.tie_order)]

    def _draft(self, options: Sequence[ContestOption]) -> ContestDraft:
        """Return the stored contest, with only these options, in the form that the rules take."""
        contest = self.contest
        return ContestDraft(
            asked=contest.asked,
            method=contest.method,
            options=[_draft_option(option) for option in options],
            seats=contest.seats,
            most=contest.most,
            top=contest.top,
            order=contest.order_rule,
            electorate=self.electorate,
            reserved=self.reserved,
            budget_minor=contest.budget_minor,
            body_id=contest.body_id,
            public_input=contest.public_input,
            office_id=self.office_id,
        )


def _draft_option(option: ContestOption) -> OptionDraft:
    return OptionDraft(
        label=option.label,
        detail=option.detail,
        sponsor=option.sponsor,
        college=option.college,
        cost_minor=option.cost_minor,
        user_id=option.user_id,
        email=option.email,
    )


def get_contest(vote_id: int) -> ContestDetail:
    """Return the contest of a vote with its options in the order in which they were entered, or raise NotFoundError."""
    statement = (
        select(Contest, Vote.electorate, Vote.counting, ContestReserve.college, ContestReserve.seats, ContestOption)
        .add_columns(ContestOffice.seat_id)
        .join(Vote, Vote.id == Contest.vote_id)
        .outerjoin(ContestOffice, ContestOffice.vote_id == Contest.vote_id)
        .outerjoin(ContestReserve, ContestReserve.vote_id == Contest.vote_id)
        .outerjoin(ContestOption, ContestOption.vote_id == Contest.vote_id)
        .where(Contest.vote_id == vote_id)
        .order_by(ContestOption.id, ContestReserve.college)
    )
    rows = db.session.execute(statement).all()
    if not rows:
        raise NotFoundError
    # One statement reads it all, so each option comes once for every college with reserved seats.
    reserved = {row.college: row.seats for row in rows if row.college is not None}
    options = {row.ContestOption.id: row.ContestOption for row in rows if row.ContestOption is not None}
    first = rows[0]
    return ContestDetail(
        contest=first.Contest,
        options=list(options.values()),
        reserved=reserved,
        electorate=first.electorate,
        counting=first.counting,
        office_id=first.seat_id,
    )


def list_option_names(vote_ids: Collection[int]) -> dict[int, list[str]]:
    """Return, by vote id, the names of the options that have not declined and are not barred."""
    statement = select(ContestOption.vote_id, ContestOption.label).where(
        ContestOption.vote_id.in_(vote_ids), ContestOption.standing != Standing.DECLINED, ContestOption.barred == ""
    )
    found: dict[int, list[str]] = {}
    for vote_id, label in db.session.execute(statement.order_by(ContestOption.id)):
        found.setdefault(vote_id, []).append(label)
    return found


def asks_the_same(asked: ContestDetail, earlier_id: int) -> bool:
    """Return whether an earlier vote was opened with the same options, seats and method, whatever its conditions."""
    earlier = db.session.get(Contest, earlier_id)
    if earlier is None or not earlier.frozen:
        return False
    if get_contest(earlier_id).office_id != asked.office_id:
        return False
    # The format only says whether there are conditions and particulars.
    ignored = {"format": "", "conditions": {}, "particulars": {}}
    return {**asked.frozen, **ignored} == {**loads(earlier.frozen), **ignored}


def list_particulars(detail: ContestDetail) -> Particulars:
    """Return the names of body and office, and the organisations that the candidates act for, as they are today."""
    body_id = detail.contest.body_id
    labels = {option.user_id: option.label for option in detail.standing if option.user_id}
    statement = (
        select(Appointment.user_id, Member.name)
        .join(Member, Member.id == Appointment.member_id)
        .where(Appointment.user_id.in_(labels), valid_on(today_here()))
        .distinct()
    )
    organisations: dict[str, list[str]] = {}
    if labels:
        for user_id, name in db.session.execute(statement):
            organisations.setdefault(labels[user_id], []).append(name)
    body = get_body_by_id(body_id).name if body_id else ""
    office = get_seat(detail.office_id).label if detail.office_id else ""
    particulars: dict[str, Any] = {
        "body": body,
        "office": office.removeprefix(f"{body}: "),
        "organisations": {label: "; ".join(sorted(names)) for label, names in organisations.items()},
    }
    if missing := count_missing_seats(detail):
        particulars["new_seats"] = missing
    return particulars


def count_missing_seats(detail: ContestDetail) -> int:
    """Return how many seats the election would add to its body as that is today."""
    body_id = detail.contest.body_id
    if body_id is None or detail.office_id is not None or get_body_by_id(body_id).kind is BodyKind.ASSEMBLY:
        return 0
    return count_seats_to_add(detail.contest.seats, [seat.facts for seat in list_seats(body_id)])


def list_undecided(body_id: int) -> Sequence[Row[int, str]]:
    """Return (vote id, title) of the elections to a body that have opened and whose result is not declared yet."""
    statement = (
        select(Vote.id, Motion.title)
        .join(Motion, Motion.id == Vote.motion_id)
        .join(Contest, Contest.vote_id == Vote.id)
        .where(Contest.body_id == body_id, or_(in_state(VoteState.OPEN), in_state(VoteState.CLOSED)))
    )
    return db.session.execute(statement.order_by(Vote.id)).all()


def find_further(vote: Vote) -> Vote | None:
    """Return the run-off or repeat that was prepared after this ballot, or None."""
    statement = select(Vote).join(Contest, Contest.vote_id == Vote.id).where(Contest.follows != "")
    return db.session.scalar(statement.where(Vote.follows_id == vote.id).order_by(Vote.id).limit(1))


def lot_of(contest: Contest) -> dict[str, Any]:
    """Return the lot as it was published: its inputs, and the two orders as numbers of options."""
    return {
        "public_input": contest.public_input,
        "seed": contest.seed,
        "roll_hash": contest.roll_hash,
        "tie_order": loads(contest.tie_order),
        "shown_order": loads(contest.shown_order),
    }


def list_options(vote_id: int) -> Sequence[ContestOption]:
    """Return the options of a vote in the order in which they were entered."""
    statement = select(ContestOption).where(ContestOption.vote_id == vote_id).order_by(ContestOption.id)
    return db.session.scalars(statement).all()
