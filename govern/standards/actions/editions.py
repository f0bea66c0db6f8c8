"""Founding standards, drafting their editions, and moving them."""

import re
from collections import Counter
from collections.abc import Sequence
from dataclasses import replace
from datetime import date
from itertools import chain, count

from govern import texts
from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import SYSTEM, Actor
from govern.kernel.canonical import sha256_hex
from govern.kernel.errors import InputError, RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.kernel.texts import plain_words
from govern.people.bodies.models import Body
from govern.people.bodies.queries import get_body_by_id
from govern.people.members.queries.register import list_categories
from govern.services.audit.actions import record
from govern.services.cluster.models import Department
from govern.services.cluster.queries import get_department_by_id, in_cluster_language, today_here
from govern.standards.actions.reminders import count_soon
from govern.standards.models import Edition, Instrument, SourceChange, Standard, StandardReviewer
from govern.standards.queries.editions import (
    CHANGED,
    Draft,
    faults_of,
    in_force,
    is_unused,
    list_courses,
    list_instruments,
    list_reviewer_ids,
)
from govern.standards.rules.blocks import Block, clause_block, read_asides, read_blocks, without_asides, write_blocks
from govern.standards.rules.clauses import (
    Basis,
    Reach,
    check_code,
    comes_from,
    common_bases,
    parts_of,
    read_clauses,
    spell_out,
)
from govern.standards.rules.reading import Reading
from govern.tasks.actions import assign_task
from govern.voting.bylaws.models import RuleProfile
from govern.voting.bylaws.queries import find_profile_for, find_profile_in_force
from govern.voting.votes.actions.lifecycle import prepare_vote
from govern.voting.votes.actions.motions import draft_motion, revise_motion
from govern.voting.votes.models import Decision, Motion, Vote
from govern.voting.votes.queries.votes import get_motion, subjects_of
from govern.voting.votes.rules.decisions import TAKES_EFFECT
from govern.voting.votes.rules.lifecycle import SubjectDraft


def found_standard(
    actor: Actor, *, code: str, title: str, body: Body | None = None, reviewers: Sequence[Department] = ()
) -> Standard:
    """A standard without any text yet. ``body`` drafts it; ``reviewers`` review every edition that is adopted."""
    check_code(code)
    if db.session.scalar(db.select(Standard.id).where(Standard.code == code)) is not None:
        raise InputError(_("The code %(code)s is taken. Choose another one.", code=code))
    standard = Standard(code=code, title=" ".join(title.split()), body_id=body.id if body else None)
    db.session.add(standard)
    db.session.flush()
    db.session.add_all(StandardReviewer(standard_id=standard.id, department_id=each.id) for each in reviewers)
    db.session.flush()
    after = {"code": code, "title": standard.title, "body": standard.body_id, "reviewers": [r.id for r in reviewers]}
    record(actor, "standard.founded", "standard", standard.id, after=after)
    return standard


def change_standard(
    actor: Actor, standard: Standard, *, title: str, body: Body | None, reviewers: Sequence[Department]
) -> None:
    """Editions that were moved already keep the reviewers that stand in their text."""
    before = {"title": standard.title, "body": standard.body_id, "reviewers": list(list_reviewer_ids(standard))}
    standard.title, standard.body_id = " ".join(title.split()), body.id if body else None
    db.session.execute(db.delete(StandardReviewer).where(StandardReviewer.standard_id == standard.id))
    db.session.add_all(StandardReviewer(standard_id=standard.id, department_id=each.id) for each in reviewers)
    db.session.flush()
    after = {"title": standard.title, "body": standard.body_id, "reviewers": [each.id for each in reviewers]}
    record(actor, "standard.changed", "standard", standard.id, before=before, after=after)


def remove_standard(actor: Actor, standard: Standard) -> None:
    """Delete a standard with its drafts; RuleBrokenError once an edition was moved or adopted."""
    if not is_unused(standard):
        raise RuleBrokenError(_("An edition of this standard was put to the vote, so it stays in the record."))
    record(actor, "standard.removed", "standard", standard.id, before={"code": standard.code, "title": standard.title})
    db.session.execute(db.delete(StandardReviewer).where(StandardReviewer.standard_id == standard.id))
    for edition in db.session.scalars(db.select(Edition).where(Edition.standard_id == standard.id)).all():
        record(actor, "edition.deleted", "edition", edition.id, after={"label": edition.label})
        db.session.delete(edition)
    db.session.flush()
    db.session.delete(standard)
    db.session.flush()


def draft_edition(  # noqa: PLR0913 - the fields of an edition
    actor: Actor,
    standard: Standard,
    *,
    label: str,
    text: str,
    from_on: date | None = None,
    months: int | None = None,
    adopted_on: date | None = None,
    adopted_by: str = "",
) -> Edition:
    """A new text of a standard. ``adopted_on``: it was adopted on paper that day, by the document ``adopted_by``."""
    _check_label(standard.id, label)
    edition = Edition(
        standard_id=standard.id,
        label=label,
        text=_kept(text),
        from_on=from_on,
        months=months,
        adopted_on=adopted_on,
        adopted_by=adopted_by.strip(),
        made_at=clock.now(),
        made_by=actor.signature,
    )
    db.session.add(edition)
    db.session.flush()
    record(actor, "edition.drafted", "edition", edition.id, after=_audit_values(edition))
    return edition


