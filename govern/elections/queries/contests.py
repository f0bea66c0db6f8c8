"""Votes between options: what they ask, where the reader stands, what is on its ballot."""

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, field
from functools import cached_property
from json import loads
from typing import Any

from sqlalchemy import Row, select

from govern.accounts.queries import User
from govern.accounts.queries.leaving import list_acting
from govern.bylaws.queries import RuleProfile, terms_of
from govern.bylaws.queries.roll import members_on
from govern.cluster.queries import today_here
from govern.database import fetch
from govern.elections.models import Contest, ContestOption, ContestReserve
from govern.elections.rules.contests import ContestDraft, OptionDraft, Standing
from govern.elections.rules.verdicts import Frozen, freeze, paper_of
from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import Actor
from govern.kernel.canonical import canonical_text, sha256_hex
from govern.kernel.errors import NotFoundError
from govern.kernel.messages import Message
from govern.kernel.messages import gettext as _
from govern.votes.models import Elector, OptionBallot, Vote
from govern.votes.queries.ballots import MOST_SHOWN, casting_paper
from govern.votes.queries.notes import PROXIES
from govern.votes.queries.own import own
from govern.votes.rules import check_closed, state_of
from govern.votes.rules.contents import Content, Paper


@dataclass(frozen=True)
class ContestSheet:
    """A contest with everything that is entered for it. ``reserved``: college code to seats.

    ``barred``: option key to why that candidate could not stand today; empty where nobody asked.
    """

    contest: Contest
    options: Sequence[ContestOption]
    reserved: dict[str, int]
    electorate: str
    counting: str
    barred: Mapping[int, str] = field(default_factory=dict)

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
        return freeze(self._draft(self.standing), self.counting)

    @property
    def standing(self) -> list[ContestOption]:
        """The options that stand."""
        return [each for each in self.able if each.standing is Standing.ACCEPTED]

    @property
    def able(self) -> list[ContestOption]:
        """The options that can stand, whatever they answer."""
        return [option for option in self.options if not option.barred and option.id not in self.barred]

    @property
    def paper(self) -> Paper:
        """The ballot paper."""
        return paper_of(self.frozen)

    @property
    def shown(self) -> list[dict[str, Any]]:
        """The frozen options in the order in which the ballot shows them."""
        by_number = {option["number"]: option for option in self.frozen["options"]}
        return [by_number[number] for number in loads(self.contest.shown_order) or by_number]

    @property
    def tie_order(self) -> list[str]:
        """The names in the order of the lot: the first wins a tie. Empty before opening."""
        labels = {option["number"]: option["label"] for option in self.frozen["options"]}
        return [labels[number] for number in loads(self.contest.tie_order)]

    def _draft(self, options: Sequence[ContestOption]) -> ContestDraft:
        contest = self.contest
        return ContestDraft(
            asked=contest.asked,
            method=contest.method,
            options=[OptionDraft(o.label, o.detail, o.sponsor, o.college, o.cost_minor, o.user_id) for o in options],
            seats=contest.seats,
            most=contest.most,
            top=contest.top,
            order=contest.order_rule,
            electorate=self.electorate,
            reserved=self.reserved,
            budget_minor=contest.budget_minor,
            body_id=contest.body_id,
            public_input=contest.public_input,
        )


def get_contest(vote_id: int) -> ContestSheet:
    """The contest of a vote with its options as they were entered, or NotFoundError."""
    reserve = (ContestReserve.college, ContestReserve.seats)
    statement = (
        select(Contest, Vote.electorate, Vote.counting, *reserve, ContestOption)
        .join(Vote, Vote.id == Contest.vote_id)
        .outerjoin(ContestReserve, ContestReserve.vote_id == Contest.vote_id)
        .outerjoin(ContestOption, ContestOption.vote_id == Contest.vote_id)
        .where(Contest.vote_id == vote_id)
        .order_by(ContestOption.id, ContestReserve.college)
    )
    rows = db.session.execute(statement).all()
    if not rows:
        raise NotFoundError
    contest, electorate, counting, *_more = rows[0]
    reserved = {row.college: row.seats for row in rows if row.college is not None}
    options = list(dict.fromkeys(row[-1] for row in rows if row[-1] is not None))
    return ContestSheet(contest, options, reserved, electorate, counting)


