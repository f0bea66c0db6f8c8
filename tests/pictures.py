"""Pictures of every page, as every role that may open it, on a desktop and on a phone: pictures/index.html shows them.

``.venv/bin/python -m tests.pictures`` takes all of them; words narrow it to the names that hold each of them, such as
``delegate votes`` or ``tasks.show``. ``--manual`` renews the pictures in docs/pictures instead.
"""

import os
import shutil
import sys
import tempfile
import time
from collections import defaultdict
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager
from io import BytesIO
from itertools import groupby
from operator import itemgetter
from pathlib import Path

import pytest
from PIL import Image

from govern.cli.migrating import migrate_database
from govern.demo.seed import seed_demo
from tests.arch.access_table._objects import make_objects
from tests.journeys.conftest import DESKTOP, House, Visitor, chromium
from tests.support.browsing import BUTTONS, addresses, is_page
from tests.support.long_story.seed import seed_long_story

FOLDER = Path(__file__).resolve().parents[1] / "pictures"
MANUAL = FOLDER.with_name("docs") / "pictures"
# By role: the how-to page that a picture is for, and the address that it shows.
HOW_TO = {
    "liaison": {"be-a-liaison": "/reviews/8"},
    "secretariat": {
        "move-in": "/move-in/",
        "import-members": "/members/",
        "bill-and-collect": "/dues/",
        "bank-statements": "/bank/queue",
        "spend-a-budget": "/budgets/",
        "call-a-meeting": "/meetings/3",
        "end-the-minutes": "/meetings/1/minutes",
        "keep-the-register": "/decisions",
        "tasks-and-goals": "/tasks/",
        "keep-a-standard": "/standards/",
        "commit-to-a-standard": "/standards/matrix",
        "handle-a-complaint": "/cases/1",
        "count-patients": "/patients/",
        "back-up": "/settings/system",
    },
}
WIDTHS = (DESKTOP, 390)
# What stays on the screen while the page moves would cover the middle of a long picture.
LET_GO = """document.querySelectorAll(".top, .tabbar").forEach((bar) => { bar.style.position = "static" })"""
HEAD = """<!doctype html><html lang="en"><meta charset="utf-8"><title>Pages of Govern</title><style>
body { font: 1rem system-ui; margin: 2rem } div { display: flex; gap: 1rem; overflow-x: auto; align-items: start }
figure { margin: 0 } img { border: 1px solid; height: 30rem }
</style>
"""


class Onlooker(Visitor):
    """Somebody who only takes pictures."""

    def check(self, rules=None):
        pass


def take(address, wanted):
    """Take pictures of the pages ``wanted``: (role, name, path), one role after the other."""
    with chromium() as browser:
        for role, pages in groupby(wanted, key=itemgetter(0)):
            who = Onlooker(browser, address)
            if role in BUTTONS:
                who.sign_in(BUTTONS[role])
            for _, name, path in pages:
                if is_page(who, path):
                    who.page.evaluate(LET_GO)
                    for width in WIDTHS:
                        who.page.set_viewport_size({"width": width, "height": 844})
                        who.page.screenshot(path=FOLDER / role / f"{name}-{width}.png", full_page=True)
            who.close()


def renew_manual(address):
    """What a delegate sees first, the ballot that waits there, and a page for each main job."""
    with chromium() as browser:
        who = Onlooker(browser, address).sign_in(BUTTONS["delegate"])
        who.page.set_viewport_size({"width": DESKTOP, "height": 840})
        save_for_manual(who, "home")
        who.page.locator("#open-votes a").first.click()
        who.page.wait_for_load_state()
        who.page.set_viewport_size({"width": 390, "height": 1250})
        save_for_manual(who, "ballot")
        who.close()
        for role, paths in HOW_TO.items():
            who = Onlooker(browser, address).sign_in(BUTTONS[role])
            who.page.set_viewport_size({"width": DESKTOP, "height": 720})
            for name, path in paths.items():
                assert who.page.goto(address + path).ok, path
                save_for_manual(who, name)
            who.close()


def save_for_manual(who, name):
    """With a palette: every renewal stays in the repository's history."""
    who.page.mouse.move(0, 0)  # the row under the pointer would look selected
    with Image.open(BytesIO(who.page.screenshot())) as picture:
        picture.convert("RGB").quantize(256, Image.Quantize.MAXCOVERAGE).save(MANUAL / f"{name}.png", optimize=True)


def show():
    """Write the page that shows each page as its roles see it, side by side."""
    pages = defaultdict(list)
    for picture in sorted(FOLDER.glob("*/*.png")):
        pages[picture.stem.rpartition("-")[0]].append(picture.relative_to(FOLDER))
    text = HEAD
    for name, pictures in sorted(pages.items()):
        shown = (
            f'<figure>{one.parent}<br><a href="{one}"><img loading="lazy" alt="" src="{one}"></a></figure>'
            for one in pictures
        )
        text += f"<h2>{name}</h2><div>{''.join(shown)}</div>\n"
    (FOLDER / "index.html").write_text(text)


@contextmanager
def served_demo(seed):
    with tempfile.TemporaryDirectory() as folder, pytest.MonkeyPatch.context() as patch:
        house = House(Path(folder), patch)
        migrate_database(house.app)
        with house.app.app_context():
            seed()
        yield house
        house.stop()


def main(words):
    if words == ["--manual"]:
        with served_demo(seed_demo) as house:
            house.mails()
            renew_manual(house.address)
        return
    started, many = time.monotonic(), os.process_cpu_count()
    shutil.rmtree(FOLDER, ignore_errors=True)
    with served_demo(seed_long_story) as house:
        with house.app.app_context():
            found = [(role, name, path) for name, path, roles in addresses(house, make_objects()) for role in roles]
        wanted = sorted(each for each in found if all(word in f"{each[0]}/{each[1]}" for word in words))
        parts = [wanted[len(wanted) * n // many : len(wanted) * (n + 1) // many] for n in range(many)]
        with ThreadPoolExecutor(many) as threads:
            list(threads.map(lambda part: take(house.address, part), parts))
    show()
    taken = len(list(FOLDER.glob("*/*.png")))
    print(f"{taken} pictures in {time.monotonic() - started:.0f} s: {FOLDER / 'index.html'}")  # noqa: T201 - a command


if __name__ == "__main__":
    main(sys.argv[1:])
