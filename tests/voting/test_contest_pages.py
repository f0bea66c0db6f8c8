"""What each reader sees of a vote between options, from the form to the seats."""

import re
from datetime import timedelta

import lxml.html
import pytest

from govern.extensions import db
from govern.kernel import clock
from govern.people.accounts.models import User
from govern.people.members.actions.restrictions import lift_restriction, restrict_vote
from govern.services.notifications.models import Mail
from govern.voting.bylaws.rules.terms import Terms
from govern.voting.elections.actions.casting import cast_content
from govern.voting.elections.queries.contests import get_contest, list_options
from govern.voting.elections.rules.contests import ContestDraft, Method, OptionDraft, OptionKind, Standing
from govern.voting.votes.models import OptionBallot, Vote
from govern.voting.votes.queries.decisions import list_decisions
from tests.support import contests as material
from tests.support import votes as story
from tests.support.competition import ticked_for
from tests.support.contests import mark, rank
from tests.support.edits import post_seen
from tests.support.pages import figures, flashed, has, leads_to, notices, refusal, tags
from tests.support.votes import certify

pytestmark = [pytest.mark.ci, pytest.mark.usefixtures("lite_app", "at_d")]


@pytest.fixture
def house(lite_app, at_d):
    return story.found(board=True)


def door(app, house, code):
    return app.test_client().as_user(house.delegates[code].id, f"member:{house.members[code].id}")


def staff(app, house):
    return app.test_client().as_user(house.staff_user.id, "staff")


def ranked(house, **given):
    values = {"method": Method.STV_SCOTTISH, "electorate": "", "reserved": {}, "most": None}
    return material.opened(house, material.board_election(house, **values | given))


@pytest.mark.slow
def test_the_form_prepares_an_election_and_the_candidates_answer(lite_app, house):
    story.adopt(house, story.simple(), code="election")
    client, board_id = staff(lite_app, house), house.board.id
    candidate, stranger = door(lite_app, house, "M13"), door(lite_app, house, "M14")
    sent = {
        "title": "Two board seats of college II",
        "text": "The college elects.",
        "profile": "election",
        "asked": "persons",
        "method": "approval",
        "seats": "2",
        "most": "2",
        "top": "5",
        "electorate": "II",
        "body": str(board_id),
        "reserve_II": "2",
        "order": "fixed",
        "options-0-label": "",
        "options-0-person": str(house.delegates["M13"].id),
        "options-0-college": "II",
        "options-1-label": "Jonas Feld",
        "options-1-person": "",
        "options-1-college": "II",
    }
    assert client.get("/votes/options/new").status_code == 200
    more = client.post("/votes/options/new", data=sent | {"more": "1"})
    assert (more.status_code, more.text.count('name="options-9-label"')) == (200, 1)
    refused = client.post("/votes/options/new", data=sent | {"reserve_II": "3"})
    assert (refused.status_code, "You have reserved 3 seats" in refused.text) == (422, True)
    answer = client.post("/votes/options/new", data=sent)
    assert answer.status_code == 303
    vote_id = int(answer.location.rsplit("/", 1)[1])
    shown = client.get(answer.location)
    assert "Delegate M13" in shown.text
    assert "Unanswered" in shown.text
    assert client.get(f"/votes/{vote_id}/options").status_code == 200
    saved = post_seen(client, f"/votes/{vote_id}/options", sent | {"seats": "3"}, follow_redirects=True)
    assert (saved.status_code, figures(flashed(saved, "warn"))) == (200, ["1"]), "one seat stays vacant"
    alike = {"options-0-label": "Zo\u00eb Lund", "options-0-person": "", "options-1-label": "Zoe\u0308 Lund "}
    refused = post_seen(client, f"/votes/{vote_id}/options", sent | alike)
    assert (refused.status_code, "has been entered twice" in refused.text) == (422, True)
    first, second = (option.id for option in list_options(vote_id))
    assert leads_to(candidate.get(f"/votes/nominations/{first}"), f"/votes/nominations/{first}", "answer")
    assert stranger.get(f"/votes/nominations/{first}").status_code == 403
    assert candidate.post(f"/votes/nominations/{first}", data={"standing": "accepted"}).status_code == 303
    assert client.post(f"/votes/nominations/{second}", data={"standing": "declined"}).status_code == 303
    standings = {option.label: option.standing for option in list_options(vote_id)}
    assert standings == {"Delegate M13": Standing.ACCEPTED, "Jonas Feld": Standing.DECLINED}


