"""On a phone each account stands in one line of a mail, and the mail is no wider than the screen."""

from govern.services.notifications.actions.queue import queue_mail
from govern.services.notifications.rules.shape import Fact, Facts
from tests.support import factories
from tests.support.mailbox import Mailbox

PHONE = 390
ACCOUNTS = (
    "PT50 0002 0123 1234 5678 9015 4",
    "MU17 BOMM 0101 1010 3030 0200 000M UR",
    "RU02 0445 2560 0407 0281 0412 3456 7890 1",
)
LINES = """value => {
    const words = document.createRange();
    words.selectNodeContents(value);
    return words.getClientRects().length;
}"""


def test_the_longest_accounts_fit_one_line(lite_app, browser):
    factories.cluster()
    facts = Facts([Fact("Account", account) for account in ACCOUNTS])
    queue_mail(key="1", to="ana@clinic.example", subject="Dues", text=[facts], proof="0123456789" * 12)
    (mail,) = Mailbox().take()
    with browser.new_context(viewport={"width": PHONE, "height": 800}) as context:
        page = context.new_page()
        page.set_content(mail.html)
        assert page.evaluate("document.documentElement.scrollWidth") == PHONE
        values = page.locator(".fact strong").all()
        assert [(value.inner_text(), value.evaluate(LINES)) for value in values] == [(each, 1) for each in ACCOUNTS]
