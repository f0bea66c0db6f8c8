"""Proxies in writing: given, accepted, used, revoked; and who may replace whose ballot, in every order."""

from base64 import b64decode
from datetime import date, timedelta
from itertools import permutations
from json import loads

import pytest

from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import Capacity, Role
from govern.kernel.errors import InputError, NotAllowedError, NotFoundError, RuleBrokenError
from govern.kernel.zips import unpack
from govern.meetings.actions.agenda import add_item
from govern.meetings.actions.planning import plan_meeting
from govern.meetings.rules.lifecycle import ItemKind
from govern.overview.queries.bundle import build_bundle
from govern.overview.rules.verification.bundle import verify
from govern.overview.rules.verification.proxies import proxy_faults
from govern.people.accounts.models import Appointment
from govern.people.bodies.rules import BodyKind
from govern.services.audit.actions import seal
from govern.voting.bylaws.rules.terms import Terms
from govern.voting.elections.queries.contests import get_contest
from govern.voting.elections.queries.counting import list_named_contents
from govern.voting.proxies.actions.casting import cast_by_proxy, mark_by_proxy
from govern.voting.proxies.actions.granting import answer_proxy, grant_proxy, revoke_proxy
from govern.voting.secret_ballots.queries.counting import list_opened
from govern.voting.secret_ballots.queries.receipts import find_own_receipt
from govern.voting.votes.actions.declaring import declare
from govern.voting.votes.models import Ballot, Elector, Proxy
from govern.voting.votes.queries.counting import count_file, turnout_of
from govern.voting.votes.queries.decisions import get_decision_by_number
from govern.voting.votes.queries.electors import is_bound
from govern.voting.votes.queries.notes import list_carriers
from govern.voting.votes.queries.votes import get_vote
from govern.voting.votes.rules.ballots import read_fields
from govern.voting.votes.rules.casting import PROXY, may_replace, rank_of
from tests.support import contests, factories
from tests.support import secrecy as secret
from tests.support import votes as story
from tests.support.proxies import accepted, given, opened
from tests.support.todo import waiting_for
from tests.support.votes import ABSTAIN, NO, YES, cast_ballot

pytestmark = pytest.mark.usefixtures("at_d")


def meet_on(house, votes):
    """A meeting of the assembly with these votes on its agenda."""
    start = clock.now() + timedelta(days=2)
    planned = {"starts_at": start, "ends_at": start + timedelta(hours=2), "place": "Hall"}
    meeting = plan_meeting(house.staff, house.assembly, title="Assembly", **planned)
    for vote in votes:
        add_item(house.staff, meeting, title="Item", kind=ItemKind.DECISION, purpose="Decide.", vote_id=vote.id)


def ballots(vote):
    rows = db.session.execute(db.select(Elector.code, Ballot.choice).join(Ballot).where(Ballot.vote_id == vote.id))
    return dict(rows.all())


def alternate(house, code, rank):
    member = house.members[code]
    user = factories.delegate(member, role=Role.ALTERNATE, rank=rank)
    return factories.actor_of(user, Capacity.MEMBER, Role.ALTERNATE, member_id=member.id, rank=rank)


@pytest.mark.usefixtures("app")
def test_a_holder_votes_for_each_member_separately_and_all_count():
    house = story.found(members=["M01", "M02", "M03"], weights=False)
    vote = opened(house, cap=2)
    proxies = [accepted(house, vote, code, "M03") for code in ("M01", "M02")]
    for proxy, choice in zip(proxies, (NO, ABSTAIN), strict=True):
        cast_by_proxy(house.delegate("M03"), vote.id, proxy, choice)
    cast_ballot(house.delegate("M03"), vote, YES)
    assert ballots(vote) == {"M01": NO, "M02": ABSTAIN, "M03": YES}
    assert turnout_of(vote).heads == 3
    with clock.frozen_at(vote.closes_at):
        assert [e["vote"] for e in count_file(vote)["electors"]] == ["no", "abstain", "yes"]


@pytest.mark.usefixtures("app")
def test_the_principals_own_ballot_replaces_the_proxys_and_not_the_other_way_round():
    house = story.found(members=["M01", "M02"], weights=False)
    vote = opened(house)
    proxy = accepted(house, vote, "M01", "M02")
    cast_by_proxy(house.delegate("M02"), vote.id, proxy, NO)
    cast_by_proxy(house.delegate("M02"), vote.id, proxy, ABSTAIN)
    cast_ballot(house.delegate("M01"), vote, YES)
    with pytest.raises(RuleBrokenError, match="has cast its own vote"):
        cast_by_proxy(house.delegate("M02"), vote.id, proxy, NO)
    assert ballots(vote) == {"M01": YES}


