"""Decisions that are written under an item days later, and confirmed by the chair."""

import json
from dataclasses import replace
from datetime import date, timedelta
from types import SimpleNamespace

import pytest

from govern.budgets.queries.plans import list_lines
from govern.extensions import db
from govern.finance.dues.actions import tariffs
from govern.finance.dues.models import Tariff
from govern.kernel import clock
from govern.kernel.actor import SYSTEM
from govern.kernel.errors import RuleBrokenError
from govern.meetings.actions.approval import approve
from govern.meetings.actions.attendance import give_duty, record_attendance
from govern.meetings.actions.calling import call_meeting
from govern.meetings.actions.item_votes import attach_vote
from govern.meetings.actions.minutes import circulate
from govern.meetings.actions.revisions import send_corrections
from govern.meetings.models import ItemDecision, ItemVote
from govern.meetings.queries.attendance import list_attendance
from govern.meetings.queries.confirmers import list_waiting_decisions
from govern.meetings.queries.meetings import get_item, get_meeting, list_items
from govern.meetings.queries.seal import parts_of, read_whole
from govern.meetings.rules import seal
from govern.meetings.rules.lifecycle import Duty, ItemKind, Presence
from govern.overview.mails import tell_results
from govern.people.accounts.models import User
from govern.people.bodies.queries import get_body_by_id
from govern.reviews.models import Review
from govern.services.audit.rules.checkpoints import read_checkpoint
from govern.services.cluster.queries import today_here
from govern.services.search.actions import index_pending
from govern.standards.actions.editions import draft_edition, put_to_vote
from govern.standards.actions.standards import found_standard
from govern.standards.queries.editions import in_force
from govern.voting.bylaws.actions.versions import store_version
from govern.voting.bylaws.queries.profiles import find_profile_in_force
from govern.voting.bylaws.rules.terms import Terms
from govern.voting.votes.actions.motions import draft_motion
from govern.voting.votes.actions.preparing import announce_vote, prepare_vote
from govern.voting.votes.actions.proposals import draft_with_motion, propose_tariff
from govern.voting.votes.actions.register import enter_act
from govern.voting.votes.models import Decision, Vote
from govern.voting.votes.rules.decisions import ActKind
from tests.support import factories as make
from tests.support.audit import seal_all
from tests.support.budgets import line
from tests.support.decided import WORDS, confirm, offered, rule_draft, write
from tests.support.edits import post_seen
from tests.support.facts_page import Facts
from tests.support.mailbox import Mailbox
from tests.support.meetings import START, found, hold, mails, minute, plan, vote_on
from tests.support.moving_in import faults_of_check, stored
from tests.support.pages import has, leads_to, refusal, tags, text_in, to_do, wrong_fields
from tests.support.paper import undo
from tests.support.seats import press
from tests.support.spending import change
from tests.support.votes import simple

pytestmark = pytest.mark.ci

HALF = [{"count": "heads", "share": "1/2", "comparison": "more_than"}]


@pytest.fixture
def house(app, at_d):
    with clock.frozen_at(START + timedelta(days=2)):
        made = found()
        store_version(made["staff"], rule_draft(made.board, "ordinary-board", simple(quorum=HALF)))
        store_version(made["staff"], rule_draft(made.assembly, "ordinary", simple(quorum=HALF)))
        yield made


@pytest.fixture
def people(app, house):
    return SimpleNamespace(**{name: app.test_client().as_user(key) for name, key in house.people.items()})


def held(house, **given):
    meeting = hold(house, **given)
    minute(house, meeting)
    return meeting.id, list_items(meeting.id)[0].id


def stay_away(house, meeting, *names):
    marks = {row.id: Presence.ABSENT for row in list_attendance(meeting) if row.name in names}
    record_attendance(house["staff"], get_meeting(meeting), marks)


def results():
    db.session.commit()
    seal_all()
    tell_results()
    names = {user.email: user.name.lower() for user in stored(User)}
    return {names[mail.to]: mail for mail in Mailbox().take("results")}


def approve_later(house, meeting):
    with clock.frozen_at(START + timedelta(days=20)):
        approve(house["staff"], get_meeting(meeting))


