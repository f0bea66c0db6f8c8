"""What people are told of votes: everybody concerned, once, with the question, the closing and a way to act."""

import re
from datetime import date, timedelta

import pytest

from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import Role
from govern.people.accounts.actions.people import agree
from govern.people.accounts.models import Appointment
from govern.people.accounts.rules.appointments import Awaits
from govern.people.interests.rules import InterestKind
from govern.people.members.actions.representatives import appoint_representative
from govern.services.jobs.actions.queue import run_due
from govern.services.notifications.models import Mail
from govern.voting.bylaws.queries.profiles import find_newest_profile
from govern.voting.bylaws.queries.roll import draw_up_roll
from govern.voting.bylaws.rules.terms import Terms
from govern.voting.discussion.actions import comments as discussion
from govern.voting.discussion.queries.forum import get_forum
from govern.voting.discussion.rules.comments import Disposition
from govern.voting.proxies.actions.granting import answer_proxy, grant_proxy, revoke_proxy
from govern.voting.votes.actions.annulling import annul_decision
from govern.voting.votes.actions.closing import extend_vote, withdraw_vote
from govern.voting.votes.actions.declaring import declare
from govern.voting.votes.actions.preparing import announce_vote
from govern.voting.votes.actions.recusals import contest, rule_on
from govern.voting.votes.actions.reminders import remind_due
from govern.voting.votes.queries.votes import get_vote
from govern.voting.votes.rules.subjects import SubjectDraft
from tests.support import factories
from tests.support import votes as story
from tests.support.accounts import replace_holder
from tests.support.competition import ticked_for
from tests.support.motions import tie
from tests.support.pages import has
from tests.support.votes import YES, cast_ballot

pytestmark = [pytest.mark.ci, pytest.mark.usefixtures("app", "at_d")]
ORIGIN = "http://127.0.0.1:8000"
TITLE = "A bridge to the island"


@pytest.fixture
def house(app, at_d):
    return story.found(members=["M01", "M02", "M03", "M17"], weights=False)


def prepare(house, **given):
    terms = Terms(proxies=2, annulling="secretariat")
    return story.prepare(house, story.adopt(house, story.simple(), terms=terms), title=TITLE, **given)


def to(user, word=""):
    """The mails to somebody whose subject holds ``word``."""
    statement = db.select(Mail).where(Mail.to == user.email, Mail.subject.contains(word)).order_by(Mail.id)
    return db.session.scalars(statement).all()


def test_every_mail_about_a_vote_names_the_question_and_has_a_button(house):
    subject = SubjectDraft("budget_line", "L3", "Fairs", 12_000_00, {})
    tie(house, "M17", InterestKind.SUPPLIER, code="L3")
    vote = prepare(house, subjects=[subject])
    announce_vote(house.staff, vote)
    forum = get_forum(vote.id)
    comment = discussion.write_comment(house.delegate("M02"), forum, text="Who pays?")
    discussion.dispose_comment(
        house.staff, forum, comment, disposition=Disposition.REJECTED, reason="The budget says it."
    )
    story.open_now(house, vote)
    remind_due()
    grant_proxy(
        house.delegate("M01"), vote, member_id=house.members["M01"].id, holder=house.delegates["M02"], document="Letter"
    )
    cast_ballot(house.delegate("M02"), vote, YES)
    extend_vote(house.staff, vote, closes_at=vote.closes_at + timedelta(days=2), reason="A storm")
    open_until = "Sun 6 Dec 2026, 03:00 (Chicago)"
    story.cast_all(house, vote, YES, M17=None)
    with story.after_closing(vote):
        decision = declare(house.staff, vote)
        annul_decision(house.staff, decision, reason="The notice was too short")
    withdrawn = story.prepare(house, find_newest_profile("rule"), title=TITLE)
    story.open_now(house, withdrawn)
    withdraw_vote(house.staff, withdrawn, reason="A slip")
    mails = db.session.scalars(db.select(Mail)).all()
    kinds = {mail.subject.partition(":")[0] for mail in mails}
    assert kinds == {
        "Notice of a vote",
        "You cannot vote (conflict of interest)",
        "Your comment has been answered",
        "Vote open",
        "Member M01 has asked you to vote on its behalf",
        "Vote extended",
        "Annulled",
        "Vote withdrawn",
    }
    for mail in mails:
        assert mail.button
        assert TITLE in mail.subject
        assert TITLE in mail.text
        assert re.search(rf"^{ORIGIN}/\S+$", mail.text, re.M), mail.text
        assert not re.search(r"(?<![\w/])/votes/", mail.text), "an address nobody can open"
    told = [(mail.to, mail.subject, mail.text) for mail in mails]
    assert len(told) == len(set(told)), "nobody gets the same thing twice"
    for word in ("has asked you", "extended"):
        assert "Closes: " in to(house.delegates["M02"], word)[0].text
    assert open_until in to(house.delegates["M02"], "extended")[0].text


