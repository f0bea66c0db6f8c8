"""The life of a vote through HTTP: resolutions, certification, extension, annulment, and figures that stay hidden."""

import re
from dataclasses import replace
from datetime import timedelta

import pytest

from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import Role
from govern.kernel.errors import RuleBrokenError
from govern.people.accounts.models import Appointment
from govern.people.accounts.rules.appointments import Awaits
from govern.voting.bylaws.rules.terms import SecondCall, Terms
from govern.voting.elections.actions.preparing import revise_contest
from govern.voting.elections.queries.contests import get_contest
from govern.voting.votes.actions.calls import open_due_calls
from govern.voting.votes.actions.declaring import declare
from govern.voting.votes.queries.calls import find_call_after, list_mandates
from govern.voting.votes.queries.counting import turnout_of
from govern.voting.votes.queries.votes import get_vote
from tests.support import contests, factories, meetings
from tests.support import secrecy as material
from tests.support import votes as story
from tests.support.motions import attached, opened, sign_in
from tests.support.pages import text_in, to_do, wrong_fields
from tests.support.votes import ABSTAIN, NO, YES, cast_ballot

pytestmark = [pytest.mark.ci, pytest.mark.usefixtures("lite_app", "at_d")]


@pytest.fixture
def house(lite_app, at_d):
    return story.found()


def test_the_ballot_page_asks_for_the_resolution(lite_app, house):
    house.members["M20"].needs_mandate = True
    key = opened(house, mandate_number=True).id
    city, other = sign_in(lite_app, house, "M20"), sign_in(lite_app, house, "M01")
    assert "resolution" in city.get(f"/votes/{key}").text
    assert 'name="mandate"' not in other.get(f"/votes/{key}").text
    refused = city.post(f"/votes/{key}/ballots", data={"choice": "yes"})
    assert refused.status_code == 422
    assert wrong_fields(refused) == ["mandate"]
    assert "checked" in refused.text
    endless = city.post(f"/votes/{key}/ballots", data={"choice": "yes", "mandate": "7" * 101})
    assert endless.status_code == 422
    sent = city.post(f"/votes/{key}/ballots", data={"choice": "yes", "mandate": "2026/118"})
    assert sent.status_code == 303
    assert 'value="2026/118"' in city.get(f"/votes/{key}").text


def test_the_cast_of_an_ordinary_ballot_stays_within_four_statements(lite_app, house):
    vote = opened(house)
    client = sign_in(lite_app, house, "M01")
    client.post(f"/votes/{vote.id}/ballots", data={"choice": "yes"})
    assert len(client.statements) <= 4


def test_a_ballot_page_opened_before_the_deadline_is_refused_after_it(lite_app, house):
    vote = opened(house)
    closes_at, key, client = vote.closes_at, vote.id, sign_in(lite_app, house, "M01")
    with clock.frozen_at(closes_at - timedelta(seconds=1)):
        assert client.get(f"/votes/{key}").status_code == 200
    with clock.frozen_at(closes_at):
        late = client.post(f"/votes/{key}/ballots", data={"choice": "yes"})
        assert late.status_code == 409
        assert "This vote has closed" in late.text


@pytest.mark.slow
def test_the_officer_reads_the_verdict_and_certifies_it(lite_app, house):
    vote = opened(house, declaring="officer")
    story.cast_all(house, vote, YES, M01=NO)
    client, closes_at, key = sign_in(lite_app, house, "staff"), vote.closes_at, vote.id
    with clock.frozen_at(closes_at):
        page = client.get(f"/votes/{key}/certification").text
        assert "Petra Lund" in page
        seen = page.split('name="seen" value="')[1].split('"')[0]
        assert client.post(f"/votes/{key}/declare", data={"seen": "0" * 64}).status_code == 409
        assert client.post(f"/votes/{key}/declare", data={"seen": seen}).status_code == 303
        certificate = client.get(f"/votes/{key}/certificate").text
        (paper,) = set(re.findall(r'href="(/decisions/[^"]+/certificate\.pdf)"', certificate))
        assert client.get(paper).status_code in {200, 303}  # 303: to the page for printing, where no PDF can be made
        assert "Petra Lund" in certificate
        assert "22 for" in certificate
        assert "Signature" in certificate


def test_an_extension_is_shown_with_its_reason(lite_app, house):
    vote = opened(house)
    client, key = sign_in(lite_app, house, "staff"), vote.id
    assert client.get(f"/votes/{key}/extension").status_code == 200
    early = {"closes_on": "2026-11-21", "reason": "Storm"}
    assert client.post(f"/votes/{key}/extension", data=early).status_code == 422
    assert client.post(f"/votes/{key}/extension", data={"closes_on": "2026-12-24"}).status_code == 422
    later = {"closes_on": "2026-12-24", "reason": "The network was down."}
    assert client.post(f"/votes/{key}/extension", data=later).status_code == 303
    assert "The network was down." in sign_in(lite_app, house, "M01").get(f"/votes/{key}").text


