"""In which role a page opens for somebody who has several. Only reading chooses; a POST keeps the role of its form.

The role that the address names comes first. Next come the roles that have a part in the page (``govern.page_roles``),
then any other that may open it. If another role has a part too, the page asks "For whom?".
"""

from collections.abc import Callable, Sequence
from dataclasses import dataclass, replace
from typing import Any

from flask import current_app, g, request
from flask_login import current_user

from govern.kernel.actor import Actor, Capacity, under
from govern.kernel.errors import NotAllowedError, NotFoundError
from govern.web import acting
from govern.web.navigation import Frame, HasPart


@dataclass(frozen=True, slots=True)
class RoleChoice:
    """One answer to "For whom?": a link to the same page in that role."""

    label: str
    href: str
    current: bool


def open_in_best_role(show: Callable[[], Any], allowed: Sequence[Actor], objects: Sequence[Any]) -> Any:
    """Return what ``show`` answers in the most fitting of the ``allowed`` roles that it does not refuse."""
    frame: Frame = current_app.extensions["govern_frame"]
    of_blueprint = frame.page_roles.get(request.blueprint or "", ())
    tests = frame.page_roles.get(request.endpoint or "", of_blueprint)
    with_part = _list_roles_with_part(allowed, tests, objects[0] if objects else None)
    # Even where it has no part, a member or a seat is told more than a department or an observer.
    insiders = [role for role in allowed if tests and role.capacity in {Capacity.MEMBER, Capacity.SEAT}]
    unasked_order = list(dict.fromkeys([*with_part, *insiders, *allowed]))
    named = [role for role in allowed if role.capacity_key == acting.requested_role()]
    if named and named[0] != unasked_order[0]:
        # Otherwise the parts that this page fetches later would come in another role.
        acting.name_in_links(named[0].capacity_key)
    g.roles_with_part = with_part

    refusals = []
    for role in dict.fromkeys([*named, *unasked_order]):
        _take(role)
        try:
            return show()
        except (NotAllowedError, NotFoundError) as refusal:
            # Some views refuse by what they find. A GET has written nothing, so the next role can try.
            refusals.append(refusal)
    _take(current_user.roles[0])
    raise refusals[0]


def _list_roles_with_part(allowed: Sequence[Actor], tests: Sequence[HasPart], subject: Any) -> list[Actor]:
    """Return the roles that can do or see something of their own on this page, the most fitting first."""
    found: list[Actor] = []
    for has_part in tests:
        found += [role for role in allowed if role not in found and has_part(role, subject)]
    main_role: Actor = current_user.roles[0]
    # The main role stands as long as it has a part, except that a chair who is a delegate must not miss a ballot.
    if main_role.capacity is not Capacity.SEAT:
        found.sort(key=lambda role: role != main_role)
    return found


def _take(role: Actor) -> None:
    if role == current_user.actor:
        return
    if request.url_rule is not None and "POST" in (request.url_rule.methods or ()):
        # A form must show all that is stored, or saving it would erase the rest.
        role = replace(role, heeds_conflicts=False)
    current_user.actor = role
    acting.name_in_forms(role.capacity_key)


def cover_all_roles() -> None:
    """Note that this page shows what all roles see, so it asks nothing and its links choose their roles afresh."""
    g.roles_with_part = []
    asked_for: Actor = current_user.roles[0]
    # A tab that was opened for one of two members stays with that member.
    if asked_for.member_id is None or len(asked_for.members) == 1:
        if "posting_as" not in g and acting.role_for_links():
            acting.name_in_forms(acting.role_for_links())
        acting.stop_naming_in_links()


def list_choices() -> list[RoleChoice]:
    """Return the links that open this page in each role that has a part in it; none if there is no choice."""
    me: Actor = current_user.actor
    labels = {role.capacity_key: role.label for role in [me, *g.get("roles_with_part", ())]}
    if len(labels) == 1:
        return []
    here = request.script_root + request.full_path.rstrip("?")
    return [RoleChoice(labels[key], under(here, key), current=key == me.capacity_key) for key in sorted(labels)]
