"""A corrected paragraph corrects its decision, and minutes are not sealed while the two differ."""

from datetime import timedelta

import pytest

from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import Capacity, Role
from govern.kernel.errors import RuleBrokenError
from govern.meetings.actions import approval
from govern.meetings.actions.calling import call_meeting
from govern.meetings.actions.decided import DecidedDraft
from govern.meetings.actions.decided_corrections import correct_decided
from govern.meetings.actions.item_votes import attach_vote
from govern.meetings.actions.minutes import write_minute
from govern.meetings.models import ItemDecision
from govern.meetings.queries.approval import revision_mark
from govern.meetings.queries.attendance import list_attendance
from govern.meetings.queries.confirmers import list_waiting_decisions
from govern.meetings.queries.meetings import get_meeting, list_items
from govern.meetings.queries.seal import facts_of, parts_of, read_whole
from govern.meetings.rules.differences import carry_over, follow_passage
from govern.overview.mails import tell_results
from govern.people.accounts.models import User
from govern.reviews.models import Review
from govern.voting.bylaws.actions.versions import store_version
from govern.voting.bylaws.queries.profiles import find_profile_in_force
from govern.voting.votes.actions.motions import draft_motion
from govern.voting.votes.actions.preparing import prepare_vote
from govern.voting.votes.models import Decision, Vote
from govern.voting.votes.rules.minuted import StatedOutcome, StatedResult
from tests.support import factories as make
from tests.support.audit import seal_all
from tests.support.budgets import line
from tests.support.decided import confirm, offered, rule_draft, write
from tests.support.edits import post_seen
from tests.support.facts_page import Facts, send_form, upload, written_up
from tests.support.mailbox import Mailbox
from tests.support.meetings import START, circulated, found, hold, minute, plan
from tests.support.moving_in import faults_of_check, stored
from tests.support.pages import flashed, has, leads_to, notices, refusal, text_in, wrong_fields
from tests.support.seats import press
from tests.support.votes import simple

pytestmark = pytest.mark.ci

NEXT = START + timedelta(weeks=5)
WRONG = "We met.\n\nDecided, unanimously: we rent the stand for 48,000.\n\nWe left."
RIGHT = WRONG.replace("48,000", "84,000")


@pytest.fixture
def house(app, at_d):
    with clock.frozen_at(START + timedelta(days=1)):
        made = found()
        store_version(made["staff"], rule_draft(made.board, "ordinary", simple()))
        make.appointment(make.user("Audrey"), Capacity.STAFF, Role.AUDITOR)
        yield made


@pytest.fixture
def client_of(app, house):
    def sign_in(name):
        seat = house.seats.get(f"{name}_seat")
        return app.test_client().as_user(house.people[name], f"seat:{seat}" if seat else "")

    return sign_in


@pytest.fixture
def sent(house, client_of):
    """Meeting 1, whose document is circulated and whose decision on 48,000 is confirmed and announced."""
    facts = written_up(client_of("petra"), hold(house).id, WRONG)
    facts.mark("Decision", "stand", item=1)
    facts.send()
    facts.client.post("/meetings/items/1/tasks", data={"task1-title": "Book it", "task1-owner": "0"})
    facts.client.post("/meetings/1/corrections/sending")
    confirm(client_of("irene"), 1)
    take_mails()
    return facts


def take_mails():
    """Return the emails since the last call, by the first name of their reader."""
    db.session.commit()
    seal_all()
    tell_results()
    names = {user.email: user.name.split()[0].lower() for user in stored(User)}
    by_name = {}
    for mail in Mailbox().take():
        by_name.setdefault(names[mail.to], []).append(mail)
    return by_name


def send_version(client, text):
    upload(client, 1, text)
    Facts(client, 1).send()


def standing():
    """Return the number and words of each decision that has not been annulled."""
    rows = db.session.execute(db.select(Decision.number, Vote.text).join(Vote).where(Vote.annulled_at.is_(None)))
    return dict(rows.all())


def approve_by_silence(client_of):
    with clock.frozen_at(NEXT):
        return client_of("petra").post("/meetings/1/approve")


