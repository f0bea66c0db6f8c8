"""The mails about votes, read as they leave, say what the record says."""

from dataclasses import replace
from datetime import date, time, timedelta
from io import BytesIO

import pytest

from govern.extensions import db
from govern.finance.dues.actions.invoicing import charge_costs
from govern.kernel import clock
from govern.kernel.actor import Capacity, Role
from govern.overview.mails import LONGEST_WORDS, tell_results
from govern.paper_decisions.actions.entering import enter_decision
from govern.paper_decisions.rules import NewDecision
from govern.people.accounts.actions.leaving import see_off
from govern.people.accounts.queries.leaving import get_person
from govern.people.accounts.rules.appointments import Awaits
from govern.people.accounts.rules.leaving import Departure
from govern.people.interests.rules import InterestKind
from govern.people.members.actions.restrictions import restrict_vote
from govern.services.audit.queries.heads import find_latest_head
from govern.services.audit.rules.checkpoints import read_checkpoint
from govern.services.cluster.queries import today_here
from govern.services.jobs.actions.queue import run_due
from govern.voting.bylaws.actions.versions import ProfileDraft, draft_version
from govern.voting.bylaws.rules.terms import Terms
from govern.voting.discussion.actions.comments import dispose_comment, write_comment
from govern.voting.discussion.queries.forum import get_forum
from govern.voting.discussion.rules.comments import Disposition
from govern.voting.elections.actions.nominations import withdraw_candidate
from govern.voting.elections.actions.preparing import prepare_contest, revise_contest
from govern.voting.elections.queries.contests import list_options
from govern.voting.elections.rules.contests import ContestDraft, Method, OptionDraft, OptionKind
from govern.voting.proxies.actions.granting import answer_proxy, grant_proxy, revoke_proxy
from govern.voting.votes.actions.annulling import annul_decision
from govern.voting.votes.actions.closing import extend_vote, withdraw_vote
from govern.voting.votes.actions.declaring import declare
from govern.voting.votes.actions.motions import draft_motion
from govern.voting.votes.actions.preparing import announce_vote, set_confidential
from govern.voting.votes.actions.recusals import contest, rule_on
from govern.voting.votes.actions.reminders import remind_due
from govern.voting.votes.rules.subjects import SubjectDraft
from tests.conftest import D
from tests.support import contests, factories
from tests.support import votes as story
from tests.support.audit import seal_all
from tests.support.factories import ZONE
from tests.support.mailbox import Mailbox
from tests.support.motions import tie
from tests.support.paper import minutes_seen
from tests.support.reminders import remind_debtors
from tests.support.votes import cast_ballot

pytestmark = [pytest.mark.ci, pytest.mark.usefixtures("lite_app", "at_d")]
TITLE = "A bridge to the <island> & back"
WORDS = "17. The bridge costs EUR 164,000.50.\n18. It opens on 1 May 2028."
CLOSES = "Fri 4 Dec 2026, 03:00 (Chicago)"


@pytest.fixture
def house(lite_app, at_d):
    house = story.found(members=["M01", "M02", "M03", "M04", "M17"], weights=False)
    house.rule = story.adopt(house, story.simple(), terms=Terms(proxies=2, annulling="secretariat"))
    house.to = {code: user.email for code, user in house.delegates.items()}
    return house


def prepare(house, **given):
    return story.prepare(house, house.rule, **{"title": TITLE, "text": WORDS} | given)


def with_conflict(house):
    tie(house, "M17", InterestKind.SUPPLIER, code="L3")
    return prepare(house, subjects=[SubjectDraft("budget_line", "L3", "Fairs", 12_000_00, {})])


def decide(house, vote, default=story.YES, **others):
    story.cast_all(house, vote, default, **others)
    with story.after_closing(vote):
        return declare(house.staff, vote)


def results(box):
    """Address -> the mail with the results that are due."""
    db.session.commit()
    seal_all()
    with clock.frozen_at(D + timedelta(days=15)):
        tell_results()
        return {mail.to: mail for mail in box.take("results")}


