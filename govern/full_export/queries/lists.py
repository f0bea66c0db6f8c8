"""The lists that pages offer for a spreadsheet, and those that another cluster can import."""

from collections.abc import Iterator
from functools import partial
from typing import Any

from govern.full_export.rules.contents import Download, Part, Sheet
from govern.kernel.actor import Actor
from govern.kernel.messages import gettext as _
from govern.kernel.messages import pgettext
from govern.moving_in.signals import table_kinds
from govern.services.cluster.queries import today_here


def in_both_formats(folder: str, title: str, endpoint: str, stem: str = "", **values: Any) -> Iterator[Download]:
    yield Download(folder, title, endpoint, values, stem)
    yield Download(folder, title, endpoint, values | {"file": "xlsx"}, stem)


def list_page_lists() -> Iterator[Download]:
    yield from in_both_formats("lists", _("Members"), "members.export", "members")
    yield from in_both_formats("lists", _("Former members"), "members.export", "former-members", show="former")
    yield from in_both_formats("lists", _("Incoming members"), "members.export", "joining-members", show="joining")
    yield from in_both_formats("lists", _("People"), "people.export", "people")
    yield from in_both_formats("lists", _("Decisions"), "overview.decisions_file", "decisions")
    yield from in_both_formats("lists", pgettext("questions", "Votes"), "votes.export", "votes", view="all")
    yield from in_both_formats("lists", _("Tasks"), "tasks.export", "tasks", owner="all", show="all")
    for endpoint in ("dues.open_items", "dues.open_items_xlsx"):
        yield Download("lists", _("Outstanding instalments"), endpoint, {}, "open-items")


def list_importable(actor: Actor) -> Iterator[Part]:
    # The list of a given day has the former members too, whom debts and past offices may name.
    yield from in_both_formats("move-in", _("Members"), "members.export", "members", on=today_here(), people="y")
    for kind in table_kinds.all().values():
        if kind.may_import(actor):
            yield Sheet("move-in", kind.title, kind.key, kind.head, partial(kind.list_rows, actor))
