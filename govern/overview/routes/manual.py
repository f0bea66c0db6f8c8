"""Help for whoever asks, the manual for those who run the cluster, and what must be readable before signing in."""

import re
from functools import lru_cache
from pathlib import Path

from flask import Response
from flask_babel import gettext as _
from markdown_it import MarkdownIt
from markupsafe import Markup

from govern.kernel.actor import Actor, Role
from govern.kernel.errors import NotFoundError
from govern.kernel.texts import fold
from govern.overview.routes import bp
from govern.web.access import find_actor, public
from govern.web.pages import page

WHY = "Anybody may read the help, the privacy notice and the accessibility statement"
DOCS = Path(__file__).parents[2] / "docs"
"""The pages of the documentation, which are part of the program."""
MONEY = ("bill-and-collect", "bank-statements", "remind", "keep-the-books", "plan-a-budget", "spend-a-budget")
MEETINGS = ("call-a-meeting", "hold-a-meeting", "decide-in-a-meeting", "end-the-minutes", "tasks-and-goals")
TASKS = {
    Role.TREASURER: MONEY,
    Role.AUDITOR: MONEY,
    Role.CHAIR: MEETINGS,
    Role.LIAISON: ("work-with-ministries",),
    Role.DELEGATE: ("discuss-a-motion", "commit-to-a-standard", "handle-a-complaint"),
}
"""Pages of the manual for each role; the secretariat has them all."""


@bp.get("/help", endpoint="help")
@public(WHY)
def help_page() -> Response:
    me = find_actor()
    return page("overview/help.html", me=me, manual=[(name, _(_titles()[name])) for name in _names(me)])


@bp.get("/help/manual/<path:name>")
@public(WHY)
def manual(name: str) -> Response:
    if name not in _pages():
        raise NotFoundError
    title, text = _read(name)
    return page("overview/manual.html", heading=title, text=text)


@bp.get("/accessibility")
@public(WHY)
def accessibility() -> Response:
    return page("overview/accessibility.html")


@bp.get("/privacy")
@public(WHY)
def privacy() -> Response:
    """What is kept about persons and why."""
    return page("overview/privacy.html")


def _names(me: Actor | None) -> list[str]:
    if me is None:
        return []
    if me.is_staff:
        return sorted(_titles(), key=lambda name: fold(_(_titles()[name])))
    return [f"how-to/{name}.md" for role, names in TASKS.items() if me.has(role) for name in names]


@lru_cache(maxsize=1)
def _pages() -> frozenset[str]:
    return frozenset(str(path.relative_to(DOCS)) for path in DOCS.rglob("*.md"))


@lru_cache(maxsize=1)
def _titles() -> dict[str, str]:
    """Name and English title of each page that says how to do something."""
    return {name: _read(name)[0] for name in _pages() if name.startswith("how-to/")}


@lru_cache(maxsize=64)
def _read(name: str) -> tuple[str, Markup]:
    """Title and text; pictures are left out."""
    title, _line, text = (DOCS / name).read_text(encoding="utf-8").partition("\n")
    reader = MarkdownIt("commonmark", {"html": False}).enable("table").disable("image")
    shown = reader.render(re.sub(r"!\[[^]]*\]\([^)]*\)", "", text))
    return title.removeprefix("# "), Markup(shown)  # noqa: S704 - the documentation is part of the program
