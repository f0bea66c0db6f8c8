"""A certified provider of OpenID Connect, which others wrote, signs somebody in."""

import re

import pytest

from govern import database
from govern.extensions import db
from govern.kernel.actor import SYSTEM
from govern.people.providers.actions import save_provider
from govern.people.providers.handlers import check_provider
from govern.people.providers.models import Provider
from tests.support import peers


@pytest.fixture
def issuers(house):
    """Two providers that know the same client and sign with the same key: only the issuer tells them apart."""
    back = f"{house.address}/sign-in/return/localhost"
    with peers.provider(back) as first, peers.provider(back) as second:
        with house.app.test_request_context():
            database.set_mode(database.WRITE)
            for name, issuer in (("Hospital", first), ("Hotel", second)):
                given = Provider(name=name, issuer=issuer, client_id="govern", client_secret="secret of the test")
                check_provider(given)
                save_provider(SYSTEM, given)
                db.session.commit()
        yield first, second


def at_provider(page, link):
    """Follow the link and sign in there; returns the address of the answer."""
    page.context.clear_cookies(domain="localhost")
    link.click()
    page.locator("[name=login]").fill("miguel")
    page.locator("[name=password]").fill("any")
    page.get_by_role("button", name="Sign-in").click()
    page.get_by_role("button", name="Continue").click()
    page.wait_for_url("**/sign-in/return/**")
    return page.url


@pytest.mark.peers
def test_a_provider_signs_in_who_connected_and_no_old_or_foreign_answer_does(house, visitor, issuers):
    person = visitor().sign_in(re.compile("secretariat"))
    page = person.page
    # The pages of the provider ask for a font from elsewhere.
    page.route(re.compile("^https://"), lambda route: route.fulfill(content_type="text/css", body=""))

    def finish():
        """Whether the button signs in."""
        person.noise.clear()  # of the provider's pages
        person.press("Continue")
        return not page.url.endswith("/sign-in")

    def ask(name):
        page.goto(f"{house.address}/sign-in?next=/account")
        return at_provider(page, page.get_by_role("link", name=f"Sign in with {name}"))

    person.goto("/account")
    at_provider(page, page.locator("#provider-1 a"))
    assert finish()
    assert page.locator("#provider-1 form").get_attribute("action") == "/account/providers/1/disconnect"
    person.press("Sign out", exact=True)

    answer, cookies = ask("Hospital"), page.context.cookies(house.address)
    assert finish()
    assert page.url.endswith("/account")
    person.press("Sign out", exact=True)

    page.context.add_cookies(cookies)  # the same answer again, even with the cookie of that moment
    page.goto(answer)
    assert not finish()
    ask("Hotel")  # the same subject of another issuer
    assert not finish()
    first, second = (issuer.rpartition(":")[2] for issuer in issuers)
    page.goto(ask("Hospital").replace(f"localhost%3A{first}", f"localhost%3A{second}"))
    assert not finish()