def asks_the_same(sheet: ContestSheet, earlier_id: int) -> bool:
    """Whether an earlier vote asked just this: the same options that stand, seats and method."""
    earlier = db.session.get(Contest, earlier_id)
    return earlier is not None and earlier.frozen_hash == sha256_hex(canonical_text(sheet.frozen).encode())


def lot_of(contest: Contest) -> dict[str, Any]:
    """The lot as it was published: what it follows from, and the options by number, the first winning a tie."""
    return {
        "public_input": contest.public_input,
        "seed": contest.seed,
        "roll_hash": contest.roll_hash,
        "tie_order": loads(contest.tie_order),
        "shown_order": loads(contest.shown_order),
    }


def list_options(vote_id: int) -> Sequence[ContestOption]:
    """What can be chosen, in the order in which it was entered."""
    statement = select(ContestOption).where(ContestOption.vote_id == vote_id).order_by(ContestOption.id)
    return db.session.scalars(statement).all()


def get_nomination(option_id: int) -> ContestOption:
    """The option, or NotFoundError."""
    return fetch(ContestOption, option_id)


def list_nominable() -> Sequence[Row[int, str]]:
    """(key, name) of everybody who can be nominated, by name."""
    return db.session.execute(select(User.id, User.name).order_by(User.name, User.id)).all()


def content_of(ballot: OptionBallot) -> Content:
    """What the ballot says."""
    found: Content = loads(ballot.content)
    return found


def find_option_paper(actor: Actor, vote_id: int) -> Any:
    """What casting between options has to know, in one row (votes.queries.ballots.casting_paper)."""
    return db.session.execute(casting_paper(OptionBallot, own(actor), vote_id, actor.user_id)).first()


def list_named_contents(
    vote: Vote, *, after: str = "", limit: int | None = MOST_SHOWN
) -> Sequence[Row[Elector, str | None, str]]:
    """The roll by code: elector, content (None where there is none), who carried its proxy; refused before closing."""
    check_closed(state_of(vote, clock.now()))
    statement = (
        select(Elector, OptionBallot.content, PROXIES.c.holder_name)
        .outerjoin(OptionBallot, OptionBallot.elector_id == Elector.id)
        .outerjoin(PROXIES, PROXIES.c.id == -OptionBallot.user_id)
        .where(Elector.vote_id == vote.id, Elector.code > after)
        .order_by(Elector.code)
        .limit(limit)
    )
    return db.session.execute(statement).all()


def _said(name: str, reason: str) -> Message:
    return Message("%(name)s: %(reason)s", "", {"name": name, "reason": reason})


def list_barred(options: Iterable[ContestOption], profile: RuleProfile) -> dict[int, str]:
    """Option key to why that candidate could not stand today, and the way out (who leads goes first).

    Empty where the by-law lets everybody stand. Persons who act for no member have nothing to answer for.
    """
    people = {option.user_id: option.id for option in options if option.user_id is not None}
    if not people or not terms_of(profile).voters_stand:
        return {}
    day = today_here()
    lines = {line.member_id: line for line in members_on(day, by_weight=False)}
    found: dict[int, str] = {}
    acting = list_acting(people, day)
    present = {user_id for user_id, _member, _name, left in acting if not left}
    for user_id, member_id, name, left in acting:
        line = lines.get(member_id)
        if left and user_id not in present:
            found.setdefault(people[user_id], _said(name, _("It has left the cluster.")))
        elif line is not None and line.reason:
            found.setdefault(people[user_id], _said(line.label, line.reason))
    return found
