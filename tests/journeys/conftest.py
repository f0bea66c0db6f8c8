"""A real server with the seeded demo, and a real browser."""

import email
import email.policy
import os
import re
import shutil
import socket
from contextlib import ExitStack, contextmanager
from datetime import timedelta
from pathlib import Path

import pytest
from click.testing import CliRunner
from playwright.sync_api import sync_playwright
from sqlalchemy import select

from govern import config, database
from govern.app import create_app
from govern.cli.founding import init
from govern.cli.http_server import HttpServer, serving_in_thread
from govern.cli.work import run_round
from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import Actor, Capacity, Role
from govern.people.accounts.queries.people import list_representatives
from govern.people.interests.actions import confirm
from govern.people.interests.queries import is_due
from govern.people.members.models import Member
from govern.services.cluster.queries import today_here
from govern.voting.votes.actions.casting import cast_by_key
from govern.voting.votes.rules.lifecycle import Choice
from tests.support.factories import ZONE
from tests.support.ports import free_port

CHROMIUM = shutil.which("chromium-headless-shell") or shutil.which("chromium") or shutil.which("chromium-browser")
"""The headless shell is the same engine without a desktop browser around it, and takes less processor time."""
AXE = next((Path(__file__).parents[1] / "vendor").glob("axe-core-*/axe.min.js"))
LOAD_AXE = f"window.loadAxe = function () {{{AXE.read_text()}\n}}"
"""Given to a window once, it is compiled once; sent to each page, it took as long as the page."""
QUIET_ONCE_LEFT = "addEventListener('pagehide', () => { console.error = () => {}; });"
"""Chromium cuts the requests of a page that has gone, and htmx logs each as an error. Any poll may be one of them."""
UNWANTED = (
    # Those of Playwright, whose list this one replaces.
    "AvoidUnnecessaryBeforeUnloadCheckSync,DestroyProfileOnBrowserClose,HttpsUpgrades,HttpsFirstBalancedModeAutoEnable",
    "LensOverlay,MediaRouter,PaintHolding,ThirdPartyStoragePartitioning,AvoidCorsURLLoaderRestartOnRedirect,Translate",
    "OptimizationHints,NetworkTimeServiceQuerying,AimEnabled,PreconnectToSearch,AutofillServerCommunication",
    # The browser's own bars, which nobody sees, and a new frame for each page.
    "WebUIOmniboxPopup,WebUIOmniboxAimPopup,WebUIOmniboxFullPopup,InitialWebUI,WebUIReloadButton,PreloadTopChromeWebUI",
    "RenderDocument,SpareRendererForSitePerProcess",
)
ARGUMENTS = [
    f"--disable-features={','.join(UNWANTED)}",
    "--disable-software-rasterizer",
    "--headless=new",
    "--disable-gpu",
    "--disable-quic",
    "--no-first-run",
    "--disable-background-networking",
    "--disable-component-update",
    "--disable-sync",
]


DESKTOP = 1280
LOOKS = ["color-contrast", "target-size", "scrollable-region-focusable", "link-in-text-block"]
"""What depends on colours and sizes; axe spends most of its time on them."""
WCAG = ["wcag2a", "wcag2aa", "wcag21a", "wcag21aa", "wcag22aa"]
PARTS = """[...new Set([...document.querySelectorAll("body *")].map((element) => {
  const look = (node) => [node.localName, node.getAttribute("class"), node.ariaCurrent, node.disabled].join(".");
  return [element, element.parentElement, element.parentElement.parentElement].map(look).join(" in ");
}))]"""
"""Each kind of element, with the two it lies in."""
CLEAN = set()
"""What axe found nothing on: journeys come to the same pages again and again, and pages are made of the same parts."""
CUT_TABLES = """[...document.querySelectorAll(".tablewrap:not([role])")]
  .filter((wrap) => wrap.scrollWidth > wrap.clientWidth + 1).map((wrap) => wrap.querySelector("caption").innerText)"""
MEASURES = f"""({{
  wide: document.documentElement.scrollWidth - document.documentElement.clientWidth,
  dark: matchMedia("(prefers-color-scheme: dark)").matches,
  names: [...document.querySelectorAll("[id], [class]")].map((element) => element.id + element.className),
  cut: {CUT_TABLES},
  parts: {PARTS},
}})"""