def test_one_confirmation_corrects_the_decision_with_one_email_for_each_reader(client_of, sent):
    petra, irene = sent.client, client_of("irene")
    upload(petra, 1, RIGHT)
    assert "84,000" in text_in(sent.page(), "touched")
    sent.send()
    assert standing() == {"2026-001": "We rent the stand for 48,000."}
    assert "confirmed first" in refusal(approve_by_silence(client_of))
    assert offered(petra, 1) == ""

    assert {name: len(got) for name, got in take_mails().items()} == {"irene": 2, "hana": 1, "owen": 1}
    shown = text_in(irene.get("/meetings/1/decisions"), "decided-2")
    assert ("48,000" in shown, "84,000" in shown) == (True, True)
    send_form(irene, "/meetings/1/decisions", "confirm-decisions")
    assert standing() == {"2026-002": "We rent the stand for 84,000."}
    mails = take_mails()
    assert {name: len(got) for name, got in mails.items()} == {"irene": 1, "hana": 1, "owen": 1, "audrey": 1}
    for [mail] in mails.values():
        assert mail.subject.startswith("Corrected: ")
        mail.says("48,000", "84,000", "2026-001")
    assert leads_to(petra.get("/decisions/2026-001"), "/decisions/2026-002", "replacement")
    assert "Book it" in text_in(petra.get("/decisions/2026-002"), "after")

    assert approve_by_silence(client_of).status_code == 303
    copies = [
        "/decisions/2026-002/dossier",
        "/meetings/1/minutes/print",
        "/meetings/1/minutes/extract?item=1&form=print",
    ]
    for text in [*(petra.get(copy).text for copy in copies), str(parts_of(read_whole(get_meeting(1))))]:
        assert ("48,000" in text, "84,000" in text) == (False, True)
    assert not leads_to(petra.get("/decisions/2026-002"), "/meetings/decided/2/edit")
    assert "undo-request" not in petra.get("/votes/on-paper/2").text
    assert faults_of_check() == []


def test_a_correction_that_still_waits_does_not_hold_up_the_next_minutes(house, client_of, sent):
    send_version(sent.client, RIGHT)
    with clock.frozen_at(NEXT + timedelta(days=1)):
        facts = written_up(client_of("petra"), hold(house, body=get_meeting(1).body, start=NEXT).id, "We met.")
        facts.send(approves=1)
        assert get_meeting(1).approved_at is None
        take_mails()
        assert send_form(client_of("irene"), "/meetings/1/minutes", "confirm-corrections").status_code == 303
        assert (get_meeting(1).approved_in_id, standing()) == (2, {"2026-002": "We rent the stand for 84,000."})
        [mail] = take_mails()["owen"]
        mail.says("2026-001 has been corrected, and its new number is 2026-002")


@pytest.mark.parametrize("chaired", ["irene", "hana"])
def test_minutes_approved_as_corrected_are_sealed_with_the_correction_and_never_without(
    house, client_of, sent, chaired
):
    with clock.frozen_at(NEXT + timedelta(days=1)):
        petra, irene, chair = client_of("petra"), client_of("irene"), client_of(chaired)
        send_version(petra, RIGHT)
        facts = written_up(petra, hold(house, body=get_meeting(1).body, start=NEXT).id, "We met.")
        facts.send(
            approves=1, chaired=next(row.id for row in list_attendance(2) if row.user_id == house.people[chaired])
        )
        chair.post("/meetings/1/approve/confirmation", data={"seen": revision_mark(get_meeting(1))})
        assert get_meeting(1).approved_at is None

        assert irene.get("/meetings/1/decisions").location.startswith("/meetings/1/minutes")
        assert not Mailbox().take("minutes-to-confirm")
        if chaired == "hana":
            assert has(chair.get("/meetings/1/minutes"), "waits-for-others")
        assert send_form(irene, "/meetings/1/minutes", "confirm-corrections").status_code == 303
        if chaired == "hana":
            Mailbox().one("minutes-to-confirm")
            chair.post("/meetings/1/approve/confirmation", data={"seen": revision_mark(get_meeting(1))})
        assert (get_meeting(1).approved_in_id, standing()) == (2, {"2026-002": "We rent the stand for 84,000."})
        assert faults_of_check() == []


