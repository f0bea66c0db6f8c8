"""Letters that the secretariat enters for a party, and the copies that it prints for one."""

from datetime import date

import pytest
from sqlalchemy import select

from govern.conduct.actions.changes import MOST_FILES
from govern.conduct.queries.verification import check_cases
from govern.extensions import db
from govern.people.members.models import Restriction
from tests.support.cases import APPEAL, on, stored, undertaking, upload
from tests.support.documents import pdf
from tests.support.pages import figures_in, has
from tests.support.readback import pdf_text

pytestmark = pytest.mark.ci


def kinds_offered(case):
    return case.choices("office", "letter", "what")


def test_a_member_that_never_signs_in_answers_appeals_and_wins(cluster):
    cluster.never_accepts("clinic")
    cluster.refuse("clinic")
    case = cluster.complain().admit().post_letter()
    with on(2026, 11, 30):
        case.enter("member:response", dated_on="2026-11-26").seat().post_letter()
        letter = case.row.entries[-3]
        assert (letter.step, letter.side, letter.by, letter.dated_on) == ("answer", "member", "", date(2026, 11, 26))
        assert letter.entered_by in case.page("judge").text
        # It has answered and is asked for nothing more, but keeps its days.
        assert (case.row.state, case.row.due_on, case.row.waits_for) == ("panel", date(2026, 12, 11), "")
        assert has(case.page("judge"), "days-kept")
        assert "draft" not in case.offered("judge")
    with on(2026, 12, 14):
        assert case.row.waits_for == "panel"
        assert not case.rule(4, months=6).post_letter().row.told_rulings[0].unanswered
        case.enter("member:appeal")
    with on(2027, 1, 5):
        case.do("office", "go_on").seat(APPEAL).post_letter().rule(0, APPEAL).post_letter()
        assert (case.row.outcome, db.session.scalars(select(Restriction)).all()) == ("no_breach", [])
    assert check_cases().faults == []


def test_a_wrong_entry_cannot_shut_a_member_out(cluster):
    case = cluster.complain().admit().enter("member:response", text="We admit it all.").seat()
    assert "recorded your letter" in cluster.mails("clinic")[1].subject
    assert "new response" not in cluster.mails("clinic")[1].subject
    case.do("clinic", "answer", text="We wrote no such letter.")
    assert "draft" in case.offered("judge")


def test_a_late_answer_counts_at_once_and_the_panel_confirms_its_draft_again(cluster):
    case = cluster.complain().admit()
    with on(2026, 12, 14):
        case.do("office", "go_on").seat().do("judge", "draft", rung=1, reasons="So.", departure="Small.")
        case.enter("member:response")
        assert [sitter.agrees for sitter in case.row.sitters if sitter.side == "panel"] == [None] * 3
        assert not case.rule(1, seen=case.row.draft.id).row.told_rulings[0].unanswered


def test_a_defence_that_comes_during_the_talks_is_not_silence(cluster):
    case = cluster.complain("third").admit().enter("member:response")
    assert (case.row.state, case.row.answered) == ("talks", True)
    case.do("third", "disagree").seat()
    assert (case.row.waits_for, case.row.due_on) == ("", date(2026, 12, 11))
    with on(2026, 12, 14):
        assert case.row.waits_for == "panel"
        assert "deadline has passed" not in case.page("judge").text
        assert not case.rule(1).row.told_rulings[0].unanswered


def test_a_defence_that_comes_during_a_pause_counts_and_the_pause_goes_on(cluster):
    case = cluster.complain().admit().do("office", "pause", text="A court has it.")
    with on(2027, 1, 18):
        case.enter("member:response")
        assert (case.row.answered, case.row.paused_on) == (True, date(2026, 11, 20))
        assert case.do("office", "resume").row.due_on == date(2027, 2, 8)


def test_a_letter_does_not_answer_what_the_member_was_never_sent(cluster):
    case = cluster.complain().admit().do("patient", "write", text="And another thing.").pass_on()
    case.enter("member:response").seat()
    with on(2026, 12, 14):
        cluster.deliver()
        assert (case.row.entries[-1].step, case.row.due_on) == ("offer_last_word", date(2026, 12, 21))
        case.enter("member:response")
        assert (case.row.due_on, case.row.waits_for) == (date(2026, 12, 21), "")
    with on(2026, 12, 22):
        assert "draft" in case.offered("judge")


