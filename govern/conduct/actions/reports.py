"""The report of a case, and the exclusion that is proposed with it."""

from flask_babel import gettext

from govern.conduct.actions.keeping import Doing, last_day, say
from govern.conduct.queries.cases import get_by_laws
from govern.conduct.queries.people import list_names
from govern.conduct.rules.procedure import PARTIES, Circle, Exclusion, Report, Stance, State, Step
from govern.conduct.rules.rulings import check_report
from govern.kernel.actor import SYSTEM
from govern.kernel.errors import RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.people.bodies.queries import list_bodies
from govern.people.bodies.rules import BodyKind
from govern.people.members.actions.status import move_member
from govern.people.members.rules import MemberStatus
from govern.services.cluster.queries import today_here, translated_for
from govern.voting.bylaws.queries import find_profile_for
from govern.voting.votes.actions.lifecycle import prepare_vote
from govern.voting.votes.actions.motions import draft_motion
from govern.voting.votes.queries.votes import get_vote_detail
from govern.voting.votes.rules.lifecycle import SubjectDraft


def write_report(doing: Doing, *, report: str) -> None:
    """Show it to the parties; their days to read it begin anew with each text."""
    case = doing.case
    parties = [each.name for each in (case.member, case.complainant) if each]
    check_report(report, list_names(case), [*parties, case.email])
    case.report, case.report_text = Report.SHOWN, report
    case.preview_by = doing.entry.day = last_day(get_by_laws().preview_days)
    for side in PARTIES:
        say(case, side, None)
    if case.state is State.CLOSED:
        case.due_on = case.preview_by


def note_seen(doing: Doing) -> None:
    say(doing.case, doing.hand.side, Stance.SEEN)


def publish(doing: Doing) -> None:
    """Published again, it names the member no longer than it would have."""
    case = doing.case
    case.report, case.published_on = Report.PUBLISHED, case.published_on or today_here()
    if case.state is State.CLOSED:
        case.due_on = None


def keep_back(doing: Doing) -> None:
    doing.case.report = Report.KEPT_BACK


def plead(doing: Doing) -> None:
    """What the member wants the assembly to read; it names no person either."""
    check_report(doing.entry.text, list_names(doing.case), [doing.case.email])
    doing.entry.circle = Circle.MEMBER


def propose_exclusion(doing: Doing) -> None:
    """Draft the motion from the report and the member's own statement, under the assembly's rule for sanctions."""
    case = doing.case
    assemblies = [body.id for body in list_bodies() if body.kind is BodyKind.ASSEMBLY]
    purposes = ("sanction", "ordinary")
    fitting = (find_profile_for(purpose, today_here(), body_id=key) for purpose in purposes for key in assemblies)
    if (rule := next(filter(None, fitting), None)) is None:
        raise RuleBrokenError(_("No voting rule for this decision is in force. Adopt one first."))
    statements = [each.text for each in case.entries if each.step is Step.PLEAD]
    with translated_for():
        named = {"name": case.member.name, "number": case.number}
        title, mover = gettext("Exclusion of %(names)s", names=case.member.name), gettext("Complaints panel")
        parts = [
            gettext("%(name)s is excluded from the cluster. The reason is the report of case %(number)s:", **named),
            case.report_text,
            gettext("The member may speak before the vote, and does not vote."),
            *([gettext("The statement of the member:"), statements[-1]] if statements else []),
        ]
    subject = SubjectDraft("other", case.number, case.member.name)
    motion = draft_motion(SYSTEM, title=title, text="\n\n".join(parts), mover=mover, subjects=[subject])
    case.exclusion = Exclusion.PROPOSED  # first: the vote asks who has a conflict of interest
    case.vote_id = prepare_vote(SYSTEM, motion, rule).id


def exclude(doing: Doing) -> None:
    """Carry out what the assembly has decided."""
    case = doing.case
    decision = get_vote_detail(case.vote_id or 0).decision
    doing.entry.about = decision.number if decision else ""
    move_member(
        SYSTEM, case.member, MemberStatus.EXCLUDED, on=today_here(), reason=case.number, document=doing.entry.about
    )