def test_a_ballot_is_looked_back_at_before_it_is_cast(lite_app, house):
    vote_id = ranked(house).id
    client = door(lite_app, house, "M10")
    page = client.get(f"/votes/{vote_id}").text
    assert page.count("<select") >= 3
    slip = client.post(f"/votes/{vote_id}/marks/check", data={"rank-1": "1", "rank-2": "1"})
    assert re.search("Elena Marsh .* Jonas Feld .*1", refusal(slip))
    assert '<option value="1" selected>' in slip.text
    back = client.post(f"/votes/{vote_id}/marks/check", data={"rank-1": "2", "rank-2": "1", "rank-3": ""})
    said = re.findall(r"<li><bdi>([^<]+)</bdi></li>", back.text)
    assert said[:2] == ["Jonas Feld", "Elena Marsh"]
    assert db.session.scalars(db.select(OptionBallot)).all() == []
    again = client.post(f"/votes/{vote_id}/marks/check", data={"rank-1": "2", "rank-2": "1", "again": "1"})
    assert again.text.count("selected>") == 2
    answer = client.post(f"/votes/{vote_id}/marks", data={"rank-1": "2", "rank-2": "1"})
    assert answer.status_code == 303
    assert notices(client.get(answer.location), "ok", "ballot")
    blank = client.post(f"/votes/{vote_id}/marks/check", data={})
    assert has(blank, "blank")


def test_an_open_vote_tells_nobody_how_it_stands(lite_app, house):
    vote = material.opened(house, material.board_election(house))
    vote_id, seen, client, voter = vote.id, [], staff(lite_app, house), house.delegate("M14")
    client.get("/")  # from here on the menu has its counts on every page
    for name in ("Elena Marsh", "Ruta Vale"):
        marks = {"approve": [material.numbers(db.session.get(Vote, vote_id))[name]]}
        cast_content(voter, vote_id, marks)
        db.session.commit()
        pages = [client.get(f"/votes/{vote_id}{page}") for page in ("", "/roll")]
        seen.append([re.sub(r'name="csrf_token" value="[^"]*"', "", page.text) for page in pages])
        assert client.get(f"/votes/{vote_id}/count-file").status_code == 403
    assert seen[0] == seen[1]


@pytest.mark.parametrize("method", [each for each in Method if each is not Method.EQUAL_SHARES])
@pytest.mark.slow
def test_the_result_of_every_method_is_shown(lite_app, house, method):
    seats = 2 if method in {Method.APPROVAL, Method.STV_MEEK, Method.STV_SCOTTISH} else 1
    vote = ranked(house, method=method, seats=seats)
    names = ("Elena Marsh", "Jonas Feld", "Ruta Vale")
    known = material.numbers(vote)
    for at, code in enumerate(code for code in house.members if code != "M19"):
        if method in {Method.PLURALITY, Method.APPROVAL}:
            mark(house, vote, code, names[at % 3])
        elif method is Method.SCORE:
            cast_content(house.delegate(code), vote.id, {"scores": {str(known[names[at % 3]]): at % 6}})
        else:
            rank(house, vote, code, *names[at % 3 :], *names[: at % 3])
    vote_id = vote.id
    db.session.commit()
    with story.after_closing(vote):
        client = staff(lite_app, house)
        page = client.get(f"/votes/{vote_id}").text
        assert "Elected: " in page or "Tied: " in page
        assert f"--method {method}" in page
        assert has(page, "ballots")
        file = client.get(f"/votes/{vote_id}/count-file")
        assert file.json["format"] == "govern-ballots/1"
        assert certify(client, f"/votes/{vote_id}").status_code == 303
        assert "Decision 2" in client.get(f"/votes/{vote_id}").text
        assert client.get("/decisions").status_code == 200