def test_from_draft_to_register_email_and_extract(house, people):
    meeting, item = held(house)
    assert write(people.petra, item, outcome="adopted", yes=2, no=1, mover="Owen").status_code == 303
    circulate(house["staff"], get_meeting(meeting))
    assert stored(Decision) == []
    assert "Confirm the decisions: Board meeting" in to_do(people.irene.get("/")).values()
    assert (offered(people.petra, meeting), offered(people.hana, meeting)) == ("", "")
    with pytest.raises(RuleBrokenError, match="confirmed first"):
        approve_later(house, meeting)

    assert confirm(people.irene, meeting).status_code == 303
    page = people.grace.get("/decisions/2026-001")
    assert "Adopted: 2 for, 1 against, 0 abstained." in text_in(page, "result")
    assert "without" not in text_in(page, "result")
    assert WORDS in text_in(page, "text")
    assert get_item(item).minute not in page.text
    assert people.grace.get(f"/meetings/{meeting}/minutes").status_code == 403
    told = results()
    assert set(told) == {"irene", "hana", "owen"}
    told["hana"].says(WORDS, "2 for, 1 against", "votes counted outside Govern", "in force")

    approve_later(house, meeting)
    extract = seal.extract_of(parts_of(read_whole(get_meeting(meeting))), [1])
    assert extract["minutes_hash"] == get_meeting(meeting).minutes_hash
    assert f"    {WORDS}" in seal.describe_extract(extract)
    assert "approved" in refusal(write(people.petra, item))
    assert "minutes that have been approved" in undo(people.petra, people.irene, "/votes/on-paper/1")
    assert faults_of_check() == []


def test_only_the_words_that_were_shown_are_confirmed_and_never_by_a_writer(app, house, people):
    meeting, item = held(house)
    write(people.petra, item)
    seen = offered(people.irene, meeting)
    assert "Somebody else" in refusal(confirm(people.petra, meeting, seen))
    post_seen(people.irene, "/meetings/decided/1/edit", {"text": "We buy it.", "outcome": "unanimous"})
    assert "have changed" in refusal(confirm(people.irene, meeting, seen))

    # A later edit by somebody else does not make the chair a stranger to the words.
    post_seen(people.petra, "/meetings/decided/1/edit", {"text": "We buy it now.", "outcome": "unanimous"})
    stay_away(house, meeting, "Owen")
    assert offered(people.owen, meeting) == ""
    seen = offered(people.hana, meeting)
    assert "Somebody else" in refusal(confirm(people.irene, meeting, seen))
    hana = app.test_client().as_user(house.people["hana"], f"seat:{house.seats['hana_seat']}")
    assert confirm(hana, meeting).status_code == 303
    assert people.petra.post("/meetings/decided/1/delete").status_code == 409


def test_whoever_chaired_confirms_and_not_the_absent_chair(house, people):
    meeting, item = held(house)
    stay_away(house, meeting, "Irene")
    give_duty(house["staff"], next(row for row in list_attendance(meeting) if row.name == "Owen"), Duty.CHAIR)
    write(people.petra, item)
    assert [bool(offered(each, meeting)) for each in (people.owen, people.irene, people.hana)] == [True, False, False]


def test_wrong_figures_and_prices_are_stopped(house, people):
    meeting, item = held(house)
    refused = write(people.petra, item, outcome="adopted", yes=1, no=2)
    assert "do not match" in refusal(refused)
    assert WORDS in refused.text
    assert "no more than 3" in refusal(write(people.petra, item, outcome="adopted", yes=4, no=1))
    write(people.petra, item, text="All members charge a minimum price of 900 euros.")
    assert offered(people.irene, meeting) == ""
    assert "A decision cannot be confirmed yet: Board meeting" in to_do(people.petra.get("/")).values()
    people.petra.post(f"/meetings/items/{item}/release", data={"reason": "Cleared by counsel."})
    assert confirm(people.irene, meeting).status_code == 303


def test_confirmed_figures_take_a_dated_correction_but_no_other_outcome(house, people):
    meeting, item = held(house)
    write(people.petra, item)
    confirm(people.irene, meeting)
    assert "Correct the decision" in refusal(
        post_seen(people.petra, "/meetings/decided/1/figures", {"yes": 1, "no": 2})
    )
    post_seen(people.petra, "/meetings/decided/1/figures", {"yes": 2, "no": 1})
    said = "Adopted: 2 for, 1 against, 0 abstained. Corrected on Wed 2 Dec 2026 from “Adopted unanimously.”"
    assert said in text_in(people.petra.get(f"/meetings/{meeting}/minutes"), "decided-1")
    assert said in text_in(people.grace.get("/decisions/2026-001"), "result")


