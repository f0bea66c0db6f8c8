"""The discussion through HTTP: who gets in, what is shown, and the reasons given with ballots."""

from dataclasses import replace
from datetime import timedelta

import lxml.html
import pytest

from govern.extensions import db
from govern.kernel import clock
from govern.voting.discussion.actions import amendments
from govern.voting.discussion.actions import comments as discussion
from govern.voting.discussion.rules.comments import Disposition
from govern.voting.votes.actions.casting import cast_by_key
from govern.voting.votes.actions.declaring import declare
from govern.voting.votes.actions.motions import revise_motion
from govern.voting.votes.actions.preparing import announce_vote
from govern.voting.votes.queries import motions
from govern.voting.votes.queries.votes import get_motion
from tests.support import contests, edits
from tests.support import votes as story
from tests.support.edits import post_seen, seen
from tests.support.motions import YEAR, announced, opened, propose, sign_in
from tests.support.pages import has, text_in, wrong_fields
from tests.support.votes import NO, YES, cast_ballot

pytestmark = [pytest.mark.ci, pytest.mark.usefixtures("lite_app", "at_d")]
SIGNED_OFF = "It binds small houses beyond their means."


@pytest.fixture
def house(lite_app, at_d):
    return story.found()


def speaker(house, code):
    return replace(house.delegate(code), name=f"Delegate {code}", label=f"Member {code}")


@pytest.mark.parametrize(("notices", "readable"), [((), [6]), ((3, 4, 5, 6), [3, 4, 5, 6])])
def test_members_read_no_version_from_before_the_first_notice(lite_app, house, notices, readable):
    vote = story.prepare(house, story.adopt(house, story.simple()), text="Plain.")
    for number, text in enumerate(["Unpublishable.", "Plain.", "Better.", "Good.", "Final."], start=2):
        revise_motion(house.staff, get_motion(vote.motion_id), title="A motion", text=text, mover="Board", subjects=[])
        if number in notices:
            announce_vote(house.staff, vote)
    address = f"/votes/{story.open_now(house, vote).id}/versions"
    member, staff = sign_in(lite_app, house, "M01"), sign_in(lite_app, house, "staff")
    assert [number for number in range(1, 7) if member.get(f"{address}/{number}.md").status_code == 200] == readable
    for query in ("?old=2", "?new=2", "?new=3"):
        assert "Unpublishable" in staff.get(address + query).text
        assert "Unpublishable" not in member.get(address + query).text


def test_an_amendment_whose_vote_was_withdrawn_or_expired_is_decided_anew(lite_app, house):
    forum = announced(house)
    key, made = forum.vote.id, propose(house, forum, YEAR.replace("year", "month"))
    number, staff = made.id, sign_in(lite_app, house, "staff")
    address = f"/votes/{key}/amendments/{number}"
    for _twice in range(2):
        assert f'action="{address}/vote"' in staff.get(address).text
        where = staff.post(f"{address}/vote").location
        assert f'action="{address}/vote"' not in staff.get(address).text
        staff.post(f"{where}/withdraw", data={"reason": "Under another rule."})
    where = staff.post(f"{address}/vote").location
    staff.post(f"{where}/notice", data={"expires_on": str(clock.now().date() + timedelta(days=3))})
    with clock.frozen_at(clock.now() + timedelta(days=5)):
        assert f'action="{address}/vote"' in staff.get(address).text


