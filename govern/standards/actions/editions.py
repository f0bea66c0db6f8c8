"""Drafting the editions of a standard, and putting them to the vote."""

from dataclasses import replace
from datetime import date

from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import Actor
from govern.kernel.canonical import sha256_hex
from govern.kernel.errors import InputError, RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.kernel.messages import ngettext
from govern.people.bodies.queries import get_body_by_id
from govern.services.attachments.queries import read_paper
from govern.services.audit.actions import record
from govern.services.cluster.queries import in_cluster_language, today_here
from govern.standards.models import Edition, Standard
from govern.standards.queries.amendments import list_threatened
from govern.standards.queries.documents import find_edition_paper
from govern.standards.queries.editions import is_free_label, list_courses, list_reviewer_ids
from govern.standards.queries.faults import faults_of
from govern.standards.queries.laws import list_instruments
from govern.standards.queries.revisions import text_to_store
from govern.standards.queries.stated_numbers import StatedNumbers, read_stated_numbers
from govern.standards.rules.blocks import read_blocks, without_asides
from govern.standards.rules.clauses import read_clauses
from govern.standards.rules.faults import lacks_source
from govern.standards.rules.reading import Reading
from govern.standards.rules.revision_notes import without_notes
from govern.voting.bylaws.queries.profiles import find_assembly_profile, find_profile_for, find_profile_in_force
from govern.voting.votes.actions.motions import draft_motion, revise_motion
from govern.voting.votes.actions.preparing import prepare_vote
from govern.voting.votes.models import Motion, Vote
from govern.voting.votes.queries.subjects import subjects_of
from govern.voting.votes.queries.votes import get_motion
from govern.voting.votes.rules.figures import split
from govern.voting.votes.rules.subjects import SubjectDraft


def draft_edition(  # noqa: PLR0913 - the fields of an edition
    actor: Actor,
    standard: Standard,
    *,
    label: str,
    text: str,
    from_on: date | None = None,
    months: int | None = None,
) -> Edition:
    """Store a new text of a standard."""
    _check_label(standard.id, label)
    edition = Edition(
        standard_id=standard.id,
        label=label,
        text=text_to_store(without_notes(text)),
        from_on=from_on,
        months=months,
        made_at=clock.now(),
        made_by=actor.signature,
    )
    db.session.add(edition)
    db.session.flush()
    record(actor, "edition.drafted", "edition", edition.id, after=_audit_values(edition))
    return edition


def draft_from_file(actor: Actor, standard: Standard, reading: Reading) -> Edition:
    """Store a text that was brought, under the number that it gives itself."""
    edition = draft_edition(actor, standard, label=reading.edition, text=reading.text)
    note_stated_numbers(actor, edition, StatedNumbers(reading.stated_edition, reading.stated_edition))
    return edition


def note_stated_numbers(actor: Actor, edition: Edition, stated: StatedNumbers) -> None:
    if stated != read_stated_numbers(edition):
        record(actor, "edition.number_read", "edition", edition.id, after=stated._asdict())


def _check_label(standard_id: int, label: str, besides: int = 0) -> None:
    if not is_free_label(standard_id, label, besides):
        raise InputError(_("Give the edition a number that no other edition has, such as 1.1."))


def revise_edition(  # noqa: PLR0913 - the fields of an edition
    actor: Actor, edition: Edition, *, label: str, text: str, from_on: date | None, months: int | None
) -> None:
    """Change a draft; RuleBrokenError once it was moved."""
    _check_draft(edition)
    store_edition(actor, edition, label=label, text=text_to_store(text), from_on=from_on, months=months)


def store_edition(  # noqa: PLR0913 - the fields of an edition
    actor: Actor, edition: Edition, *, label: str, text: str, from_on: date | None, months: int | None
) -> None:
    """Store and log the fields of an edition whose vote has not opened."""
    _check_label(edition.standard_id, label, edition.id)
    if from_on is not None and months is not None:
        raise InputError(_("Enter the start date or the number of months after adoption, not both."))
    before = _audit_values(edition)
    edition.label = label
    edition.text = text
    edition.from_on = from_on
    edition.months = months
    db.session.flush()
    record(actor, "edition.revised", "edition", edition.id, before=before, after=_audit_values(edition))


def _check_draft(edition: Edition) -> None:
    if edition.motion_id is not None or edition.adopted_on is not None:
        raise RuleBrokenError(_("This edition is no longer a draft. Propose an amendment or draft a new edition."))


