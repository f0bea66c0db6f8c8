"""The tabs of the pages about standards."""

from collections.abc import Sequence

from flask import url_for
from flask_babel import gettext as _

from govern.standards.queries.checkers import may_see_checks
from govern.standards.queries.editions import AdoptedEdition
from govern.standards.rules.access import may_compare_members
from govern.tasks.rules import answers_for
from govern.web.access import actor


def list_tabs(in_force: Sequence[AdoptedEdition]) -> list[dict[str, str]]:
    """Return the pages about commitments that the reader may open. They are empty until a standard is in force."""
    if not in_force:
        return []
    tabs = []
    own = answers_for(actor()).member_id
    if own is not None:
        tabs.append({"label": _("Our commitments"), "href": url_for("standards.commitments", member_id=own)})
    if may_compare_members(actor()):
        tabs.append({"label": _("Compliance"), "href": url_for("standards.matrix")})
    if may_see_checks(actor()):
        tabs.append({"label": _("Evidence"), "href": url_for("standards.checks")})
    needs_partners = any(clause.partner for adopted in in_force for clause in adopted.clauses)
    if needs_partners and may_compare_members(actor()):
        tabs.append({"label": _("Agreements"), "href": url_for("standards.network")})
    return tabs
