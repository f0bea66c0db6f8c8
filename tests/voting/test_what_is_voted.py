"""What members vote on is what comes into force, and only a vote replaces what a vote adopted."""

import json
import re
from dataclasses import replace
from datetime import date
from fractions import Fraction
from io import BytesIO

import lxml.html
import pytest

from govern import texts
from govern.counting.rule import Quorum
from govern.extensions import db
from govern.finance.dues.actions.tariffs import save_draft
from govern.finance.dues.models import Tariff, TariffDraft
from govern.finance.dues.queries.declarations import get_draft
from govern.finance.dues.queries.tariffs import document_of
from govern.kernel import clock
from govern.kernel.actor import SYSTEM, Capacity, Role
from govern.kernel.errors import RuleBrokenError
from govern.overview.queries.dossier import load_dossier
from govern.overview.queries.register import states_on
from govern.overview.rules.decision_state import DecisionState
from govern.people.accounts.actions.erasure import confirm_erasure, request_erasure
from govern.people.bodies.rules import BodyKind
from govern.people.members.actions.admitting import propose
from govern.people.members.actions.applications import complete
from govern.people.members.models import Application, Member
from govern.services.attachments.models import Attachment
from govern.services.cluster.queries import today_here
from govern.services.notifications.models import Mail
from govern.voting.bylaws.models import PaperVote
from govern.voting.bylaws.queries.profiles import find_profile_in_force, rule_data
from govern.voting.bylaws.rules.choices import ProfileStatus
from govern.voting.bylaws.rules.terms import SecondCall, Terms
from govern.voting.discussion.actions.amendments import propose_amendment, put_amendment_to_vote
from govern.voting.discussion.models import Amendment
from govern.voting.discussion.queries.forum import get_forum
from govern.voting.secret_ballots.queries.boxes import get_box
from govern.voting.votes.actions.closing import withdraw_vote
from govern.voting.votes.actions.declaring import declare
from govern.voting.votes.actions.motions import keep_version, revise_motion
from govern.voting.votes.actions.preparing import announce_vote, change_profile, set_confidential
from govern.voting.votes.actions.proposals import repeat_vote
from govern.voting.votes.models import Decision, Vote
from govern.voting.votes.queries.calls import list_waiting_calls
from govern.voting.votes.queries.decisions import decisions_statement, get_decision_by_number
from govern.voting.votes.queries.register import has_act_in_force, is_in_force
from govern.voting.votes.queries.subjects import subjects_of
from govern.voting.votes.queries.votes import get_vote, get_vote_detail, list_recused
from govern.voting.votes.rules.decisions import ActKind
from tests.support import contests as elections
from tests.support import factories, motions
from tests.support import secrecy as secrets
from tests.support import votes as story
from tests.support.competition import ticked_for
from tests.support.edits import opened, post_seen, save
from tests.support.motions import announced, fields_of
from tests.support.pages import refusal
from tests.support.paper import enter, enter_tariff_unnumbered, minutes_seen
from tests.support.seats import leave
from tests.support.votes import YES

pytestmark = [pytest.mark.ci, pytest.mark.usefixtures("app", "at_d")]
LATER = date(2100, 1, 1)
MEMBERS = ("M01", "M02", "M13", "M16", "M17")


@pytest.fixture
def house(app, at_d):
    found = story.found(members=MEMBERS, weights=False)
    story.adopt(found, story.simple(), code="ordinary")
    story.adopt(found, story.STATUTES, code="statutes", terms=Terms(purpose="statutes"))
    return found


@pytest.fixture
def clerk(app, house):
    return app.test_client().as_user(house.staff_user, "staff")


@pytest.fixture
def second(app, house):
    return app.test_client().as_user(secrets.trustees("Rui Second")[0].user_id, "staff")


def newest(model):
    return db.session.scalars(db.select(model).order_by(model.id.desc())).first()


def reread(house):
    """A request ends the session in which the story's rows were read."""
    db.session.add_all([house.staff_user, house.assembly, *house.members.values(), *house.delegates.values()])


def adopted(house, vote):
    reread(house)
    story.cast_all(house, story.open_now(house, vote), YES)
    with story.after_closing(vote):
        decision = declare(house.staff, vote)
    assert decision.outcome == "adopted"