@pytest.mark.slow
def test_a_member_comments_and_the_secretariat_answers(lite_app, house):
    key = announced(house, consultation_days=60).vote.id
    member, staff = sign_in(lite_app, house, "M01"), sign_in(lite_app, house, "staff")
    assert f"/votes/{key}/discussion" in member.get(f"/votes/{key}").text
    page = member.get(f"/votes/{key}/discussion").text
    assert "Point 1" in page
    assert f"/votes/{key}/amendments/new?clause=/1" in page.replace("%2F", "/")
    form = member.get(f"/votes/{key}/comments/new?clause=/1").text
    assert "checked every year" in form
    empty = member.post(f"/votes/{key}/comments/new", data={"clause": "/1", "text": ""})
    assert empty.status_code == 422
    sent = member.post(f"/votes/{key}/comments/new", data={"clause": "/1", "text": "Too seldom."})
    assert sent.status_code == 303
    number = sent.location.rsplit("-", 1)[1]
    seen = staff.get(f"/votes/{key}/discussion").text
    assert "No answer yet" in seen
    assert "Member M01" in seen
    assert member.get(f"/votes/{key}/comments/{number}/disposition").status_code == 403
    unsaid = post_seen(staff, f"/votes/{key}/comments/{number}/disposition", {"disposition": "rejected"})
    assert unsaid.status_code == 422
    answer = {"disposition": "rejected", "reason": "The staff is too small."}
    assert post_seen(staff, f"/votes/{key}/comments/{number}/disposition", answer).status_code == 303
    told = member.get(f"/votes/{key}/discussion").text
    assert "Rejected" in told
    assert "The staff is too small." in told
    assert "Edit your comment" not in told


def test_whoever_edits_an_announced_vote_reads_first_what_a_change_costs(lite_app, house):
    election = contests.prepare(house, contests.board_election(house))
    announce_vote(house.staff, election)
    draft = story.prepare(house, story.adopt(house, story.simple(), code="draft"))
    forms = {announced(house).vote.id: "edit", election.id: "options", draft.id: "edit"}
    staff = sign_in(lite_app, house, "staff")
    told = ["you must give notice again" in staff.get(f"/votes/{key}/{form}").text for key, form in forms.items()]
    assert told == [True, True, False]


def test_a_comment_is_changed_by_its_author_on_the_page(lite_app, house):
    key = announced(house).vote.id
    member, other = sign_in(lite_app, house, "M01"), sign_in(lite_app, house, "M02")
    number = member.post(f"/votes/{key}/comments/new", data={"text": "Frist."}).location.rsplit("-", 1)[1]
    assert other.get(f"/votes/{key}/comments/{number}/edit").status_code == 409
    assert post_seen(member, f"/votes/{key}/comments/{number}/edit", {"text": "First."}).status_code == 303
    assert "Frist." in member.get(f"/votes/{key}/comments/{number}/edit").text
    reply = {"text": "Indeed.", "parent": number}
    assert other.post(f"/votes/{key}/comments/new", data=reply).status_code == 303
    shown = member.get(f"/votes/{key}/discussion").text
    assert "First." in shown
    assert "Indeed." in shown


def test_the_secretariat_says_why_it_withdraws_an_amendment(lite_app, house):
    forum = announced(house)
    address = f"/votes/{forum.vote.id}/amendments/{propose(house, forum, '').id}"
    member, staff = sign_in(lite_app, house, "M01"), sign_in(lite_app, house, "staff")
    assert has(staff.get(address), "withdrawal")
    assert not has(member.get(address), "withdrawal")
    assert wrong_fields(staff.post(f"{address}/withdraw", data={"reason": " "})) == ["reason"]
    assert not has(member.get(address), "fate")
    staff.post(f"{address}/withdraw", data={"reason": "Asked for by phone."})
    fate = text_in(member.get(address), "fate")
    assert "Asked for by phone." in fate
    assert "Petra Lund" in fate


@pytest.mark.parametrize("act", ["accept", "withdraw"])
def test_the_page_of_a_settled_amendment_names_who_settled_it(lite_app, house, act):
    forum = announced(house)
    address = f"/votes/{forum.vote.id}/amendments/{propose(house, forum, '').id}"
    staff = sign_in(lite_app, house, "staff")
    assert staff.post(f"{address}/withdraw").status_code == 422, "the secretariat says why"
    assert staff.post(f"{address}/{act}", data={"reason": "Out of order"}).status_code == 303
    assert "Petra Lund" in text_in(staff.get(address), "fate")


