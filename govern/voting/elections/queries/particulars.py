"""What papers say of an election, from what was fixed when it opened, and the seats that it gave."""

from collections.abc import Collection
from dataclasses import replace
from json import loads

from sqlalchemy import select

from govern.extensions import db
from govern.people.accounts.models import Appointment
from govern.services.cluster.queries import day_at_the_time
from govern.voting.elections.models import Contest, ContestOption, Seating
from govern.voting.elections.queries.seats import is_given_by
from govern.voting.elections.rules.contests import OptionKind
from govern.voting.elections.rules.freezing import particulars_of
from govern.voting.elections.rules.particulars import Candidate, Election
from govern.voting.votes.models import Decision
from govern.voting.votes.rules.results import winners_of


def describe_elections(vote_ids: Collection[int]) -> dict[int, Election]:
    """Return, by key, the particulars of those of these votes that are elections of persons and have opened.

    Elections that earlier versions opened have fixed no body, office or organisation, so these are "".
    """
    if not vote_ids:
        return {}
    statement = (
        select(ContestOption, Contest.frozen, Decision, Appointment, Seating.gave_way)
        .join(Contest, Contest.vote_id == ContestOption.vote_id)
        .outerjoin(Decision, Decision.vote_id == Contest.vote_id)
        .outerjoin(Seating, Seating.option_id == ContestOption.id)
        .outerjoin(Appointment, Appointment.id == Seating.appointment_id)
        .where(Contest.vote_id.in_(vote_ids), Contest.asked == OptionKind.PERSONS, ContestOption.number.is_not(None))
        .order_by(ContestOption.number)
    )
    elections: dict[int, Election] = {}
    for option, frozen, decision, post, gave_way in db.session.execute(statement):
        fixed = particulars_of(loads(frozen))
        if option.vote_id not in elections:
            elections[option.vote_id] = Election(fixed.get("body", ""), fixed.get("office", ""), candidates=[])
        is_binding = decision is not None and not decision.advisory
        candidate = Candidate(
            name=option.label,
            organisation=fixed.get("organisations", {}).get(option.label, ""),
            elected=is_binding and option.label in winners_of(loads(decision.result)),
            from_floor=option.from_floor,
            declined_on=day_at_the_time(option.declined_at).isoformat() if option.declined_at else "",
            successor=option.successor,
        )
        if post is not None:
            last_day = post.term_to or post.valid_to
            candidate = replace(
                candidate, first_day=post.valid_from.isoformat(), last_day=last_day.isoformat() if last_day else ""
            )
            if not is_given_by(decision, post, gave_way):
                candidate = replace(candidate, stays=post.valid_from < day_at_the_time(decision.decided_at))
        elections[option.vote_id].candidates.append(candidate)
    return elections
