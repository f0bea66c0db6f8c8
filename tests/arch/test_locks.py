"""The locks name every package with its hashes and no registry; they follow from the lists in pyproject.toml."""

import ast
import re
import sys
import tomllib
from functools import cache
from importlib.metadata import packages_distributions
from pathlib import Path

import pytest
from packaging.requirements import Requirement

ROOT = Path(__file__).resolve().parents[2]
LOCKS = ("requirements.txt", "requirements-dev.txt")
EXTRAS = ("requirements-oidc.txt", "requirements-pades.txt")
PLAIN_TESTS = "requirements-test.txt"


def wanted(lock):
    """What pyproject.toml asks of a lock."""
    settings = tomllib.loads((ROOT / "pyproject.toml").read_text())
    extras = settings["project"]["optional-dependencies"]
    lists = {
        "requirements.txt": settings["project"]["dependencies"] + settings["dependency-groups"]["install"],
        "requirements-test.txt": extras["test"],
        "requirements-dev.txt": extras["dev"],
        "requirements-oidc.txt": extras["oidc"],
        "requirements-pades.txt": extras["pades"],
    }
    return [Requirement(line) for line in lists[lock] if not line.startswith("govern[")]


def locked(name):
    """Package -> its lines in a lock."""
    entries = re.split(r"\n(?=[a-z0-9])", (ROOT / name).read_text().partition("\n# The following packages")[0])
    return {entry.split("==")[0]: entry for entry in entries}


@pytest.mark.parametrize("name", [*LOCKS, *EXTRAS, PLAIN_TESTS])
def test_every_package_is_pinned_with_hashes(name):
    for package, entry in locked(name).items():
        assert re.match(r"[a-z0-9-]+==[0-9][\w.]*( ; [^\\]+)? \\\n", entry), package
        hashes = re.findall(r"^ {4}--hash=sha256:[0-9a-f]{64}", entry, re.M)
        assert hashes, package
        rest = [line for line in entry.splitlines()[1:] if not re.match(r" {4}(--hash=sha256:[0-9a-f]{64}|#)", line)]
        assert rest == [], package


@pytest.mark.parametrize("name", [*LOCKS, *EXTRAS, PLAIN_TESTS])
def test_no_lock_names_an_address(name):
    text = (ROOT / name).read_text()
    assert not re.search(r"://|--(extra-)?index-url|--find-links|--trusted-host| @ |^-[if] ", text, re.M)


@pytest.mark.parametrize("lock", ["requirements.txt", *EXTRAS, PLAIN_TESTS])
def test_the_development_lock_contains_the_others(lock):
    runtime, development = locked(lock), locked("requirements-dev.txt")
    assert {name: entry.split("    #")[0] for name, entry in runtime.items()} == {
        name: entry.split("    #")[0] for name, entry in development.items() if name in runtime
    }


@pytest.mark.parametrize("lock", [*LOCKS, *EXTRAS, PLAIN_TESTS])
def test_every_dependency_is_locked_in_a_version_that_fits(lock):
    installed = (ROOT / "requirements.txt").read_text() + (ROOT / lock).read_text()
    versions = dict(re.findall(r"^([a-z0-9-]+)==(\S+)", installed, re.M))
    for requirement in wanted(lock):
        assert requirement.name in versions, "Renew the locks: .ci/lock"
        assert versions[requirement.name] in requirement.specifier, "Renew the locks: .ci/lock"


@cache
def imported(*folders):
    """The top-level modules that are not of the standard library and not ours."""
    names = set()
    for path in (path for folder in folders for path in (ROOT / folder).rglob("*.py")):
        for node in ast.walk(ast.parse(path.read_text())):
            if isinstance(node, ast.Import):
                names |= {alias.name.split(".")[0] for alias in node.names}
            elif isinstance(node, ast.ImportFrom) and node.module:
                names.add(node.module.split(".")[0])
    return names - sys.stdlib_module_names - {"govern", "tests", "bench"}


@pytest.mark.slow
def test_what_nothing_imports_says_why_it_is_wanted():
    """A package that comes with another, or serves from outside, has a comment behind it; the rest is used or goes."""
    given = packages_distributions()
    used = {re.sub(r"[-_.]+", "-", of).lower() for name in imported("govern", "migrations") for of in given[name]}
    listed = re.search(r"^dependencies = \[(.*?)^\]", (ROOT / "pyproject.toml").read_text(), re.M | re.S)[1]
    without_comment = set(re.findall(r'^  "([\w-]+)[^"]*",$', listed, re.M))
    assert "flask" in without_comment
    assert without_comment - used == set()


@pytest.mark.slow
@pytest.mark.parametrize(
    ("lock", "folders"), [("requirements.txt", ["govern", "migrations"]), ("requirements-dev.txt", ["tests", "bench"])]
)
def test_what_the_code_imports_is_locked(lock, folders):
    normal = {
        name: {re.sub(r"[-_.]+", "-", of).lower() for of in ofs} for name, ofs in packages_distributions().items()
    }
    packages = {package for name in (lock, *EXTRAS) for package in locked(name)}
    assert [name for name in sorted(imported(*folders)) if not normal.get(name, set()) & packages] == []