def test_lacking_notice_and_quorum_are_said_everywhere(house, people):
    meeting, item = held(house, agenda=[("Any other business", ItemKind.INFORMATION, "")])
    stay_away(house, meeting, "Hana", "Owen")
    write(people.petra, item)
    said = "The decision was taken without the required notice. The decision was taken without a quorum."
    assert said in text_in(people.irene.get(f"/meetings/{meeting}/decisions"), "decided-1")
    confirm(people.irene, meeting)
    for address in (f"/meetings/{meeting}/minutes", "/decisions/2026-001", "/decisions"):
        assert said in people.petra.get(address).text


def test_a_quorum_that_a_corrected_list_takes_away_stops_the_approval_until_undone(house, people):
    meeting, item = held(house)
    write(people.petra, item)
    confirm(people.irene, meeting)
    stay_away(house, meeting, "Hana", "Owen")
    assert "no longer consistent with" in text_in(people.grace.get("/decisions/2026-001"), "result")
    circulate(house["staff"], get_meeting(meeting))
    with pytest.raises(RuleBrokenError, match="no longer consistent with"):
        approve_later(house, meeting)
    assert undo(people.petra, people.irene, "/votes/on-paper/1") == ""
    write(people.petra, item)
    confirm(people.irene, meeting)
    send_corrections(house["staff"], get_meeting(meeting))
    approve_later(house, meeting)
    minutes = people.petra.get(f"/meetings/{meeting}/minutes")
    assert "was annulled" in text_in(minutes, "decided-1")
    assert "Decision 2026-002" in text_in(minutes, "decided-2")
    assert faults_of_check() == []


def test_it_inherits_conflicts_and_closure(house, people):
    meeting, item = held(house)
    vote = vote_on(house, recusals={f"S{house.seats['hana_seat']}": "landlord"})
    attach_vote(house["staff"], get_item(item), vote.id)
    write(people.petra, item)
    write(people.petra, item + 1, text="The clerk is dismissed.", confidential="y")
    confirm(people.irene, meeting)
    circulate(house["staff"], get_meeting(meeting))
    index_pending()
    for address in ("/decisions/2026-001", f"/meetings/{meeting}", f"/meetings/{meeting}/minutes", "/search?q=rent"):
        assert "Heron" in people.owen.get(address).text
        assert "Heron" not in people.hana.get(address).text
    assert "dismissed" in people.hana.get("/decisions/2026-002").text
    assert "dismissed" not in people.grace.get("/decisions/2026-002").text
    results()["hana"].never_says("Heron")
    assert faults_of_check() == []


@pytest.mark.parametrize("closure", [{}, {"confidential": "y"}])
def test_the_confirmation_does_not_count_the_recused_among_the_readers(house, people, closure):
    meeting, item = held(house)
    vote = vote_on(house, recusals={f"S{house.seats['hana_seat']}": "landlord"})
    attach_vote(house["staff"], get_item(item), vote.id)
    write(people.petra, item, **closure)
    write(people.petra, item + 1, **closure)
    page = people.irene.get(f"/meetings/{meeting}/decisions")
    exception = "who have no conflict of interest" if closure else "unless they have a conflict of interest"
    assert exception in text_in(page, "decided-1")
    assert exception not in text_in(page, "decided-2")


def test_an_item_can_be_closed_after_its_decision_is_confirmed(house, people):
    meeting, item = held(house)
    write(people.petra, item, title="Dismissal")
    confirm(people.irene, meeting)
    addresses = ("/decisions", "/decisions/2026-001", "/votes/on-paper/1")
    assert all("Dismissal" in people.grace.get(address).text for address in addresses)
    Facts(people.petra, meeting).keep_from(item, closed="y")
    assert not any("Dismissal" in people.grace.get(address).text for address in addresses)
    assert "Confidential" in people.petra.get(f"/meetings/{meeting}/minutes").text


def test_a_meeting_without_a_quorum_approves_no_minutes(house):
    earlier = get_meeting(held(house)[0])
    circulate(house["staff"], earlier)
    later = hold(house, start=START + timedelta(days=1))
    with pytest.raises(RuleBrokenError, match="does not show a quorum"):
        approve(house["staff"], earlier, decided_in=later)
    minute(house, later)
    approve(house["staff"], earlier, decided_in=later)


def test_editing_warns_of_the_same_words_in_the_text(house, people):
    _meeting, item = held(house)
    write(people.petra, item, text=get_item(item).minute)
    write(people.petra, item)
    assert [has(people.petra.get(f"/meetings/decided/{key}/edit"), "said-twice") for key in (1, 2)] == [True, False]


