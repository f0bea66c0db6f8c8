"""Who hands patients over to whom. A member is *covered* under a clause that needs an agreement, or has a *gap*."""

from collections.abc import Iterator, Sequence
from datetime import date
from typing import NamedTuple

from sqlalchemy import ColumnElement, or_, select

from govern.kernel.texts import fold
from govern.people.members.models import Member
from govern.standards.models import Answer, Evidence
from govern.standards.queries.commitments import CommitmentBook, Party, list_parties, read_book
from govern.standards.queries.comparisons import Standing, standing_of
from govern.standards.queries.evidence import concerns, in_effect, serves
from govern.standards.queries.questions import Catalogue, Question, Questionnaire
from govern.standards.rules.commitments import WARNING_PERIOD, Choice, State, last_proof


class Cover(NamedTuple):
    """With whom a member has a checked, running agreement that fits a clause.

    ``ends_on``: its last day with any partner, if that is near. ``awaits_check``: a further one only lacks the check.
    ``has_running``: one runs today, checked or not. ``awaits_confirmation``: the other side has yet to confirm one.
    """

    member: Party
    partner_ids: frozenset[int]
    ends_on: date | None
    awaits_check: bool
    has_running: bool
    awaits_confirmation: bool

    @property
    def needs_action(self) -> bool:
        """Whether the member has something to do. A missing check is the checker's to-do."""
        return not self.has_running or self.ends_on is not None


class Partner(NamedTuple):
    name: str
    standing: Standing


class NetworkRow(NamedTuple):
    cover: Cover
    partners: Sequence[Partner]


def list_network(catalogue: Catalogue) -> list[tuple[Question, list[NetworkRow]]]:
    """Return each clause that needs an agreement, with the members that it binds, those with a gap first."""
    questionnaires = _needing_agreements(catalogue)
    if not questionnaires:
        return []
    members = list_parties(catalogue.day)
    standard_ids = [questionnaire.adopted.standard.id for questionnaire in questionnaires]
    serves_any = or_(*(serves(standard_id) for standard_id in standard_ids))
    book = read_book(catalogue, Answer.standard_id.in_(standard_ids), in_effect(catalogue.day), serves_any)
    members_by_id = {member.id: member for member in members}
    network = []
    for questionnaire in questionnaires:
        partners: dict[int, Partner] = {}
        for question, covers in _list_covers(book, questionnaire, members):
            rows = []
            for cover in sorted(covers, key=lambda cover: bool(cover.partner_ids)):
                for partner_id in cover.partner_ids.difference(partners):
                    partner = members_by_id[partner_id]
                    partners[partner_id] = Partner(partner.name, standing_of(book, partner, questionnaire))
                own = [partners[partner_id] for partner_id in cover.partner_ids]
                rows.append(NetworkRow(cover, sorted(own, key=lambda partner: fold(partner.name))))
            network.append((question, rows))
    return network


def list_partner_standings(catalogue: Catalogue, question: Question, member_id: int) -> dict[int, Standing]:
    """Return, by id, where a member's partners stand under the standard of this question."""
    members = list_parties(catalogue.day, is_or_relies_on([member_id]))
    member_ids = [member.id for member in members]
    book = read_book(catalogue, Answer.member_id.in_(member_ids), concerns(*member_ids))
    questionnaire = next(each for each in catalogue.current if each.adopted.standard is question.adopted.standard)
    return {member.id: standing_of(book, member, questionnaire) for member in members}


def list_gaps(catalogue: Catalogue, which: ColumnElement[bool]) -> Iterator[tuple[Question, Cover]]:
    """Yield the gaps that members have or will soon have. ``which`` is a condition on ``Member``."""
    questionnaires = _needing_agreements(catalogue)
    if not questionnaires:
        return
    members = list_parties(catalogue.day, which)
    agreements = (concerns(*(member.id for member in members)), Evidence.partner_id.is_not(None))
    book = read_book(catalogue, Answer.choice == Choice.EXEMPT, in_effect(catalogue.day), *agreements)
    for questionnaire in questionnaires:
        for question, covers in _list_covers(book, questionnaire, members):
            yield from ((question, cover) for cover in covers if cover.needs_action)


def is_or_relies_on(member_ids: Sequence[int]) -> ColumnElement[bool]:
    """Return the SQL condition that a member is one of these, or ever had an agreement with one."""
    return or_(
        Member.id.in_(member_ids),
        Member.id.in_(select(Evidence.member_id).where(Evidence.partner_id.in_(member_ids))),
        Member.id.in_(select(Evidence.partner_id).where(Evidence.member_id.in_(member_ids))),
    )


def _needing_agreements(catalogue: Catalogue) -> list[Questionnaire]:
    return [each for each in catalogue.current if any(question.clause.partner for question in each.questions)]


def _list_covers(
    book: CommitmentBook, questionnaire: Questionnaire, members: Sequence[Party]
) -> Iterator[tuple[Question, list[Cover]]]:
    """Yield each question that needs an agreement, with the cover of those of these members that it binds."""
    exempt_from = {}
    for member in members:
        # Working out the states is costly, and only a member that has asked for it can be exempt.
        if (member.id, questionnaire.adopted.standard.id) in book.objections:
            exempt_from[member.id] = book.states_of(member, questionnaire)[State.EXEMPT]
    for question in questionnaire.questions:
        if not question.clause.partner:
            continue
        covers = []
        for member in members:
            is_exempt = question.key in exempt_from.get(member.id, ())
            if question.clause.binds_category(member.category_code) and not is_exempt:
                covers.append(_cover_of(book, member, question))
        yield question, covers


def _cover_of(book: CommitmentBook, member: Party, question: Question) -> Cover:
    day = book.catalogue.day
    fitting = [proof for proof in book.proofs_of(member, question) if proof.fits(question.clause, member.category_code)]
    checked = [proof for proof in fitting if proof.verdict]
    running = [proof for proof in fitting if proof.counts_on(day)]
    partner_ids = [proof.other_side(member.id) for proof in running if proof.verdict]
    last = last_proof(checked, day)
    ends_on = None
    if last and last.last and last.last <= day + WARNING_PERIOD:
        ends_on = last.last
    unconfirmed = [proof for proof in fitting if not proof.confirmed and not proof.ended]
    return Cover(
        member=member,
        partner_ids=frozenset(filter(None, partner_ids)),
        ends_on=ends_on,
        has_running=bool(running),
        awaits_confirmation=any(day <= (proof.last or day) for proof in unconfirmed),
        awaits_check=any(not proof.verdict and proof.counts_from(day) for proof in fitting),
    )
