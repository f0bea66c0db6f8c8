"""Add what a release's engines offer to the stored list: ``python -m tests.engine_signatures COMMIT``.

A line of the list is a name, followed by its arguments if it can be called. Annotations, the values of defaults and
whatever a class inherits from Python are left out, because each version of Python writes them differently.
"""

import dataclasses
import inspect
import os
import shutil
import subprocess
import sys
import tempfile
from enum import Enum
from importlib import import_module
from pathlib import Path
from pkgutil import iter_modules, walk_packages

import govern

ROOT = Path(__file__).parents[1]
STORED = ROOT / "tests" / "arch" / "engine_signatures.txt"
ENGINES = ("govern.bankfiles", "govern.counting", "govern.tables", "govern.tariffs", "govern.texts")


def read_stored():
    """Return the lines of all releases."""
    lines = STORED.read_text(encoding="utf-8").splitlines()
    return [line for line in lines if line and not line.startswith("#")]


def list_offered():
    """Return a line for everything public in the engines."""
    lines = []
    for module in _list_public_modules():
        lines += describe_module(module)
    return sorted(lines)


def _list_public_modules():
    names = []
    # Look into the folder: for an engine that a release lacks, an editable install would import today's.
    for _finder, engine, _is_package in iter_modules(govern.__path__, "govern."):
        if engine in ENGINES:
            names.append(engine)
            names += [found.name for found in walk_packages(import_module(engine).__path__, f"{engine}.")]
    return [import_module(name) for name in names if "._" not in name]


def describe_module(module):
    """Yield the lines of the functions and classes that a module defines, and of all that is in its ``__all__``."""
    exported = getattr(module, "__all__", ())
    for name, thing in vars(module).items():
        is_defined_here = _is_definition(thing) and thing.__module__ == module.__name__
        if name in exported or (is_defined_here and not name.startswith("_")):
            yield from describe(f"{module.__name__}:{name}", thing)


def _is_definition(thing):
    return inspect.isclass(thing) or inspect.isfunction(inspect.unwrap(thing))


def describe(name, thing):
    """Yield the line of a function or a value, or those of a class and its public members."""
    if inspect.isclass(thing):
        yield from _describe_class(name, thing)
    elif _is_definition(thing):
        yield name + _arguments(thing)
    else:
        yield name


def _describe_class(name, cls):
    members = {}
    for base in reversed(cls.__mro__):
        if base.__module__.partition(".")[0] == "govern":
            members |= vars(base)
    if dataclasses.is_dataclass(cls):
        members |= {field.name: None for field in dataclasses.fields(cls)}

    constructor = inspect.unwrap(members.get("__init__") or members.get("__new__"))
    if issubclass(cls, Enum):
        members |= cls.__members__
        yield name
    elif constructor is None or constructor.__module__ == "typing":  # a protocol gets a stand-in from there
        yield name
    else:
        yield name + _arguments(constructor, skip=1)

    for member_name, member in members.items():
        if not member_name.startswith("_"):
            yield f"{name}.{member_name}{_arguments_of_member(member)}"


def _arguments_of_member(member):
    if isinstance(member, staticmethod):
        return _arguments(member)
    if inspect.isfunction(inspect.unwrap(member)):
        return _arguments(member, skip=1)
    return ""


def _arguments(function, skip=0):
    """Return them as in ``(text, *, strict=...)``. ``skip`` is 1 to leave out ``self``."""
    parameters = list(inspect.signature(inspect.unwrap(function)).parameters.values())
    bare = []
    for parameter in parameters[skip:]:
        default = parameter.empty if parameter.default is parameter.empty else ...
        bare.append(inspect.Parameter(parameter.name, parameter.kind, default=default))
    return str(inspect.Signature(bare)).replace("=Ellipsis", "=...")


def _list_offered_by(commit):
    """Return the lines of a commit, from a process that imports that commit's code."""
    with tempfile.TemporaryDirectory() as folder:
        archive = Path(folder, "code.zip")
        subprocess.run(["git", "archive", "-0", "--output", archive, commit, "govern"], cwd=ROOT, check=True)
        shutil.unpack_archive(archive, folder)
        shutil.copy(__file__, folder)
        program = "import engine_signatures; print(*engine_signatures.list_offered(), sep='\\n')"
        environment = os.environ | {"PYTHONPATH": folder}
        printed = subprocess.check_output([sys.executable, "-c", program], cwd=folder, env=environment, text=True)
    return printed.splitlines()


def main():
    if len(sys.argv) != 2:
        sys.exit("Name the commit of the release: python -m tests.engine_signatures COMMIT")
    commit = sys.argv[1]
    known = set(read_stored())
    added = [line for line in _list_offered_by(commit) if line not in known]
    with STORED.open("a", encoding="utf-8") as file:
        file.write("\n".join(["", f"# {commit}", *added, ""]))


if __name__ == "__main__":
    main()