def test_days_for_a_resolution_are_proposed_and_no_slip(lite_app, house):
    house.members["M20"].needs_mandate = True
    profile = story.adopt(house, story.simple(), mandate_days=30)
    key, client = story.prepare(house, profile).id, sign_in(lite_app, house, "staff")
    assert "The rule suggests 30 days." in client.get(f"/votes/{key}/opening").text
    last = clock.now().date() + timedelta(days=30)
    assert "The vote would stay open for" not in client.post(f"/votes/{key}/check", data={"closes_on": str(last)}).text


def test_notice_opens_the_discussion_and_a_date_ends_it(lite_app, house):
    vote = story.prepare(house, story.adopt(house, story.simple()))
    client, key = sign_in(lite_app, house, "staff"), vote.id
    assert client.get(f"/votes/{key}/notice").status_code == 200
    assert client.post(f"/votes/{key}/notice", data={"expires_on": "2026-11-30"}).status_code == 303
    assert "Under discussion" in client.get(f"/votes/{key}").text
    with clock.frozen_at(clock.now() + timedelta(days=30)):
        shown = client.get(f"/votes/{key}").text
        assert "Mon 30 Nov 2026, 24:00" in text_in(shown, "expired")
        assert "Expired <b><time" in shown
        lists = {view: client.get(f"/votes/?view={view}").text for view in ("prepared", "closed")}
        assert {view for view, page in lists.items() if f'href="/votes/{key}"' in page} == {"closed"}


def test_an_annulled_result_says_so_and_keeps_its_number(lite_app, house):
    vote = opened(house, annulling="secretariat")
    story.cast_all(house, vote, YES)
    client, closes_at, key = sign_in(lite_app, house, "staff"), vote.closes_at, vote.id
    with clock.frozen_at(closes_at):
        number = declare(attached(house).staff, get_vote(key)).number
        assert client.get(f"/votes/{key}/annulment").status_code == 200
        assert client.post(f"/votes/{key}/annulment", data={"reason": "A member was left out."}).status_code == 303
        page = client.get(f"/votes/{key}").text
        assert "A member was left out." in page
        above = page[page.index("<main") : page.index("<h1")]
        assert ("Annulled" in above, "Adopted" in above) == (True, False)
        assert number in page
        assert "Annulled" in client.get(f"/votes/{key}/certificate").text


@pytest.mark.slow
def test_no_figure_of_an_open_vote_leaves_in_any_page_or_file(lite_app, house):
    """17 for, 5 against, 1 abstention: no page of anybody, no file and no log line may hold that."""
    story.seat_board(house)
    vote = opened(house)
    for place, code in enumerate(c for c in house.members if c != "M19"):
        cast_ballot(house.delegate(code), vote, YES if place < 17 else NO if place < 22 else ABSTAIN)
    key = vote.id
    auditor = factories.officer(Role.AUDITOR)
    chair, seat = house.holders["chair"], house.seats["chair"].id
    db.session.commit()
    people = [sign_in(lite_app, house, who) for who in ("staff", "M01", "M20")]
    people += [
        lite_app.test_client().as_user(db.session.merge(auditor), "office"),
        lite_app.test_client().as_user(db.session.merge(chair), f"seat:{seat}"),
    ]
    closed_only = ("count-file", "certification", "certificate", "annulment")
    for client in people:
        for page in ("", "/roll"):
            found = client.get(f"/votes/{key}{page}")
            text = " ".join(found.text.split())
            assert not any(told in text for told in ("17 for", "17 yes", "5 against", "5 no,", "22 yes"))
        for page in closed_only:
            assert client.get(f"/votes/{key}/{page}").status_code in {403, 404, 409}
        for page in ("/", "/votes/", "/decisions", "/audit/"):
            text = client.get(page, follow_redirects=True).text
            assert "17 for" not in text
            assert "17 yes" not in text


def test_an_election_is_certified_and_annulled_as_a_motion_is(lite_app):
    """Its page leads to both, says what became of it, and no list calls an annulled result a standing one."""
    house = story.found(members=["M13", "M16", "M17"], weights=False, board=True)
    vote = contests.prepare(house, contests.board_election(house, reserved={}), terms=Terms(annulling="chair"))
    story.open_now(house, vote)
    for code in house.members:
        contests.mark(house, vote, code, "Elena Marsh", "Ruta Vale")
    address, closes_at = f"/votes/{vote.id}", vote.closes_at
    staff = lite_app.test_client().as_user(house.staff_user.id, "staff")
    chair = lite_app.test_client().as_user(house.holders["chair"].id, f"seat:{house.seats['chair'].id}")
    with clock.frozen_at(closes_at):
        assert f'href="{address}/certification"' in staff.get(address).text
        page = staff.get(f"{address}/certification").text
        assert "Elena Marsh, Ruta Vale: elected with 3 marks" in page
        (seen,) = re.findall(r'name="seen" value="(\w+)"', page)
        assert staff.post(f"{address}/declare", data={"seen": seen}).status_code == 303
        page = chair.get(address).text
        assert f'href="{address}/certificate"' in page
        assert f'href="{address}/annulment"' in page
        assert chair.post(f"{address}/annulment", data={"reason": "A college was left out."}).status_code == 303
        assert "A college was left out." in staff.get(address).text
        (row,) = re.findall(r"<tr>\s*<th scope=\"row\">.*?</tr>", staff.get("/votes/?view=closed").text, re.DOTALL)
        assert "Annulled" in row
        assert "Elected" not in row


