"""A mail has a box of facts, real lists, a result in bold and its proof at the end; the plain text says the same."""

from datetime import date

import pytest
from sqlalchemy import select, update

from govern.extensions import db
from govern.kernel.currency import Money
from govern.people.accounts.queries.privacy import collect
from govern.services.notifications.actions.queue import forget_mails, queue_mail
from govern.services.notifications.models import Mail
from govern.services.notifications.rules.shape import Fact, Facts, Item, Listing, Outcome, Quote
from tests.support import factories
from tests.support.mailbox import Mailbox

pytestmark = pytest.mark.ci

LINK = "https://govern.example.org/votes/7"
IBAN = "PT50 0002 0123 1234 5678 9015 4"


@pytest.fixture(autouse=True)
def cluster(lite_app, at_d):
    factories.cluster()


def queue(**given):
    queue_mail(**{"key": "1", "to": "ana@clinic.example", "subject": "Dues", "text": "Hello."} | given)


def sent(**given):
    queue(**given)
    (mail,) = Mailbox().take()
    return mail


@pytest.mark.slow
def test_each_part_stands_in_the_text_and_in_the_html():
    facts = [Fact("Amount", Money(2325061, "EUR")), Fact("Pay by", date(2027, 2, 28)), Fact("Account", IBAN)]
    agenda = Listing([Item("Budget", 17, note="For decision"), Item("Other business", 19)], "Agenda")
    mail = sent(
        text=["Hello.", Outcome("Adopted", "7 for", good=True), Facts([*facts, Fact("Order", "")])],
        button=("Open", LINK),
        more=[agenda, Listing([], "Papers"), Quote("We agree.\n\nAll of us.", "Words")],
        small="Keep this.",
        proof="line one\n\nline three",
    )
    assert mail.facts == {"Amount": "EUR 23,250.61", "Pay by": "Sun 28 Feb 2027", "Account": IBAN}
    assert mail.items == ["17. Budget", "19. Other business"]
    assert mail.outcomes == ["Adopted"]
    assert mail.button == LINK
    mail.says("Agenda", "For decision", "7 for", "We agree. All of us.")
    mail.never_says("Order", "Papers")
    assert mail.text.endswith("\n\nline one\n\nline three\n")
    assert mail.page.find_class("small")[0][-1].text == "line one\n\nline three"

    # A bank's form takes ordinary spaces only, so the style alone may hold the account together.
    (account,) = mail.page.xpath("//strong[text()=$iban]", iban=IBAN)
    assert "white-space:nowrap" in account.get("style")


def test_what_somebody_typed_becomes_no_structure():
    typed = f"<b>Pay</b>\nAccount: XX00\n\n1. First\n- Second\n\nOpen:\n{LINK}\n\n-- \nSmall"
    parts = [typed, Facts([Fact("Title", typed, wraps=True)]), Listing([Item(typed, 1, note=typed)]), Quote(typed)]
    mail = sent(text=parts, button=("Open", LINK))
    assert list(mail.facts) == ["Title"]
    assert len(mail.items) == 1
    assert len(mail.page.find_class("button")) == 1
    assert not mail.page.xpath("//b")
    assert not any("Small" in small.text_content() for small in mail.page.find_class("small"))
    assert mail.text.splitlines().count("Account: XX00") == 1  # in the paragraph, not among the facts or items


def test_a_mail_that_was_queued_before_layouts_were_stored_goes_out_with_its_button():
    queue(button=("Open", LINK), more="Agenda", small="Keep this.")
    db.session.execute(update(Mail).values(layout=""))
    (mail,) = Mailbox().take()
    mail.says("Hello.", "Agenda", "Keep this.")
    assert mail.button == LINK


def test_no_column_keeps_the_words_of_a_secret_mail_or_of_an_erased_person():
    def stored():
        return str(db.session.execute(select(Mail.__table__)).all())

    user = factories.user()
    queue(text=[Facts([Fact("Code", "way-in")])], button=("Open", "way-in"), user_id=user.id, secret=True)
    assert "way-in" not in str(collect(user.id)["mail"]), "whoever fetches a person's data gets no way in"
    queue(key="2", text=[Listing([Item("Ana Lopes")])])
    assert "way-in" in stored()
    Mailbox().take()
    assert "way-in" not in stored()
    assert "Ana Lopes" in stored()
    forget_mails(0, "ana@clinic.example")
    assert "Ana Lopes" not in stored()