class House:
    """The seeded demo behind a real server in this process, with a clock that can be put forward."""

    def __init__(self, folder, monkeypatch):
        self.ahead = timedelta()
        self.folder = folder
        real = clock.now
        monkeypatch.setattr(clock, "now", lambda: real() + self.ahead)
        port = free_port()
        self.address = f"http://127.0.0.1:{port}"
        env = {"GOVERN_INSTANCE": str(folder), "GOVERN_SECRET_KEY": "t" * 40, "GOVERN_ORIGIN": self.address}
        self.app = create_app(config.load(env, mode=config.DEMO))
        self.serving = ExitStack()
        server = HttpServer(self.app, socket.create_server(("127.0.0.1", port)))
        self.serving.enter_context(serving_in_thread(server, stop_seconds=60))

    def work(self):
        """One round of the worker."""
        assert run_round(self.app) == []

    def mails(self):
        """Texts of all mails that are due, however many rounds of work they take."""
        sent = -1
        while sent < (sent := len(list((self.folder / "mail").glob("*.eml")))):
            self.work()
        return [path.read_text() for path in sorted((self.folder / "mail").glob("*.eml"))]

    def cast(self, code, vote_id, choice):
        """A ballot of member ``code`` by its delegate, as its browser would send it."""
        with self.app.app_context():
            database.set_mode(database.WRITE)
            member = db.session.scalar(select(Member).where(Member.code == code))
            rows = list_representatives(member.id, today_here())
            user = next(person for appointment, person in rows if appointment.role is Role.DELEGATE)
            actor = Actor(
                user_id=user.id,
                name=user.name,
                capacity=Capacity.MEMBER,
                capacity_key=f"member:{member.id}",
                label=member.name,
                roles=frozenset({Role.DELEGATE}),
                member_id=member.id,
            )
            if is_due(actor):  # whoever has not for a year confirms its interests before it votes
                confirm(actor)
            cast_by_key(actor, vote_id, Choice(choice))
            db.session.commit()

    def stop(self):
        self.serving.close()
        with self.app.app_context():
            db.engine.dispose()


@pytest.fixture
def house(demo_file, tmp_path, monkeypatch):
    """The demo, served; every test has a copy of its own."""
    folder = tmp_path / "demo"
    shutil.copytree(demo_file.parent, folder)
    made = House(folder, monkeypatch)
    yield made
    made.stop()


@pytest.fixture
def founded(tmp_path, monkeypatch):
    """An empty cluster behind a real server, and the path of its first administrator's invitation."""
    folder = tmp_path / "new"
    for name, value in {"INSTANCE": str(folder), "SECRET_KEY": "t" * 40, "ORIGIN": "https://govern.example"}.items():
        monkeypatch.setenv(f"GOVERN_{name}", value)
    who = {
        "name": "Harbour Health Cluster",
        "zone": ZONE,
        "currency": "EUR",
        "admin-email": "ada@example.org",
    }
    answers = [text for name, value in {**who, "admin-name": "Ada Reis"}.items() for text in (f"--{name}", value)]
    result = CliRunner().invoke(init, answers)
    database.set_mode(database.WRITE)
    house = House(folder, monkeypatch)
    yield house, re.search(r"/invitations/\S+", result.output)[0]
    house.stop()


@pytest.fixture(scope="module")
def browser():
    """Not for the whole run: Playwright holds the thread's event loop, which later tests need to sign PDF files."""
    if CHROMIUM is None:
        reason = "Chromium is not installed (apt-get install chromium-headless-shell)"
        if os.environ.get("GOVERN_REQUIRE_ALL"):
            pytest.fail(reason)
        pytest.skip(reason)
    with chromium() as started:
        yield started


@contextmanager
def chromium():
    """A browser of this thread alone."""
    arguments = [*ARGUMENTS, *(["--no-sandbox"] if os.geteuid() == 0 else [])]
    with sync_playwright() as playwright:
        started = playwright.chromium.launch(executable_path=CHROMIUM, args=arguments)
        yield started
        started.close()


def mailed_link(house, address):
    """Where the newest link to sign in leads that was mailed to the address; None before it is sent."""
    mails = (text for text in reversed(house.mails()) if address in text)
    read = (email.message_from_string(text, policy=email.policy.default) for text in mails)
    links = (re.search(r"/sign-in/link/\S+", mail.get_body(("plain",)).get_content()) for mail in read)
    return next((found.group(0) for found in links if found), None)