def _kept(text: str) -> str:
    """The text as it is stored: a reader of the paper has no list of codes beside it."""
    names = {each.code: each.name for each in list_categories()}
    return spell_out(texts.tidy(text), names | {code: law.title for code, law in list_instruments().items()})


def _check_label(standard_id: int, label: str, besides: int = 0) -> None:
    taken = db.select(Edition.id).where(Edition.standard_id == standard_id, Edition.label == label)
    if not re.fullmatch(r"[\w.-]+", label) or db.session.scalar(taken.where(Edition.id != besides)) is not None:
        raise InputError(_("Give the edition a number that no other edition has, such as 1.1."))


def revise_edition(  # noqa: PLR0913 - the fields of an edition
    actor: Actor, edition: Edition, *, label: str, text: str, from_on: date | None, months: int | None
) -> None:
    """Change a draft; RuleBrokenError once it was moved."""
    _check_draft(edition)
    _check_label(edition.standard_id, label, edition.id)
    if from_on is not None and months is not None:
        raise InputError(_("Give the first day or the months after adoption, not both."))
    before = _audit_values(edition)
    edition.label, edition.text, edition.from_on, edition.months = label, _kept(text), from_on, months
    db.session.flush()
    record(actor, "edition.revised", "edition", edition.id, before=before, after=_audit_values(edition))


def write_draft(actor: Actor, draft: Draft, blocks: Sequence[Block]) -> None:
    """Give a draft other paragraphs; InputError for a code that two clauses have. Notice of a motion is then void."""
    codes = Counter(block.clause.code for block in blocks if block.clause)
    if twice := [code for code in codes - Counter(each.code for each in read_clauses(draft.text)) if codes[code] > 1]:
        raise InputError(_("The code %(code)s is taken. Choose another one.", code=twice[0]))
    edition, motion = draft.edition, draft.motion
    if motion is None:
        text = write_blocks(blocks, read_asides(edition.text))
        revise_edition(actor, edition, label=edition.label, text=text, from_on=edition.from_on, months=edition.months)
    else:
        text, subjects = _kept(write_blocks(blocks)), subjects_of(motion.id)
        revise_motion(actor, motion, title=motion.title, text=text, mover=motion.mover, subjects=subjects)


def name_source(actor: Actor, draft: Draft, basis: Basis) -> None:
    """Name the law behind the whole text: for each clause but those that have a source of their own."""
    shared = {(), common_bases(read_clauses(draft.text))}
    blocks = [
        clause_block(replace(block.clause, bases=(basis,))) if block.clause and block.clause.bases in shared else block
        for block in read_blocks(draft.text)
    ]
    write_draft(actor, draft, blocks)


def _check_draft(edition: Edition) -> None:
    if edition.motion_id is not None or edition.adopted_on is not None:
        raise RuleBrokenError(_("This edition is no longer a draft. Propose an amendment or draft a new edition."))


def put_to_vote(actor: Actor, standard: Standard, edition: Edition) -> Vote:
    """Make the draft a motion and prepare the vote on it, by the rule for standards or else for ordinary motions."""
    today = today_here()
    if not read_clauses(edition.text):
        raise InputError(_("The text has no clause yet."))
    if faults := faults_of(edition.text, standard.code, list_instruments(), list_courses(today)):
        raise InputError(faults)
    rule = find_profile_in_force("standard", today) or find_profile_for("ordinary", today)
    if rule is None:
        raise RuleBrokenError(_("There is no rule for motions yet. The secretariat can add one under Voting, Rules."))
    mover = get_body_by_id(standard.body_id).name if standard.body_id else in_cluster_language(_("Secretariat"))
    return prepare_vote(actor, move_edition(actor, standard, edition, mover=mover), rule)


def _audit_values(edition: Edition) -> dict[str, object]:
    told = ("standard_id", "label", "from_on", "months", "adopted_on", "adopted_by")
    return {name: getattr(edition, name) for name in told} | {"text_hash": sha256_hex(edition.text.encode())}


def move_edition(actor: Actor, standard: Standard, edition: Edition, *, mover: str) -> Motion:
    """Make the draft a motion: from now on its text is discussed, amended and voted on as that of any other."""
    _check_draft(edition)
    name = f"{standard.title} {edition.label}"
    shares = dict.fromkeys(list_reviewer_ids(standard), 0)
    title = _("Adoption of %(name)s", name=name)
    if edition.from_on:
        title = _("Adoption of %(name)s, in force from %(day)s", name=name, day=edition.from_on)
    elif edition.months:
        title = _("Adoption of %(name)s, in force after %(months)s months", name=name, months=edition.months)
    motion = draft_motion(
        actor,
        title=in_cluster_language(title),
        text=without_asides(edition.text),
        mover=mover,
        subjects=[SubjectDraft(kind="standard", code=f"{standard.code}-{edition.label}", title=name, shares=shares)],
    )
    edition.motion_id = motion.id
    db.session.flush()
    record(actor, "edition.moved", "edition", edition.id, after={"motion": motion.id})
    return motion