@pytest.mark.usefixtures("app")
def test_the_cap_names_which_and_how_many():
    house = story.found(members=["M01", "M02", "M03"], weights=False)
    vote = opened(house, cap=1)
    given(house, vote, "M01", "M03")
    with pytest.raises(RuleBrokenError, match="Delegate M03 already holds a proxy for M01"):
        given(house, vote, "M02", "M03")
    none = opened(house, cap=0)
    with pytest.raises(RuleBrokenError, match="does not allow proxies"):
        given(house, none, "M01", "M03")


def test_the_cap_counts_what_was_accepted_before_whatever_was_given_first(app):
    """Two votes of one meeting: the holder may carry two members in the first, one in the second."""
    house = story.found(members=["M01", "M02", "M03"], weights=False)
    votes = [opened(house, cap=cap, code=f"rule-{cap}") for cap in (2, 1)]
    meet_on(house, votes)
    first, second = (given(house, votes[0], code, "M03", whole_meeting=True) for code in ("M01", "M02"))
    holder = house.delegate("M03")
    answer_proxy(holder, second, accept=True)
    cast_by_proxy(holder, votes[1].id, second, YES)
    with clock.frozen_at(clock.now() + timedelta(minutes=1)):
        answer_proxy(holder, first, accept=True)
        with pytest.raises(RuleBrokenError, match="holds a proxy for M02"):
            cast_by_proxy(holder, votes[1].id, first, YES)
        cast_by_proxy(holder, votes[0].id, first, YES)
    assert ballots(votes[1]) == {"M02": YES}
    addresses = [f"/votes/{vote.id}" for vote in votes]
    page = app.test_client().as_user(holder.user_id, f"member:{holder.member_id}").get
    told = [
        "You cannot vote on behalf of this member. You are already voting on behalf of M02" in page(address).text
        for address in addresses
    ]
    assert told == [False, True]


@pytest.mark.usefixtures("app")
def test_what_stands_under_a_revoked_proxy_counts_against_the_cap(monkeypatch):
    """A motion, an election and a secret vote of one meeting: its holder takes no other proxy until the ballot goes."""
    secret.quick(monkeypatch)
    house = story.found(members=["M13", "M16", "M17"], weights=False, board=True)
    named = opened(house)
    election = contests.opened(house, contests.board_election(house), terms=Terms(proxies=1))
    sealed = secret.opened(house, terms=Terms(secrecy="secret", proxies=1), code="secret")
    meet_on(house, [named, election, sealed])
    holder, marks = house.delegate("M17"), read_fields(get_contest(election.id).paper, {"mark": ["1"]})
    casts = {
        named: lambda proxy: cast_by_proxy(holder, named.id, proxy, NO),
        election: lambda proxy: mark_by_proxy(holder, election.id, proxy, marks),
        sealed: lambda proxy: cast_by_proxy(holder, sealed.id, proxy, NO),
    }
    first = given(house, named, "M13", "M17", whole_meeting=True)
    answer_proxy(holder, first, accept=True)
    for vote, cast in casts.items():
        cast(first)
        revoke_proxy(house.delegate("M13"), first)
        with pytest.raises(RuleBrokenError, match="holds a proxy for M13"):
            given(house, vote, "M16", "M17")
        # The member may put its vote into the same hands again.
        first = given(house, vote, "M13", "M17", whole_meeting=True)
        answer_proxy(holder, first, accept=True)
        cast(first)
    revoke_proxy(house.delegate("M13"), first)
    cast_ballot(house.delegate("M13"), named, YES)
    second = given(house, named, "M16", "M17", whole_meeting=True)
    answer_proxy(holder, second, accept=True)
    casts.pop(named)(second)
    for cast in casts.values():
        with pytest.raises(RuleBrokenError, match="holds a proxy for M13"):
            cast(second)