@pytest.mark.reads_back("mail:vote-announced", "mail:recusal", "mail:comment", "mail:vote-consulted")
def test_before_a_vote_opens(house):
    box = Mailbox()
    vote = with_conflict(house)
    announce_vote(house.staff, vote)
    assert box.one("vote-announced", to=house.to["M01"]).facts == {"Question": TITLE, "Status": "Not open yet"}
    box.one("recusal", to=house.to["M17"]).says(TITLE, "Member M17 cannot vote on this", "L3")

    contest(house.delegate("M17"), vote, "M17", reason="We no longer supply.")
    chair = factories.actor_of(factories.user(), Capacity.SEAT, Role.CHAIR, body_id=house.assembly.id)
    rule_on(chair, vote, "M17", lifted=False, reason="The contract runs until 2029.")
    box.one("recusal", to=house.to["M17"]).says("Member M17 cannot vote", "The contract runs until 2029.")

    forum = get_forum(vote.id)
    comment = write_comment(house.delegate("M02"), forum, text="Who pays the 164,000?")
    dispose_comment(house.staff, forum, comment, disposition=Disposition.REJECTED, reason="Line L3 says it.")
    box.one("comment", to=house.to["M02"]).says(TITLE, "not accepted", "Who pays the 164,000?", "Line L3 says it.")

    health = factories.department("health", "Department of Health")
    liaison = factories.liaison(health)
    rule = story.adopt(house, story.simple(), code="standard", terms=Terms(consultation_days=60))
    standard = SubjectDraft("standard", "CARE-2.0", "Care Standard", 0, {health.id: 0})
    announce_vote(house.staff, story.prepare(house, rule, subjects=[standard]))
    last_day = "Mon 18 Jan 2027, 24:00"  # the day of the notice is the first of 60
    box.one("vote-consulted", to=liaison.email).says("Department of Health", "CARE-2.0", last_day)


@pytest.mark.reads_back("mail:vote", "mail:vote-extended", "mail:vote-withdrawn", "mail:cast-for")
def test_while_a_vote_is_open(house):
    box = Mailbox()
    vote = story.open_now(house, prepare(house))
    for day, subject in ((0, "Vote open"), (11, "Vote by Fri 4 Dec"), (13, "Last reminder")):
        with clock.frozen_at(clock.at_local(D.date() + timedelta(days=day), time(9), ZONE)):
            remind_due()
            mail = box.one("vote", to=house.to["M01"])
        assert mail.subject.startswith(subject)
        assert mail.facts == {"You are voting on behalf of": "Member M01", "Closes": CLOSES, "Proposed by": "Board"}
        mail.says(TITLE, WORDS)

    member = house.members["M02"]
    deputy = factories.delegate(member, "Nia Brook", Role.ALTERNATE, rank=1)
    cast_ballot(
        factories.actor_of(deputy, Capacity.MEMBER, Role.ALTERNATE, member_id=member.id, rank=1), vote, story.NO
    )
    db.session.commit()
    run_due()
    box.one("cast-for", to=house.to["M02"]).says("Nia Brook has voted on behalf of Member M02", TITLE, CLOSES)

    extend_vote(house.staff, vote, closes_at=D + timedelta(days=16), reason="A storm")
    to_silent = box.one("vote-extended", to=house.to["M01"])
    to_silent.says("A storm", "Sun 6 Dec 2026")
    assert "/ballot-link/" in to_silent.button
    mail = box.one("vote-extended", to=house.to["M02"])
    assert mail.facts == {"Question": TITLE, "Closes": "Sun 6 Dec 2026, 03:00 (Chicago)"}
    mail.says("A storm")

    withdraw_vote(house.staff, vote, reason="The sum is wrong")
    mail = box.one("vote-withdrawn", to=house.to["M01"])
    assert mail.facts == {"Question": TITLE}
    mail.says("The sum is wrong")