def enter_adopted(decision: Decision, vote: Vote, _profile: RuleProfile, subjects: Sequence[SubjectDraft]) -> None:
    """A standard that was adopted without a draft here stands in the register like the others."""
    subject = next((each for each in subjects if each.kind == "standard"), None)
    if subject is None or decision.outcome not in TAKES_EFFECT:
        return
    count_soon(f"decision:{decision.id}")
    code, label = parts_of(subject.code)
    there = [each for each in list_courses(today_here()) if (each.standard.code, each.edition.label) == (code, label)]
    if any(each.vote is not None and each.vote.id == vote.id for each in there):
        return
    standard = db.session.scalar(db.select(Standard).where(Standard.code == code))
    if standard is None:
        reviewers = [get_department_by_id(key) for key in subject.shares]
        standard = found_standard(SYSTEM, code=code, title=subject.title, reviewers=reviewers)
    label, text = f"{label}-{vote.id}" if there else label, get_motion(vote.motion_id).text
    draft_edition(SYSTEM, standard, label=label, text=text).motion_id = vote.motion_id


# --- A standard from a file, as a draft.

LONGEST_CODE = 12


def import_edition(actor: Actor, read: Reading) -> Edition:
    """The next edition of the standard with this code or title, which is founded where there is none."""
    read.check()
    if not read.title:
        raise InputError(_("The standard has no title. Write it in the first line, for example: # Care Standard"))
    same = Standard.code == read.code if read.code else Standard.title == read.title
    there = db.session.scalar(db.select(Standard).where(same).order_by(Standard.id).limit(1))
    standard = there or found_standard(actor, code=read.code or code_of(read.title), title=read.title)
    held = [] if is_unused(standard) else [each for each in in_force(today_here()) if each.standard is standard]
    return draft_edition(
        actor, standard, label=read.edition, text=(read.following(held[0].text) if held else read).text
    )


def code_of(title: str) -> str:
    """Return a code that no standard has: the initials of the title, or its only word."""
    words = [word.upper() for word in plain_words(title) if word.isascii()]
    code = parts_of(("".join(word[0] for word in words) if len(words) > 1 else "".join(words))[:LONGEST_CODE])[0]
    taken = set(db.session.scalars(db.select(Standard.code)))
    return next(each for each in chain([code], (f"{code[:9]}{number}" for number in count(2))) if each not in taken)


# --- The laws that duties come from, and what changes in them.


def add_instrument(actor: Actor, *, code: str, title: str, level: Reach, link: str = "") -> Instrument:
    """A law that clauses can name by its code; InputError where the code is taken."""
    code = code.strip().upper()
    if db.session.scalar(db.select(Instrument.id).where(Instrument.code == code)) is not None:
        raise InputError(_("The code %(code)s is taken. Choose another one.", code=code))
    instrument = Instrument(code=code, title=" ".join(title.split()), level=level, link=link.strip())
    db.session.add(instrument)
    db.session.flush()
    after = {"code": code, "title": instrument.title, "level": level, "link": instrument.link}
    record(actor, "instrument.added", "instrument", instrument.id, after=after)
    return instrument


def record_change(actor: Actor, instrument: Instrument, *, article: str, from_on: date, note: str) -> SourceChange:
    """An article says something else from ``from_on``: who drafts the standards that rest on it has a task until then.

    InputError where no clause in force comes from it.
    """
    today, name = today_here(), f"{instrument.code} {' '.join(article.split())}"
    touched = {each: [one for one in each.clauses if comes_from(one, name)] for each in in_force(today)}
    clauses = [clause for found in touched.values() for clause in found]
    if not clauses:
        raise InputError(_("No clause in force is based on %(name)s. Write it as in the clauses.", name=name))
    bound = (
        [] if any(not clause.binds for clause in clauses) else sorted({one for each in clauses for one in each.binds})
    )
    change = SourceChange(
        instrument_id=instrument.id,
        article=name.partition(" ")[2],
        from_on=from_on,
        note=note.strip(),
        binds=f",{','.join(bound)}," if bound else "",
        recorded_at=clock.now(),
        recorded_by=actor.signature,
    )
    db.session.add(change)
    db.session.flush()
    after = {"source": name, "from_on": from_on, "note": change.note}
    record(actor, "law.changed", "source_change", change.id, after=after)
    for held, found in touched.items():
        if found:
            assign_task(
                actor,
                title=_("Decide on %(clauses)s: %(law)s changes", clauses=[each.code for each in found], law=name),
                detail=change.note,
                due_on=max(from_on, today),
                body_id=held.standard.body_id,
                source_kind=CHANGED,
                source_id=change.id,
                source_label=name,
            )
    return change