@pytest.mark.slow
def test_an_election_without_quorum_is_held_again_and_what_hinders_it_is_told(lite_app):
    """Same options, lower quorum; the clock opens it, and where it cannot, the secretariat reads why."""
    house = story.found(members=["M13", "M16", "M17"], weights=False, board=True)
    half, terms = [{"count": "heads", "share": "1/2"}], Terms(notice_days=1, second_call=SecondCall(after_days=7))
    vote = contests.prepare(
        house, contests.board_election(house, reserved={}), rule=story.simple(quorum=half), terms=terms
    )
    key, office, staff = vote.id, house.staff, lite_app.test_client().as_user(house.staff_user.id, "staff")
    assert f'href="/votes/{key}/notice"' in staff.get(f"/votes/{key}").text
    assert staff.post(f"/votes/{key}/notice", data={}).status_code == 303
    with clock.frozen_at(clock.now() + timedelta(days=1)):
        vote = story.open_now(attached(house), get_vote(key))
        contests.mark(house, vote, "M13", "Elena Marsh")
        db.session.commit()
        assert f'href="/votes/{key}/extension"' in staff.get(f"/votes/{key}").text
        later = {"closes_on": "2026-12-24", "reason": "The network was down."}
        assert staff.post(f"/votes/{key}/extension", data=later).status_code == 303
        assert "The network was down." in staff.get(f"/votes/{key}").text
    vote = get_vote(key)
    with story.after_closing(vote):
        assert declare(office, vote).outcome == "no_quorum"
        call = find_call_after(vote.id)
        further, opens_at = call.vote_id, call.opens_at
        assert "will open automatically" in staff.get(f"/votes/{further}").text
    draft = get_contest(further).draft
    assert [option.label for option in draft.options] == list(contests.CANDIDATES)
    revise_contest(office, get_vote(further), replace(draft, seats=1))
    db.session.commit()
    with clock.frozen_at(opens_at):
        open_due_calls()
        assert "The options have changed" in staff.get(f"/votes/{further}").text
        assert f"/votes/{further}" in to_do(staff.get("/"))
        with pytest.raises(RuleBrokenError, match="requires you to give notice"):
            story.open_now(attached(house), get_vote(further))
        revise_contest(office, get_vote(further), draft)
        opened = story.open_now(attached(house), get_vote(further))
        contests.mark(house, opened, "M13", "Elena Marsh")
    with story.after_closing(opened):
        assert declare(office, opened).outcome == "elected"


@pytest.mark.parametrize("kind", ["options", "secret"])
def test_ballots_of_every_kind_name_the_resolution_they_stand_on(lite_app, monkeypatch, kind):
    """An election, and a secret motion: the page asks for the number and keeps it; the certificate lists it."""
    house = story.found(members=["M13", "M16", "M17"], weights=False, board=True)
    house.members["M13"].needs_mandate = True
    if kind == "options":
        vote = contests.opened(house, contests.board_election(house, reserved={}), terms=Terms(mandate_number=True))
        steps, sent = ("marks/check", "marks"), {"mark": str(contests.numbers(vote)["Ruta Vale"])}
    else:
        material.quick(monkeypatch)
        vote = material.opened(house, terms=replace(material.SECRET, mandate_number=True))
        steps, sent = ("sealed-ballots",), {"choice": "yes"}
    key, client = vote.id, sign_in(lite_app, house, "M13")
    address = f"/votes/{key}"
    assert 'name="mandate"' in client.get(address).text
    for step in steps:
        refused = client.post(f"{address}/{step}", data=sent)
        assert refused.status_code == 422
        assert "resolution" in refused.text
    assert turnout_of(get_vote(key)).heads == 0
    named = sent | {"mandate": "2026/118"}
    if kind == "options":
        assert 'name="mandate" value="2026/118"' in client.post(f"{address}/marks/check", data=named).text
    assert client.post(f"{address}/{steps[-1]}", data=named).status_code == 303
    assert client.post(f"{address}/{steps[-1]}", data=sent).status_code == 303  # replacing keeps the number
    assert [row.number for row in list_mandates(key)] == ["2026/118"]


def test_the_check_before_opening_names_seat_holders_who_have_not_accepted(app, at_d):
    board = meetings.found()
    db.session.scalar(db.select(Appointment).filter_by(seat_id=board.seats["owen_seat"])).awaits = Awaits.PERSON
    address = f"/votes/{meetings.vote_on(board, opened=False).id}/check"
    petra = app.test_client().as_user(board.people["petra"])
    said = text_in(petra.post(address, data={"closes_on": "2026-12-10"}), "main")
    assert "1 seat holder has not accepted their seat yet" in said
    assert "Owen can vote after accepting the seat" in said