def prepare_budget(house):
    subjects = [line("L1", 100, {make.department().id: 50}), line("L2", 70)]
    motion = draft_motion(house["staff"], title="Budget 2026", text="As follows.", mover="", subjects=subjects)
    return prepare_vote(house["staff"], motion, find_profile_in_force("ordinary-board", START.date()))


def prepare_tariff(house):
    document = {"format": "govern-tariff/1", "name": "Dues", "currency": "EUR"}
    document["rules"] = [{"name": "Members", "components": [1200]}]
    return propose_tariff(house["staff"], tariffs.save_draft(SYSTEM, json.dumps(document), from_year=2027))


def prepare_rule(house):
    draft_with_motion(house["staff"], rule_draft(house.assembly, "ordinary", simple("2/3")), START.date())
    return stored(Vote)[-1]


def prepare_standard(house):
    standard = found_standard(SYSTEM, code="CARE", title="Care", reviewers=[])
    edition = draft_edition(SYSTEM, standard, label="1", text="C-01 MUST Keep the lift clean. [fills a gap: asked for]")
    return put_to_vote(house["staff"], standard, edition)


def held_with(house, prepare):
    with clock.frozen_at(START - timedelta(days=10)):
        vote = prepare(house)
        meeting = plan(house, body=get_body_by_id(vote.body_id))
        item = list_items(meeting.id)[0]
        attach_vote(house["staff"], item, vote.id)
        call_meeting(house["staff"], meeting)
    minute(house, meeting)
    return meeting.id, item.id, vote.id


@pytest.mark.parametrize(
    ("prepare", "effect", "expected"),
    [
        (
            prepare_budget,
            lambda: ([each.usable for each in list_lines(2026, START.date())], len(stored(Review))),
            ([0, 7000], 1),
        ),
        (prepare_tariff, lambda: [tariff.adopted_by for tariff in stored(Tariff)], ["2026-001"]),
        (prepare_rule, lambda: find_profile_in_force("ordinary", START.date()).version, 2),
        (prepare_standard, lambda: [each.adopted_on for each in in_force(date(2026, 12, 3))], [START.date()]),
    ],
    ids=["budget", "tariff", "rule", "standard"],
)
def test_a_prepared_vote_takes_effect_and_every_member_hears(house, people, prepare, effect, expected):
    meeting, item, vote = held_with(house, prepare)
    assert write(people.petra, item, vote=vote).status_code == 303
    assert effect() != expected
    assert confirm(people.irene, meeting).status_code == 303
    assert effect() == expected
    results()["grace"].never_says(WORDS)
    assert "not held" not in people.petra.get(f"/meetings/{meeting}/minutes").text
    assert faults_of_check() == []


@pytest.mark.parametrize(
    ("terms", "tariffs_in_force"), [(Terms(binding=False), 0), (Terms(outside_meeting="advice"), 1)]
)
def test_advice_in_the_minutes_settles_nothing(house, people, terms, tariffs_in_force):
    store_version(house["staff"], replace(rule_draft(house.assembly, "ordinary", simple()), terms=terms))
    meeting, item, vote = held_with(house, prepare_tariff)
    write(people.petra, item, vote=vote)
    assert confirm(people.irene, meeting).status_code == 303
    assert len(stored(Tariff)) == tariffs_in_force
    assert ("not binding" in people.petra.get(f"/meetings/{meeting}/minutes").text) != terms.binding
    assert faults_of_check() == []


def test_a_deleted_decision_releases_its_motion_unless_that_was_on_the_agenda(house, people):
    _meeting, item, on_agenda = held_with(house, prepare_rule)
    other = prepare_tariff(house)
    announce_vote(house["staff"], other)
    db.session.commit()
    for vote in (other.id, on_agenda):
        assert write(people.petra, item, vote=vote).status_code == 303
        [decided] = stored(ItemDecision)
        assert people.petra.post(f"/meetings/decided/{decided.id}/delete").status_code == 303
    assert [link.vote_id for link in stored(ItemVote)] == [on_agenda]


def test_a_budget_needs_a_quorum(house, people):
    meeting, item = held(house)
    stay_away(house, meeting, "Hana", "Owen")
    write(people.petra, item, vote=prepare_budget(house).id)
    shown = text_in(people.irene.get(f"/meetings/{meeting}/decisions"), "decided-1")
    assert "the meeting had no quorum" in shown
    [waiting] = list_waiting_decisions(get_meeting(meeting))
    assert "the meeting had no quorum" in refusal(confirm(people.irene, meeting, waiting.checked.mark))