@pytest.mark.usefixtures("app")
def test_home_asks_for_no_ballot_that_a_proxy_for_the_meeting_cannot_cast():
    """The second vote knows no proxies, and its holder is recused from the third."""
    house = story.found(members=["M01", "M02", "M03"], weights=False)
    votes = [opened(house, cap=cap, code=f"rule-{cap}") for cap in (1, 0)]
    votes.append(opened(house, code="other", recusals={"M03": "supplier"}))
    meet_on(house, votes)
    answer_proxy(house.delegate("M03"), given(house, votes[0], "M01", "M03", whole_meeting=True), accept=True)
    carried = [item.link.values["vote_id"] for item in waiting_for(house.delegate("M03"), "carry")]
    assert carried == [votes[0].id]


@pytest.mark.usefixtures("app")
def test_a_proxy_for_the_meeting_does_not_stand_beside_one_for_a_vote_of_it():
    house = story.found(members=["M01", "M02", "M03"], weights=False)
    votes = [opened(house, code=code) for code in ("one", "two")]
    meet_on(house, votes)
    given(house, votes[0], "M01", "M02")
    with pytest.raises(RuleBrokenError, match="has already given a proxy"):
        given(house, votes[1], "M01", "M03", whole_meeting=True)
    assert given(house, votes[1], "M01", "M03").vote_id == votes[1].id


@pytest.mark.usefixtures("app")
def test_refused_for_whoever_has_no_vote_and_for_a_recused_holder():
    house = story.found(members=["M01", "M02", "M03", "M19"], weights=False)
    vote = opened(house, cap=3, recusals={"M03": "supplier"})
    with pytest.raises(RuleBrokenError, match="Member M19 cannot take part in this vote"):
        given(house, vote, "M19", "M01")
    with pytest.raises(RuleBrokenError, match="Member M03 cannot vote"):
        given(house, vote, "M03", "M01")
    with pytest.raises(RuleBrokenError, match="Delegate M03 has a conflict of interest in this vote"):
        given(house, vote, "M01", "M03")
    with pytest.raises(InputError, match="date of the document"):
        grant_proxy(
            house.delegate("M01"),
            vote,
            member_id=house.members["M01"].id,
            holder=house.delegates["M02"],
            document=" ",
        )
    with pytest.raises(NotAllowedError):
        grant_proxy(
            house.delegate("M02"),
            vote,
            member_id=house.members["M01"].id,
            holder=house.delegates["M02"],
            document="Paper",
        )


@pytest.mark.usefixtures("app")
def test_it_counts_from_acceptance_to_revocation_and_to_the_closing():
    house = story.found(members=["M01", "M02", "M03"], weights=False)
    vote = opened(house)
    proxy = given(house, vote, "M01", "M02")
    holder = house.delegate("M02")
    with pytest.raises(NotAllowedError, match="Accept this proxy"):
        cast_by_proxy(holder, vote.id, proxy, YES)
    with pytest.raises(NotAllowedError, match="Only the person named"):
        answer_proxy(house.delegate("M03"), proxy, accept=True)
    answer_proxy(holder, proxy, accept=True)
    with pytest.raises(NotAllowedError, match="Only the person named"):
        cast_by_proxy(house.delegate("M03"), vote.id, proxy, YES)
    cast_by_proxy(holder, vote.id, proxy, YES)
    with pytest.raises(RuleBrokenError, match="already given a proxy"):
        given(house, vote, "M01", "M03")
    revoke_proxy(house.delegate("M01"), proxy)
    with pytest.raises(NotAllowedError, match="revoked"):
        cast_by_proxy(holder, vote.id, proxy, NO)
    # What was cast before stands; a new holder may replace it.
    assert ballots(vote) == {"M01": YES}
    second = accepted(house, vote, "M01", "M03")
    cast_by_proxy(house.delegate("M03"), vote.id, second, NO)
    assert ballots(vote) == {"M01": NO}
    with clock.frozen_at(vote.closes_at):
        with pytest.raises(RuleBrokenError, match="has closed"):
            cast_by_proxy(house.delegate("M03"), vote.id, second, YES)
        with pytest.raises(RuleBrokenError, match="can no longer be revoked"):
            revoke_proxy(house.delegate("M01"), second)


def test_ranks_in_every_order():
    """Whoever casts in whatever order: the ballot that stands is the highest-ranking one's, the first among equals."""
    ranks = {"delegate": 0, "first": 1, "second": 2, "proxy": PROXY}
    for order in permutations(ranks):
        standing = None
        for who in order:
            if may_replace(ranks[who], None if standing is None else ranks[standing], same_person=False):
                standing = who
        assert standing == "delegate"
    for order in permutations(("first", "second", "proxy")):
        standing = None
        for who in order:
            if may_replace(ranks[who], None if standing is None else ranks[standing], same_person=False):
                standing = who
        assert standing == "first"
    assert not may_replace(1, 1, same_person=False)
    assert may_replace(1, 1, same_person=True)


