"""A paragraph stays whole and binds as it is worded. Words only propose whom it binds, and doubts are asked."""

import random
import re

import pytest

from govern.standards.rules.audiences import EVERY_MEMBER, NOBODY, Audience, CategoryNames
from govern.standards.rules.blocks import explanation, put_block, read_blocks, write_blocks
from govern.standards.rules.choices import TEXT, list_choices, list_questions
from govern.standards.rules.clauses import read_clauses
from govern.standards.rules.faults import faults_in_blocks, insist, turned_round
from govern.standards.rules.pairing import follow_clauses
from govern.standards.rules.reading import read_standard
from govern.standards.rules.suggestions import signs_of_level
from tests.support.standards import confirmed

CATEGORIES = {"HOS": "Hospitals", "CLI": "Clinics", "REC": "Recovery places", "INS": "Insurance", "HOT": "Hotéis"}
POINTS = "## 3. Adverts\n\n3.a MUST NOT (HOS)\n>> You must not:\n> a) lie;\nProof: it\n\n"
POINTS += "3.b MUST NOT (HOS)\n>> You must not:\n> b) pay."


def only(*codes):
    return Audience(frozenset(codes))


def clauses_of(text, answers=None):
    return read_clauses(confirmed(read_standard(text).text, answers, categories=CATEGORIES))


def asked(stored):
    blocks = read_blocks(stored)
    places = list_questions(list_choices(blocks, CATEGORIES))
    return ["the text" if place == TEXT else blocks[place].words for place in places]


def faults(stored):
    return list(faults_in_blocks(read_blocks(stored)))


@pytest.mark.parametrize(
    ("text", "code"),
    [
        ("(1) Members must not take a gift, unless\n\n1. it is small,\n\n2. it is a leaflet.", "7.1"),
        ("(2) Adverts shall state the following:\n\n1. The name.\n\n2. The licence.", "7.2"),
        ("4. Members must not:\n1. lie,\n2. steal.", "7.4"),
        ("2. Members must not take gifts.\n    1. Members may take flowers.", "7.2"),
        ("Members shall steer clear of:\n\na) gifts;\nb) tips.", "7"),
        ("We tolerate none of this.\n\n- Lying\n- Stealing", "7"),
        ("Choose one of these:\n\n1. Staff must stay.\n2. Staff must call.", "7"),
        ("Verboten ist:\n\nIm Haus:\n\n- Lärm\n- Rauch", "7"),
    ],
)
def test_a_paragraph_stays_whole_with_its_list_and_its_number(text, code):
    stored = confirmed(read_standard(f"# Rules\n\n## § 7\n\n{text}").text)
    [clause] = read_clauses(stored)
    assert (clause.code, clause.level, clause.written.split()) == (code, "BINDS", text.split())
    assert faults(stored) == []


@pytest.mark.parametrize(
    ("text", "quotations"),
    [
        ("É vedado:\n\nArt. 1º Mentir.\n\nArt. 2º Pagar.", ["É vedado: Mentir.", "É vedado: Pagar."]),
        ("Never:\n\nArticle 1\n\nLie.\n\n## Logs\n\nArticle 2. Keep them.", ["Never: Lie.", "Keep them."]),
        (
            "## Misconduct\n\n1. Lying.\n2. Saying all must tip.",
            ["Misconduct: Lying.", "Misconduct: Saying all must tip."],
        ),
        ("At night:\n\n1. All must rest.\n2. All must hush.", ["At night: All must rest.", "At night: All must hush."]),
        ("## Rooms\n\n1. All must rest.\n2. All must hush.", ["All must rest.", "All must hush."]),
        ("| 1. Be kind. |\n| --- |\n| 2. Be fair. |", ["Be kind.", "Be fair."]),
    ],
)
def test_rules_with_numbers_of_their_own_keep_the_words_that_lead_to_them(text, quotations):
    clauses = clauses_of(f"# Code\n\n{text}")
    assert [(clause.code, clause.quotation) for clause in clauses] == list(zip("12", quotations, strict=True))