@pytest.mark.parametrize(
    ("how_held", "said"),
    [
        ((Terms(), "Fee scale", ["Owen"]), "no record that this wording was sent"),
        ((Terms(notice_days=7), "Fee scale", ["Owen"]), "This cannot take effect"),
        ((Terms(), "Any other business", ["Owen"]), "This cannot take effect"),
        ((Terms(), "Any other business", []), "without the required notice. This will be noted"),
    ],
)
def test_govern_checks_the_notice_that_it_sent(house, people, how_held, said):
    terms, title, absent = how_held
    store_version(house["staff"], replace(rule_draft(house.board, "ordinary-board", simple(quorum=HALF)), terms=terms))
    meeting, item = held(house)
    get_item(item).title = title
    stay_away(house, meeting, *absent)
    assert write(people.petra, item, vote=prepare_tariff(house).id).status_code == 303
    assert said in text_in(people.irene.get(f"/meetings/{meeting}/decisions"), "decided-1")
    confirm(people.irene, meeting)
    assert len(stored(Tariff)) == ("cannot" not in said)


def test_the_pages_of_a_meeting_give_the_whole_budget_beside_a_change(house, people):
    with clock.frozen_at(START - timedelta(days=20)):
        change(line("L77", 500_000))
    meeting, item, vote = held_with(house, prepare_budget)
    db.session.commit()
    pages = [people.petra.get(f"/meetings/{meeting}")]
    write(people.petra, item, vote=vote)
    pages += [people.petra.get(f"/meetings/{meeting}/{name}") for name in ("decisions", "minutes/print")]
    for page in pages:
        assert "The whole budget with this change" in page.text, page.request.path


def test_the_email_calls_them_decisions_and_explains_its_checkpoint(house, people):
    meeting_id, item_id = held(house)
    for words in ("We rent the room.", "We buy a desk.", "We paint the door."):
        write(people.petra, item_id, text=words)
    confirm(people.irene, meeting_id)
    seal_all()
    tell_results()
    mail = mails("results:")[0]
    assert mail.subject == "3 decisions have been taken"
    checkpoint = read_checkpoint(mail.text.encode())
    above = mail.text.partition(f"\n\n{checkpoint.origin}")[0]
    assert "you do not need to read it" in above.splitlines()[-1]


def test_a_decision_that_is_entered_again_unchanged_waits_for_the_undoing_and_is_linked_with_the_old_one(house, people):
    meeting, item = held(house)
    write(people.petra, item)
    confirm(people.irene, meeting)
    results()
    circulate(house["staff"], get_meeting(meeting))
    page = people.petra.get(f"/meetings/items/{item}/decided")
    assert wrong_fields(press(people.petra, page, "form-card", text=WORDS, outcome="unanimous")) == ["replaces"]
    assert write(people.petra, item, replaces="2026-001").status_code == 303
    assert write(people.petra, item, replaces="2026-001").status_code == 422
    assert press(people.irene, people.irene.get("/meetings/decided/2/edit"), "form-card").status_code == 303
    assert offered(people.irene, meeting) == ""

    assert people.petra.post("/votes/on-paper/1/undo-request", data={"reason": "x" * 5000}).status_code == 422
    people.petra.post("/votes/on-paper/1/undo-request", data={"reason": "The street was mistyped"})
    Mailbox().take("second-person-asked")[0].says("The street was mistyped")
    assert "mistyped" in text_in(people.irene.get("/votes/on-paper/1"), "undo-reason")
    people.irene.post("/votes/on-paper/1/undo")
    assert "/decisions/2026-001" in Mailbox().take("vote-annulled")[0].button
    assert any(f"/meetings/{meeting}/decisions" in link for link in to_do(people.irene.get("/")))
    assert not has(people.owen.get("/decisions/2026-001"), "replacement")

    with clock.frozen_at(clock.now() + timedelta(minutes=1)):
        confirm(people.irene, meeting)
    old = people.owen.get("/decisions/2026-001")
    assert "mistyped" in text_in(old, "acts")
    assert leads_to(old, "/decisions/2026-002", "replacement")
    assert leads_to(people.owen.get("/decisions/2026-002"), "/decisions/2026-001", "replacement")
    results()["owen"].says("This decision replaces decision 2026-001.")
    send_corrections(house["staff"], get_meeting(meeting))
    approve_later(house, meeting)
    assert faults_of_check() == []


