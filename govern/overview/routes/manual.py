"""Help for whoever asks, the manual for those who run the cluster, and what must be readable before signing in."""

import re
from functools import lru_cache
from itertools import pairwise
from pathlib import Path

from flask import Response
from flask_babel import gettext as _
from markdown_it import MarkdownIt
from markupsafe import Markup

from govern.database.alphabet import sort_key
from govern.kernel.actor import Actor, Role
from govern.kernel.errors import NotFoundError
from govern.overview.routes.blueprint import bp
from govern.web.access import any_role, find_actor, public, reader
from govern.web.pages import page

WHY = "Anybody may read the help, the privacy notice and the accessibility statement"
DOCS = Path(__file__).parents[2] / "docs"
"""The pages of the documentation, which are part of the program."""
MONEY = (
    "bill-and-collect",
    "correct-a-bill",
    "bank-statements",
    "book-and-correct",
    "remind",
    "keep-the-books",
    "compare-books-and-bank",
    "plan-a-budget",
    "spend-a-budget",
)
MEETINGS = (
    "call-a-meeting",
    "hold-a-meeting",
    "decide-in-a-meeting",
    "write-up-a-meeting",
    "end-the-minutes",
    "tasks-and-goals",
)
TASKS = {
    Role.TREASURER: MONEY,
    Role.AUDITOR: MONEY,
    Role.CHAIR: MEETINGS,
    Role.LIAISON: ("be-a-liaison", "work-with-ministries"),
    Role.DELEGATE: (
        "be-a-delegate",
        "discuss-a-motion",
        "commit-to-a-standard",
        "set-up-aftercare",
        "handle-a-complaint",
    ),
}
"""Pages of the manual for each role; the secretariat has them all."""


@bp.get("/help", endpoint="help")
@public(WHY)
def help_page() -> Response:
    roles = reader().each_role if find_actor() else ()
    names = dict.fromkeys(name for role in roles for name in _guides_for(role))
    guides = [(name, _translated_title(name)) for name in names]
    return page("overview/help.html", roles=roles, any_role=any_role, manual=guides)


@bp.get("/help/manual/<path:name>")
@public(WHY)
def manual(name: str) -> Response:
    # Only a name from the list is opened, so an address cannot reach any other file.
    if name not in _pages():
        raise NotFoundError
    title, text = _read(name)
    return page("overview/manual.html", heading=title, text=text)


def _guides_for(actor: Actor) -> list[str]:
    """Return the names of the manual's pages that concern the work in this role."""
    if actor.is_staff:
        return sorted(_titles(), key=lambda name: sort_key(_translated_title(name)))
    guides = []
    for role, names in TASKS.items():
        if actor.has(role):
            guides += [f"how-to/{name}.md" for name in names]
    return guides


def _translated_title(name: str) -> str:
    return str(_(_titles()[name]))


@bp.get("/accessibility")
@public(WHY)
def accessibility() -> Response:
    return page("overview/accessibility.html")


@bp.get("/privacy")
@public(WHY)
def privacy() -> Response:
    """What is kept about persons and why."""
    return page("overview/privacy.html")


@lru_cache(maxsize=1)
def _pages() -> frozenset[str]:
    return frozenset(str(path.relative_to(DOCS)) for path in DOCS.rglob("*.md"))


@lru_cache(maxsize=1)
def _titles() -> dict[str, str]:
    """Return the English title of each how-to page, by its name."""
    titles = {}
    for name in _pages():
        if name.startswith("how-to/"):
            titles[name], _text = _read(name)
    return titles


@lru_cache(maxsize=64)
def _read(name: str) -> tuple[str, Markup]:
    """Return the title of a page of the manual, and its text as HTML without the pictures."""
    heading, _newline, text = (DOCS / name).read_text(encoding="utf-8").partition("\n")
    without_pictures = re.sub(r"!\[[^\[\]]*\]\([^()]*\)", "", text)
    markdown = MarkdownIt("commonmark", {"html": False}).enable("table").disable("image")
    tokens = markdown.parse(without_pictures)
    for token, content in pairwise(tokens):
        if token.type == "heading_open":
            token.attrSet("id", anchor_of(content.content))
    html = markdown.renderer.render(tokens, markdown.options, {})
    return heading.removeprefix("# "), Markup(html)  # noqa: S704 - the documentation is part of the program


def anchor_of(heading: str) -> str:
    """Return the name by which other pages link to a heading, as on GitHub."""
    return re.sub(r"[^\w -]", "", heading.lower()).replace(" ", "-")