def test_the_confirmer_can_say_that_the_meaning_is_the_same(client_of, sent):
    send_version(sent.client, WRONG.replace("rent", "hire"))
    send_form(client_of("irene"), "/meetings/1/decisions", "confirm-decisions", same="2026-001")
    assert (standing(), len(stored(ItemDecision))) == ({"2026-001": "We rent the stand for 48,000."}, 1)
    Mailbox().take()

    send_version(sent.client, RIGHT)
    Mailbox().one("decisions-to-confirm")
    send_version(sent.client, WRONG.replace("rent", "hire"))
    assert approve_by_silence(client_of).status_code == 303


def test_a_deleted_correction_does_not_open_the_way_to_the_seal(client_of, sent):
    petra = sent.client
    send_version(petra, RIGHT)
    petra.post("/meetings/decided/2/delete")
    petra.post("/meetings/1/corrections/sending")
    assert "2026-001" in refusal(approve_by_silence(client_of))
    assert leads_to(petra.get("/meetings/1/minutes"), "/meetings/decided/1/edit", "touched")
    press(petra, petra.get("/meetings/decided/1/edit"), "form-card")
    confirm(client_of("irene"), 1)
    assert standing() == {"2026-002": "We rent the stand for 84,000."}


def test_a_decision_that_is_not_confirmed_yet_follows_its_paragraph(house, client_of):
    facts = written_up(client_of("petra"), hold(house).id, WRONG)
    facts.mark("Decision", "stand", item=1)
    facts.send()
    seen = offered(client_of("irene"), 1)
    send_version(facts.client, RIGHT)
    assert confirm(client_of("irene"), 1, seen).status_code == 422
    confirm(client_of("irene"), 1)
    assert standing() == {"2026-001": "We rent the stand for 84,000."}


def test_an_item_that_is_named_after_its_decision_loses_the_old_figure_too(house, client_of):
    petra = client_of("petra")
    facts = written_up(petra, hold(house).id, WRONG)
    facts.mark("Decision", "stand", heading="The stand for 48,000")
    facts.send()
    confirm(client_of("irene"), 1)
    send_version(petra, RIGHT)
    confirm(client_of("irene"), 1)
    assert stored(Decision)[-1].title == "The stand for 84,000"
    assert approve_by_silence(client_of).status_code == 303
    assert "48,000" not in petra.get("/meetings/1/minutes/print").text


def test_minutes_that_an_earlier_release_sealed_with_other_words_keep_their_caveat(client_of, sent, monkeypatch):
    send_version(sent.client, RIGHT)
    db.session.execute(db.delete(ItemDecision).filter_by(id=2))
    with monkeypatch.context() as earlier_release:
        earlier_release.setattr(approval, "check_decisions_confirmed", lambda _meeting: None)
        earlier_release.setattr(approval, "facts_of", lambda minutes: facts_of(minutes) | {"reworded_decisions": [1]})
        assert approve_by_silence(client_of).status_code == 303
    minutes = sent.client.get("/meetings/1/minutes")
    assert not has(minutes, "altered")
    assert "may now say something different" in text_in(minutes, "decided-1")
    assert notices(sent.client.get("/decisions/2026-001"), "warn")


def test_a_wrong_upload_takes_its_correction_with_it(client_of, sent):
    send_version(sent.client, WRONG.replace("stand", "quokka"))
    sent.client.post("/meetings/documents/2/remove")
    assert len(stored(ItemDecision)) == 1
    for table in db.metadata.tables.values():
        assert "quokka" not in str([tuple(row) for row in db.session.execute(table.select())]), table.name