def send_rule(clerk, threshold, adoption, code="ordinary", **more):
    typed = fields_of(clerk.get("/votes/rules/new?code=ordinary"))
    typed |= {"criteria-0-threshold": threshold, "adoption": adoption, "source": "Assembly of 3 May", "code": code}
    answer = clerk.post("/votes/rules/new", data=typed | {"in_force_from": "2027-01-01"} | more)
    assert answer.status_code == 303
    return answer


def enter_rule(clerk, threshold):
    """Say that a voted rule's successor is in the statutes, and enter the decision that Govern then asks for."""
    draft = int(send_rule(clerk, threshold, "paper").location.rpartition("=")[2])
    with clock.frozen_at(newest(Decision).decided_at):
        answer = enter(clerk.as_user(1, "staff"), kind="rule", draft=draft, decided_on=today_here())
    assert answer.status_code == 303, refusal(answer)
    return answer.location


def majority(code="ordinary"):
    return rule_data(find_profile_in_force(code, LATER))["criteria"][0]["threshold"]


def test_the_words_on_a_rule_cannot_be_edited_nor_its_majority_lowered(house, clerk):
    send_rule(clerk, "1/10", "motion")
    key, words = newest(Vote).id, get_vote_detail(newest(Vote).id).motion.text
    form = lxml.html.fromstring(clerk.get(f"/votes/{key}/edit").text).get_element_by_id("vote-form")
    assert set(form.fields) - {"csrf_token", "as", "seen"} == {"follows", "mover", "profile"}
    other = {"title": "By-laws", "text": "The assembly decides by three quarters.", "mover": "Board"}
    assert post_seen(clerk, f"/votes/{key}/edit", other | {"profile": "ordinary"}).status_code == 422
    assert post_seen(clerk, f"/votes/{key}/edit", other | {"profile": "statutes"}).status_code == 303
    reread(house)
    sheet = get_vote_detail(key)
    assert (sheet.motion.text, sheet.motion.mover, sheet.profile.code) == (words, "Board", "statutes")
    with pytest.raises(RuleBrokenError, match="cannot be changed"):
        revise_motion(house.staff, sheet.motion, **other, subjects=[])
    announce_vote(house.staff, sheet.vote)
    with pytest.raises(RuleBrokenError, match="cannot be changed"):
        propose_amendment(house.staff, get_forum(key), clause_key="p1", new_text="Three quarters.", reason="Safer")


@pytest.fixture
def rule_vote(house, clerk):
    send_rule(clerk, "1/10", "motion")
    reread(house)
    return get_vote_detail(newest(Vote).id)


def reword(house, motion):
    """What the form of a motion did in earlier releases, whatever the motion proposed."""
    words = "The assembly decides by three quarters."
    keep_version(house.staff, motion, words, reason="Edited", successors={})
    motion.text = words


def test_a_vote_on_a_rule_that_an_earlier_release_reworded_does_not_open(house, rule_vote):
    reword(house, rule_vote.motion)
    with pytest.raises(RuleBrokenError, match="does not match what would come into force"):
        story.open_now(house, rule_vote.vote)


@pytest.mark.parametrize("repeats", [1, 2])
def test_nor_does_a_repeated_copy_of_it(house, rule_vote, repeats):
    reword(house, rule_vote.motion)
    vote = rule_vote.vote
    for _ in range(repeats):
        withdraw_vote(house.staff, vote, reason="Too early")
        vote = repeat_vote(house.staff, get_vote_detail(vote.id))
    assert vote.motion_id != rule_vote.motion.id
    with pytest.raises(RuleBrokenError, match="does not match what would come into force"):
        story.open_now(house, vote)


def test_a_vote_on_a_rule_in_the_sentences_of_an_earlier_release_still_opens(house, rule_vote):
    old_ending = "in good standing on the record date."
    text, replaced = re.subn(
        r"Voters (\(.+\): .+) that are eligible when voting opens\.",
        rf"Who can vote \1 {old_ending}",
        rule_vote.motion.text,
    )
    assert replaced == 1
    rule_vote.motion.text = text
    adopted(house, rule_vote.vote)
    assert old_ending in rule_vote.vote.text
    assert majority() == "1/10"


