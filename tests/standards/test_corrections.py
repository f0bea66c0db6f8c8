"""The secretary corrects on the page of a draft how its text was read."""

import pytest
from lxml import html

from govern.standards.models import Edition
from govern.standards.queries.editions import get_draft
from govern.standards.rules.blocks import read_blocks
from tests.support.bills import fill
from tests.support.revisions import FIRST, newest

pytestmark = pytest.mark.ci

CUT = """# Ward Rules

3.4 Members must not:

a) sell records;

b) hide records;

Harbour Health 7

c) lose records.

3.5 Members must name a nurse.

Harbour Health 8

3.6 Members must train porters.
"""
TITLED = "# Rules\n\nAll must wash.\n\nPurpose\n\nThis text protects guests.\n\nNot allowed\n\n- Smoking\n- Dogs"


def blocks_of(story):
    return read_blocks(get_draft(story.course.edition.id).text)


def clauses_of(story):
    return {block.point.code: block.words for block in blocks_of(story) if block.point}


def find_button(page, action, words):
    """The value of the button for the shortest line that begins with these words."""
    tree = html.fromstring(page.text)
    found = {}
    for button in tree.xpath(f"//button[@name='correction'][starts-with(@value, '{action} ')][@aria-describedby]"):
        about = tree.get_element_by_id(button.get("aria-describedby")).text_content()
        if words in about:
            found[len(about)] = button.get("value")
    return found[min(found)]


def send(story, page, value, **fields):
    _action, data = fill(page, "source-form", **fields)
    data["correction"] = value
    address = html.fromstring(page.text).xpath("string(//button[@name='correction']/@formaction)")
    return story.office.post(address, data=data, follow_redirects=True)


def press(story, action, words, **fields):
    page = story.page()
    answer = send(story, page, find_button(page, action, words), **fields)
    assert answer.status_code == 200
    return answer


def test_two_presses_leave_out_a_header_everywhere_and_mend_the_list_that_it_cut(story):
    story.upload(CUT)
    send(story, press(story, "leave", "Harbour Health 8"), "leave")
    assert clauses_of(story) == {
        "3.4": "Members must not: a) sell records; b) hide records; c) lose records.",
        "3.5": "Members must name a nurse.",
        "3.6": "Members must train porters.",
    }
    story.save()
    listed = html.fromstring(story.page().text).get_element_by_id("asides").text_content()
    assert listed.count("Harbour Health") == 2
    story.move()
    assert "Harbour Health" not in story.motion.text


def test_a_new_heading_decides_what_is_proposed_below_it_and_leads_to_its_points(story):
    story.upload(TITLED)
    press(story, "heading", "Purpose")
    press(story, "heading", "Not allowed")
    story.save()
    assert list(clauses_of(story).values()) == ["All must wash.", "Not allowed Smoking", "Not allowed Dogs"]


def test_a_heading_gives_its_number_to_a_confirmed_clause_and_can_be_text_again(story):
    story.upload("# Rules\n\nAll must wash.\n\n4.2\n\nAll must pay.")
    story.save()
    press(story, "heading", "4.2")
    assert clauses_of(story)["4.2"] == "All must pay."
    press(story, "text", "4.2")
    assert "4.2" not in clauses_of(story)


def test_a_joined_line_can_be_separated_again(story):
    story.upload("# Rules\n\nArticle 11. All must report (see art.\n\n9) within a day.")
    before = clauses_of(story)
    press(story, "join", "within a day")
    assert clauses_of(story) == {"11": "All must report (see art. 9) within a day."}
    press(story, "restore", "within a day")
    assert clauses_of(story) == before


def test_a_clause_comes_back_as_it_was_after_another_was_deleted(story):
    story.edit("2.1", proof="The rota")
    before = blocks_of(story)
    press(story, "leave", "nurse on site")
    story.edit("1.1", text="")
    press(story, "restore", "nurse on site")
    assert blocks_of(story) == tuple(block for block in before if not block.text.startswith("1.1"))


