"""What counts as a change, which changes may be wording only, and what becomes of an amendment."""

from dataclasses import replace

import pytest

from govern.kernel.errors import InputError
from govern.standards.rules.amended import Amended
from govern.standards.rules.blocks import explanation, read_blocks
from govern.standards.rules.changes import list_changes, lost_references
from govern.standards.rules.clauses import Clause, read_clauses
from govern.standards.rules.definitions import ChangedTerms
from govern.standards.rules.faults import faults_in
from govern.standards.rules.levels import Level
from govern.standards.rules.lineage import Correction, correct, trace
from govern.standards.rules.marks import find_substantial
from govern.standards.rules.pairing import follow_passages
from govern.standards.rules.reading import read_standard
from govern.standards.rules.revision_notes import Mark, OfMotion, Origin, RevisionNotes, read_notes, with_notes

BELL = "Every room must have a bell."
LOG = "Staff must keep the log for 5 years."
LINEN = "Linen must be changed on request."


def text_of(*clauses):
    return "\n\n".join(f"1.{number} BINDS\n> 1.{number} {words}" for number, words in enumerate(clauses, 1))


def blocks_of(*clauses):
    return read_blocks(text_of(*clauses))


def clause(words):
    return Clause("1", Level.AS_WORDED, "").worded(words)


@pytest.mark.parametrize(
    ("old", "new", "why"),
    [
        ("Have a written agreement.", "Have a signed written agreement.", None),
        ("Staff shall follow clause 2.3.", "Staff must follow clause 2.4.", None),
        ("Keep:\n    a) a log", "Keep:\n    1. a log", None),
        ("Call on the third day.", "Call on the second day.", "figure"),
        ("Reply in 3 days.", "Reply in 3 weeks.", "figure"),
        ("Reply in 3 days.", "Reply in 3 working days.", "figure"),
        ("Keep at least 3 beds.", "Keep at most 3 beds.", "figure"),
        ("Responder en tres días.", "Responder en quince días.", "figure"),
        ("Limpar diariamente.", "Limpar semanalmente.", "figure"),
        ("Bir gün içinde bildirir.", "On gün içinde bildirir.", "figure"),
        ("Doors are locked.", "Doors are not locked.", "level"),
        ("Staff must knock.", "Staff may knock.", "level"),
        ("Staff must knock.", "Staff must not knock.", "level"),
        ("El personal debe llamar.", "El personal puede llamar.", "level"),
        ("El personal debe llamar.", "El personal no debe llamar.", "level"),
        ("Personel kapıyı çalmak zorundadır.", "Personel kapıyı çalabilir.", "level"),
    ],
)
def test_a_changed_level_or_figure_is_never_wording_only(old, new, why):
    assert find_substantial(clause(old), clause(new)) == why


def test_nor_is_a_changed_proof_or_partner():
    old = replace(clause(BELL), partner=True, partner_categories=("HOS",))
    assert find_substantial(old, replace(old, proof="a photo")) == "proof"
    assert find_substantial(old, replace(old, partner_categories=("REC",))) == "partner"


@pytest.mark.parametrize(
    ("definition", "using", "term"),
    [
        ("**Quiet Hour**: from 10.", "Respect the Quiet Hours.", "Quiet Hour"),
        ("Se entiende por «alta» la salida a las 10.", "Avisar del alta.", "alta"),
        (
            "Tanımlar:\n    a) Oda: 3 yatak,\n    b) Devir süresi: 10 saat",
            "Oda devir süresinde hazırlanır.",
            "Devir süresi",
        ),
    ],
)
def test_a_clause_that_uses_a_changed_term_is_found(definition, using, term):
    terms = ChangedTerms([explanation(definition)], [explanation(definition.replace("10", "11"))])
    assert (terms.find_in(using), terms.find_in(BELL)) == (term, "")


def test_notes_are_read_back_and_change_no_clause():
    notes = RevisionNotes(
        "1.0", {"1.1": Origin("4", Mark.WORDING), "1.2": Origin()}, OfMotion(2, 7), frozenset({OfMotion(1, 7)})
    )
    text = with_notes(text_of(BELL, LOG), notes)
    assert (read_notes(text), read_blocks(text)) == (notes, blocks_of(BELL, LOG))


