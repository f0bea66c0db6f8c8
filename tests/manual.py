"""The pages of the manual that follow from the code: ``.venv/bin/python -m tests.manual`` writes them."""

import inspect
import json
import tempfile
from pathlib import Path

from govern.counting.document import REQUIRED
from govern.counting.parameters import parameters
from govern.counting.rule import Colleges, Criterion, Quorum, Rule
from govern.voting.bylaws.rules.terms import SecondCall, Terms
from tests.arch.conftest import PERSONAS
from tests.conftest import make_app
from tests.support.access import TABLE

ROOT = Path(__file__).resolve().parents[1]
WINGS = ("voting", "finance", "people", "services")
REFERENCE = ROOT / "docs" / "reference"
RIGHTS_HEAD = """# Who may do what

Everything that people may read and do in Govern. A role counts for what it was given for: a representative's for its
member, a chair's for its body and the assembly, a liaison's for its department.

- **Anybody** needs no account.
- **Everybody** is whoever acts for a member, a seat, the secretariat, an office or a department today.
- **Representatives** of a member are its voting representative, deputies, dues contacts and administrators.
- **The secretariat** includes the administrator of the installation.
"""
PLUMBING = "web"
ON_PAGES = {
    "bylaws": "voting rules",
    "circulars": "messages",
    "conduct": "complaints",
    "dunning": "reminders",
    "ledger": "books",
}
"""The packages that users know by another name."""


def title(area):
    return ON_PAGES.get(area, area).replace("_", " ").capitalize()


def rights():
    """(area, who, may what) -> the roles it lets in: the sentences that the doors of the access table declare."""
    found = {}
    with tempfile.TemporaryDirectory() as folder:
        views = make_app(Path(folder), f"sqlite:///{folder}/govern.db").view_functions
    for endpoint, (declared, let_in, *_) in TABLE.items():
        source, said, roles = views[endpoint], declared.removeprefix("public: "), let_in
        if roles is None:
            roles = {"nobody", *PERSONAS}
        else:
            source = inspect.getclosurevars(source).nonlocals["rule"]
            said = " ".join(inspect.getdoc(source).split())
        who, _, what = said.removesuffix(".").partition(" may ")
        package = next(name for name in source.__module__.split(".")[1:] if name not in WINGS)
        found.setdefault((package, who, what), set()).update(roles)
    return found


def who_may_do_what():
    """One section for each area, in it one line for the same people, the widest circle first."""
    areas = {}
    for (area, who, what), _roles in sorted(rights().items(), key=lambda right: -len(right[1])):
        areas.setdefault(area, {}).setdefault(who, []).append(what)
    text = RIGHTS_HEAD
    for area in sorted(areas.keys() - {PLUMBING}, key=title):
        text += f"\n## {title(area)}\n\n"
        text += "".join(f"- **{who}** may {'; '.join(what)}.\n" for who, what in areas[area].items())
    return text


def bylaw_parameters():
    """The page on by-laws with a table for each declared part, between its marks."""
    text = (REFERENCE / "by-law-rule.md").read_text()
    for declared in (Criterion, Quorum, Colleges, Rule, Terms, SecondCall):
        rows = ["| key | in the form | values | default |", "| --- | --- | --- | --- |"]
        rows += [
            f"| `{each.key}` | {said(each)} | {each.kind.told} | {default(each)} |" for each in parameters(declared)
        ]
        begin, end = f"<!-- {declared.__name__} -->\n", "<!-- end -->"
        before, rest = text.split(begin)
        text = before + begin + "\n".join(rows) + "\n" + rest[rest.index(end) :]
    return text


def said(parameter):
    """The label with its hint."""
    return ". ".join(filter(None, map(str, (parameter.label, parameter.hint))))


def default(parameter):
    """As it is written in a file."""
    if parameter.default is REQUIRED:
        return "required"
    return f"`{json.dumps(parameter.kind.write(parameter.default))}`"


PAGES = {
    REFERENCE / "by-law-rule.md": bylaw_parameters,
    REFERENCE / "who-may-do-what.md": who_may_do_what,
}

if __name__ == "__main__":
    for page, text in PAGES.items():
        page.write_text(text())
