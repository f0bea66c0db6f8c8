"""The floor acts from a phone, and the room reads the wall."""

import re
from datetime import time, timedelta

from govern.kernel import clock
from tests.journeys import assembly

ZONE = "Europe/Lisbon"
SHEET = """(() => {
  const sheet = document.getElementById("sheet");
  const onScreen = (box) => box.left >= 0 && box.right <= innerWidth && box.bottom <= innerHeight;
  const seen = (node) => [...node.getClientRects()].some(onScreen);
  return {
    scrolls: document.documentElement.scrollHeight > innerHeight,
    size: parseFloat(getComputedStyle(sheet).fontSize),
    shown: [...sheet.querySelectorAll("p, li")].filter(seen).map((node) => node.innerText),
  };
})()"""


def test_nominating_asking_for_secrecy_and_reading_the_wall(house, visitor):
    day = clock.today(ZONE) + timedelta(days=22)
    starts_at = clock.at_local(day, time(10), ZONE)
    articles = [f"Article {number}. " + "Every member keeps its word. " * 8 for number in range(1, 21)]
    meeting = assembly.call_open_election(house, starts_at, statutes="\n\n".join(articles))
    house.ahead += starts_at - clock.now()
    petra = visitor().sign_in("Petra Lund")
    petra.goto(f"/meetings/{meeting}/minutes/edit")
    with petra.page.expect_response(re.compile("/attendance$")):
        petra.page.get_by_role("button", name="Here", exact=True).click()

    miguel = visitor(width=390).sign_in("Miguel Sarmento")
    phone = miguel.goto(f"/meetings/{meeting}")
    phone.get_by_role("link", name="Nominate, respond").click()
    phone.get_by_role("button", name="Miguel Sarmento: Accept").click()
    phone.get_by_text("Saved.", exact=True).first.wait_for()
    phone.get_by_text("Nominate somebody").click()
    phone.get_by_label("Name, if the person").fill("Zoe Outside")
    miguel.check()
    phone.get_by_role("button", name="Nominate", exact=True).click()
    phone.get_by_text("Zoe Outside").wait_for()
    phone.get_by_role("button", name="Ask for a secret ballot").click()
    phone.get_by_role("button", name="Withdraw the request").wait_for()
    assert phone.url.endswith(f"/meetings/{meeting}")

    petra.page.get_by_role("link", name="Put to the vote").first.click()
    petra.page.get_by_role("button", name="Zoe Outside: Accept").click()
    petra.page.get_by_text("Saved.", exact=True).first.wait_for()
    petra.page.get_by_role("button", name="Make it a secret ballot").click()
    petra.page.get_by_role("button", name="Switch back to an open ballot").wait_for()
    petra.page.get_by_role("button", name="On paper").click()
    petra.page.get_by_text(re.compile(r"^Hand out \d+ ballot papers")).wait_for()

    irene = visitor().sign_in("Dr. Irene Sol")
    irene.page.set_viewport_size({"width": 1366, "height": 768})
    wall = irene.goto(f"/meetings/{meeting}/projector")
    sheet = wall.evaluate(SHEET)
    assert {"Mark one option.", "Zoe Outside", *assembly.DELEGATES.values()} <= set(sheet["shown"])
    assert (sheet["scrolls"], wall.locator("#pages").get_attribute("hidden")) == (False, "")

    petra.press("Next item")
    wall.locator("#pages:not([hidden])").wait_for()
    read = []
    for _page in range(int(wall.locator("#pages b").inner_text().split(" / ")[1])):
        sheet = wall.evaluate(SHEET)
        assert sheet["size"] >= 18
        assert not sheet["scrolls"]
        assert 0 < len(sheet["shown"]) < len(articles)
        read += sheet["shown"]
        wall.keyboard.press("ArrowRight")
    assert list(dict.fromkeys(read)) == [article.strip() for article in articles]
