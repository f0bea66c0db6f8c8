"""Words only suggest a level. What they leave in doubt is asked, once for a list or section."""

import random
import re

import pytest

from govern.standards.rules.blocks import (
    Kind,
    as_kind,
    explanation,
    put_block,
    read_blocks,
    reopen_section,
    write_blocks,
)
from govern.standards.rules.choices import in_parts, list_runs, open_questions, settle
from govern.standards.rules.clauses import Clause, read_clauses
from govern.standards.rules.faults import faults_in_blocks, idle_leads, insist, turned_round
from govern.standards.rules.levels import Level
from govern.standards.rules.reading import read_standard
from govern.standards.rules.suggestions import needs_level_again
from tests.support.standards import confirmed

UNWANTED = "# Spa\n\n## Conduct\n\nThis is unacceptable:\n\na) reading papers;\nb) saying all must tip;\nc) lying."


def _levels(text):
    return [(clause.code, clause.level) for clause in read_clauses(text)]


def _asked(text):
    return [[block.text for block in run.asked] for run in open_questions(read_blocks(read_standard(text).text))]


def _faults(text):
    return list(faults_in_blocks(read_blocks(text)))


@pytest.mark.parametrize(
    ("lead", "first", "second"),
    [
        ("É vedado ao associado:", "Art. 1º Prometer a cura.\n\nParágrafo único. Vale na rádio.", "Art. 2º Pagar."),
        ("A member must not:", "Article 1. Promise a cure.\n\nIt is a grave fault.", "Article 2. Pay."),
        ("A member must not:", "Article 1\n\nPromise a cure.", "Article 2\n\nPay for patients"),
    ],
)
def test_a_lead_in_reaches_over_articles_to_the_next_heading(lead, first, second):
    text = f"# Code\n\n## Adverts\n\n{lead}\n\n{first}\n\n{second}\n\n## Records\n\nArt. 3 Members must keep them."
    clauses = read_clauses(confirmed(read_standard(text).text))
    assert [(each.code, each.level, each.lead) for each in clauses] == [
        ("1", "MUST NOT", lead),
        ("2", "MUST NOT", lead),
        ("3", "MUST", ""),
    ]


def test_an_article_with_a_duty_in_passing_stays_below_its_ban():
    text = read_standard("É vedado:\n\nArt. 1º Mentir.\n\nArt. 2º Calar o que deve dizer.").text
    assert _levels(confirmed(text)) == [("1", "MUST NOT")]
    assert [each.words for each in read_clauses(confirmed(text, "MUST NOT"))][1] == "É vedado: Calar o que deve dizer."


@pytest.mark.parametrize(
    ("text", "points"),
    [
        (UNWANTED, 3),
        ("Spa\n\nUnacceptable practices\n\n1. Sharing a diagnosis.\n2. Paying doctors.", 2),
        ("Members must refrain from:\n\na) paying drivers;\nb) advertising cures.", 2),
        ("Members shall steer clear of:\n\na) gifts from suppliers;\nb) cash tips.", 2),
        ("Members shall steer clear of: a) gifts from suppliers; b) cash tips.", 1),
        ("3.1 Members shall steer clear of:\n\na) gifts from suppliers;\nb) cash tips.", 1),
        ("The following shall count as misconduct:\n\na) bribing doctors;\nb) selling data.", 2),
        ("It is a breach of this code, and members must expect sanctions, for:\n\na) forging certificates", 1),
        ("Os sócios obrigam-se a combater:\n\na) a fraude;\nb) o suborno.", 2),
        ("Misconduct shall include:\n\n- lying\n- stealing", 2),
        ("Harassment may include:\n\n- stalking\n- threats", 2),
        ("# Code\n\nTreat everyone with respect.\n\nA associação garante o sigilo.\n\nO médico guardará sigilo.", 3),
        ("# Code\n\nO sócio assume os seguintes deveres:\n\nI - pagar;\nII - votar.", 2),
        ("The club shall pay a director. Acceptance shall not be necessary.", 1),
        ("Os sócios devem:\n\na) Tratar todos com dignidade, não permitindo abusos.", 1),
        ("Insults have consequences. Anybody may report them.", 1),
    ],
)
def test_a_list_or_section_in_doubt_gets_no_level_until_one_answer_settles_it(text, points):
    assert [len(question) for question in _asked(text)] == [points]
    stored = read_standard(text).text
    assert _levels(confirmed(stored)) == []
    assert _faults(confirmed(stored))
    for answer in ("MUST", "MUST NOT"):
        assert [level for _code, level in _levels(confirmed(stored, answer))] == [answer] * points
        assert _faults(confirmed(stored, answer)) == []
    assert (_levels(confirmed(stored, "explanation")), _faults(confirmed(stored, "explanation"))) == ([], [])


