"""For whom a page acts: its address and its forms name the role, so that two tabs can act for two members.

``?as=member:3`` opens a page in that role; without it the page takes one (``web.roles``). A form says for whom it was
shown, and what it sends counts for that one, whatever was chosen since in another tab.
"""

from contextlib import suppress
from typing import Any

from flask import Flask, g, request
from werkzeug.exceptions import ClientDisconnected, RequestEntityTooLarge

from govern.kernel.actor import AS as NAME


def requested_role() -> str:
    """The role that the form was shown for, else the one that the address names; "" for the one chosen last."""
    if request.method == "GET":  # it has no form, and looking for one would cost every poll its time
        return request.args.get(NAME, "")
    said = ""
    # Such a form cannot be read, and whoever sent it is to be told so.
    with suppress(ClientDisconnected, RequestEntityTooLarge):
        said = request.form.get(NAME, "")
    return said or request.args.get(NAME, "")


def name_in_links(role: str) -> None:
    """This page acts in another role than the one chosen last: its links and forms name it too."""
    g.acting_as = role


def stop_naming_in_links() -> None:
    """What is linked from here on takes the role chosen last."""
    g.pop("acting_as", None)


def role_for_links() -> str:
    """The role that links have to name, or ""."""
    found: str = g.get("acting_as", "")
    return found


def name_in_forms(role: str) -> None:
    """This page took another role by itself. The next page will choose again, but a POST never does."""
    g.posting_as = role


def role_for_forms() -> str:
    """The role that the addresses of forms have to name, or ""."""
    found: str = g.get("posting_as") or role_for_links()
    return found


def init_app(app: Flask) -> None:
    """Name the role in every address that such a page builds."""

    def takes_post(endpoint: str) -> bool:
        if endpoint not in app.view_functions:
            return False
        return any("POST" in (rule.methods or ()) for rule in app.url_map.iter_rules(endpoint))

    @app.url_defaults
    def name_role(endpoint: str, values: dict[str, Any]) -> None:
        role = role_for_links()
        if "posting_as" in g and takes_post(endpoint):
            role = role_for_forms()
        if role and endpoint != "static":
            values.setdefault(NAME, role)
