"""A budget from its first draft to an order, in real browsers: treasurer, secretariat, members, the ministry."""

import re
from datetime import timedelta

from tests.support.browsing import IN_GOOD_STANDING, said


def share(olga, own, tourism):
    """Line L2 with these two shares, to be put to the vote."""
    row = olga.page.get_by_role("row").filter(has=olga.page.locator("input[value='L2']"))
    for payer, amount in (("Own share", own), ("Department of Tourism", tourism)):
        row.get_by_label(payer).fill(amount)
        with olga.page.expect_response(re.compile("/draft/sums$")):  # the sums follow what is typed
            olga.page.keyboard.press("Tab")
    olga.press("Save", exact=True)


def draft(olga):
    """A draft that breaks what the funds allow is refused with its figures, and keeps what was typed."""
    olga.press("Budget", role="link")
    olga.press(re.compile("^Draft the budget"), role="link")
    olga.page.get_by_label("Put it to the vote").select_option(label="Budget and co-funded lines (General assembly)")
    share(olga, "15,000", "45,000")
    assert "75 %" in said(olga)
    assert "52.13 %" in said(olga)
    share(olga, "18,000", "18,000")


def order(olga, year):
    """EUR 9,000 of line L2 for posters."""
    page = olga.goto(f"/budgets/lines/{year}-L2")
    page.get_by_label("What").fill("Posters at two airports")
    page.get_by_label("Supplier").fill("Coast Print")
    page.get_by_label("Amount").fill("9,000")
    olga.press("Record the order")


def test_from_a_refused_draft_to_an_order(house, visitor):
    olga = visitor().sign_in("Olga Brandão")
    draft(olga)
    year = re.search(r"/budgets/(\d{4})", olga.page.url).group(1)

    petra = visitor().sign_in("Petra Lund")
    petra.goto("/votes/")
    petra.press("Coming", role="link")
    petra.press(f"Budget {year}", role="link")
    vote = re.search(r"/votes/(\d+)", petra.page.url).group(1)
    assert "% public money" in said(petra)
    petra.press("Open the vote", role="link")
    petra.press("Check before opening")
    petra.press("Open the vote now")
    for code in IN_GOOD_STANDING:
        house.cast(code, int(vote), "yes")
    house.ahead = timedelta(days=15)
    house.work()

    olga.sign_in("Olga Brandão")
    order(olga, year)
    assert "review" in olga.page.locator(".errsum").inner_text()

    helena = visitor(width=390).sign_in("Helena Voss")
    helena.press(re.compile("Review: International campaign"), role="link")
    helena.press("No objection")
    order(olga, year)
    assert "Coast Print" in said(olga)
    assert "27,000.00" in said(olga)