def test_a_vote_on_a_rule_that_an_earlier_release_put_under_an_easier_rule_does_not_open(house, rule_vote):
    change_profile(house.staff, rule_vote.vote, find_profile_in_force("ordinary", LATER))
    with pytest.raises(RuleBrokenError, match="must be decided under the rule Rule statutes"):
        story.open_now(house, rule_vote.vote)


@pytest.fixture
def amendment_vote(house):
    forum = announced(house, "Members answer within 10 working days.")
    [clause] = texts.split(forum.motion.text)
    amendment = motions.propose(house, forum, "Members answer within 20 working days.", key=clause.key)
    return put_amendment_to_vote(house.staff, forum, amendment)


def test_a_closed_vote_with_fixed_words_stays_closed_when_it_is_saved_or_repeated(house, clerk):
    send_rule(clerk, "1/10", "motion")
    reread(house)
    key = newest(Vote).id
    set_confidential(house.staff, get_vote(key), confidential=True)  # as a closed item of an agenda does
    assert save(clerk, opened(clerk, f"/votes/{key}/edit"), mover="Board").status_code == 303
    assert get_vote(key).confidential

    assert clerk.post(f"/votes/{key}/withdraw", data={"reason": "Too early"}).status_code == 303
    assert clerk.post("/votes/new", data={"follows": key, "profile": "statutes"}).status_code == 303
    assert (newest(Vote).id != key, newest(Vote).confidential) == (True, True)


def test_the_vote_on_an_amendment_keeps_its_words_and_its_body(house, amendment_vote, clerk):
    reread(house)
    board = factories.body("BOARD", "Board", BodyKind.BOARD)
    story.adopt(house, story.simple(), code="board", body=board)
    address = f"/votes/{newest(Vote).id}/edit"
    other = {"title": "Amendment 1", "text": "Members answer within 15 working days."}
    assert post_seen(clerk, address, other | {"profile": "board"}).status_code == 422
    assert post_seen(clerk, address, other | {"profile": "ordinary"}).status_code == 303
    vote = newest(Vote)
    adopted(house, vote)
    assert "within 20 working days" in vote.text
    assert get_vote_detail(vote.amends_id).motion.text == "Members answer within 20 working days."


@pytest.mark.parametrize("is_open", [False, True])
def test_a_vote_that_an_earlier_release_reworded_adopts_no_amendment(house, amendment_vote, is_open):
    motion = get_vote_detail(amendment_vote.id).motion
    if is_open:
        story.cast_all(house, story.open_now(house, amendment_vote), YES)
    keep_version(house.staff, motion, "Members answer within 15 working days.", reason="Edited", successors={})
    if is_open:
        with story.after_closing(amendment_vote):
            declare(house.staff, amendment_vote)
        assert newest(Amendment).state == "proposed"
    else:
        with pytest.raises(RuleBrokenError, match="does not match"):
            story.open_now(house, amendment_vote)
    assert get_vote_detail(amendment_vote.amends_id).motion.text == "Members answer within 10 working days."


def test_a_withdrawn_vote_on_a_rule_is_repeated_once_with_the_same_words(house, clerk):
    send_rule(clerk, "2/3", "motion")
    first = newest(Vote).id
    again = {"follows": first, "profile": "statutes", "title": "Other", "text": "Other words"}
    assert clerk.post("/votes/new", data=again).status_code == 422
    clerk.post(f"/votes/{first}/withdraw", data={"reason": "Too early"})
    assert [clerk.post("/votes/new", data=again).status_code for _ in range(2)] == [303, 422]
    assert get_vote_detail(newest(Vote).id).motion.text == get_vote_detail(first).motion.text
    adopted(house, newest(Vote))
    assert majority() == "2/3"


@pytest.fixture
def voted_rule(house, clerk):
    send_rule(clerk, "2/3", "motion", in_force_from="2026-12-01")
    adopted(house, newest(Vote))


def add_minutes(clerk, key):
    sent = {"files": (BytesIO(b"The assembly resolved: three quarters."), "minutes.txt")}
    assert clerk.post(f"/papers/on/paper_vote-{key}", data=sent).status_code == 303


def told():
    return db.session.scalars(db.select(Mail).where(Mail.key.startswith("paper-vote-"))).all()