def test_the_author_of_a_comment_hears_what_became_of_it_once(house):
    vote = prepare(house)
    announce_vote(house.staff, vote)
    forum, author = get_forum(vote.id), house.delegates["M02"]
    comment = discussion.write_comment(house.delegate("M02"), forum, text="Who pays?")
    for reason in ("The budget says it.", "The budget says it.", "Line L3 says it."):
        discussion.dispose_comment(house.staff, forum, comment, disposition=Disposition.REJECTED, reason=reason)
    first, second = to(author, "comment")
    assert "not accepted" in first.text
    assert "The budget says it." in first.text
    assert "Line L3 says it." in second.text
    assert f"{ORIGIN}/votes/{vote.id}/discussion" in second.text


def appoint(house, user, **given):
    values = {"role": Role.DELEGATE, "valid_from": clock.now().date(), "document": "Letter"}
    return appoint_representative(house.staff, house.members["M02"], user, **values | given)


def test_who_takes_over_is_told_for_whom_and_gets_its_ballots(app, house):
    open_vote, cast, closed = (story.open_now(house, prepare(house), days=days) for days in (14, 14, 1))
    cast_ballot(house.delegate("M02"), cast, YES)
    old, new = house.delegates["M02"], factories.user("Nia Brook")
    (held,) = db.session.scalars(db.select(Appointment).filter_by(user_id=old.id))
    with clock.frozen_at(closed.closes_at):
        replace_holder(house.staff, held, new)
        db.session.commit()
        (asked,) = to(new)
        assert "as voting representative (Member M02)" in asked.text
        assert asked.text.count("ballot-link") == 1
        (gone,) = to(old, "no longer")
        assert "Nia Brook has been appointed in your place" in gone.text
        email, page = new.email, f"/votes/{open_vote.id}"
        factories.accept(app, email)
        (mail,) = db.session.scalars(db.select(Mail).where(Mail.to == email))
        links = re.findall(rf"{ORIGIN}(/ballot-link/\S+)", mail.text)
        assert len(links) == 1, "neither the vote with a ballot nor the closed one"
        assert mail.secret
        db.session.commit()
        assert app.test_client().post(links[0]).headers["Location"] == page


def test_an_alternate_is_told_without_ballots_and_a_later_day_is_named(house):
    story.open_now(house, prepare(house))
    alternate, later = factories.user(), factories.user()
    appoint(house, alternate, role=Role.ALTERNATE, rank=1)
    appoint(house, later, role=Role.DUES_CONTACT, valid_from=date(2027, 1, 4))
    for user in (alternate, later):
        held = db.session.scalars(db.select(Appointment).filter_by(user_id=user.id)).one()
        held.awaits = Awaits.MEMBER
        db.session.flush()
        agree(house.delegate("M02"), held)
    (mail,) = to(alternate, "You now act")
    assert "ballot-link" not in mail.text
    (mail,) = to(later, "From Mon")
    assert mail.subject == "You will act for Member M02 (dues contact) from Mon 4 Jan 2027"


def test_who_is_recused_by_hand_can_be_told_before_the_vote_opens(app, house):
    vote, staff, user = prepare(house).id, house.staff_user.id, house.delegates["M02"].email
    db.session.commit()
    client = app.test_client().as_user(staff, "staff")
    filled = {"closes_on": "2026-12-04", "closes_at": "", "recusals": "M02 sells the land"}
    assert '/tell-recused"' in client.post(f"/votes/{vote}/check", data=filled).text
    assert has(client.post(f"/votes/{vote}/tell-recused", data=filled), "told")
    (mail,) = db.session.scalars(db.select(Mail).where(Mail.to == user))
    assert "object before the vote opens" in mail.text
    assert f"/votes/{vote}/recusals" in mail.text
    assert get_vote(vote).opens_at is None
    client.post(f"/votes/{vote}/open", data=ticked_for(vote) | filled)
    assert db.session.scalars(db.select(Mail.subject).where(Mail.to == user)).all() == [
        f"You cannot vote (conflict of interest): {TITLE}"
    ]


