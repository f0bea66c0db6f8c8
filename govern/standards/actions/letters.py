"""Entering a member's letter: its answers, its evidence or its confirmation. The member is told each time."""

from collections.abc import Collection, Sequence
from datetime import date
from functools import partial
from typing import Any, NamedTuple
from uuid import uuid4

from flask_babel import gettext as _

from govern.database import fetch
from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import Actor
from govern.kernel.errors import InputError
from govern.kernel.messages import shown
from govern.services.attachments.actions import Upload, add_to_new
from govern.services.attachments.queries import find_place, papers_of, read_paper
from govern.services.audit.actions import record
from govern.services.cluster.queries import today_here
from govern.services.notifications.rules.letters import check_date
from govern.services.notifications.rules.shape import Item, Listing
from govern.standards.actions.answers import answer_clauses, recount
from govern.standards.actions.evidence import add_evidence, confirm_agreement
from govern.standards.actions.offers import offer_again
from govern.standards.mails import MailText, mail_member
from govern.standards.models import Evidence, MemberLetter
from govern.standards.queries.commitments import CommitmentLine, Party, open_book
from govern.standards.queries.letters import LETTER_PLACE, list_answered_in_govern, lock_letter
from govern.standards.queries.questions import Question
from govern.standards.rules.commitments import CHOICE_NAMES, Choice

EARLIEST_PAPER = date(1950, 1, 1)
"""A certificate or a signed agreement can be its own letter, and be much older than the standard."""


class GivenLetter(NamedTuple):
    """A new letter with its date and ``scans``, or the id of an ``earlier`` one of the same member."""

    dated_on: date | None
    scans: Sequence[Upload]
    earlier: int | None = None


def enter_answer(  # noqa: PLR0913 - the parts of an answer
    actor: Actor,
    member_id: int,
    given: GivenLetter,
    question: Question,
    choice: Choice,
    *,
    until: date | None,
    reason: str,
) -> None:
    letter = _take_letter(actor, member_id, given, [question])
    answer_clauses(actor, member_id, [question], choice, until=until, reason=reason, letter=letter)
    _tell_member(actor, letter, [question], choice)


def enter_compliance(
    actor: Actor, member: Party, given: GivenLetter, lines: Sequence[CommitmentLine], again: Sequence[CommitmentLine]
) -> None:
    """Enter "we comply" for these lines. For those of them in ``again``, offer the earlier evidence too."""
    if not lines:
        raise InputError(_("Tick the clauses that the member says it complies with."))
    questions = [line.question for line in lines]
    letter = _take_letter(actor, member.id, given, questions)
    answer_clauses(actor, member.id, questions, letter=letter)
    offers = {str(proof.id): proof.title for line in again for proof in line.offers}
    if offers:
        offer_again(actor, member, evidence_ids=offers, keys=[line.question.key for line in again], letter=letter)
    _tell_member(actor, letter, questions, evidence=list(offers.values()))


def enter_evidence(
    actor: Actor, member: Party, given: GivenLetter, questions: Sequence[Question], *, complies: bool, **values: Any
) -> Evidence:
    """Enter evidence with the ``values`` of ``add_evidence``. ``complies``: also answer its clauses that still wait."""
    answered = _list_open_to_letter(member, questions) if complies else []
    # A certificate that came alone is both the evidence and the letter, in whichever field it was chosen.
    if not given.scans and given.earlier is None:
        given = given._replace(scans=values["files"])
    elif not (values["files"] or values["licence_id"] or values["partner_id"]):
        values["files"] = given.scans or _read_scans(given)
    letter = _take_letter(actor, member.id, given, answered)
    piece = add_evidence(actor, member.id, questions=questions, letter=letter, **values)
    answer_clauses(actor, member.id, answered, letter=letter)
    recount(member.id)
    _tell_member(actor, letter, answered, evidence=[piece.title])
    return piece


def _read_scans(given: GivenLetter) -> list[Upload]:
    scans = [read_paper(paper) for paper in papers_of(LETTER_PLACE, given.earlier or 0)]
    return [Upload(scan.name, scan.content) for scan in scans]


def _list_open_to_letter(member: Party, questions: Sequence[Question]) -> list[Question]:
    """Return those of the questions that the member has not answered, or whose entered answer no longer counts."""
    own = list_answered_in_govern(member.id)
    lines = open_book(today_here(), member.id).lines_of(member)
    waiting = {line.question.address for line in lines if line.waits} - own
    return [question for question in questions if question.address in waiting]


def enter_confirmation(actor: Actor, member_id: int, given: GivenLetter, evidence_id: int) -> None:
    """Enter the letter in which this member, the other side of an agreement, confirms it."""
    letter = _take_letter(actor, member_id, given, [])
    confirm_agreement(actor, evidence_id, letter)
    _tell_member(actor, letter, [], agreement=fetch(Evidence, evidence_id))


def _take_letter(actor: Actor, member_id: int, given: GivenLetter, answered: Collection[Question]) -> MemberLetter:
    """Return the letter, stored if it is new. Refuse one that is older than the words that it answers."""
    earliest = max((question.adopted_on for question in answered), default=EARLIEST_PAPER)
    if given.earlier is not None:
        if given.dated_on or given.scans:
            raise InputError(_("Choose an earlier letter or enter a new one, not both."))
        letter = lock_letter(given.earlier)
        check_date(letter.dated_on, earliest=earliest, today=today_here())
        return letter
    check_date(given.dated_on, earliest=earliest, today=today_here())
    if not given.scans:
        raise InputError(_("Choose the scan of the letter."))
    letter = MemberLetter(
        member_id=member_id, dated_on=given.dated_on, entered_at=clock.now(), entered_by=actor.signature
    )
    db.session.add(letter)
    db.session.flush()
    after = {"member": member_id, "dated_on": letter.dated_on}
    record(actor, "commitment.letter_entered", LETTER_PLACE, letter.id, after=after)
    add_to_new(actor, find_place(LETTER_PLACE, letter.id), given.scans)
    return letter


def _tell_member(  # noqa: PLR0913 - all that a letter can bring
    actor: Actor,
    letter: MemberLetter,
    questions: Sequence[Question],
    choice: Choice = Choice.KEPT,
    *,
    evidence: Sequence[str] = (),
    agreement: Evidence | None = None,
) -> None:
    def write(*, with_names: bool) -> MailText:
        items = []
        for question in questions:
            items.append(Item(question.name, note=str(CHOICE_NAMES[choice])))
        for title in evidence:
            items.append(Item(title, note=_("Evidence")) if with_names else Item(_("Evidence")))
        if agreement is not None:
            note = _("Agreement with %(name)s", name=agreement.member.name) if with_names else ""
            items.append(Item(_("Confirmation of an agreement"), note=note))
        text = _(
            "%(by)s has recorded what %(name)s wrote on %(day)s. If the record is wrong, tell the secretariat or "
            "change it in Govern.",
            by=actor.signature,
            name=letter.member.name,
            day=shown(letter.dated_on),
        )
        return _("Your letter has been recorded"), [text, Listing(items)], _("Our commitments")

    # One letter can be entered in several steps, and each is news.
    key = f"commitments-entered:{letter.id}:{uuid4().hex}"
    path = f"/standards/commitments/{letter.member_id}"
    words = partial(write, with_names=True)
    mail_member(letter.member_id, key, path, words, for_invited=partial(write, with_names=False), passed_on=False)
