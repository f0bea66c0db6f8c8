"""The text of a motion: its versions, its figures, what it follows and what it brings into force."""

from collections.abc import Sequence
from datetime import date
from typing import Any, NamedTuple

from sqlalchemy import Row, ScalarSelect, Select, and_, case, func, or_, select, true

from govern.extensions import db
from govern.finance.dues.handlers import TARIFF
from govern.finance.dues.models import TariffDraft
from govern.finance.dues.queries.declarations import find_voted_tariff
from govern.kernel.canonical import sha256_hex
from govern.kernel.errors import InputError, RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.people.bodies.models import Body
from govern.people.bodies.queries import get_body_by_id
from govern.people.bodies.rules import BodyKind
from govern.people.members.models import Application
from govern.services.attachments.queries import PaperVersions, list_papers
from govern.services.cluster.queries import get_cluster, list_payers
from govern.voting.bylaws.models import RuleProfile
from govern.voting.bylaws.queries import find_draft, find_profile_for, find_profile_in_force, text_of_version
from govern.voting.bylaws.rules.terms import ProfileStatus
from govern.voting.votes import signals
from govern.voting.votes.models import Ballot, BallotReason, Decision, Elector, Motion, TextVersion, Vote
from govern.voting.votes.queries.ballots import check_has_closed
from govern.voting.votes.queries.votes import SubjectLine, get_motion, list_subject_lines, subjects_of
from govern.voting.votes.rules import figures
from govern.voting.votes.rules.lifecycle import Choice, SubjectDraft, check_subjects

# --- Versions of a motion's text, and the reasons given with ballots.


def list_versions_of(motion: Motion) -> list[TextVersion]:
    """Every version of the text, oldest first; a motion never changed has its own words as version 1."""
    statement = select(TextVersion).where(TextVersion.motion_id == motion.id).order_by(TextVersion.number)
    return list(db.session.scalars(statement)) or [first_version(motion)]


def first_version(motion: Motion) -> TextVersion:
    """Return the words as they were drafted, as a row that is not stored yet."""
    return TextVersion(
        motion_id=motion.id,
        number=1,
        text=motion.text,
        text_hash=sha256_hex(motion.text.encode()),
        made_at=motion.created_at,
        made_by=motion.mover,
        reason="",
    )


def count_versions(motion: Motion) -> int:
    """The number of the newest version."""
    statement = select(func.max(TextVersion.number)).where(TextVersion.motion_id == motion.id)
    return db.session.scalar(statement) or 1


def list_statements(vote: Vote) -> Sequence[Row[str, str, Choice, str]]:
    """(code, label, choice, text) of the reasons given with named ballots, by code; RuleBrokenError before closing.

    A reason stands only beside the ballot it was given with.
    """
    check_has_closed(vote)
    statement = (
        select(Elector.code, Elector.label, Ballot.choice, BallotReason.text)
        .join(Ballot, Ballot.elector_id == Elector.id)
        .join(BallotReason, and_(BallotReason.elector_id == Elector.id, BallotReason.receipt == Ballot.receipt))
        .where(BallotReason.vote_id == vote.id)
        .order_by(Elector.code)
    )
    return db.session.execute(statement).all()


# --- Motions that take up earlier ones: what a decision follows, and what followed it.


class RelatedDecision(NamedTuple):
    """A decision before or behind another one."""

    later: bool
    number: str
    title: str


def list_chain(motion: Motion) -> list[RelatedDecision]:
    """Return the decisions that the motion takes up again, and those that took it up, by number."""
    later = Motion.id != motion.follows_id if motion.follows_id else true()
    statement = (
        select(later.label("later"), Decision.number, case((Vote.confidential, ""), else_=Decision.title))
        .select_from(Decision)
        .join(Vote, Vote.id == Decision.vote_id)
        .join(Motion, Motion.id == Vote.motion_id)
        .where(Vote.annulled_at.is_(None), or_(Motion.id == motion.follows_id, Motion.follows_id == motion.id))
    )
    return sorted(RelatedDecision(*row) for row in db.session.execute(statement))


def text_of(vote_id: Any) -> ScalarSelect[str]:
    """What was decided by the vote with this key, as a column of a statement about it."""
    return select(Vote.text).where(Vote.id == vote_id).scalar_subquery()


def readable(text: str) -> str:
    """Return a text, or a passage of it, as Markdown without any notation."""
    for notation in signals.notations.all().values():
        text = notation.readable(text)
    return text


def votes_taken_up(motion_id: int) -> Select[int]:
    """Keys of the votes that this motion takes up again, and of those they took up, as far back as it goes."""
    found = select(Motion.follows_id.label("id")).where(Motion.id == motion_id).cte(recursive=True)
    found = found.union(select(Motion.follows_id).join(found, Motion.id == found.c.id))
    return select(Vote.id).where(Vote.motion_id.in_(select(found.c.id)))


# --- The text of a motion with its figures: written from its subjects, and read back from it.


def judge(motion: Motion, subjects: Sequence[SubjectDraft], before: Sequence[SubjectDraft] = ()) -> None:
    """Ask whether the motion may touch ``subjects``; ``before``: those it touches already, where it is on its way."""
    signals.before_settling.send(motion, subjects, before)


def _codes() -> dict[int, str]:
    """Code of every department there ever was, by its key."""
    return {department.id: department.code for department in list_payers(ended=True)}


def write_text(words: str, subjects: Sequence[SubjectDraft], earlier: Motion | None = None) -> str:
    """The whole text, figures included; that of ``earlier`` to the letter where it says the same."""
    if earlier is not None and words == figures.split(earlier.text)[0] and list(subjects) == subjects_of(earlier.id):
        return earlier.text
    return figures.write(words, subjects, get_cluster().currency, _codes())


