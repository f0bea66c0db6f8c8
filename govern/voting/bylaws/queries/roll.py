"""Who would be on the roll of a body on a day, and a by-law tried on that roll."""

from dataclasses import replace
from datetime import date, datetime
from fractions import Fraction
from typing import Any

from govern.counting.errors import CountingError
from govern.counting.rule import Rule, parse_rule
from govern.finance.dues.queries.accounts import list_standing
from govern.finance.dues.queries.tariffs import category_cap, weights
from govern.kernel.errors import RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.people.bodies.models import Body
from govern.people.bodies.queries import list_seat_lines
from govern.people.bodies.rules import BodyKind
from govern.people.members.queries.categories import list_colleges
from govern.people.members.queries.register import list_roll
from govern.services.cluster.queries import today_here
from govern.voting.bylaws.queries.profiles import noun_of
from govern.voting.bylaws.rules import roll as roll_rules
from govern.voting.bylaws.rules.roll import BY_WEIGHT, RollLine, check_alike, groups, member_line, restrict, seat_line
from govern.voting.bylaws.rules.simulation import Simulation, category_shares, simulate, voices_of
from govern.voting.bylaws.rules.terms import Terms


def draw_up_roll(body: Body, counting: str, terms: Terms, day: date, at: datetime | None = None) -> list[RollLine]:
    """Members with standing and votes by code, or the seats of the body by position, as ``terms`` let them vote."""
    if body.kind is BodyKind.ASSEMBLY:
        roll = members_on(day, by_weight=counting == BY_WEIGHT)
    else:
        roll = seats_on(body.id, day, at)
    classes = {}
    if terms.electorate.startswith("class:"):
        classes = {member.code: member.rights.name for member in list_roll(day)}
    return restrict(roll, terms.electorate, classes)


def members_on(day: date, *, by_weight: bool) -> list[RollLine]:
    """Return the members by code, each with its standing and its number of votes on ``day``."""
    standing = list_standing(day)
    votes_by_dues = weights(day.year, on=day) if by_weight else {}
    lines = []
    for member in list_roll(day):
        votes = 1
        if by_weight:
            # A member whose dues are not calculated yet has no votes, and its line says so.
            votes = votes_by_dues.get(member.id, 0)
        lines.append(member_line(member, standing[member.id], votes))
    return lines


def seats_on(body_id: int, day: date, at: datetime | None = None) -> list[RollLine]:
    """The seats of a body by position, with who holds them on ``day``, or ``at`` an instant of it."""
    lines = list_seat_lines(body_id, day, at)
    colleges = {}
    if any(line.seat.college_id for line in lines):
        colleges = {college.id: college.code for college in list_colleges()}
    return [
        seat_line(
            line.seat.id,
            line.label,
            college=colleges.get(line.seat.college_id or 0),
            member_id=line.member_id,
            votes=line.facts.votes,
            held=bool(line.holders),
            is_chair=line.facts.is_chair,
        )
        for line in lines
    ]


MOST_SIMULATED = 2000
"""On a longer roll the exact search would take longer than anybody waits while typing."""


def simulate_today(body: Body, rule: Rule, counting: str, terms: Terms) -> Simulation | None:
    """What the rule takes on the roll of today; None on a roll too long to try."""
    voices = voices_of(groups(draw_up_roll(body, counting, terms, today_here())))
    if len(voices) > MOST_SIMULATED:
        return None
    if terms.method != "motion":
        rule = replace(rule, criteria=())  # they are for motions; an election has the quorum alone
    return simulate(rule, voices, noun=noun_of(body.kind), limit=_tariff_cap(counting))


def check_shares(body: Body, rule: dict[str, Any], counting: str, terms: Terms) -> None:
    """Refuse a rule under which no vote could open today.

    Because a category, or a member, would hold more than its limit, or secret ballots would not
    count alike.
    """
    try:
        parsed = parse_rule(rule)
    except CountingError:
        return  # said in full where the rule is stored
    roll = draw_up_roll(body, counting, terms, today_here())
    if terms.secrecy == "secret":
        # What else must be alike matters to motions alone, and an election may be held under this rule too.
        check_alike(roll, parsed, between_options=True)
    shares = category_shares(voices_of(groups(roll)), parsed.category_cap, _tariff_cap(counting))
    over = [share for share in shares if share.over]
    if over:
        raise RuleBrokenError(_("No vote could be opened under this rule today."), *(share.sentence for share in over))
    roll_rules.check_member_cap(roll, terms)


def _tariff_cap(counting: str) -> Fraction | None:
    if counting != BY_WEIGHT:
        return None
    return category_cap(today_here().year)