@pytest.mark.parametrize(
    ("lead", "level"),
    [
        ("Os associados devem:", "MUST"),
        ("São deveres dos associados:", "MUST"),
        ("É vedado aos membros da associação:", "MUST NOT"),
        ("It is forbidden for members to:", "MUST NOT"),
    ],
)
def test_a_lead_in_that_governs_its_points_suggests_their_level(lead, level):
    assert _levels(confirmed(read_standard(f"## 2. Care\n\n{lead}\n\na) xx;\nb) yy.").text)) == [
        ("2.a", level),
        ("2.b", level),
    ]


def test_a_level_against_the_words_holds_once_it_is_insisted_on_and_only_for_these_words():
    blocks = read_blocks("4.a MUST NOT\n>> Members must:\n> a) forge.")
    (turned,) = turned_round(blocks)
    text = write_blocks(insist(blocks, [turned.mark]))
    assert (_levels(text), _faults(text)) == ([("4.a", "MUST NOT")], [])
    assert read_standard(text).text == text
    assert len(_faults(text.replace("forge", "wash"))) == 1


@pytest.mark.parametrize(
    ("before", "after", "is_asked"),
    [
        (("a) wash.", "Members must:"), ("a) wash.", "Members should:"), True),
        (("Hotels may offer rides.", ""), ("Hotels must offer rides.", ""), True),
        (("Gifts are not allowed.", ""), ("Gifts are fine for members.", ""), True),
        (("Werbung ist verboten.", ""), ("Werbung ist gestattet.", ""), True),
        (("Werbung ist verboten", ""), ("Werbung ist verboten.", ""), False),
        (("Gifts are welcome.", ""), ("Gifts are not welcome.", ""), True),
        (("a) wash.", "Members must:"), ("a) wash twice.", "Members must:"), False),
    ],
)
def test_other_words_or_another_lead_in_may_need_another_level(before, after, is_asked):
    assert needs_level_again(Clause("1", Level.MUST, "").worded(*before), *after) is is_asked


def test_the_points_of_a_lead_in_that_is_edited_are_open_again():
    blocks = read_blocks(confirmed(read_standard("Members must:\n\n- wash\n- dry").text))
    assert put_block(blocks, 0, [blocks[0]]) == list(blocks)
    edited = write_blocks(put_block(blocks, 0, [explanation("Members may:")]))
    assert (_levels(edited), _levels(confirmed(edited))) == ([], [("C-01", "MAY"), ("C-02", "MAY")])


@pytest.mark.parametrize(
    "section", ["Artigo 2.º Proibições\n\nÉ vedado aos associados:", "2. Prohibited conduct", "2. Condutas proibidas"]
)
def test_a_heading_that_names_bans_is_no_ban_itself(section):
    text = read_standard(f"Code\n\n1. Care\n\nStaff must wash.\n\n{section}\na) xx;\nb) yy.").text
    assert _levels(confirmed(text)) == [("1", "MUST"), ("2.a", "MUST NOT"), ("2.b", "MUST NOT")]


@pytest.mark.parametrize(
    ("more", "codes"), [("", ["5.1", "5.2", "5.3"]), ("## 5.1 Tea\n\nAll must pay.", ["C-01", "5", "C-02", "5.1"])]
)
def test_paragraphs_without_a_number_are_counted_in_their_section_unless_the_author_counts_there(more, codes):
    text = read_standard(f"## 5. Other matters\n\nTea is free.\n\nAll must wash.\n\nAll may sing.\n\n{more}").text
    assert [code for code, _level in _levels(confirmed(text, "MUST"))] == codes


def test_a_suggestion_is_no_clause_until_it_is_confirmed_and_the_stored_form_needs_no_question():
    stored = read_standard("C-1 MUST Rooms have a bell.\n\nStaff must not smoke.").text
    assert (_levels(stored), len(_faults(stored))) == ([("C-1", "MUST")], 1)
    assert (_levels(confirmed(stored)), _faults(confirmed(stored))) == ([("C-1", "MUST"), ("C-2", "MUST NOT")], [])


def test_a_single_point_can_differ_and_an_answer_spares_the_points_that_name_their_own_level():
    blocks = read_blocks(
        read_standard("1. Rooms are aired.\n2. Staff must not smoke.\n3. Tea is free.\n4. It rains.").text
    )
    (question,) = open_questions(blocks)
    _at, last, _block = question.points[-1]
    text = write_blocks(settle(blocks, {question.key: "MUST", last: "explanation"}, confirm=True, taken=set()))
    assert _levels(text) == [("1", "MUST"), ("2", "MUST NOT"), ("3", "MUST")]


def test_a_wrong_answer_is_mended_by_one_more_and_no_press_makes_a_duty():
    blocks = read_blocks(confirmed(read_standard(UNWANTED).text, "explanation"))
    assert as_kind(blocks, 3, Kind.CLAUSE, "C-01").kind is Kind.OPEN
    mended = read_clauses(confirmed(write_blocks(reopen_section(blocks, 1)), "MUST NOT"))
    assert [(each.level, each.lead) for each in mended] == [("MUST NOT", "This is unacceptable:")] * 3


