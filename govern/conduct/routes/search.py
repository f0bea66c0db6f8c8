"""Finding a case by its number in the search."""

import re

from flask import url_for
from flask_babel import gettext as _

from govern.conduct.queries.cases import list_numbered
from govern.kernel.actor import Actor
from govern.overview.routes.search import group_of
from govern.overview.rules.hits import Hit, HitGroup, Search

NUMBER = re.compile(r"C-[0-9]{4}-[0-9]+")


def find_cases(reader: Actor, asked: Search) -> HitGroup:
    """Find complaints by their number alone, so that nothing that was said in one can be searched for."""
    numbers = NUMBER.findall(asked.words.upper())
    found = list_numbered(reader, numbers) if numbers else ()
    hits = [Hit(each.number, url_for("conduct.show", case_id=each.id), each.member.name, "lock") for each in found]
    return group_of(asked, "case", _("Complaints"), hits)
