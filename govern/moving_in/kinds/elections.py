"""An election on paper: a table of offices that is imported when a second person confirms the decision."""

from collections.abc import Sequence
from dataclasses import replace
from datetime import date

from sqlalchemy import select

from govern.extensions import db
from govern.kernel.actor import SYSTEM, Actor, Capacity, Role
from govern.kernel.errors import InputError, NotFoundError, RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.moving_in.actions import import_table, undo_import
from govern.moving_in.kinds.office_plan import Office
from govern.moving_in.kinds.offices import OFFICES
from govern.moving_in.queries import get_upload, plan_upload, read_upload
from govern.people.bodies.models import Body
from govern.services.cluster.queries import in_cluster_language
from govern.voting.elections.rules.slates import word_election
from govern.voting.votes.actions.motions import draft_motion
from govern.voting.votes.models import Decision, Motion, PaperDecision, Vote
from govern.voting.votes.queries.matters import Drafts, MatterKind, Settlement, Wording
from govern.voting.votes.queries.votes import get_vote
from govern.voting.votes.rules.subjects import SubjectDraft

BY_DECISION = replace(SYSTEM, capacity=Capacity.STAFF, roles=frozenset({Role.SECRETARIAT}))
"""The decision fills the seats, whoever confirms it: a chair has no right to appoint anybody."""


def _list_elected(run_id: int) -> list[Office]:
    upload = get_upload(run_id)
    if upload.kind is not OFFICES:
        raise NotFoundError
    plan = plan_upload(BY_DECISION, upload, read_upload(upload))
    if plan.faults:
        raise RuleBrokenError(*(fault.why for fault in plan.faults))
    if not plan.items:
        raise RuleBrokenError(_("There is nothing new to import."))
    return plan.items


def _list_accounts(run_id: int) -> frozenset[int]:
    try:
        return frozenset(office.user.id for office in _list_elected(run_id) if office.user)
    except InputError, NotFoundError, RuleBrokenError:
        # Then nobody can confirm it, and trying says why.
        return frozenset()


def _describe(run_id: int) -> Wording:
    lines = []
    for office in _list_elected(run_id):
        title = office.row["office"]
        if office.body:
            title = f"{title}, {office.body.name}"
        line = word_election(office.row["name"], title, office.row["first_day"], office.last)
        lines.append(in_cluster_language(line))
    return Wording(in_cluster_language(_("Election")), "\n\n".join(lines))


def _check(run_id: int, _body: Body, day: date) -> None:
    for office in _list_elected(run_id):
        if office.row["first_day"] < day:
            raise RuleBrokenError(
                _("%(name)s's term would begin before the election. Check both dates.", name=office.row["name"])
            )


def _move(actor: Actor, run_id: int) -> Motion:
    wording = _describe(run_id)
    return draft_motion(actor, title=wording.title, text=wording.text, mover="", subjects=[])


def _find(vote: Vote, _subjects: Sequence[SubjectDraft]) -> int | None:
    if not vote.recorded or vote.minuted:
        return None
    return db.session.scalar(select(PaperDecision.draft_id).filter_by(motion_id=vote.motion_id, draft_kind="election"))


def _carry_out(settlement: Settlement) -> None:
    upload = get_upload(_find(settlement.vote, settlement.subjects) or 0)
    document = in_cluster_language(_("Decision %(number)s", number=settlement.decision.number))
    import_table(BY_DECISION, upload, {"document": document, "by_decision": True})


def _undo(actor: Actor, decision: Decision) -> list[str]:
    undo_import(actor, get_upload(_find(get_vote(decision.vote_id), ()) or 0))
    return []


def _check_unused(_run_id: int, decision: Decision) -> None:
    """Try it and roll back, because only the import knows what has come to rest on its rows."""
    with db.session.begin_nested() as trial:
        _undo(BY_DECISION, decision)
        trial.rollback()


ELECTION = MatterKind(
    is_about=lambda vote, subjects: _find(vote, subjects) is not None,
    carry_out=_carry_out,
    undo=_undo,
    drafts=Drafts(
        purpose=lambda _run_id: "election",
        describe=_describe,
        move=_move,
        find=_find,
        check=_check,
        check_unused=_check_unused,
        release=lambda _actor, _run_id: None,
        is_election=True,
        list_elected=_list_accounts,
    ),
)