@pytest.mark.parametrize(
    ("text", "levels"),
    [
        ("Staff should smile.", ["SHOULD"]),
        ("Staff should not:\n\n- Shout loudly.\n- Run.", ["SHOULD NOT"]),
        ("Guests may bring a friend.", ["MAY"]),
        ("Staff should smile. They wear a badge.", ["BINDS"]),
        ("Staff should:\n\n- smile, and must wash.", ["BINDS"]),
        ("Should a guest fall, staff call a doctor.", ["BINDS"]),
        ("Staff may enter only with consent.", ["BINDS"]),
        ("Lying may result in expulsion.", ["BINDS"]),
        ("Werbung ist verboten.", ["BINDS"]),
        ("## Preamble\n\nWe care.\n\nAll must sign.", ["BINDS"]),
        ("## Artigo 2.º - Definições\n\nHóspede é quem fica.", []),
        ("# Code\n\nLarch Bay, 2026\n\nBe kind.\n\nNote: it helps.\n\nSigned:", ["BINDS"]),
    ],
)
def test_advice_permission_and_explanation_are_proposed_only_where_the_words_are_plain(text, levels):
    assert [clause.level for clause in clauses_of(text)] == levels


@pytest.mark.parametrize(
    ("text", "bound", "questions"),
    [
        ("Members must wash.\n\nRooms are aired.", ["", ""], []),
        ("Hospitals and clinics must wash.\n\nOs hotéis devem ligar.", ["CLI HOS", "HOT"], []),
        ("After a stay in hospital, the clinic must call.", ["CLI"], []),
        ("## Duties of clinics\n\nRooms are aired.\n\n## All\n\nMembers must pay.", ["CLI", ""], []),
        ("A hospital must write.\n\nThe letter is short.", ["HOS"], ["the text"]),
        ("Members must pay.\n\nAn insurer must answer.", [""], ["An insurer must answer."]),
        ("Members must pay.\n\nNo clinic shall lie.", [""], ["No clinic shall lie."]),
        ("Members must pay.\n\nA pharmacy must label.", [""], ["A pharmacy must label."]),
        ("## Scope\n\nIt applies to clinics only.\n\n## Care\n\nMembers must call.", [], ["the text"]),
        ("The clinic must be told by the treating hospital.", [], ["the text"]),
        ("A hospital must write. The clinic must read.", [], ["the text"]),
        ("## Clinics\n\nA hospital must write.", [], ["the text"]),
        ("## Clinics\n\nBe kind.\n\n## Recovery homes\n\nBe calm.", ["CLI"], ["Recovery homes"]),
        ("## Clinics\n\nBe kind.\n\n## Inns\n\nAn inn must heat.", ["CLI"], ["Inns"]),
    ],
)
def test_a_category_that_is_named_is_proposed_and_one_that_is_nearly_named_is_asked(text, bound, questions):
    assert [" ".join(clause.binds) for clause in clauses_of(text)] == bound
    assert asked(read_standard(text).text) == questions
    # Saving answers no question.
    saved = confirmed(read_standard(text).text, categories=CATEGORIES)
    assert confirmed(saved, categories=CATEGORIES) == saved


def test_the_same_question_is_asked_once():
    text = "A recovery home must heat.\n\nA clinic must call.\n\nRecovery homes must cook.\n\nA day clinic must close."
    assert asked(read_standard(text).text) == ["A recovery home must heat.", "A day clinic must close."]
    assert [clause.binds for clause in clauses_of(text, {0: only("REC")})] == [("REC",), ("CLI",), ("REC",)]