def test_an_amendment_from_the_form_to_the_next_version(lite_app, house):
    key = announced(house).vote.id
    member, staff = sign_in(lite_app, house, "M01"), sign_in(lite_app, house, "staff")
    assert "checked every year" in member.get(f"/votes/{key}/amendments/new?clause=/1").text
    assert member.get(f"/votes/{key}/amendments/new?clause=/9").status_code == 404
    sent = {"clause": "/1", "words": YEAR, "reason": "x"}
    assert member.post(f"/votes/{key}/amendments/new", data=sent).status_code == 422
    sent = {"clause": "/1", "words": YEAR.replace("every year", "every quarter"), "reason": "Risks change fast."}
    where = member.post(f"/votes/{key}/amendments/new", data=sent).location
    page = member.get(where).text
    assert "removed:" in page
    assert "added:" in page
    assert member.post(f"{where}/accept").status_code == 403
    assert staff.post(f"{where}/order", data=seen(staff, where) | {"distance": "many"}).status_code == 422
    assert staff.post(f"{where}/order", data=seen(staff, where) | {"distance": "9"}).status_code == 303
    assert staff.post(f"{where}/accept").status_code == 303
    versions = member.get(f"/votes/{key}/versions").text
    assert "Version 1 and version 2" in versions
    assert "Amendment" in versions
    discussed = member.get(f"/votes/{key}/discussion").text
    assert "every quarter" in discussed
    assert "no longer in the text" not in discussed  # an adopted amendment stands by the words it gave
    assert staff.post(f"{where}/accept").status_code == 409


def test_what_was_written_on_a_clause_that_changed_meanwhile_is_not_lost(lite_app, house):
    key = announced(house).vote.id
    member, staff = sign_in(lite_app, house, "M01"), sign_in(lite_app, house, "staff")
    forms = {
        kind: lxml.html.fromstring(member.get(f"/votes/{key}/{kind}/new?clause=/1").text).find(".//main//form")
        for kind in ("comments", "amendments")
    }
    said = {"comments": {"text": "Too seldom."}, "amendments": {"words": "1. Too seldom.", "reason": "Risks change."}}
    changed = {"title": "A motion", "text": "1. We dance.", "profile": "rule"}
    assert post_seen(staff, f"/votes/{key}/edit", changed).status_code == 303
    assert staff.post(f"/votes/{key}/notice", data={}).status_code == 303
    for kind, form in forms.items():
        refused = member.post(f"/votes/{key}/{kind}/new", data=dict(form.form_values()) | said[kind])
        assert refused.status_code == 422
        assert "changed or deleted while you were writing" in refused.text
        assert "Too seldom." in refused.text
        assert "We dance." not in refused.text


def test_an_amendment_goes_to_a_vote_of_its_own(lite_app, house):
    forum = announced(house)
    made = amendments.propose_amendment(
        speaker(house, "M01"), forum, clause_key="/2", new_text="2. It begins in June.", reason="May is short"
    )
    key, number = forum.vote.id, made.id
    staff, member = sign_in(lite_app, house, "staff"), sign_in(lite_app, house, "M01")
    where = staff.post(f"/votes/{key}/amendments/{number}/vote").location
    assert "It replaces:" in staff.get(where).text
    assert staff.post(f"/votes/{key}/amendments/{number}/vote").status_code == 409
    assert member.post(f"/votes/{key}/amendments/{number}/withdraw").status_code == 409


