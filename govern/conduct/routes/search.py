"""Cases for the search: by their number alone, and for those who take part."""

import re

from flask import url_for
from flask_babel import gettext as _

from govern.conduct.queries.cases import list_numbered
from govern.kernel.actor import Actor
from govern.overview.queries.search import Search
from govern.overview.routes.search import Group, Hit, group_of

NUMBER = re.compile(r"C-[0-9]{4}-[0-9]+")


def find_cases(reader: Actor, asked: Search) -> Group:
    found = list_numbered(reader, numbers) if (numbers := NUMBER.findall(asked.words.upper())) else ()
    hits = [Hit(each.number, url_for("conduct.show", case_id=each.id), each.member.name, "lock") for each in found]
    return group_of(asked, "case", _("Complaints"), hits)