def check_ready(edition: Edition, *, without_clauses: bool, on_paper: bool = False) -> None:
    """Refuse an edition that cannot be adopted as it is."""
    _check_draft(edition)
    courses = list_courses(today_here())
    faults = faults_of(edition.text, edition.standard.code, list_instruments(), courses)
    for threatened in list_threatened(courses, edition, edition.text):
        faults.append(_("Choose whether to keep or undo amendment %(number)s.", number=threatened.name.number))
    if on_paper:
        # A text that has been adopted without sources must not be made to name some.
        excused = {lacks_source(clause) for clause in read_clauses(edition.text)}
        faults = [fault for fault in faults if fault not in excused]
    if faults:
        raise InputError(faults)
    if not read_blocks(edition.text):
        raise InputError(_("The text has no clauses yet."))
    if not read_clauses(edition.text) and not without_clauses:
        raise InputError(
            _(
                "The text has no clauses. Mark at least one paragraph as a clause, or tick the box to confirm that "
                "there are none."
            )
        )


def put_to_vote(actor: Actor, standard: Standard, edition: Edition, *, without_clauses: bool = False) -> Vote:
    """Make the draft a motion and prepare the vote on it, by the rule for standards or else for ordinary motions.

    ``without_clauses`` is the drafter's word that a text without any clause is meant so.
    """
    today = today_here()
    check_ready(edition, without_clauses=without_clauses)
    # Every body has an ordinary rule, and the newest may be that of a complaints panel.
    ordinary = find_assembly_profile("ordinary", today) or find_profile_for("ordinary", today)
    rule = find_profile_for("standard", today) or find_profile_in_force("standard", today) or ordinary
    if rule is None:
        raise RuleBrokenError(
            _("There is no rule for motions yet. The secretariat can add one under Votes > More > Voting rules.")
        )
    if standard.body_id:
        mover = get_body_by_id(standard.body_id).name
    else:
        mover = in_cluster_language(_("Secretariat"))
    return prepare_vote(actor, move_edition(actor, standard, edition, mover=mover), rule)


def _audit_values(edition: Edition) -> dict[str, object]:
    names = ("standard_id", "label", "from_on", "months", "adopted_on", "adopted_by")
    return {name: getattr(edition, name) for name in names} | {"text_hash": sha256_hex(edition.text.encode())}


def title_of_motion(edition: Edition) -> str:
    name = f"{edition.standard.title} {edition.label}"
    title = _("Adoption of %(name)s", name=name)
    if edition.from_on:
        title = _("Adoption of %(name)s, in force from %(day)s", name=name, day=edition.from_on)
    elif edition.months:
        title = ngettext(
            "Adoption of %(name)s, to come into force after %(num)s month",
            "Adoption of %(name)s, to come into force after %(num)s months",
            edition.months,
            name=name,
        )
    return in_cluster_language(title)


def name_subject(edition: Edition, subject: SubjectDraft) -> SubjectDraft:
    standard = edition.standard
    return replace(subject, code=f"{standard.code}-{edition.label}", title=f"{standard.title} {edition.label}")


def move_edition(actor: Actor, standard: Standard, edition: Edition, *, mover: str) -> Motion:
    """Make the draft a motion: from now on its text is discussed, amended and voted on as that of any other."""
    _check_draft(edition)
    shares = dict.fromkeys(list_reviewer_ids(standard), 0)
    paper = find_edition_paper(edition, edition.text)
    motion = draft_motion(
        actor,
        title=title_of_motion(edition),
        text=without_asides(edition.text),
        mover=mover,
        subjects=[name_subject(edition, SubjectDraft(kind="standard", code="", title="", shares=shares))],
        file=read_paper(paper) if paper else None,
    )
    edition.motion_id = motion.id
    db.session.flush()
    record(actor, "edition.moved", "edition", edition.id, after={"motion": motion.id})
    return motion


def update_reviewers(actor: Actor, standard: Standard) -> None:
    """Give the standard's reviewers to those of its editions whose vote has not opened yet."""
    shares = dict.fromkeys(list_reviewer_ids(standard), 0)
    for course in list_courses(today_here()):
        if course.standard.id != standard.id or course.vote is None or not course.is_editable:
            continue
        motion = get_motion(course.vote.motion_id)
        stored = subjects_of(motion.id)
        subjects = [replace(each, shares=shares) if each.kind == "standard" else each for each in stored]
        # Notice of a motion has to be given again after any change, so none is made without need.
        if subjects != stored:
            words = split(motion.text).words
            revise_motion(actor, motion, title=motion.title, text=words, mover=motion.mover, subjects=subjects)