def tidy_amounts(words: str) -> str:
    """The words of an amendment with amounts as texts write them: ``EUR 40,000`` is ``EUR 40,000.00``."""
    said, lines = figures.split(words)
    return write_text(said, figures.read(lines, get_cluster().currency, _codes())) if lines else words


def read_text(motion: Motion, text: str) -> tuple[str, list[SubjectDraft]]:
    """An amended text of the motion, as it is stored, with the subjects that follow; InputError where none can."""
    (words, lines), stored = figures.split(text), subjects_of(motion.id)
    if not lines and not figures.split(motion.text)[1]:
        return text, stored
    told = figures.read(lines, get_cluster().currency, _codes())
    subjects = [subject for subject in stored if not figures.has_figures(subject)] + told
    check_subjects(subjects)
    return write_text(words, subjects), subjects


# --- What is wrong with the text of a motion, found by the areas above before notice is given and before a vote opens.


def faults_of(motion: Motion) -> list[str]:
    """What must be put right in the text first; each sentence says where."""
    return [fault for faults in signals.before_notice.send(motion) for fault in faults]


def check_wording(motion: Motion) -> None:
    """InputError with every fault of the text."""
    if faults := faults_of(motion):
        raise InputError(faults)


def check_amended(motion: Motion, text: str) -> None:
    """InputError with every fault that the motion would have with this text, and has not now."""
    before = faults_of(motion)
    if faults := [fault for fault in faults_of(Motion(id=motion.id, text=text)) if fault not in before]:
        raise InputError(faults)


# --- What is put to the vote beside the text.


class MotionAnnexes(NamedTuple):
    """What stands beside the text of a motion."""

    subjects: list[SubjectLine]
    attached: list[PaperVersions]
    chain: list[RelatedDecision]


def read_motion(motion_id: int) -> MotionAnnexes:
    """What the motion touches, its papers, and the decisions it takes up again or that took it up."""
    attached = list_papers("motion", [motion_id]).get(motion_id, [])
    return MotionAnnexes(list_subject_lines(motion_id), attached, list_chain(get_motion(motion_id)))


# --- Motions that bring something into force by themselves: a version of a rule, a tariff, a membership.
#
# Their words are written from that thing, and neither of the two changes afterwards.

Proposed = RuleProfile | TariffDraft | Application
FIXED = _(
    "These words come from the rule, the tariff or the application that is voted on, so they cannot be changed. "
    "To propose something else, withdraw this vote and start again from there."
)


def find_proposed(motion: Motion) -> Proposed | None:
    """Return what waits for this motion to be adopted, or None."""
    if (drafted := find_draft(motion.id)) is not None:
        return None if drafted.profile.status is ProfileStatus.ADOPTED else drafted.profile
    for subject in subjects_of(motion.id):
        if subject.kind == TARIFF and subject.code.isdecimal():
            draft = db.session.get(TariffDraft, int(subject.code))
            return draft if draft and draft.tariff_id is None else None
    votes = select(Vote.id).where(Vote.motion_id == motion.id)
    first = Application.vote_id.in_(votes) & (Application.outcome == "")
    appeal = Application.appeal_vote_id.in_(votes) & (Application.appeal_outcome == "")
    return db.session.scalar(select(Application).where(or_(first, appeal)))


def has_brought_into_force(motion: Motion) -> bool:
    """Return whether the motion proposed a rule or a tariff that no longer waits for it."""
    proposed = find_draft(motion.id) is not None or any(each.kind == TARIFF for each in subjects_of(motion.id))
    return proposed and find_proposed(motion) is None


def check_free_words(motion: Motion) -> None:
    """Raise RuleBrokenError where the words of the motion come from what it proposes."""
    if find_proposed(motion) is not None:
        raise RuleBrokenError(FIXED)


def rule_for_bylaws(code: str, day: date) -> RuleProfile:
    """Return the rule under which the rule ``code`` is changed: that for statutes or, before there is one, itself."""
    found = find_profile_for("statutes", day) or find_profile_in_force(code, day)
    if found is None:
        raise RuleBrokenError(
            _("There is no rule for changing the statutes yet. Record the first one as adopted on paper.")
        )
    return found


def check_proposal(motion: Motion, rule: RuleProfile, day: date) -> None:
    """Raise RuleBrokenError unless the motion says what it would bring into force, under the rule that is meant."""
    proposed = find_proposed(motion)
    if isinstance(proposed, RuleProfile):
        drifted = motion.text != text_of_version(proposed)
    else:
        drifted = proposed is not None and count_versions(motion) > 1
    if drifted:
        raise RuleBrokenError(
            _("The text is not what would come into force. Withdraw this vote and put the matter to the vote again.")
        )
    if isinstance(proposed, TariffDraft):
        _check_body(proposed, get_body_by_id(rule.body_id))
    if isinstance(proposed, RuleProfile) and (needed := rule_for_bylaws(proposed.code, day)).code != rule.code:
        raise RuleBrokenError(
            _("A rule is changed under the rule %(name)s. Choose it for this vote.", name=needed.name)
        )


def _check_body(draft: TariffDraft, body: Body) -> None:
    voted = find_voted_tariff(draft.from_year)
    if voted is None or body.kind is BodyKind.ASSEMBLY:
        return
    adopted = (
        select(Vote.body_id).join(Decision, Decision.vote_id == Vote.id).where(Decision.number == voted.adopted_by)
    )
    if db.session.scalar(adopted) != body.id:
        raise RuleBrokenError(
            _(
                "A vote adopted the tariff in force. Only the same body or the assembly can replace it: choose one of "
                "their rules."
            )
        )