def test_a_corrected_pairing_displaces_the_guess_and_outlasts_renumbering():
    earlier = blocks_of(BELL)
    draft = blocks_of(LINEN, "Guests must be able to ring.")
    guessed = trace(earlier, draft, (), {})
    assert guessed == {"1.1": Origin("1.1"), "1.2": Origin()}
    saved = correct(earlier, draft, guessed, {"1.1": Correction("1.1"), "1.2": Correction("1.1", answer_again=False)})
    later = trace(earlier, blocks_of(LINEN, LOG, "Guests must be able to ring."), draft, saved)
    assert later == {"1.1": Origin(), "1.2": Origin(), "1.3": Origin("1.1", Mark.WORDING)}
    with pytest.raises(InputError):
        correct(earlier, draft, guessed, {"1.2": Correction("9")})


def test_a_move_and_another_address_behind_a_link_are_changes():
    assert [change.block.words for change in list_changes("A\n\nB\n\nC", "C\n\nA\n\nB") if change.is_moved] == ["C"]
    linked = text_of("Follow [the guide](https://example.org/2020).")
    assert [change.is_reworded for change in list_changes(linked, linked.replace("2020", "2027"))] == [True]


def test_a_section_that_was_divided_is_still_there():
    later = text_of(BELL, LOG) + "\n\nSee section 1."
    assert not list(lost_references(list_changes(f"1 BINDS\n> {BELL}", later), read_blocks(later)))


def test_an_authors_number_may_be_used_again():
    assert not faults_in(read_clauses("1.1 MAY\n> Wave."), instruments=(), categories=(), retired={"1.1": "other"})


@pytest.mark.parametrize(
    ("amended", "revised", "restored"),
    [
        ([BELL, LOG.replace("5", "2")], [BELL, LINEN], [BELL, LOG.replace("5", "2"), LINEN]),
        ([BELL], [LINEN, BELL, LOG], [LINEN, BELL]),
        ([BELL, LOG, LINEN], ["Be kind.", BELL, LOG], ["Be kind.", BELL, LOG, LINEN]),
        ([BELL, LOG.replace("5", "2")], [BELL], [BELL, LOG.replace("5", "2")]),
        ([BELL, LOG.replace("5", "2")], [LOG.replace("5", "9"), BELL], [LOG.replace("5", "2"), BELL]),
    ],
)
def test_an_amendment_that_struck_added_or_reworded_is_put_back(amended, revised, restored):
    amendment = Amended(text_of(BELL, LOG), text_of(*amended))
    assert amendment.is_undone_by(blocks_of(*revised), blocks_of(*amended))
    result = amendment.restore(blocks_of(*revised), blocks_of(*amended))
    assert [block.words for block in result] == restored
    assert len({block.clause.code for block in result}) == len(result)
    assert not amendment.is_undone_by(result, blocks_of(*amended))


def test_a_comment_does_not_pass_to_another_clause_with_its_number():
    assert list(follow_passages(text_of(BELL, LOG), text_of(BELL, LINEN))) == ["1.1"]


def test_a_rewritten_section_is_proposed_to_bind_whom_it_bound():
    earlier = f"## Rooms\n\nC-01 BINDS (HOS)\n> {BELL}\n\n## Credits\n\nWritten by the committee."
    later = f"## Rooms\n\n{LINEN}\n\n## Credits\n\nAdapted from an older code.\n\n{LOG}"
    _rooms, linen, _credits, adapted, log = read_standard(later).following(earlier).blocks
    assert (linen.pending.binds, adapted.kind, log.kind) == (("HOS",), "explanation", "open")


@pytest.mark.parametrize(("years", "is_undone"), [("3", False), ("9", True)])
def test_an_overruled_amendment_is_undone_only_by_a_revision_that_changes_its_clause(years, is_undone):
    amendment = Amended(text_of(BELL, LOG), text_of(BELL, LOG.replace("5", "2")))
    overruled = blocks_of(BELL, LOG.replace("5", "3"))
    revised = blocks_of(BELL, LOG.replace("5", years), LINEN)
    assert amendment.is_undone_by(revised, overruled) is is_undone