@pytest.mark.usefixtures("voted_rule")
def test_a_vote_on_paper_takes_its_minutes_and_two_people_and_the_members_are_told(app, house, clerk, second):
    reread(house)
    member = app.test_client().as_user(house.delegates["M01"].id, f"member:{house.members['M01'].id}")
    page = enter_rule(clerk, "3/4")
    second.post(f"{page}/confirm", data=minutes_seen(page))
    assert majority() == "2/3", "without minutes"
    add_minutes(clerk, newest(PaperVote).id)
    clerk.post(f"{page}/confirm", data=minutes_seen(page))
    assert (majority(), told()) == ("2/3", []), "by the same person"
    minutes = f"/papers/{newest(Attachment).id}"
    assert member.get(minutes).status_code == 403
    assert [f'href="{page}' in who.get("/").text for who in (clerk, second)] == [False, True]
    second.post(f"{page}/confirm", data=minutes_seen(page))
    assert majority() == "3/4"
    assert len(told()) == len(MEMBERS)
    assert all("three quarters" in mail.text and "Rui Second" in mail.text for mail in told())
    assert [member.get(address).status_code for address in (page, minutes)] == [200, 200]
    second.post(f"{page}/refuse")
    assert majority() == "3/4", "what is confirmed stays"


@pytest.mark.usefixtures("voted_rule")
def test_a_vote_on_paper_that_is_taken_back_changes_nothing(clerk, second):
    page = enter_rule(clerk, "1/10")
    add_minutes(clerk, newest(PaperVote).id)
    clerk.post(f"{page}/refuse")
    second.post(f"{page}/confirm", data=minutes_seen(page))
    assert (majority(), told()) == ("2/3", [])


@pytest.mark.usefixtures("voted_rule")
@pytest.mark.parametrize(("purpose", "of_board"), [("standard", False), ("other", False), ("budget", True)])
def test_a_rule_for_a_matter_that_the_voted_one_covered_is_no_way_round(clerk, purpose, of_board):
    body_id = factories.body("BOARD", "Board", BodyKind.BOARD).id if of_board else 1
    assert "/on-paper/" in send_rule(clerk, "1/10", "paper", code="easy", purpose=purpose, body=body_id).location
    assert find_profile_in_force("easy", LATER) is None


@pytest.mark.usefixtures("voted_rule")
def test_one_person_still_corrects_a_rule_whose_matter_the_voted_one_never_had(house, clerk):
    reread(house)
    story.adopt(house, story.simple(), code="budget", terms=Terms(purpose="budget"))
    send_rule(clerk, "3/5", "paper", code="budget", purpose="budget")
    assert majority("budget") == "3/5"


@pytest.mark.usefixtures("voted_rule")
def test_nor_is_an_easy_rule_for_changing_the_statutes(clerk):
    send_rule(clerk, "1/10", "paper", code="statutes", purpose="statutes")
    assert majority("statutes") == "3/4"


@pytest.mark.usefixtures("voted_rule")
def test_a_vote_on_paper_is_not_entered_behind_the_version_that_it_replaces(clerk):
    typed = fields_of(clerk.get("/votes/rules/new?code=ordinary")) | {"adoption": "paper", "source": "3 May"}
    assert clerk.post("/votes/rules/new", data=typed | {"in_force_from": "2026-11-20"}).status_code == 422


@pytest.mark.usefixtures("voted_rule")
def test_the_second_person_confirms_the_minutes_that_it_has_seen(clerk, second):
    page = enter_rule(clerk, "3/4")
    add_minutes(clerk, newest(PaperVote).id)
    second.post(f"{page}/confirm")
    assert majority() == "2/3", "without a mark, no minutes were seen"
    for changed, expected in ((True, "2/3"), (False, "3/4")):
        seen = lxml.html.fromstring(second.get(page).text).xpath("//input[@name='seen']/@value")[0]
        if changed:
            clerk.post(
                f"/papers/{newest(Attachment).id}/edit", data={"file": (BytesIO(b"Other words."), "minutes.txt")}
            )
        second.post(f"{page}/confirm", data={"seen": seen})
        assert majority() == expected


def test_what_no_vote_adopted_one_person_records(clerk):
    send_rule(clerk, "2/3", "paper")
    assert (majority(), newest(PaperVote)) == ("2/3", None)