@pytest.mark.reads_back("mail:proxy", "mail:proxy-answer", "mail:proxy-revoked")
def test_a_proxy(house):
    box = Mailbox()
    vote = story.open_now(house, prepare(house))
    given = {"member_id": house.members["M01"].id, "holder": house.delegates["M02"], "document": "Letter"}
    proxy = grant_proxy(house.delegate("M01"), vote, **given)
    box.one("proxy", to=house.to["M02"]).says("Member M01 has asked you to vote as its proxy", TITLE, CLOSES)
    answer_proxy(house.delegate("M02"), proxy, accept=True)
    box.one("proxy-answer", to=house.to["M01"]).says("Delegate M02 will vote on behalf of Member M01", TITLE)
    revoke_proxy(house.delegate("M01"), proxy)
    box.one("proxy-revoked", to=house.to["M02"]).says("Member M01 has revoked its proxy", TITLE)


@pytest.mark.reads_back("mail:results", "mail:vote-annulled")
def test_a_result_says_what_was_decided_to_those_who_may_read_it(house):
    box = Mailbox()
    decision = decide(house, story.open_now(house, with_conflict(house)), M02=story.NO, M17=None)
    told = results(box)
    mail = told[house.to["M01"]]
    assert mail.outcomes == [mail.subject] == [f"Adopted: {TITLE} (2026-001)"]
    mail.says("3 for, 1 against, 0 abstained", "Text of the decision", WORDS, "12,000.00")
    assert mail.button.endswith("/decisions/2026-001")
    head = find_latest_head()
    for part in (mail.text, mail.page.find_class("small")[0].text_content()):
        assert read_checkpoint(part.encode()).root == head.root
    recused = told[house.to["M17"]]
    assert recused.outcomes == ["Result 2026-001 has been added to the register"]
    recused.never_says("164,000", "12,000")

    with clock.frozen_at(D + timedelta(days=15)):
        annul_decision(house.staff, decision, reason="The notice was too short")
        mail = box.one("vote-annulled", to=house.to["M01"])
    assert mail.outcomes == ["Decision 2026-001 has been annulled."]
    mail.says(TITLE, "The notice was too short")