@pytest.mark.usefixtures("app")
def test_alternates_cast_by_their_rank():
    house = story.found(members=["M01"], weights=False)
    vote = opened(house)
    first, second = alternate(house, "M01", 1), alternate(house, "M01", 2)
    assert (rank_of(first), rank_of(house.delegate("M01"))) == (2, 0)
    cast_ballot(second, vote, NO)
    cast_ballot(first, vote, ABSTAIN)
    with pytest.raises(RuleBrokenError, match="Another deputy"):
        cast_ballot(second, vote, NO)
    cast_ballot(house.delegate("M01"), vote, YES)
    for later in (first, second):
        with pytest.raises(RuleBrokenError, match="Your voting representative has already voted"):
            cast_ballot(later, vote, NO)
    with clock.frozen_at(clock.now() + timedelta(days=1)):
        cast_ballot(house.delegate("M01"), vote, ABSTAIN)
    assert ballots(vote) == {"M01": ABSTAIN}


def test_an_alternate_ranks_as_it_is_appointed_today(app):
    """Whoever was first alternate until yesterday, and is the second today, does not replace the first one's ballot."""
    house = story.found(members=["M01"], weights=False)
    vote, capacity = opened(house).id, f"member:{house.members['M01'].id}"
    first, second = (factories.delegate(house.members["M01"], role=Role.ALTERNATE, rank=rank) for rank in (1, 2))
    term = {"member_id": house.members["M01"].id, "valid_to": date(2026, 11, 19)}
    factories.appointment(second, Capacity.MEMBER, Role.ALTERNATE, rank=0, **term)
    doors = [app.test_client().as_user(user.id, capacity) for user in (second, first, second)]
    answers = [door.post(f"/votes/{vote}/ballots", data={"choice": "yes"}).status_code for door in doors]
    assert answers == [303, 303, 409]


@pytest.mark.usefixtures("app")
def test_between_options_as_on_motions():
    house = story.found(members=["M13", "M16", "M17"], weights=False)
    vote = contests.opened(house, contests.board_election(house), terms=Terms(proxies=1))
    proxy = accepted(house, vote, "M13", "M16")
    holder = house.delegate("M16")
    paper, known = get_contest(vote.id).paper, contests.numbers(vote)
    first, second = (read_fields(paper, {"mark": [str(known[name])]}) for name in ("Jonas Feld", "Ruta Vale"))
    mark_by_proxy(holder, vote.id, proxy, first)
    mark_by_proxy(holder, vote.id, proxy, second)
    contests.mark(house, vote, "M16", "Jonas Feld")
    with pytest.raises(NotFoundError):
        cast_by_proxy(holder, vote.id, proxy, YES)
    with story.after_closing(vote):
        lines = {elector.code: holder for elector, _text, holder, _voter in list_named_contents(vote)}
    assert lines == {"M13": "Delegate M16", "M16": None, "M17": None}
    contests.mark(house, vote, "M13", "Elena Marsh")
    with pytest.raises(RuleBrokenError, match="has cast its own vote"):
        mark_by_proxy(holder, vote.id, proxy, first)


@pytest.mark.usefixtures("app")
def test_a_secret_ballot_is_sealed_for_the_member_and_says_nothing_of_its_proxy(monkeypatch):
    secret.quick(monkeypatch)
    house = story.found(members=["M01", "M02", "M03"], weights=False, board=True)
    vote = secret.opened(house, terms=Terms(secrecy="secret", proxies=1, may_change=False))
    first, second = accepted(house, vote, "M01", "M02"), accepted(house, vote, "M03", "M01")
    cast_by_proxy(house.delegate("M02"), vote.id, first, NO)
    cast_by_proxy(house.delegate("M01"), vote.id, second, NO)
    with pytest.raises(RuleBrokenError, match="does not allow it to be changed"):
        cast_by_proxy(house.delegate("M02"), vote.id, first, YES)
    # Final is what the member cast, not what was cast for it.
    secret.cast(house, vote, "M01", "yes")
    with pytest.raises(RuleBrokenError, match="does not allow changes"):
        secret.cast(house, vote, "M01", "no")
    receipt, code = find_own_receipt(house.delegate("M03"), vote.id)
    assert (receipt.rank, code) == (PROXY, "M03")
    with story.after_closing(vote):
        secret.give(vote, house.staff)
        assert sorted(list_opened(vote)) == ['{"choice":"no"}', '{"choice":"yes"}']
        assert [(code, holder) for code, _name, holder in list_carriers(vote.id)] == [("M03", "Delegate M01")]
        votes = [elector["vote"] for elector in count_file(vote)["electors"]]
    assert sorted(votes, key=str) == [None, "no", "yes"]