@pytest.mark.parametrize("seed", range(20))
def test_each_paragraph_gets_the_nearest_choice_and_saving_again_changes_nothing(seed):
    chance = random.Random(seed)  # noqa: S311 - the same cases in every run
    audiences = [EVERY_MEMBER, NOBODY, only("HOS"), only("CLI", "REC")]
    answers = {TEXT: chance.choice(audiences)}
    lines = []
    expected = {}
    for section in range(1, 4):
        of_section = answers[len(lines)] = chance.choice([None, None, *audiences])
        lines.append(f"## {section}. Care")
        for point in range(1, 5):
            own = answers[len(lines)] = chance.choice([None] * 6 + audiences)
            lines.append(f"{section}.{point} Staff must:\n\na) wash;\nb) dry.")
            expected[f"{section}.{point}"] = own or of_section or answers[TEXT]
    draft = read_standard("\n\n".join(lines)).text
    stored = confirmed(draft, answers)
    bound = {code: audience for code, audience in expected.items() if audience != NOBODY}
    assert {clause.code: only(*clause.binds) for clause in read_clauses(stored)} == bound
    assert (confirmed(stored), faults(stored)) == (stored, [])
    # Any slip can be taken back.
    assert confirmed(stored, dict.fromkeys(answers) | {TEXT: EVERY_MEMBER}) == confirmed(draft)


@pytest.mark.parametrize(
    ("more", "codes"), [("", ["5.1", "5.2"]), ("## 5.1 Tea\n\nAll must pay.", ["5", "C-01", "5.1"])]
)
def test_paragraphs_without_a_number_are_counted_in_their_section_unless_the_author_counts_there(more, codes):
    assert [clause.code for clause in clauses_of(f"## 5. Other\n\nTea is free.\n\nAll must wash.\n\n{more}")] == codes


def test_a_lead_in_with_nothing_under_it_is_a_fault_unless_sections_follow():
    text = "## A\n\nMembers must not:\n\n## B\n\nStaff must wash."
    assert len(faults(confirmed(read_standard(text).text))) == 1
    assert faults(confirmed(read_standard(text.replace("## B", "### B")).text)) == []


def test_a_new_file_keeps_the_points_and_levels_of_the_stored_edition():
    again = "## 3. Adverts\n\nYou must not:\n\na) lie;\nb) pay."
    assert read_standard(again).following(POINTS).text == POINTS
    longer = read_standard(f"{again}\nc) boast.").following(POINTS).text
    assert asked(longer) == ["You must not: boast."]
    added = read_clauses(confirmed(longer, {4: only("HOS")}))[-1]
    assert (added.code, added.binds, added.words) == ("3.c", ("HOS",), "You must not: boast.")


def test_a_reworded_clause_is_asked_about_only_if_it_names_others():
    earlier = "1 BINDS (HOS)\n> 1. A hospital must write to the doctor today.\nProof: it"
    later = read_standard("1. A hospital must write to the doctor soon.").following(earlier).text
    assert later == earlier.replace("today", "soon")
    assert asked(read_standard("1. A clinic must write to the doctor today.").following(earlier).text) == ["the text"]


def test_a_draft_of_an_earlier_release_is_confirmed_with_its_points_and_suggestions():
    stored = "ASK 3.a MUST NOT\n>> You must not:\n> a) lie.\n\nASK - ?\n> Be kind."
    assert [(clause.code, clause.level) for clause in read_clauses(confirmed(stored))] == [
        ("3.a", "MUST NOT"),
        ("C-01", "BINDS"),
    ]
    assert faults(confirmed(stored, {TEXT: NOBODY})) == []


def test_stored_points_lose_their_level_with_their_lead_in():
    edited = write_blocks(put_block(read_blocks(POINTS), 1, [explanation("You are to:")]))
    assert [(clause.level, clause.binds) for clause in read_clauses(confirmed(edited))] == [("BINDS", ("HOS",))] * 2


def test_every_stored_point_stands_below_its_own_lead_in_after_one_got_another():
    amended = re.sub(">> You", ">> Porters", POINTS, count=1)
    shown = [block.text for block in read_blocks(amended)]
    assert shown[1:] == ["Porters must not:", "a) lie;", "You must not:", "b) pay."]
    assert write_blocks(read_blocks(amended)) == amended