def test_an_outcome_that_is_no_longer_plain_is_chosen_by_the_secretary(client_of, sent):
    petra, irene = sent.client, client_of("irene")
    send_version(petra, WRONG.replace("48,000.", "48,000: rejected."))
    assert offered(irene, 1) == ""
    assert wrong_fields(press(petra, petra.get("/meetings/decided/2/edit"), "form-card")) == ["outcome"]
    press(petra, petra.get("/meetings/decided/2/edit"), "form-card", outcome="rejected")
    confirm(irene, 1)
    assert [decision.outcome for decision in stored(Decision)] == ["adopted", "rejected"]
    assert "Book it" in text_in(petra.get("/decisions/2026-001"), "acts")


@pytest.mark.parametrize("first", ["text", "decision"])
def test_typed_minutes_are_corrected_in_the_same_way(house, client_of, first):
    circulated(house)
    petra, irene = client_of("petra"), client_of("irene")
    post_seen(petra, "/meetings/items/1/correction", {"minute": "We take it for 9.000."})
    write(petra, 1, text="The rent is 9.000 a year.")
    confirm(irene, 1)
    assert leads_to(petra.get("/decisions/2026-001"), "/meetings/decided/1/edit")
    if first == "decision":
        assert press(petra, petra.get("/meetings/decided/1/edit"), "form-card").status_code == 422
        press(petra, petra.get("/meetings/decided/1/edit"), "form-card", text="The rent is 9.900 a year.")
        assert offered(irene, 1) == ""
    post_seen(petra, "/meetings/items/1/correction", {"minute": "We take it for 9.900."})
    confirm(irene, 1)
    assert standing() == {"2026-002": "The rent is 9.900 a year."}


APART = "Owen proposed a stand for at most EUR 4,800.\n\nHana asked about the hotel.\n\nThe proposal was approved."


@pytest.mark.parametrize("is_removed_first", [False, True])
def test_a_figure_is_followed_outside_the_marked_paragraph_and_in_any_spelling(house, client_of, is_removed_first):
    petra, irene = client_of("petra"), client_of("irene")
    facts = written_up(petra, hold(house).id, APART)
    facts.mark("Decision", "approved", item=1, text="We rent a stand for EUR 4800.")
    facts.send()
    confirm(irene, 1)
    if is_removed_first:
        petra.post("/meetings/documents/1/remove")
    send_version(petra, APART.replace("4,800", "8,400"))
    assert "confirmed first" in refusal(approve_by_silence(client_of))
    same = send_form(irene, "/meetings/1/decisions", "confirm-decisions", same="2026-001")
    assert "no longer matches decision" in refusal(same)
    confirm(irene, 1)
    assert standing() == {"2026-002": "We rent a stand for EUR 8,400."}
    assert approve_by_silence(client_of).status_code == 303


@pytest.mark.parametrize(
    ("old", "new", "stops"),
    [("approved", "rejected", True), ("Vine", "Oakley", True), ("long", "short", False)],
)
def test_typed_minutes_that_say_something_else_are_not_sealed(house, client_of, old, new, stops):
    circulated(house)
    petra = client_of("petra")
    text = "The talk was long.\nVine made an offer.\nIt was approved."
    post_seen(petra, "/meetings/items/1/correction", {"minute": text})
    write(petra, 1, text="Vine keeps our books.")
    confirm(client_of("irene"), 1)
    post_seen(petra, "/meetings/items/1/correction", {"minute": text.replace(old, new)})
    petra.post("/meetings/1/corrections/sending")
    assert approve_by_silence(client_of).status_code == (422 if stops else 303)


def test_a_figure_that_changes_before_typed_minutes_go_out_is_followed_too(house, client_of):
    minute(house, hold(house))
    write_minute(house["staff"], list_items(1)[0], "We take it for 9.000.")
    write(client_of("petra"), 1, text="The rent is 9.000 a year.")
    confirm(client_of("irene"), 1)
    write_minute(house["staff"], list_items(1)[0], "We take it for 9.900.")
    client_of("petra").post("/meetings/1/circulate")
    confirm(client_of("irene"), 1)
    assert standing() == {"2026-002": "The rent is 9.900 a year."}