class Visitor:
    """One person at one browser window: signs in, walks, and has every page checked."""

    def __init__(self, browser, address, *, width=1280, javascript=True, dark=False):
        self.address = address
        self.context = browser.new_context(
            viewport={"width": width, "height": 900 if width > 600 else 844},
            java_script_enabled=javascript,
            color_scheme="dark" if dark else "light",
            reduced_motion="reduce",
        )
        self.javascript = javascript
        if javascript:
            self.context.add_init_script(LOAD_AXE)
            self.context.add_init_script(QUIET_ONCE_LEFT)
        self.page = self.context.new_page()
        self.noise = []
        self.page.on("console", lambda message: self.noise.append(message.text) if message.type != "info" else None)
        self.page.on("pageerror", lambda error: self.noise.append(str(error)))
        self.page.on("response", self._note_failed_swap)
        self.page.set_default_timeout(60_000)

    def _note_failed_swap(self, response):
        """A failed request of htmx leaves the page as it was, so a journey could go on without noticing."""
        has_failed = response.status >= 400 and response.status != 422
        if has_failed and "hx-request" in response.request.headers:
            self.noise.append(f"htmx got {response.status} from {response.url}")

    def goto(self, path):
        self.page.goto(self.address + path)
        self.check()
        return self.page

    def _open_sign_in(self):
        self.page.goto(self.address + "/sign-in")
        # Putting the clock forward ends sessions. If the page left behind polled since then, it was rightly refused.
        self.noise = [text for text in self.noise if not text.startswith("htmx got 401 ")]

    def sign_in(self, name):
        """With the demo's one-press sign-in."""
        self._open_sign_in()
        self.page.locator("#demo summary").click()
        self.page.locator("#demo details").get_by_role("button", name=name).first.click()
        self.page.wait_for_load_state()
        self.check()
        return self

    def follow_mailed_link(self, house, address):
        """Without a password: ask for a link, open the mail, press the button."""
        self._open_sign_in()
        self.check()
        self.page.get_by_label("Email").fill(address)
        self.press("Email me a link")
        # What else the clock brought is sent first.
        self.goto(next(filter(None, (mailed_link(house, address) for _round in range(9)))))
        self.press("Sign in")

    def press(self, name, *, role="button", exact=False):
        """Press a button or link, if need be in the page's menu, then check the page it leads to."""
        self.find(name, role=role, exact=exact).click()
        self.page.wait_for_load_state()
        self.check()

    def find(self, name, *, role="link", exact=False):
        """A button or link. Where it is not in sight but in a menu, that is opened."""
        found = self.page.get_by_role(role, name=name, exact=exact)
        in_menu = self.page.get_by_role(role, name=name, exact=exact, include_hidden=True)
        menu = self.page.locator(".menu:not([open])").filter(has=in_menu)
        if menu.count() and not self.page.get_by_role(role, name=name, exact=True).count():
            menu.first.locator("summary").click()
            return menu.page.locator(".menu[open]").get_by_role(role, name=name, exact=exact).first
        return found.first

    def check(self):
        """No console message, no axe violation, no sideways scrolling; on a desktop no table wider than its room."""
        noise = [text for text in self.noise if "status of 4" not in text]
        assert not noise, f"{self.page.url}: {noise}"
        self.noise.clear()
        if not self.javascript:
            return
        seen, width = self.page.evaluate(MEASURES), self.page.viewport_size["width"]
        assert seen["wide"] <= 1, f"{self.page.url} scrolls sideways by {seen['wide']} px"
        assert width < DESKTOP or not seen["cut"], f"{self.page.url}: tables wider than their room: {seen['cut']}"
        meaning = (re.sub(r"\d+", "", self.page.url), frozenset(seen["names"]))
        looks = {(width, seen["dark"], part) for part in seen["parts"]}
        if meaning not in CLEAN:
            self._ask_axe({"runOnly": WCAG, "rules": {name: {"enabled": not looks <= CLEAN} for name in LOOKS}})
        elif not looks <= CLEAN:
            self._ask_axe({"runOnly": LOOKS})
        CLEAN.update({meaning}, looks)

    def _ask_axe(self, options):
        found = axe(self.page, options)
        assert not found, f"{self.page.url}: {found}"

    def check_on_a_phone(self):
        """Check the page once more, on a small screen in the dark theme."""
        wide = self.page.viewport_size
        self.page.set_viewport_size({"width": 390, "height": 844})
        self.page.emulate_media(color_scheme="dark")
        try:
            self.check()
        finally:
            self.page.set_viewport_size(wide)
            self.page.emulate_media(color_scheme="light")

    def close(self):
        self.context.close()


def axe(page, options):
    """axe-core's violations as short texts; it comes by the browser's debugger, so the page's CSP stays strict."""
    found = page.evaluate(
        """async (options) => {
          if (!window.axe) window.loadAxe();
          const {violations} = await axe.run(document, {resultTypes: ["violations"], preload: false, ...options});
          return violations.map((each) => [each.id, each.nodes.slice(0, 3).map((node) => node.target)]);
        }""",
        options,
    )
    return [tuple(each) for each in found]


@pytest.fixture
def visitor(browser, house):
    """Makes visitors; closes their windows afterwards."""
    made = []

    def make(**options):
        made.append(Visitor(browser, house.address, **options))
        return made[-1]

    yield make
    for one in made:
        one.close()