def test_a_line_that_the_reader_left_out_comes_back_where_she_says(story):
    story.upload(f"{FIRST}\nSee the form on page 2 of 3")
    send(story, story.page(), "insert", aside="0", aside_at="3")
    assert blocks_of(story)[3].text == "See the form on page 2 of 3"
    assert 'id="asides"' not in story.page().text


def test_corrections_and_answers_survive_each_other_an_error_and_a_second_press(story):
    story.upload(CUT)
    page = story.page()
    value = find_button(page, "leave", "Harbour Health 8")
    last = len(blocks_of(story)) - 1
    send(story, page, value, title="Ward Rules", **{f"binds-{last}": "nobody"})
    after = blocks_of(story)
    assert (after[-1].kind, story.course.standard.title) == ("explanation", "Ward Rules")
    assert send(story, page, value).status_code == 422
    refused = send(story, story.page(), "restore 0", title="")
    assert refused.status_code == 422
    assert find_button(refused, "restore", "Harbour Health 8") == "restore 0"
    assert blocks_of(story) == after


def test_a_motion_takes_a_correction_only_when_it_is_confirmed(story):
    story.announce()
    press(story, "leave", "nurse on site")
    assert "2.1" in story.words
    story.save()
    assert "2.1" not in story.words


def test_the_file_of_the_next_edition_is_corrected_in_the_same_way_but_keeps_its_duties(story):
    story.upload(CUT)
    send(story, press(story, "leave", "Harbour Health 8"), "leave")
    first = clauses_of(story)
    press(story, "leave", "train porters")
    press(story, "leave", "sell records")
    story.adopt()
    story.begin_edition()
    story.upload(CUT.replace("Health 8", "Health 9"))
    assert clauses_of(story) == first
    assert find_button(story.page(), "restore", "Harbour Health 9")


def test_the_last_correction_is_undone_exactly_and_only_once(story):
    story.upload(CUT)
    before = blocks_of(story)
    page = press(story, "split", "hide records")
    assert blocks_of(story) != before
    send(story, page, "undo 0")
    assert blocks_of(story) == before
    assert send(story, story.page(), "undo 0").status_code == 422


def test_a_heading_is_one_again_when_its_paragraph_is_separated(story):
    before = blocks_of(story)
    press(story, "join", "nurse on site")
    press(story, "restore", "nurse on site")
    assert blocks_of(story) == before


def test_a_corrected_clause_still_binds_whom_it_did(story):
    story.upload(CUT)
    press(story, "join", "train porters", binds="only:SOC")
    assert {block.clause and block.clause.binds for block in blocks_of(story) if block.point} == {("SOC",)}


def test_a_paragraph_that_is_split_off_has_its_own_number_and_keeps_its_ban(story):
    story.upload("## Article 29\n\n1. All must pay.\n\n2. Except guests.\n\n3. All must not:\n\na) lie;\n\nb) steal.")
    press(story, "split", "Except guests")
    press(story, "split", "steal")
    clauses = clauses_of(story)
    assert clauses["29.2"] == "Except guests."
    assert list(clauses.values())[-1] == "All must not: steal."


def test_the_name_grows_with_a_title_that_was_cut(story):
    story.upload(FIRST.replace("Code\n", "Code\n\n# Of The Coast\n"))
    press(story, "join", "Of The Coast")
    assert story.course.standard.title == "Aftercare Code Of The Coast"
    send(story, story.page(), "undo 0")
    assert story.course.standard.title == "Aftercare Code"


def test_undoing_loses_no_choice_unasked(story):
    page = press(story, "leave", "nurse on site")
    refused = send(story, page, "undo 0", binds="only:SOC")
    assert (refused.status_code, fill(refused, "source-form")[1]["binds"]) == (422, "only:SOC")
    assert "2.1" not in clauses_of(story)
    assert 'value="undo ' in refused.text


def test_a_corrected_draft_can_be_deleted(story):
    press(story, "leave", "nurse on site")
    story.press(f"{story.draft}/delete")
    assert newest(Edition) is None