def test_a_level_against_the_words_holds_once_it_is_insisted_on_and_only_for_these_words():
    blocks = read_blocks("4.a MUST NOT\n>> Members must:\n> a) forge.")
    [turned] = turned_round(blocks)
    text = write_blocks(insist(blocks, [turned.mark]))
    assert (faults(text), read_standard(text).text) == ([], text)
    assert len(faults(text.replace("forge", "wash"))) == 1


@pytest.mark.parametrize(
    ("before", "after", "fits"),
    [
        (("a) wash.", "Members must:"), ("a) wash.", "Members should:"), False),
        (("Hotels may offer rides.", ""), ("Hotels must offer rides.", ""), False),
        (("Hotels may offer rides.", ""), ("Hotels may offer rides only by day.", ""), False),
        (("Werbung ist verboten.", ""), ("Werbung ist gestattet.", ""), False),
        (("Werbung ist verboten", ""), ("Werbung ist verboten.", ""), True),
        (("a) wash.", "Members must:"), ("a) wash twice.", "Members must:"), True),
    ],
)
def test_a_label_may_not_fit_other_words(before, after, fits):
    assert (signs_of_level(*before) == signs_of_level(*after)) is fits


@pytest.mark.parametrize(
    ("later", "level"),
    [
        ("## Good\n\nStaff may wash the car daily.", "MAY"),
        ("## Good\n\nStaff must wash the car.", None),
        ("## Other\n\nStaff may wash the car.", None),
    ],
)
def test_a_clause_with_another_verb_or_heading_is_open_again(later, level):
    *_above, block = read_standard(later).following("## Good\n\nC-1 MAY\n> Staff may wash the car.").blocks
    assert (block.clause and block.clause.level) == level


def test_a_stored_point_that_its_heading_did_not_lead_to_keeps_its_words():
    earlier = "## Bad\n\nC-1 MUST NOT\n> - Tipping."
    assert read_standard("## Bad\n\n- Tipping.").following(earlier).text == earlier


def test_a_word_that_two_categories_have_is_asked_about():
    names = CategoryNames({"CLI": "Clinics", "DEN": "Dental clinics"})
    assert names.read_paragraph("A clinic must call.").doubt
    assert names.read_paragraph("A dental clinic must call.") == only("DEN")


def test_articles_that_were_made_explanations_by_mistake_get_their_lead_in_back():
    draft = read_standard("É vedado:\n\nArt. 1º Mentir.\n\nArt. 2º Pagar.").text
    mistaken = confirmed(draft, {TEXT: NOBODY})
    assert confirmed(mistaken, {TEXT: EVERY_MEMBER}) == confirmed(draft)


def test_a_section_stays_with_the_category_that_it_names_when_a_paragraph_differs():
    blocks = read_blocks("1 BINDS\n> Pay.\n\n## Clinics\n\n2 BINDS (CLI)\n> Call.\n\n3 BINDS (HOS)\n> Write.")
    assert list_choices(blocks, CATEGORIES)[1].own == only("CLI")


def test_a_new_clause_is_not_taken_for_the_one_whose_number_it_gets():
    earlier = "2 BINDS\n> A nurse is on call at night."
    later = "2 BINDS\n> Every room has a bell.\n\n3 BINDS\n> A nurse is always on call at night."
    assert {code: clause.code for code, clause in follow_clauses(later, earlier).items()} == {"3": "2"}


def test_an_ambiguous_word_agrees_only_with_a_heading_that_has_it():
    names = CategoryNames({"CLI": "Clinics", "DEN": "Dental clinics", "HOS": "Hospitals"})
    said = names.read_paragraph("A clinic must call.")
    assert [names.agrees(said, only(code)) for code in ("DEN", "HOS")] == [True, False]
    in_doubt = [names.read_phrase(heading) for heading in ("Private clinics", "Private hospitals")]
    assert [names.agrees(said, given) for given in in_doubt] == [True, False]