def test_the_recused_see_neither_papers_nor_discussion(lite_app, house):
    forum = announced(house)
    said = discussion.write_comment(speaker(house, "M02"), forum, text="Against M01.")
    discussion.dispose_comment(house.staff, forum, said, disposition=Disposition.NOTED, reason="It is theirs to say.")
    story.open_now(house, forum.vote, recusals={"M01": "supplier"})
    key = forum.vote.id
    recused, other = sign_in(lite_app, house, "M01"), sign_in(lite_app, house, "M02")
    assert recused.get(f"/votes/{key}/discussion").status_code == 403
    assert recused.get(f"/votes/{key}/versions").status_code == 403
    assert recused.post(f"/votes/{key}/comments/new", data={"text": "x"}).status_code == 403
    assert f"/votes/{key}/discussion" not in recused.get(f"/votes/{key}").text
    assert other.get(f"/votes/{key}/discussion").status_code == 200
    assert other.post(f"/votes/{key}/comments/new", data={"text": "Later."}).status_code == 303
    assert has(other.get(f"/votes/{key}/discussion"), "late")


def test_the_last_day_for_comments_is_set_on_its_page(lite_app, house):
    key = announced(house).vote.id
    staff = sign_in(lite_app, house, "staff")
    past = (clock.now() - timedelta(days=3)).date().isoformat()
    soon = (clock.now() + timedelta(days=3)).date().isoformat()
    assert staff.get(f"/votes/{key}/comments-until").status_code == 200
    assert post_seen(staff, f"/votes/{key}/comments-until", {"last_day": past, "grace_days": "0"}).status_code == 422
    assert post_seen(staff, f"/votes/{key}/comments-until", {"last_day": soon, "grace_days": "5"}).status_code == 303
    assert "Deadline for departments" in staff.get(f"/votes/{key}/discussion").text
    shown = edits.opened(staff, f"/votes/{key}/comments-until")
    assert dict(shown.form_values()).items() >= {"last_day": soon, "grace_days": "5"}.items()


@pytest.mark.parametrize("many", [1, 60])
def test_a_discussion_costs_the_same_with_many_comments(lite_app, house, many):
    forum = announced(house)
    for number in range(many):
        discussion.write_comment(speaker(house, "M01"), forum, text=f"Remark {number}", clause_key="/1")
    key, client = forum.vote.id, sign_in(lite_app, house, "M02")
    assert f"Remark {many - 1}" in client.get(f"/votes/{key}/discussion").text
    assert len(client.statements) == 12


def test_a_dissent_is_recorded_with_its_reason_and_published_after_closing(lite_app, house):
    vote = opened(house)
    dissenter, other = sign_in(lite_app, house, "M07"), sign_in(lite_app, house, "M02")
    key, closes_at = vote.id, vote.closes_at
    assert dissenter.post(f"/votes/{key}/ballots", data={"choice": "no", "reason": SIGNED_OFF}).status_code == 303
    assert len(dissenter.statements) <= 5
    assert other.post(f"/votes/{key}/ballots", data={"choice": "yes", "reason": ""}).status_code == 303
    assert len(other.statements) <= 4
    assert SIGNED_OFF in dissenter.get(f"/votes/{key}").text
    assert SIGNED_OFF not in other.get(f"/votes/{key}").text
    with clock.frozen_at(closes_at):
        result = other.get(f"/votes/{key}").text
        assert "Reasons given" in result
        assert SIGNED_OFF in result


def test_a_reason_goes_with_the_ballot_it_was_given_for(lite_app, house):
    vote = opened(house)
    member = house.delegate("M07")
    cast_by_key(member, vote.id, NO, reason=SIGNED_OFF)
    cast_ballot(member, vote, YES)
    with story.after_closing(vote):
        assert motions.list_statements(vote) == []
        declare(house.staff, vote)
        assert db.session.execute(db.text("SELECT count(*) FROM ballot_reason")).scalar_one() == 0


def test_a_reason_that_is_too_long_is_refused(lite_app, house):
    vote = opened(house)
    sent = sign_in(lite_app, house, "M07").post(
        f"/votes/{vote.id}/ballots", data={"choice": "no", "reason": "x" * 1001}
    )
    assert sent.status_code in {409, 422}