def test_a_decision_that_is_corrected_twice_leads_only_to_the_one_that_stands(house, people):
    meeting, item = held(house)
    write(people.petra, item)
    confirm(people.irene, meeting)
    assert undo(people.petra, people.irene, "/votes/on-paper/1") == ""
    write(people.petra, item, replaces="2026-001")
    confirm(people.irene, meeting)
    assert has(people.owen.get("/decisions/2026-001"), "replacement")
    assert undo(people.petra, people.irene, "/votes/on-paper/2") == ""
    assert not has(people.owen.get("/decisions/2026-001"), "replacement")
    write(people.petra, item, replaces="2026-002")
    assert not has(people.owen.get("/decisions/2026-001"), "replacement")
    confirm(people.irene, meeting)
    for number in ("2026-001", "2026-002"):
        assert "replaced by decision 2026-003" in text_in(people.owen.get(f"/decisions/{number}"), "replacement")


@pytest.mark.parametrize("is_approved", [False, True])
def test_an_undone_decision_leads_the_secretariat_to_enter_it_again_while_she_can(house, people, is_approved):
    meeting, item = held(house)
    write(people.petra, item)
    confirm(people.irene, meeting)
    address = "/decisions/2026-001"
    assert not has(people.petra.get(address), "enter-again")
    assert undo(people.petra, people.irene, "/votes/on-paper/1") == ""
    assert leads_to(people.petra.get(address), f"/meetings/items/{item}/decided", "enter-again")
    assert not has(people.owen.get(address), "enter-again")
    if is_approved:
        circulate(house["staff"], get_meeting(meeting))
        approve_later(house, meeting)
    else:
        write(people.petra, item, replaces="2026-001")
    page = people.petra.get(address)
    assert (page.status_code, has(page, "enter-again")) == (200, False)


def test_the_email_about_a_new_decision_says_in_each_language_that_it_is_unconfirmed(house, people):
    meeting, item = held(house)
    circulate(house["staff"], get_meeting(meeting))
    owen = db.session.scalar(db.select(User.email).where(User.name.startswith("Owen")))
    irene = db.session.scalar(db.select(User.email).where(User.name.startswith("Irene")))
    db.session.execute(db.update(User).filter_by(email=owen).values(locale="es"))
    write(people.petra, item)
    send_corrections(house["staff"], get_meeting(meeting))
    mailbox = Mailbox()
    mailbox.take("minutes-revised", to=irene)[0].says(
        "Added", "This decision will not take effect until it is confirmed."
    )
    mailbox.take("minutes-revised", to=owen)[0].says("Añadido", "No surte efecto hasta que se confirme.")


def test_the_page_of_a_meeting_sums_up_its_decisions_once_the_minutes_are_out(house, people):
    meeting, item = held(house)
    stay_away(house, meeting, "Hana", "Owen")
    write(people.petra, item)
    page = f"/meetings/{meeting}"
    assert not has(people.petra.get(page), "agreed")
    circulate(house["staff"], get_meeting(meeting))
    waiting = people.petra.get(page)
    assert WORDS in text_in(waiting, "agreed")
    assert not leads_to(waiting, "/decisions/2026-001", "agreed")
    confirm(people.irene, meeting)
    confirmed = people.petra.get(page)
    assert leads_to(confirmed, "/decisions/2026-001", "agreed")
    [warning] = db.session.scalars(db.select(Decision)).one().stated.warnings
    assert all(words in text_in(confirmed, "agreed") for words in (WORDS, warning))
    assert tags(confirmed, "agreed") == []
    decision = db.session.scalars(db.select(Decision)).one()
    enter_act(house["staff"], decision, ActKind.STAYED, reason="Appeal", effective_on=today_here())
    assert text_in(people.petra.get(page), "agreed").endswith("Suspended")


def test_the_summary_of_a_meeting_marks_what_is_closed_to_others(house, people):
    meeting, item = held(house)
    get_item(item).confidential = True
    write(people.petra, item)
    write(people.petra, list_items(meeting)[1].id, text="We meet in May.")
    circulate(house["staff"], get_meeting(meeting))
    confirm(people.irene, meeting)
    closed, _, open_to_all = text_in(people.petra.get(f"/meetings/{meeting}"), "agreed").partition(WORDS)
    assert ["Confidential" in part for part in (closed, open_to_all)] == [True, False]
    assert "We meet in May." in open_to_all