def test_who_is_recused_by_hand_is_told_and_who_knew_is_not_told_again(house):
    tie(house, "M17", InterestKind.SUPPLIER, code="L3")
    vote = prepare(house, subjects=[SubjectDraft("budget_line", "L3", "Fairs", 12_000_00, {})])
    story.open_now(house, vote, recusals={"M02": "sells the land"})
    (mail,) = to(house.delegates["M02"])
    assert mail.subject == f"You cannot vote (conflict of interest): {TITLE}"
    assert "Member M02 cannot vote on this item because of a conflict of interest. Reason: sells the land." in mail.text
    assert "help@example.org" in mail.text
    assert [mail.subject for mail in to(house.delegates["M17"])] == [f"You cannot vote (conflict of interest): {TITLE}"]
    assert to(house.delegates["M01"]) == []


def test_who_objects_to_a_recusal_hears_the_ruling_once(house):
    tie(house, "M17", InterestKind.SUPPLIER, code="L3")
    vote = prepare(house, subjects=[SubjectDraft("budget_line", "L3", "Fairs", 12_000_00, {})])
    announce_vote(house.staff, vote)
    contest(house.delegate("M17"), vote, "M17", reason="We sold the firm")
    for lifted in (False, False, True):
        rule_on(house.staff, vote, "M17", lifted=lifted, reason="The register says so")
    stays, lifted = to(house.delegates["M17"], "objection has been answered")
    assert "Member M17 cannot vote" in stays.text
    assert "has decided that Member M17 can vote" in lifted.text
    assert "The register says so" in lifted.text
    assert f"{ORIGIN}/votes/{vote.id}/recusals" in stays.text


def test_both_sides_hear_what_becomes_of_a_proxy(house):
    vote = story.open_now(house, prepare(house))
    member, delegate, holder = house.members["M01"].id, house.delegate("M01"), house.delegates["M02"]
    for accept in (False, True):
        proxy = grant_proxy(delegate, vote, member_id=member, holder=holder, document="Letter")
        answer_proxy(house.delegate("M02"), proxy, accept=accept)
    declined, accepted = to(house.delegates["M01"], "Your proxy")
    assert f"{holder.name} will not vote on behalf of Member M01" in declined.text
    assert f"{holder.name} will vote on behalf of Member M01" in accepted.text
    revoke_proxy(delegate, proxy)
    (mail,) = to(holder, "revoked its proxy")
    assert mail.subject == f"Member M01 has revoked its proxy: {TITLE}"


def test_a_delegate_hears_once_who_else_has_cast_its_vote(app, house):
    vote, member, delegate = story.open_now(house, prepare(house)).id, house.members["M02"].id, house.delegates["M02"]
    alternate, email = factories.delegate(house.members["M02"], "Nia Brook", Role.ALTERNATE, rank=1).id, delegate.email
    own = delegate.id
    for choice in ("yes", "no"):
        cast = (
            app.test_client()
            .as_user(alternate, f"member:{member}")
            .post(f"/votes/{vote}/ballots", data={"choice": choice})
        )
        assert cast.status_code == 303
        run_due()
    (mail,) = db.session.scalars(db.select(Mail).where(Mail.to == email, Mail.subject.contains("has cast")))
    assert "Nia Brook has voted on behalf of Member M02." in mail.text
    assert not re.search(r"\b(for|against)\b", mail.text, re.I), "never how"
    app.test_client().as_user(own, f"member:{member}").post(f"/votes/{vote}/ballots", data={"choice": "yes"})
    assert run_due() == 0, "the own ballot is no news"


def test_notice_goes_to_those_who_will_vote(house):
    terms = Terms(electorate="college:I")
    vote = story.prepare(house, story.adopt(house, story.simple(), terms=terms), title=TITLE)
    announce_vote(house.staff, vote)
    told = {code for code, user in house.delegates.items() if to(user, "Notice")}
    assert told == {
        line.code for line in draw_up_roll(house.assembly, "heads", terms, date(2026, 12, 18)) if line.entitled
    }
    assert told
    assert told != set(house.delegates)