def tariff(amount):
    rules = [{"name": "Members", "components": [amount]}]
    return json.dumps({"format": "govern-tariff/1", "name": "Dues", "currency": "EUR", "rules": rules})


def dues_in_force():
    return [json.loads(document_of(one))["rules"][0]["components"][0] for one in db.session.scalars(db.select(Tariff))]


@pytest.fixture
def tariff_vote(house, clerk):
    reread(house)
    key = save_draft(house.staff, tariff(1200), from_year=2027).id
    assert len({clerk.post(f"/votes/tariffs/{key}").location for _ in range(2)}) == 1
    return newest(Vote).id


def test_the_tariff_that_was_voted_on_comes_into_force_whatever_is_done_to_its_draft(house, clerk, tariff_vote):
    assert "1,200" in get_vote_detail(tariff_vote).motion.text
    draft = f"/dues/tariffs/drafts/{newest(TariffDraft).id}"
    changed = post_seen(clerk, f"{draft}/text", {"document": tariff(9000), "from_year": "2027"})
    assert (changed.status_code, changed.location == draft) == (303, False)
    assert clerk.post(f"{draft}/adopt", data={"adopted_by": "Me"}).status_code == 422
    clerk.post(f"{draft}/edit", data={"do": "discard"})
    adopted(house, get_vote(tariff_vote))
    assert dues_in_force() == [1200]


@pytest.mark.parametrize("year", [2027, 2028])
def test_only_a_vote_replaces_a_voted_tariff_also_from_a_later_year(house, clerk, second, tariff_vote, year):
    adopted(house, get_vote(tariff_vote))
    key = save_draft(house.staff, tariff(9000), from_year=year).id
    staff = house.staff
    assert clerk.post(f"/dues/tariffs/drafts/{key}/adopt", data={"adopted_by": "3 May"}).status_code == 422
    assert f'href="/votes/on-paper/new?kind=tariff&amp;draft={key}' in clerk.get(f"/dues/tariffs/drafts/{key}").text
    page = f"/votes/on-paper/{enter_tariff_unnumbered(staff, get_draft(key), source='3 May').id}"
    add_minutes(clerk, newest(PaperVote).id)
    assert dues_in_force() == [1200]
    second.post(f"{page}/confirm", data=minutes_seen(page))
    assert (sorted(dues_in_force()), len(told())) == ([9000] if year == 2027 else [1200, 9000], len(MEMBERS))


def test_the_board_does_not_replace_the_tariff_that_the_assembly_adopted(house, clerk, tariff_vote):
    adopted(house, get_vote(tariff_vote))
    story.seat_board(house)
    story.adopt(house, story.simple(), code="ordinary-board", body=house.board)
    clerk.post(f"/votes/tariffs/{save_draft(house.staff, tariff(5000), from_year=2027).id}")
    reread(house)
    change_profile(house.staff, newest(Vote), find_profile_in_force("ordinary-board", LATER))
    with pytest.raises(RuleBrokenError, match="only the body"):
        story.open_now(house, newest(Vote))


def test_a_new_vote_on_an_adopted_tariff_does_not_pass_for_one_that_changes_it(house, clerk, tariff_vote):
    adopted(house, get_vote(tariff_vote))
    assert ["1,200" in clerk.get(f"{at}{tariff_vote}").text for at in ("/votes/", "/votes/new?follows=")] == [
        True,
        False,
    ]
    clerk.post("/votes/new", data={"follows": tariff_vote, "profile": "ordinary", "title": "Dues", "text": "700."})
    checked = clerk.post(f"/votes/{newest(Vote).id}/check", data={"closes_on": "2026-12-20", "recusals": ""})
    assert "will not change any rule or fee scale" in checked.text


def test_the_first_draft_of_a_tariff_can_be_found_again(house, clerk):
    reread(house)
    key = save_draft(house.staff, tariff(1200), from_year=2027).id
    assert f'href="/dues/tariffs/drafts/{key}' in clerk.get("/dues/tariffs").text


@pytest.fixture
def admission(house):
    second_call = SecondCall(after_days=14, opening_days=12, quorum=(Quorum(share=Fraction(1, 3)),))
    story.adopt(house, story.ADMISSION, code="admission", terms=Terms(purpose="admission", second_call=second_call))
    story.apply("CLI", "Bright Arch")
    complete(house.staff, newest(Application))
    return propose(house.staff, newest(Application))


