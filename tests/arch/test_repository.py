"""What the repository may hold: no package registry address, no path of one machine, no secret, no endless file."""

import re
import subprocess
import tomllib
from pathlib import Path

import pytest

from tests import manual

ROOT = Path(__file__).resolve().parents[2]
# A lock, a setting or a script that names a package registry works in one network only. They are known by the shape of
# their addresses: a list of hosts would be such a line itself.
REGISTRIES = re.compile(
    r"://[^\s\"'<>]*(/simple\b|/packages/|/-/|\.whl\b|\.tgz\b)|://([\w-]+\.)*(registry|pypi|npm)[\w-]*\."
    r"|--(extra-)?index-url\b|--find-links\b|--trusted-host\b"
)
# Home directories, and scratch places beyond /tmp itself.
MACHINES = re.compile(r"(?<![\w.])/(home|Users)/[a-z][\w.-]*/|(?<![\w.])/(root|work)/|file:///(?!\{)|[A-Z]:\\Users\\")
SECRETS = re.compile(
    r"-----BEGIN [A-Z ]*PRIVATE KEY|\bAKIA[0-9A-Z]{16}\b|\bgh[pousr]_[A-Za-z0-9]{30,}|\bxox[abpr]-[0-9A-Za-z-]{10,}"
    r"|\bsk-[A-Za-z0-9]{32,}|://[^/\s:@{}<>]+:[^/\s:@{}<>]{6,}@(?!localhost|127\.0\.0\.1|[\w.-]*example)"
)
# A rule that stands by a mark, such as a number in a list, can be read by those alone who have the list.
MARKS = re.compile(r"\((?:[SLR]\d\d|I\d\d?|F\d\d[a-d]?)\b|\bdef test_[A-Z]\d|\bissue \d", re.ASCII)
# These two speak of such lines in order to find them.
SPEAKING = {"tests/arch/test_repository.py", "tests/arch/test_locks.py"}
LONGEST = 800
# Records of earlier versions with keys made for them alone, which every later version must still read.
SAMPLES = "tests/samples/"
# The style sheet is one file on purpose: one request, and its layers are its chapters.
READ_AS_A_WHOLE = {".py", ".html", ".js"}
# A longer line of a template is wrapped where no browser shows it: inside {{ }}, {% %} and tags, or beside {%- and -%}.
WIDEST = 160


def committed():
    """Every path that is or would be committed."""
    listed = subprocess.run(
        ["git", "-c", "safe.directory=*", "ls-files", "-z", "--cached", "--others", "--exclude-standard"],
        cwd=ROOT,
        capture_output=True,
        check=True,
    )
    return sorted(name for name in listed.stdout.decode().split("\0") if name and (ROOT / name).is_file())


def text_of(name):
    """The text of a file, empty for one that is not text."""
    try:
        return (ROOT / name).read_text(encoding="utf-8")
    except UnicodeDecodeError:
        return ""


@pytest.fixture(scope="module")
def texts():
    return {name: text_of(name) for name in committed() if name not in SPEAKING}


@pytest.mark.slow
@pytest.mark.parametrize("pattern", [REGISTRIES, MACHINES, SECRETS], ids=["registries", "machines", "secrets"])
def test_nothing_is_committed_that_belongs_to_one_machine(texts, pattern):
    found = [
        f"{name}:{number}: {line.strip()[:100]}"
        for name, text in texts.items()
        for number, line in enumerate(text.splitlines(), 1)
        if pattern.search(line)
    ]
    assert found == []


def test_the_place_of_this_checkout_is_named_nowhere(texts):
    assert [name for name, text in texts.items() if len(ROOT.parts) > 2 and f"{ROOT}/" in text] == []


@pytest.mark.parametrize(
    ("pattern", "line"),
    [
        (REGISTRIES, "--extra-index-url https://mirror.example/simple"),
        (REGISTRIES, "https://files.example.org/packages/govern-1.0.tar.gz"),
        (REGISTRIES, '"resolved": "https://registry.example.org/htmx"'),
        (MACHINES, "see /home/anna/govern/run.py"),
        (MACHINES, "open('/root/x')"),
        (MARKS, "the old person loses its rights at once (S33)"),
        (MARKS, "def test_L07_no_vote_opens():"),
        (SECRETS, "-----BEGIN PRIVATE KEY-----"),
        (SECRETS, "smtp://mailer:correcthorse@mail.somewhere.org"),
    ],
)
def test_the_patterns_find_what_they_are_for(pattern, line):
    assert pattern.search(line)