@pytest.mark.usefixtures("app")
def test_marks_under_a_proxy_are_sealed_in_a_secret_election(monkeypatch):
    secret.quick(monkeypatch)
    house = story.found(members=["M13", "M16", "M17"], weights=False, board=True)
    prepared = contests.prepare(house, contests.board_election(house), terms=Terms(secrecy="secret", proxies=1))
    vote = story.open_now(house, secret.locked_up(house, prepared))
    marks = read_fields(get_contest(vote.id).paper, {"mark": ["1"]})
    mark_by_proxy(house.delegate("M17"), vote.id, accepted(house, vote, "M13", "M17"), marks)
    with story.after_closing(vote):
        secret.give(vote, house.staff)
        assert [loads(ballot) for ballot in list_opened(vote)] == [marks]


def test_roll_result_dossier_certificate_and_export_say_who_carried_the_vote(app):
    house = story.found(members=["M01", "M02", "M03"], weights=False)
    vote = opened(house, recusals={"M03": "supplier of the hall"})
    proxy = accepted(house, vote, "M01", "M02")
    cast_by_proxy(house.delegate("M02"), vote.id, proxy, YES)
    cast_ballot(house.delegate("M02"), vote, YES)
    key, closes_at, staff = vote.id, vote.closes_at, house.staff
    reader = app.test_client().as_user(house.delegates["M02"].id, f"member:{house.members['M02'].id}")
    said = "by proxy through Delegate M02"
    assert reader.get(f"/votes/{key}/roll").text.count(said) == 1
    with clock.frozen_at(closes_at):
        decision = declare(staff, get_vote(key))
        number = decision.number
        assert reader.get(f"/votes/{key}").text.count(said) == 1
        assert reader.get(f"/votes/{key}/roll").text.count(said) == 1
        dossier = reader.get(f"/decisions/{number}").text
        assert "Member M01, represented by Delegate M02" in dossier
        assert "<bdi>Member M03</bdi> (<bdi>supplier of the hall</bdi>)" in dossier
        assert "cast by Delegate M02" in reader.get(f"/votes/{key}/certificate").text
        while seal():
            db.session.commit()
        data = build_bundle([get_decision_by_number(number)], in_folders=False)
    assert verify(data).faults == []
    files = unpack(data)
    (told,) = loads(files["proxies.json"])["proxies"]
    assert (told["elector"], told["holder"], told["document"]) == ("M01", "Delegate M02", "Letter of 18 November")
    logged = [loads(b64decode(entry["payload"])) for entry in loads(files["audit.json"])["entries"]]
    assert list(proxy_faults(files, "", key, logged)) == []
    without = files | {"proxies.json": b'{"proxies": []}'}
    assert "cast by proxy" in next(proxy_faults(without, "", key, logged))


def test_who_is_left_with_the_seat_of_a_recused_member_acts_for_it(app):
    """Whatever other holders of proxies act for."""
    house = story.found(members={"M01", "M02", "M03"}, weights=False)
    board = factories.body("BOARD", "Board", BodyKind.BOARD)
    seat = factories.seat(board, 1, "Seat", member_id=house.members["M02"].id)
    vote = opened(house, recusals={"M02": "supplier"})
    accepted(house, vote, "M01", "M03")
    accepted(house, vote, "M03", "M01")
    holder = house.delegates["M01"]
    factories.appointment(holder, Capacity.SEAT, Role.SEAT, seat_id=seat.id)
    bound = db.select(Proxy.holder_id).where(is_bound(Proxy.holder_id, Proxy.vote_id))
    assert db.session.scalars(bound).all() == []
    replaced = db.update(Appointment).where(Appointment.member_id == house.members["M01"].id)
    db.session.execute(replaced.values(ended_at=clock.now()))
    assert db.session.scalars(bound).all() == [holder.id]
