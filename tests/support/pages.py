"""Read a page by its ids, links and figures, which outlast a rewording. A page is a response or its text."""

import re
from functools import cache
from pathlib import Path
from urllib.parse import urlsplit

import lxml.html
from flask import current_app

TEMPLATES = Path(__file__).parents[2] / "govern" / "templates"


def _tree(page, within=None):
    tree = lxml.html.fromstring(page if isinstance(page, str) else page.text)
    return tree.get_element_by_id(within) if within else tree


def _text(*elements):
    return " ".join(" ".join(element.text_content() for element in elements).split())


@cache
def _known_ids():
    sources = "".join(file.read_text() for file in TEMPLATES.rglob("*.html"))
    return set(re.findall(r'\bid="([a-z]+(?:-[a-z]+)*)', sources))


def has(page, element):
    """Whether the page has this id. One that no template gives is an error: it would be absent for ever."""
    assert re.sub(r"-\d+$", "", element) in _known_ids(), f"no template has the id {element}"
    return bool(_tree(page).xpath("//*[@id=$name]", name=element))


def leads_to(page, address, within=None):
    """Whether a link, a form or a button leads to this address. One without a route is an error."""
    routes, path = current_app.url_map.bind(""), urlsplit(address).path
    assert routes.test(path, "GET") or routes.test(path, "POST"), f"no route has the address {path}"
    return address in _tree(page, within).xpath(".//@href | .//@action | .//@formaction")


def text_in(page, element):
    return _text(_tree(page, element))


def figures(text):
    """The numbers of a text as they are written: "1,900.05", "15:05"."""
    return re.findall(r"(?<![\w-])\d+(?:[.,:/-]\d+)*", text)


def figures_in(page, element):
    return figures(text_in(page, element))


def refusal(answer):
    """The errors that a refused form lists."""
    assert answer.status_code == 422
    return _text(*_tree(answer, "error-summary").iter("li"))


def wrong_fields(answer):
    """The ids of the fields that a refused form points to."""
    assert answer.status_code == 422
    return [link.removeprefix("#") for link in _tree(answer, "error-summary").xpath(".//@href")]


def flashed(page, kind="ok"):
    """What earlier actions left to say; ``kind``: ok, info, warn, bad."""
    return _text(*_tree(page).xpath("//*[@role='status'][@class=$kind]/p", kind=f"note {kind}"))


def notices(page, kind, within=None):
    """The standing remarks of this kind."""
    return _text(*_tree(page, within).xpath(".//*[not(@role)][@class=$kind]", kind=f"note {kind}"))


def tags(page, within):
    """The kinds of the states shown: ok, warn, bad, info, mute."""
    return [tag.get("class").split()[1] for tag in _tree(page, within).find_class("tag")]


def is_empty(page, within="main"):
    """Whether it shows the sign for a list without rows."""
    return bool(_tree(page, within).find_class("empty"))


def to_do(home):
    """Address -> headline of what waits on Home."""
    return {link.get("href"): _text(link) for link in _tree(home).xpath("//*[@id='needs']//a[@class='t']")}


def hidden(page, name):
    """A hidden field as the page sends it."""
    return {name: _tree(page).xpath("//input[@type='hidden'][@name=$name]/@value", name=name)[0]}