def test_a_letter_shows_that_its_writer_knew_unless_it_is_older_than_the_notice(cluster):
    cluster.refuse("clinic")
    case = cluster.complain().admit()
    with on(2026, 11, 30):
        case.do("office", "clauses", clause=f"{cluster.edition}/M-02", text="The other one.")
        case.enter("member:response", dated_on="2026-11-25")
    assert [notice.reach for notice in case.row.notices] == ["own", "unreached"]
    with on(2027, 2, 1):
        assert "draft" not in case.seat().offered("judge")


def test_a_letter_proves_but_nothing_can_be_given_up_for_a_party(cluster):
    case = cluster.complain().hear().rule(2, **undertaking())
    other_letters = ["member:message", "member:private"]
    assert kinds_offered(case)[:3] == ["member:appeal", *other_letters]
    for kind in ("accept", "waive", "settle", "withdraw", "drop_appeal", "response"):
        assert case.refuses("office", "letter", what=f"member:{kind}", dated_on="2026-11-20", text="We give up.")
    case.accept().enter("member:proof", text="Our new price list.")
    assert (case.row.proved, "price list" in case.page("patient").text) == (True, False)


@pytest.mark.parametrize(
    "wrong", [{"what": ""}, {"dated_on": ""}, {"dated_on": "2026-11-21"}, {"dated_on": "2026-11-01"}, {"text": ""}]
)
def test_a_letter_needs_its_kind_a_possible_date_and_its_words_or_scan(cluster, wrong):
    case = cluster.complain().admit()
    letter = {"what": "member:response", "dated_on": "2026-11-20", "text": "We do not."}
    assert case.refuses("office", "letter", **letter | wrong)
    assert not case.row.answered


def test_a_letter_counts_against_the_files_of_its_writer(cluster):
    case = cluster.complain().admit()
    case.do("clinic", "write", text="Ours.", files=[upload() for _ in range(MOST_FILES)])
    assert case.refuses("office", "letter", what="member:message", dated_on="2026-11-20", files=upload())
    case.enter("complainant:message")


def test_the_box_for_a_withheld_name_is_there_before_a_file_is_chosen(cluster):
    case = cluster.complain(name="Ana Silva").admit()
    assert has(case.page("office", "write"), "checked")
    case.do("office", "write", text="A letter.", files=upload(), checked="y")
    # A party's letter needs none: the complainant's is checked when it is passed on.
    assert case.enter("complainant:message", text="It still hurts.").row.entries[-1].held
    assert case.refuses("office", "letter", what="complainant:message", dated_on="2026-11-20", files=upload())


def suspensions():
    return db.session.execute(select(Restriction.valid_from, Restriction.valid_to, Restriction.lifted_on)).all()


@pytest.mark.parametrize("ending", ["lost", "withdrawn"])
def test_an_appeal_that_was_in_the_post_gives_the_vote_back_and_the_days_served_count(cluster, ending):
    case = cluster.complain().hear().rule(4, months=1)
    with on(2026, 12, 5):
        assert suspensions() == [(date(2026, 12, 5), date(2027, 1, 4), None)]
    with on(2026, 12, 10):
        case.enter("member:appeal", dated_on="2026-12-04")
        assert suspensions()[0].lifted_on == date(2026, 12, 10)
        assert has(case.page("clinic"), "vote-back")
    with on(2027, 3, 1):
        if ending == "lost":
            case.do("office", "go_on").seat(APPEAL).rule(4, APPEAL, months=1)
        else:
            case.do("clinic", "drop_appeal")
        assert suspensions()[1:] == [(date(2027, 3, 1), date(2027, 3, 26), None)]
        ruling_id = case.row.told_rulings[-1].id
        assert figures_in(case.page("clinic"), f"without-vote-{ruling_id}") == ["1", "2027", "26", "2027"]
        if ending == "lost":
            assert case.row.publish_by > case.row.due_on


def test_an_appeal_that_is_dated_too_late_leaves_the_suspension(cluster):
    case = cluster.complain().hear().rule(4, months=1)
    with on(2026, 12, 10):
        assert case.refuses("office", "letter", what="member:appeal", dated_on="2026-11-19", text="Before the ruling.")
        case.enter("member:appeal", dated_on="2026-12-05")
        assert (case.row.state, suspensions()[0].lifted_on) == ("appeal", None)


def undo_letter(case):
    return case.do("office", "undo_letter", letter_id=case.row.entered_letters[-1].id, text="The wrong case.")