def test_projects_show_their_cost_within_the_budget(lite_app, house):
    options = [OptionDraft("Signs", cost_minor=400_00), OptionDraft("Shuttle", cost_minor=700_50)]
    draft = ContestDraft(OptionKind.PROJECTS, Method.EQUAL_SHARES, options, budget_minor=1200_00)
    vote = material.opened(house, draft, answered=False)
    mark(house, vote, "M01", "Signs")
    db.session.commit()
    with story.after_closing(vote):
        page = door(lite_app, house, "M01").get(f"/votes/{vote.id}").text
        assert "EUR\u00a0400.00" in page
        assert "Selected: Signs" in page


@pytest.mark.slow
def test_a_winner_who_waits_for_a_seat_is_seated_by_one_action(lite_app, house):
    vote = material.opened(house, material.board_election(house, seats=1, reserved={"II": 1}, most=1))
    mark(house, vote, "M14", "Elena Marsh")
    vote_id, board_id, client = vote.id, house.board.id, staff(lite_app, house)
    db.session.commit()
    with story.after_closing(vote):
        certify(client, f"/votes/{vote_id}")
        assert leads_to(client.get(f"/votes/{vote_id}"), f"/votes/{vote_id}/seats")
        # No button before it can do what it says.
        waiting = client.get(f"/votes/{vote_id}/seats").text
        assert has(waiting, "unseated")
        assert "Assign the seats" not in waiting
        seat = {"position": "30", "label": "Seat of college II", "member": "0", "college": "0", "votes": "y"}
        assert client.post(f"/bodies/{board_id}/seats/new", data=seat | {"kind": "ordinary"}).status_code == 303
        assert "Assign the seats" in client.get(f"/votes/{vote_id}/seats").text
        answer = client.post(f"/votes/{vote_id}/seats")
        assert answer.status_code == 303
        assert (tags(waiting, "seats"), tags(client.get(answer.location), "seats")) == (["warn"], [])
        assert "Delegate M13" in client.get(f"/bodies/{board_id}").text


def test_the_check_before_opening_says_how_an_election_is_decided(lite_app, house):
    vote = material.prepare(house, material.board_election(house))
    closing = {"closes_on": str(clock.now().date() + timedelta(days=9)), "closes_at": "", "recusals": ""}
    text = staff(lite_app, house).post(f"/votes/{vote.id}/check", data=closing).text
    assert "Each voter can choose several candidates, and those with the most votes win." in text
    assert "2 seats are reserved for college II" in text
    facts = {term.text_content(): term.getnext().text_content() for term in lxml.html.fromstring(text).iter("dt")}
    assert "Majority" not in facts
    assert "most votes" in facts["Method"]
    for of_a_motion in ("Majority:", "In the event of a tie, the motion is rejected"):
        assert of_a_motion not in text


def test_who_has_an_open_breach_is_told_how_to_cure_it_and_does_not_stand(lite_app, house):
    day, given = clock.now().date(), {"reason": "Open breach", "document": "CP-2026-02"}
    restrict_vote(house.staff, house.members["M16"], valid_from=day, valid_to=None, **given)
    vote = material.prepare(house, material.board_election(house), terms=Terms(voters_stand=True))
    options = {option.label: option for option in list_options(vote.id)}
    marsh, vale = (options[name].id for name in ("Elena Marsh", "Ruta Vale"))
    readers = {vale: door(lite_app, house, "M16"), marsh: door(lite_app, house, "M13")}
    clerk, vote_id = staff(lite_app, house), vote.id
    said = {key: client.get(f"/votes/nominations/{key}").text for key, client in readers.items()}
    assert {key: "Open breach" in text for key, text in said.items()} == {vale: True, marsh: False}
    closing = {"closes_on": str(day + timedelta(days=9)), "closes_at": "", "recusals": ""}
    assert has(clerk.post(f"/votes/{vote_id}/check", data=closing), "barred")
    assert clerk.post(f"/votes/{vote_id}/open", data=ticked_for(vote_id) | closing).status_code == 303
    assert [option.label for option in list_options(vote_id) if option.number is None] == ["Ruta Vale"]
    told = db.session.scalars(db.select(Mail).where(Mail.subject.startswith("You are not a candidate"))).one()
    assert "Open breach" in told.text