def test_rejected_closed_and_long_words_in_one_mail(house):
    decide(house, story.open_now(house, prepare(house)), story.NO)
    closed = prepare(house, title="Dismissal", text="The director goes.")
    set_confidential(house.staff, closed, confidential=True)
    decide(house, story.open_now(house, closed))
    clauses = [f"{number}. Each member pays EUR 1,000,000.00." for number in range(1, LONGEST_WORDS // 20)]
    decide(house, story.open_now(house, prepare(house, title="Long", text="\n".join(clauses))))
    mail = results(Mailbox())[house.to["M01"]]
    assert mail.outcomes == [
        f"Rejected: {TITLE} (2026-001)",
        "Result 2026-002 has been added to the register",
        "Adopted: Long (2026-003)",
    ]
    mail.says(f"Text put to the vote {WORDS}", "EUR 1,000,000.00. … The full text is on the decision")
    mail.never_says("Dismissal", "director", clauses[-1])


@pytest.mark.reads_back("mail:nominated")
def test_a_nominee_is_asked_once_by_a_link_that_survives_an_edit(lite_app):
    house = story.found(weights=False)
    box = Mailbox()
    nominee = house.delegates["M16"]
    draft = ContestDraft(OptionKind.PERSONS, Method.PLURALITY, [OptionDraft("Gia", user_id=nominee.id)])
    motion = draft_motion(house.staff, title="President", text="We elect.", mover="", subjects=[])
    vote = prepare_contest(house.staff, motion, story.adopt(house, story.simple()), draft)
    revise_contest(house.staff, vote, replace(draft, options=[OptionDraft("Bo"), *draft.options]))
    address = f"/votes/nominations?vote={vote.id}"
    own_page = f"/votes/nominations/{list_options(vote.id)[1].id}"
    mail = box.one("nominated", to=nominee.email)
    mail.says("President", "accept or decline")
    assert address in mail.text
    assert lite_app.test_client().as_user(nominee).get(address).location == own_page


@pytest.mark.reads_back("mail:barred", "mail:vote-withdrew", "mail:duties")
def test_an_election():
    house = story.found(weights=False)
    box = Mailbox()
    given = {"reason": "Open breach", "document": "CP-2026-02"}
    restrict_vote(house.staff, house.members["M16"], valid_from=D.date(), valid_to=None, **given)
    vote = contests.opened(house, contests.board_election(house), terms=Terms(voters_stand=True))
    box.one("barred", to=house.delegates["M16"].email).says("Two board seats", "Open breach")

    leaving, withdrawing, *_others = (option for option in list_options(vote.id) if option.number)
    withdraw_candidate(house.staff, withdrawing)
    box.one("vote-withdrew", to=house.delegates["M13"].email).says(f"{withdrawing.label} has withdrawn", CLOSES)

    person = get_person(leaving.user_id)
    everything = [appointment.id for appointment in person.appointments]
    see_off(house.staff, person, Departure(everything, today_here(), "Letter", closes_account=True))
    mail = box.one("duties", to=house.staff_user.email)
    mail.says(person.user.name)
    assert mail.items == ["- Is a candidate in the election “Two board seats”."]


@pytest.mark.reads_back("mail:paper-vote")
def test_a_vote_on_paper(lite_app, house):
    given = {"counting": "heads", "opening_days": 21, "review_days": 15, "in_force_from": date(2027, 1, 1)}
    rule = story.simple("2/3", "at_least")
    draft = ProfileDraft(code="rule", name="Statutes", body=house.assembly, rule=rule, source="Minutes 7/26", **given)
    matter = {"draft_kind": "rule", "draft_id": draft_version(house.staff, draft).id}
    vote = enter_decision(house.staff, NewDecision(house.assembly.id, today_here(), "7/26", **matter))
    page, words = f"/votes/on-paper/{vote.id}", vote.text
    second = factories.staff("Samir Okoye").id
    petra = lite_app.test_client().as_user(house.staff_user, "staff")
    petra.post(f"/papers/on/paper_vote-{vote.id}", data={"files": (BytesIO(b"Adopted."), "minutes.txt")})
    samir = lite_app.test_client().as_user(second, "staff")
    assert samir.post(f"{page}/confirm", data=minutes_seen(page)).status_code == 303
    mail = Mailbox().one("paper-vote", to=house.to["M01"])
    assert mail.outcomes == ["Decided on paper: Voting rule: Statutes"]
    mail.says("Petra Lund", "Samir Okoye", "decision 7/26", words)


@pytest.mark.reads_back("mail:suspended-notice", "mail:suspended-opening")
def test_a_member_whose_vote_is_suspended_is_told_why(house):
    charge_costs(house.staff, house.members["M02"], amount_minor=225_00, text="Costs", issued_on=date(2026, 1, 10))
    remind_debtors()
    box = Mailbox()
    box.take()
    vote = story.prepare(house, house.rule)
    announce_vote(house.staff, vote)
    box.one("suspended-notice", to=house.to["M02"]).says(
        "Member M02", "284 days overdue", "The member can take part only if"
    )
    story.open_now(house, vote)
    remind_due()
    box.one("suspended-opening", to=house.to["M02"]).says("Member M02", "284 days overdue", CLOSES)
    with clock.frozen_at(D + timedelta(days=13, hours=12)):
        remind_due()
        assert not box.take(to=house.to["M02"])
    assert not box.take("suspended-opening")


def test_an_unconfirmed_address_hears_of_a_suspended_vote_but_not_of_the_debt(house):
    charge_costs(house.staff, house.members["M02"], amount_minor=225_00, text="Costs", issued_on=date(2026, 1, 10))
    remind_debtors()
    address = factories.delegate(house.members["M02"], role=Role.ALTERNATE, awaits=Awaits.PERSON).email
    vote = story.prepare(house, house.rule)
    announce_vote(house.staff, vote)
    box = Mailbox()
    notice = box.one("suspended-notice", to=address)
    story.open_now(house, vote)
    remind_due()
    for mail in (notice, box.one("suspended-opening", to=address)):
        mail.says("Member M02 cannot")
        assert "overdue" not in mail.text