PAGE = re.compile(r"\b[a-z][a-z-]*\.md\b")
WRITTEN_BY_GOVERN = {"text.md"}
READABLE = (".py", ".html", ".md", ".toml", ".js", ".css")


@pytest.mark.slow
def test_rules_are_stated_and_not_referred_to(texts):
    """A reason stands where it holds: nobody else has the document it was taken from."""
    pages = {Path(name).name for name in texts} | WRITTEN_BY_GOVERN
    found = [
        f"{name}:{number}: {line.strip()[:100]}"
        for name, text in texts.items()
        # Merged migrations never change, not even in their words.
        if name.endswith(READABLE) and not name.startswith(("migrations/versions/", "tests/vendor/"))
        for number, line in enumerate(text.splitlines(), 1)
        if MARKS.search(line) or set(PAGE.findall(line)) - pages
    ]
    assert found == []


def test_no_file_is_too_long_to_be_read():
    written = [
        name
        for name in committed()
        if name.startswith(("govern/", "tests/", "bench/"))
        and "/vendor/" not in name
        and Path(name).suffix in READ_AS_A_WHOLE
    ]
    lengths = {name: len(text_of(name).splitlines()) for name in written}
    assert {name: length for name, length in lengths.items() if length > LONGEST} == {}


def test_no_line_of_a_template_is_too_long_to_be_compared(texts):
    wide = [
        f"{name}:{number}: {len(line)} characters, at most {WIDEST}"
        for name, text in texts.items()
        if name.startswith("govern/templates/")
        for number, line in enumerate(text.splitlines(), 1)
        if len(line) > WIDEST
    ]
    assert wide == []


def test_databases_and_backups_are_never_committed():
    unwanted = re.compile(r"\.(sqlite3?|db)(-wal|-shm)?$|^instance/|\.zip$|\.key$|\.pem$|__pycache__|egg-info")
    assert [name for name in committed() if unwanted.search(name) and not name.startswith(SAMPLES)] == []


def contracts(kind):
    settings = tomllib.loads((ROOT / "pyproject.toml").read_text())["tool"]["importlinter"]["contracts"]
    return [contract for contract in settings if contract["type"] == kind]


def test_every_area_keeps_the_order_of_rooms():
    rooms = next(contract for contract in contracts("layers") if "(routes)" in contract["layers"])
    found = ("routes.py", "routes", "models.py", "models", "rules.py", "rules", "actions.py", "actions")
    layers = [path for depth in ("*/*", "*/*/*") for path in (ROOT / "govern").glob(depth) if path.name in found]
    areas = {".".join(path.parent.relative_to(ROOT).parts) for path in layers if path.parent.name not in found}
    assert areas == set(rooms["containers"])


@pytest.mark.parametrize("page", manual.PAGES, ids=lambda page: page.stem)
def test_the_manual_says_what_the_code_says(page):
    assert page.read_text() == manual.PAGES[page](), "Write it again: .venv/bin/python -m tests.manual"


# How the manual calls a role, unless it says anybody or everybody; delegates of the demo administer their members.
CALLED = {
    "delegate": "delegates|representatives|administrators",
    "alternate": "deputies|representatives",
    "dues_contact": "dues contacts|representatives",
    "seat": "holders of seats",
    "chair": "holders of seats|chairs",
    "secretariat": "secretariat",
    "treasurer": "treasurer",
    "auditor": "auditors",
    "liaison": "liaisons",
    "observer": "observers",
    "nobody": "anybody",
}


def test_every_right_says_who_may_do_what():
    assert [right for right in manual.rights() if not all(right)] == []


def test_the_manual_names_every_role_that_a_rule_lets_in():
    unnamed = {
        (who, may): roles
        for (_, who, may), let_in in manual.rights().items()
        if (roles := {one for one in let_in if not re.search(f"{CALLED[one]}|body|whoever|person", who, re.I)})
    }
    assert unnamed == {}


def test_no_two_locks_of_postgresql_have_the_same_number():
    """Whoever books dues would wait for ever for a server that runs."""
    sources = [path.read_text() for path in (ROOT / "govern").rglob("*.py")]
    numbers = [number for source in sources for number in re.findall(r"^\w+ = (622_006_\d+)", source, re.MULTILINE)]
    assert len(numbers) == len(set(numbers)) >= 4