def test_who_has_cured_its_breach_in_time_stands(house):
    day, given = clock.now().date(), {"reason": "Open breach", "document": "CP-2026-02"}
    breach = restrict_vote(house.staff, house.members["M16"], valid_from=day, valid_to=None, **given)
    vote = material.prepare(house, material.board_election(house), terms=Terms(voters_stand=True))
    lift_restriction(house.staff, breach, on=day, reason="Cured")
    story.open_now(house, vote)
    assert None not in material.numbers(vote).values()


def test_without_quorum_no_by_election_is_told(lite_app, house):
    vote_id = (vote := material.opened(house, material.board_election(house), rule=story.STATUTES)).id
    clerk = staff(lite_app, house)
    with story.after_closing(vote):
        certify(clerk, f"/votes/{vote_id}")
        number = list_decisions()[0].Decision.number
        votes, decisions = (f"/votes/{vote_id}", f"/votes/{vote_id}/certificate"), f"/decisions/{number}"
        pages = [clerk.get(page) for page in (*votes, *(decisions + part for part in ("", "/dossier", "/certificate")))]
    assert [(page.status_code, "by-election" in page.text) for page in pages] == [(200, False)] * 5


def test_a_given_answer_is_shown_in_the_readers_language(lite_app, house):
    vote = material.prepare(house, material.board_election(house))
    db.session.execute(db.update(User).values(locale="pt_PT"))
    option = list_options(vote.id)[0].id
    assert ": Aceite." in staff(lite_app, house).get(f"/votes/nominations/{option}").text


def test_who_is_nominated_finds_it_at_home_until_it_has_answered(app, house):
    vote = material.prepare(house, material.board_election(house), answered=False)
    option = next(each for each in list_options(vote.id) if each.label == "Elena Marsh")
    client = door(app, house, "M13")
    address = f"/votes/nominations/{option.id}"
    assert address in client.get("/").text
    assert client.post(address, data={"standing": "accepted"}).status_code == 303
    assert address not in client.get("/").text


def test_an_election_says_nothing_of_marks_and_lots_before_there_are_any(app, house):
    vote = material.prepare(house, material.board_election(house), answered=False)
    said = staff(app, house).get(f"/votes/{vote.id}").text
    assert ("up to 0 options" in said, "made and published when the vote opens" in said) == (
        False,
        True,
    )


def test_an_election_with_a_quorum_is_shown_in_portuguese(lite_app, house):
    vote = material.opened(house, material.board_election(house), rule=story.STATUTES)
    address = f"/votes/{vote.id}"
    after_closing = story.after_closing(vote)
    db.session.execute(db.update(User).values(locale="pt_PT"))
    clerk = staff(lite_app, house)
    assert "Quórum: têm de participar" in clerk.get(address).text
    with after_closing:
        certify(clerk, address)
        assert clerk.get(address).status_code == 200


def test_the_form_reads_the_budget_and_the_cost_of_each_project(lite_app, house):
    story.adopt(house, story.simple(), code="projects")
    client = staff(lite_app, house)
    sent = {"title": "Projects", "text": "We choose.", "profile": "projects", "asked": "projects", "order": "fixed"}
    sent |= {"method": Method.EQUAL_SHARES, "budget": "1,200", "options-0-label": "Signs", "options-0-cost": "400"}
    sent |= {"options-1-label": "Shuttle", "options-1-cost": "700.50", "seats": "1", "top": "5"}
    sent |= {"electorate": "", "body": "", "options-0-college": "", "options-1-college": ""}

    refused = refusal(client.post("/votes/options/new", data=sent | {"budget": "much", "options-1-cost": "little"}))
    assert re.findall(r"(Budget|Option \d):", refused) == ["Option 2", "Budget"], refused

    vote_id = int(client.post("/votes/options/new", data=sent).location.rsplit("/", 1)[1])
    assert get_contest(vote_id).contest.budget_minor == 1200_00
    assert [option.cost_minor for option in list_options(vote_id)] == [400_00, 700_50]