def test_an_admission_is_not_reworded_into_another(house, admission):
    motion = get_vote_detail(admission).motion
    other = {"title": motion.title, "text": "Nobody is admitted.", "mover": ""}
    with pytest.raises(RuleBrokenError, match="cannot be changed"):
        revise_motion(house.staff, motion, **other, subjects=subjects_of(motion.id))
    keep_version(house.staff, motion, other["text"], reason="By an earlier version of Govern", successors={})
    with pytest.raises(RuleBrokenError, match="does not match what would come into force"):
        story.open_now(house, get_vote(admission))


def test_a_repeated_vote_admits_the_applicant(house, admission, clerk):
    clerk.post(f"/votes/{admission}/withdraw", data={"reason": "Too early"})
    assert clerk.post("/votes/new", data={"follows": admission, "profile": "admission"}).status_code == 303
    adopted(house, newest(Vote))
    assert newest(Member).name == "Bright Arch"


def test_a_second_call_admits_the_applicant(house, admission):
    vote = story.open_now(house, get_vote(admission))
    with story.after_closing(vote):
        assert declare(house.staff, vote).outcome == "no_quorum"
    with clock.frozen_at(list_waiting_calls()[0].opens_at):
        adopted(house, newest(Vote))
    assert newest(Member).name == "Bright Arch"


def test_the_ballot_names_the_body_whose_seats_are_filled_whatever_its_text_says(app, house):
    story.seat_board(house)
    house.board.name = "Supervisory council"
    key = elections.opened(house, elections.board_election(house)).id
    page = (
        app.test_client().as_user(house.delegates["M13"].id, f"member:{house.members['M13'].id}").get(f"/votes/{key}")
    )
    assert "Supervisory council" in lxml.html.fromstring(page.text).get_element_by_id("ballot").text_content()


@pytest.fixture
def election(house, monkeypatch):
    secrets.quick(monkeypatch)
    return elections.prepare(house, elections.board_election(house), terms=secrets.SECRET)


def test_no_candidate_is_the_only_key_holder(house, election):
    secrets.locked_up(house, election, [house.delegate("M13"), house.delegate("M17")])
    with pytest.raises(RuleBrokenError, match="All the key holders for this election are candidates"):
        story.open_now(house, election)
    story.open_now(house, secrets.locked_up(house, election, [house.delegate("M13"), house.staff], needed=2))


def test_a_key_holder_who_leaves_is_noticed_and_can_still_open_the_ballots(app, house, election, clerk):
    reread(house)
    db.session.add(election)
    holder, staff, key = house.delegate("M13"), house.staff, election.id
    story.open_now(house, secrets.locked_up(house, election, [holder, staff], needed=2))
    secrets.mark(house, election, "M16", "Ruta Vale")
    closing, leaving = election.closes_at, f"/people/{holder.user_id}/leaving"
    assert clerk.get(leaving).text.count("Two board seats") == 2, "as key holder and as candidate"
    assert leave(clerk, holder.user_id).status_code == 303
    warned = db.session.scalars(db.select(Mail.user_id).where(Mail.key.startswith("duties:"))).all()
    assert set(warned) == {holder.user_id, staff.user_id}
    reread(house)
    with pytest.raises(RuleBrokenError, match="is needed to open the ballots"):
        confirm_erasure(secrets.trustees("Rui")[0], request_erasure(staff, house.delegates["M13"], reason="Letter"))
    with clock.frozen_at(closing):
        gone = app.test_client().as_user(holder.user_id)
        assert f"/votes/{key}/ceremony" in gone.get("/", follow_redirects=True).text
        gone.post(f"/votes/{key}/ceremony", data={"passphrase": f"{secrets.PASSPHRASE} 0"})
        clerk.post(f"/votes/{key}/ceremony", data={"passphrase": f"{secrets.PASSPHRASE} 1"})
    assert get_box(key).opened_at is not None
    leave(clerk, holder.user_id)
    assert gone.get("/").status_code == 303, "now the account is closed"


def test_a_vote_does_not_open_with_a_key_holder_who_has_left(house, election, clerk):
    reread(house)
    db.session.add(election)
    holder, key = house.delegate("M01"), election.id
    secrets.locked_up(house, election, [holder])
    leave(clerk, holder.user_id)
    reread(house)
    with pytest.raises(RuleBrokenError, match="Delegate M01"):
        story.open_now(house, get_vote(key))