def test_a_response_that_is_undone_is_hidden_and_its_party_is_asked_again(cluster):
    case = cluster.complain().admit().enter("member:response", text="Quokka").seat()
    with on(2026, 11, 30):
        undo_letter(case)
        assert ["Quokka" in case.page(who).text for who in ("office", "clinic", "patient", "judge")] == [
            True,
            *[False] * 3,
        ]
        assert cluster.client("judge").get("/cases/1/files/1").status_code == 404
        assert (case.row.answered, case.row.waits_for, case.row.due_on) == (False, "member", date(2026, 12, 21))
        assert "undone" in cluster.mails("clinic")[-1].subject
        assert "undo_letter" not in case.offered("office")


def test_a_patient_on_paper_is_told_that_a_letter_in_her_copy_was_undone(cluster):
    case = cluster.complain_by_letter().admit().enter("member:response").post_letter("complainant")
    assert has(undo_letter(case).page("office"), "write-to-complainant")


def test_undoing_an_appeal_costs_its_party_no_days(cluster):
    case = cluster.complain().hear().rule(4, months=1).enter("member:appeal")
    with on(2026, 12, 10):
        undo_letter(case)
        assert (case.row.state, case.row.member_says, case.row.due_on) == ("ruled", None, date(2026, 12, 24))
    assert (suspensions(), check_cases().faults) == ([], [])


def test_the_complainants_letter_is_not_entered_as_the_members_unasked(cluster):
    case = cluster.complain(name="Ana Silva").admit()
    letter = {"what": "member:message", "dated_on": "2026-11-20", "text": "It still hurts. Ana Silva"}
    assert case.refuses("office", "letter", **letter)
    # The member may really have guessed the name.
    case.do("office", "letter", checked="y", **letter)


@pytest.mark.slow
@pytest.mark.reads_back("export:conduct.copy", "pdf:conduct/copy.html")
def test_a_copy_holds_what_its_party_may_read_in_words_and_scans(cluster):
    def scan(word):
        return upload(pdf([word]))

    case = cluster.complain_by_letter(name="Ana Quokka", text="Ana Quokka was promised a cure.", files=scan("Quokka"))
    assert case.copy("member").status_code == 404
    case.do("office", "cover", words="Ana\nQuokka", file_ids=[1]).admit()
    # The scan of her letter is held back until the secretariat releases it.
    case.enter("complainant:message", text="A receipt.", files=scan("Numbat")).pass_on()
    assert case.row.entries[-2].files[0].held_back
    case.do("office", "cover", words="Ana\nQuokka", file_ids=[1], checked="y")
    case.enter("complainant:message", text="Bilby", files=scan("Dingo"))
    case.enter("complainant:private", text="Potoroo", files=scan("Wallaby"))
    case.enter("member:private", text="Echidna", files=scan("Possum"))
    case.enter("member:response", text="Galah", files=scan("Kookaburra"))
    case.seat().do("judge", "write", text="Lyrebird", private="y")
    of_complainant = ["Quokka", "Numbat", "Bilby", "Dingo", "Potoroo", "Wallaby"]
    planted = [*of_complainant, "Echidna", "Possum", "Galah", "Kookaburra", "Lyrebird"]

    def words_in(party):
        text = pdf_text(case.copy(party).data)
        return [word for word in planted if word in text]

    assert words_in("member") == ["Numbat", "Echidna", "Galah"]
    assert words_in("complainant") == ["Quokka", "Bilby", "Potoroo", "Galah", "Kookaburra"]
    assert [case.copy("member", who).status_code for who in ("clinic", "judge", "board")] == [404] * 3
    assert case.copy("panel").status_code == 404

    cluster.add_colleague()
    case.do("office", "erase", text="She wrote to us.").confirm("colleague", "approve")
    assert [word for word in of_complainant if word in stored()] == []


@pytest.mark.slow
def test_a_copy_gives_the_ruling_and_the_last_day_that_sending_it_today_would(cluster):
    cluster.refuse("clinic")
    case = cluster.complain().admit().enter("member:response").seat().post_letter()
    with on(2026, 12, 14):
        case.rule(3)
    with on(2027, 2, 1):
        text = " ".join(pdf_text(case.copy("member").data).split())
    assert "We read the advert." in text
    assert "You can appeal. Explain what is wrong with the decision. Last day: Mon 15 Feb 2027" in text
    assert "28 Dec 2026" not in text


@pytest.mark.slow
def test_a_copy_promises_no_last_day_for_a_response_that_the_panel_does_not_wait_for(cluster):
    case = cluster.complain().admit()
    assert "Last day: Fri 11 Dec 2026" in pdf_text(case.copy("member").data)
    with on(2026, 12, 14):
        text = pdf_text(case.do("office", "go_on").copy("member").data)
    assert "You can respond" in text
    assert "Last day" not in text