@pytest.mark.parametrize("answer", ["MUST NOT", "explanation"])
def test_a_lead_in_with_nothing_under_it_is_a_fault_whatever_it_is_called(answer):
    text = confirmed(read_standard("## A\n\nMembers must not:\n\n## B\n\nStaff must wash.").text, answer)
    assert [block.text for block in idle_leads(read_blocks(text))] == ["Members must not:"]
    assert len(_faults(text)) == 1


def test_a_lead_in_may_announce_the_sections_below_it():
    text = read_standard("## Rooms\n\nStaff shall do as follows:\n\n### Beds\n\nStaff must wash.").text
    assert _faults(confirmed(text, "explanation")) == []


def test_every_point_stands_below_its_own_lead_in_after_one_got_another():
    text = confirmed(read_standard("You must not:\n\n- lie\n- sleep\n- steal").text)
    amended = text.replace(">> You must not:\n> - sleep", ">> Night staff must not:\n> - sleep")
    shown = [block.text for block in read_blocks(amended)]
    assert shown == ["You must not:", "- lie", "Night staff must not:", "- sleep", "You must not:", "- steal"]
    assert write_blocks(read_blocks(amended)) == amended


def test_a_new_file_is_asked_only_about_what_changed():
    earlier = confirmed(read_standard("## Bad\n\n- Tipping.\n\n## Why\n\nIt is so.").text, "MUST NOT", "explanation")
    assert read_standard("## Bad\n\n- Tipping.\n\n## Why\n\nIt is so.").following(earlier).text == earlier
    turned = read_standard("## Good\n\n- Tipping.\n\n## Why\n\nIt is so.").following(earlier)
    assert [run.blocks[0].text for run in open_questions(turned.blocks)] == ["- Tipping."]


def test_a_long_text_is_shown_in_parts_that_begin_with_a_heading():
    text = "\n\n".join(f"## Part {number}\n\nAll must:\n\n- wash\n- dry" for number in range(100))
    parts = in_parts(list_runs(read_standard(text).blocks))
    assert [part[0].blocks[0].kind for part in parts] == [Kind.HEADING] * 3


SAMPLE = """# Guest «Code»

«Article» 1. Each hotel «must» confirm deed1.

## «Prohibited» «practices»

1. Sharing deed2.
2. Selling deed3.

## «Conduct»

Members «must not»:

a) read deed4;
b) charge deed5.

Staff «should» offer deed6.

«This does not apply» to deed7.

Clinics «shall» hold «one of» these:

- deed8
- deed9

«Chapter» II - «Adverts»

É «vedado» ao associado:

«Art.» 4º Garantir deed10.

«Art.» 5º Mostrar deed11.

## «Definitions»

**Guest:** who «shall» have deed12.

## «Rights»

O sócio «pode» pedir deed13.

7. Staff «must» wash deed15

8. Staff «must» dry deed16.

Guests «must» wear deed14
"""


def _readings(text):
    """The level of each deed after the suggestions were confirmed, "?" for a question, or the kind of its block."""
    found = {}
    for block in read_blocks(confirmed(read_standard(text).text)):
        for deed in re.findall(r"deed\d+", block.text):
            found[deed] = block.clause.level if block.clause else "?" if block.pending else block.kind
    return found


@pytest.mark.slow
def test_with_unknown_words_for_headings_and_keywords_the_result_is_the_same_or_a_question():
    known = _readings(re.sub("[«»]", "", SAMPLE))
    assert [deed for deed, level in known.items() if level == "?"] == ["deed8", "deed9", "deed12"]
    for seed in range(150):
        chance = random.Random(seed)  # noqa: S311 - the same cases in every run
        share = chance.choice([0.2, 0.5, 1])

        def disguise(keyword, chance=chance, share=share):
            unknown = "".join(chance.choices("kqxzvw", k=6))
            if chance.random() >= share:
                return keyword[1]
            return unknown.capitalize() if keyword[1][0].isupper() else unknown

        text = re.sub("«(.*?)»", disguise, SAMPLE)
        found = _readings(text)
        assert found.keys() == known.keys(), seed
        # What the known words left to the drafter has no result that could differ.
        different = {deed for deed, level in found.items() if level not in {"?", known[deed]} and known[deed] != "?"}
        assert not different, (seed, text)


def test_a_title_after_a_section_sign_is_a_heading_and_no_point_of_the_list_below():
    text = "Kodex\n\n§ 1 Präambel\n\nWir tagen oft.\n\n§ 2 Stände\n\n- Musik ist untersagt.\n- Lärm auch."
    assert _asked(text) == [["Wir tagen oft."], ["- Musik ist untersagt.", "- Lärm auch."]]
