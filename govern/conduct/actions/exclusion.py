"""Taking an exclusion to the assembly, and carrying it out."""

from flask_babel import gettext

from govern.conduct.actions.changes import StepInProgress
from govern.conduct.actions.notices import give_notice
from govern.conduct.models import Case
from govern.conduct.queries.papers import find_name_parts
from govern.conduct.queries.people import list_names
from govern.conduct.queries.reports import reports_of
from govern.conduct.rules.reports import check_report
from govern.conduct.rules.terms import Circle, Exclusion, Occasion, Side, Step
from govern.kernel.actor import SYSTEM
from govern.kernel.errors import RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.people.bodies.queries import list_bodies
from govern.people.bodies.rules import BodyKind
from govern.people.members.actions.status import move_member
from govern.people.members.rules.status import MemberStatus
from govern.services.cluster.queries import today_here, translated_for
from govern.voting.bylaws.queries.profiles import find_profile_for
from govern.voting.votes.actions.motions import draft_motion
from govern.voting.votes.actions.preparing import prepare_vote
from govern.voting.votes.queries.votes import get_any_vote_detail
from govern.voting.votes.rules.subjects import SubjectDraft


def plead(move: StepInProgress) -> None:
    """Record the member's statement for the assembly. All members will read it, so it may name no person."""
    case = move.case
    people = list_names(case)
    addresses = [case.email]
    # A refusal would confirm the member's guess at a withheld name. The secretariat is warned of that one instead.
    if case.is_withheld:
        people.remove(case.name)
        addresses = []
    check_report(move.entry.text, people, addresses)
    move.entry.circle = Circle.MEMBER


def propose_exclusion(move: StepInProgress) -> None:
    """Put a member's exclusion to the assembly: draft the motion and prepare its vote.

    The motion quotes the case's report and the member's last statement. It is voted on under the assembly's rule for
    sanctions, or its ordinary rule if it has none.
    """
    case = move.case
    assemblies = [body.id for body in list_bodies() if body.kind is BodyKind.ASSEMBLY]
    purposes = ("sanction", "ordinary")
    fitting = (find_profile_for(purpose, today_here(), body_id=key) for purpose in purposes for key in assemblies)
    if (rule := next(filter(None, fitting), None)) is None:
        raise RuleBrokenError(_("No voting rule for this decision is in force. Adopt one first."))
    statements = [entry.text for entry in case.entries if entry.step is Step.PLEAD and not entry.is_undone]
    if statements and (words := find_name_parts(case, statements[-1])):
        move.doubts.append(
            _(
                "The member's statement mentions %(words)s. Ask the member for a statement that does not name anybody.",
                words=words,
            )
        )
    with translated_for():
        named = {"name": case.party.name, "number": case.sanction_number}
        title = gettext("Exclusion of %(names)s", names=case.party.name)
        mover = gettext("Complaints panel")
        parts = [
            gettext("%(name)s is excluded from the cluster on the basis of the report on case %(number)s:", **named),
            _quote_report(case),
            gettext("The member may speak before the vote but may not vote."),
        ]
        if statements:
            parts += [gettext("The member's statement:"), statements[-1]]
    # The case's number in the subject is how the vote later finds the case, and recuses the member.
    subject = SubjectDraft("other", case.sanction_number, case.party.name)
    motion = draft_motion(SYSTEM, title=title, text="\n\n".join(parts), mover=mover, subjects=[subject])
    case.exclusion = Exclusion.PROPOSED  # first: the vote asks who has a conflict of interest
    case.vote_id = prepare_vote(SYSTEM, motion, rule).id


def _quote_report(case: Case) -> str:
    """Return what is published under the number of the exclusion. An anonymous report of the case is no part of it."""
    for report in reports_of(case, today_here()):
        if report.number == case.sanction_number:
            return report.text
    raise RuleBrokenError(_("The exclusion report is not public, so the assembly cannot vote on the exclusion."))


def exclude(move: StepInProgress) -> None:
    """Exclude the member from the cluster as of today, as the assembly has decided."""
    case = move.case
    # The procedure offers this step only once the assembly has adopted the exclusion, so vote and decision exist.
    decision = get_any_vote_detail(case.vote_id or 0).decision
    move.entry.about = decision.number if decision else ""
    move_member(
        SYSTEM,
        case.party,
        MemberStatus.EXCLUDED,
        on=today_here(),
        reason=case.sanction_number,
        document=move.entry.about,
    )
    give_notice(case, move.entry, [Side.MEMBER], Occasion.RESULT)