def test_why_a_vote_was_withdrawn_is_not_told_to_the_recused(app, house):
    vote = story.prepare(house, find_profile_in_force("ordinary", LATER))
    story.open_now(house, vote, recusals={"M01": "supplier"})
    withdraw_vote(house.staff, vote, reason="The offer of 9,000 is too high")
    address, people = f"/votes/{vote.id}", [(house.delegates[one].id, house.members[one].id) for one in ("M01", "M02")]
    mails = [
        db.session.scalar(db.select(Mail.text).where(Mail.key == f"vote-{vote.id}-withdrawn-{key}"))
        for key, _ in people
    ]
    pages = [app.test_client().as_user(key, f"member:{member}").get(address).text for key, member in people]
    assert ["9,000" in text for text in (*mails, *pages)] == [False, True, False, True]


def test_the_copy_of_a_withdrawn_vote_keeps_who_was_recused_by_hand(house, clerk):
    reread(house)
    vote = story.prepare(house, find_profile_in_force("ordinary", LATER))
    withdraw_vote(house.staff, story.open_now(house, vote, recusals={"M01": "supplier"}))
    clerk.post("/votes/new", data={"follows": vote.id, "profile": "ordinary", "title": "Again", "text": "The same."})
    key = newest(Vote).id
    form = next(
        one for one in lxml.html.fromstring(clerk.get(f"/votes/{key}/opening").text).forms if "recusals" in one.fields
    )
    clerk.post(f"/votes/{key}/open", data=ticked_for(key) | dict(form.form_values()))
    assert list_recused(key) == {"M01": "supplier"}


def state_in_register(number, day):
    """Return the state of a decision on which its line, its page and the filter of the register agree."""
    decision, reader = (
        get_decision_by_number(number),
        replace(SYSTEM, capacity=Capacity.STAFF, roles={Role.SECRETARIAT}),
    )
    state = states_on([decision], day)[decision.id][0]
    assert load_dossier(reader, get_vote_detail(decision.vote_id), day).state is state
    filters = {
        DecisionState.IN_FORCE: is_in_force(day),
        DecisionState.SUPERSEDED: has_act_in_force(ActKind.SUPERSEDED, day),
    }
    listed = decisions_statement().where(Decision.id == decision.id)
    assert [found for found, which in filters.items() if db.session.scalar(listed.where(which))] == [state]
    return state.value


@pytest.mark.usefixtures("voted_rule")
@pytest.mark.parametrize("adoption", ["motion", "paper"])
def test_a_decision_on_a_rule_is_replaced_from_the_day_of_the_next_version(house, clerk, second, adoption):
    first, days = newest(Decision).number, (date(2026, 12, 31), date(2027, 1, 1))
    page = send_rule(clerk, "3/4", adoption) if adoption == "motion" else enter_rule(clerk, "3/4")
    assert state_in_register(first, LATER) == "effective"
    if adoption == "motion":
        adopted(house, newest(Vote))
        assert state_in_register(newest(Decision).number, LATER) == "effective"
    else:
        add_minutes(clerk, newest(PaperVote).id)
        second.post(f"{page}/confirm", data=minutes_seen(page))
    assert [state_in_register(first, day) for day in days] == ["effective", "superseded"]
    find_profile_in_force("ordinary", LATER).status = ProfileStatus.DROPPED  # as an annulment leaves it
    assert state_in_register(first, LATER) == "effective"


@pytest.mark.parametrize(("year", "in_2027"), [(2027, "superseded"), (2028, "effective")])
def test_a_decision_on_a_tariff_is_replaced_with_it(house, clerk, tariff_vote, year, in_2027):
    adopted(house, get_vote(tariff_vote))
    first = newest(Decision).number
    clerk.post(f"/votes/tariffs/{save_draft(house.staff, tariff(5000), from_year=year).id}")
    assert state_in_register(first, LATER) == "effective"
    adopted(house, newest(Vote))
    assert [state_in_register(first, day) for day in (date(2027, 6, 1), date(2028, 1, 1))] == [in_2027, "superseded"]
    assert state_in_register(newest(Decision).number, LATER) == "effective"