def test_the_confirmer_is_told_of_a_decision_that_still_waits(house, client_of):
    petra, irene = client_of("petra"), client_of("irene")
    text = f"{WRONG}\n\nThe new logo was approved by all."
    facts = written_up(petra, hold(house).id, text)
    facts.mark("Decision", "stand", item=1)
    facts.mark("Decision", "logo", item=1, text="We take the blue design.")
    facts.send()
    confirm(irene, 1)
    send_version(petra, text.replace("48,000", "84,000").replace("new logo", "second logo"))
    marks = [waiting.checked.mark for waiting in list_waiting_decisions(get_meeting(1))]
    answer = confirm(irene, 1, " ".join(marks))
    assert "2026-002" in flashed(irene.get(answer.location), "warn")
    assert list(standing()) == ["2026-002", "2026-003"]


def test_words_that_a_department_reviews_never_change(house, client_of):
    with clock.frozen_at(START - timedelta(days=10)):
        subjects = [line("L1", 100, {make.department().id: 50})]
        motion = draft_motion(house["staff"], title="Stand", text="We rent it for 48,000.", mover="", subjects=subjects)
        vote_id = prepare_vote(house["staff"], motion, find_profile_in_force("ordinary", START.date())).id
        meeting = plan(house)
        attach_vote(house["staff"], list_items(meeting.id)[0], vote_id)
        call_meeting(house["staff"], meeting)
    minute(house, meeting)
    petra, irene = client_of("petra"), client_of("irene")
    write(petra, 1, vote=vote_id)
    confirm(irene, 1)
    db.session.execute(db.update(ItemDecision).values(paragraphs=WRONG.splitlines()[2]))
    adopted = standing()
    send_version(petra, WRONG)
    assert petra.get("/meetings/decided/1/edit").status_code == 409
    other_words = DecidedDraft(StatedResult(StatedOutcome.ADOPTED), text="No.")
    with pytest.raises(RuleBrokenError, match="cannot be changed"):
        correct_decided(house["staff"], db.session.get_one(ItemDecision, 1), other_words)

    send_version(petra, RIGHT)
    assert offered(irene, 1) == ""
    assert "no longer matches decision" in petra.get("/meetings/1/decisions").text
    send_version(petra, WRONG.replace("rent", "hire"))
    assert confirm(irene, 1).status_code == 422
    assert "confirmed first" in refusal(approve_by_silence(client_of))
    send_form(irene, "/meetings/1/decisions", "confirm-decisions", same="2026-001")
    assert (standing(), len(stored(Review))) == (adopted, 1)
    assert approve_by_silence(client_of).status_code == 303


@pytest.mark.parametrize(
    ("old", "new", "words", "expected"),
    [
        ("Acuerdo: se paga $48,000.", "Acuerdo: se paga $84,000.", "Se paga $48,000.", "Se paga $84,000."),
        ("Agreed: we pay 5.", "Agreed: if asked, we pay 5.", "We pay 5.", "If asked, we pay 5."),
        ("We pay 5.", "We pay 5 a month. It ends in May.", "We pay 5.", "We pay 5 a month. It ends in May."),
        ("We pay 5 and 5.", "We pay 5 and 7.", "We pay 5 and 5.", "We pay 5 and 7."),
        ("We pay 2 000,00 €.", "We pay 3 000,00 €.", "We pay 2000 €.", "We pay 3 000,00 €."),
        ("Ana spoke. We pay 5.", "Eva spoke. We pay 5.", "We pay 5.", "We pay 5."),
    ],
)
def test_a_change_is_carried_over_only_where_the_decision_has_the_words(old, new, words, expected):
    assert carry_over(old, new, words) == expected


def test_a_passage_is_followed_with_its_own_outcome_and_not_into_another_decision():
    text = ["We rent the big hall.", "Ana objects.", "Motion fails.", "We sell the van.", "Motion carries."]
    assert follow_passage(["We rent the hall.", "Motion carries."], [text]) == text[:3]
    assert follow_passage(["We sell the car."], [text], taken={"We sell the van."}) == []
