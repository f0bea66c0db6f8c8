#!/usr/bin/env python3
"""Start Govern, or work on it, with nothing but Python.

    python3 run.py                  the demo on http://127.0.0.1:8000 (the same as: python3 run.py demo)
    python3 run.py demo --port 8001
    python3 run.py test [ARGS]      the checks, all rules and each area's main path, on SQLite; ARGS go to pytest
    python3 run.py test --ci        also the areas' other tests, PostgreSQL's locks, and the main job in a browser
    python3 run.py test --all       also every journey and fault, and the repetitions
    python3 run.py check            ruff, mypy, import-linter, djlint and missing translations alone
    python3 run.py bench [ARGS]     the benchmarks
    python3 run.py pictures [ARGS]  pictures of every page, as every role; --manual renews those of the manual
    python3 run.py oidc             adds the packages for signing in by OpenID Connect, and keeps them up to date
    python3 run.py pades            the same for sealed and signed PDF files
    python3 run.py govern ARGS      any command of Govern, for example: govern count FILE --method irv

The first start makes .venv beside this file and installs the locked packages into it; later starts only
compare a stamp. Govern needs Python 3.15: if this machine has none, the first start downloads one into .python.
"""

# This file alone must run on every Python from 3.6, so it quotes the annotations that those cannot evaluate.
import os
import sys

if os.name != "posix":
    sys.exit("Govern runs on Linux and macOS; on Windows, start it inside WSL.")

import errno
import fcntl
import hashlib
import re
import shutil
import signal
import socket
import subprocess
import time
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor, as_completed
from contextlib import contextmanager
from pathlib import Path
from typing import NoReturn

HERE = Path(__file__).resolve().parent
VERSION = "3.15"
"""The Python for which the locks are tested. A newer one is taken only where this one is not installed."""
VENV = HERE / ".venv"
PYTHON = VENV / "bin" / "python"
STAMP = VENV / "govern-stamp"
UNFINISHED = "unfinished"
RUNTIME = "requirements.txt"
PLAIN_TESTS = "requirements-test.txt"
DEVELOPMENT = "requirements-dev.txt"
LOCKS = (RUNTIME, PLAIN_TESTS, DEVELOPMENT)
"""Installing one of them brings all that those before it name."""
# The lock of each extra, by the file that says that it is wanted.
EXTRAS = {".oidc": "requirements-oidc.txt", ".pades": "requirements-pades.txt"}
LARGE_LIBRARIES = "flask_sqlalchemy, flask_babel, flask_wtf, markdown_it, structlog, icalendar"
DEFAULT_PORT = 8000
USAGE_ERROR = 2
STOP_SECONDS = 15
# What the interpreter of the environment is called with.
CHECKS = {
    "ruff check": ("-m", "ruff", "check", "."),
    "ruff format": ("-m", "ruff", "format", "--check", "."),
    "mypy": ("-m", "mypy"),
    "import-linter": ("-c", "from importlinter.cli import lint_imports_command as command; command()"),
    "djlint": ("-m", "djlint", "govern/templates", "--lint", "--quiet"),
    "translations": ("-m", "tests.translations"),
}
REPORTS = {"translations"}
"""The checks that may have something to say although they hold."""
# Signs in what installers and the system say, and what the reader can do about it. The first match wins.
CAUSES = (
    (r"No space left on device|os error 28", "The disk is full: free about 500 MB and start again."),
    (r"Permission denied|Read-only file system", "No write permission below {here}: start as that directory's owner."),
    (
        r"THESE PACKAGES DO NOT MATCH|[Hh]ash mismatch",
        "A downloaded package is not the one the lock names, so it was not used: check the package index of your pip.",
    ),
    (
        r"No module named ensurepip",
        "This Python cannot install packages: on Debian and Ubuntu, run apt install python3-venv (for a Python that "
        "is not the system's own: python{version}-venv) and start again.",
    ),
    (
        r"Failed (?:building wheel for|to build) '?(?P<package>[\w.-]+)",
        "{package} has no wheel (ready-made package) for this system, and could not be built: make sure that "
        "python{version} is on your PATH, or use Docker.",
    ),
    (
        r"(?i)connection|name resolution|unreachable|max retries|timed out|dns error|certificate|error sending request"
        r"|could not fetch",
        "The packages cannot be downloaded: check the network (proxy and package index of your pip) and start again.",
    ),
    (
        # pip says this without a network too, but only after the signs above.
        r"Could not find a version that satisfies the requirement (?P<package>[\w.=-]+)",
        "The package index of your pip has no wheel (ready-made package) of {package} for this system: check that "
        "index, and that python{version} is on your PATH.",
    ),
)
NO_PYTHON = (
    "Govern needs Python {version} and could not download it ({reason}): put that right, or install it so that "
    "python{version} is on your PATH, and start again."
)
PIP_INSTALL = ("install", "-q", "--no-input", "--disable-pip-version-check", "--retries", "2")


class StopError(Exception):
    """The one sentence that tells why there is no start, and what to do."""


def main(arguments: "list[str]") -> int:
    """Do what the command line asks; the exit status is that of what was started."""
    command, rest = (arguments[0], arguments[1:]) if arguments else ("demo", [])
    # Set in many containers, it would have every process of ours compile the same hundred thousand lines again.
    os.environ.pop("PYTHONDONTWRITEBYTECODE", None)
    if command in ("-h", "--help", "help"):
        print(__doc__)
        return 0
    if command.startswith("-"):
        command, rest = "demo", arguments
    if command not in COMMANDS:
        print(f"There is no command {command!r}.\n{__doc__}", file=sys.stderr)
        return USAGE_ERROR
    try:
        return COMMANDS[command](rest)
    except StopError as stop:
        print(stop, file=sys.stderr)
    except OSError as error:
        print(cause_of(str(error)) or f"{error.strerror}: {error.filename}", file=sys.stderr)
    except KeyboardInterrupt:
        print("Stopped.", file=sys.stderr)
    return 1


def demo(arguments: "list[str]") -> int:
    """Seed the story when the instance is empty, and serve it."""
    refuse_taken_port(arguments)
    return govern(["demo", *arguments])


def govern(arguments: "list[str]") -> int:
    """Become the ``govern`` command: files are named from the caller's directory, signals reach it directly.

    The data stay beside run.py whatever directory it is called from, unless a setting says otherwise.
    """
    provide(RUNTIME)
    os.environ.setdefault("GOVERN_INSTANCE", str(HERE / "instance"))
    become([str(PYTHON), "-P", "-m", "govern", *arguments])


def oidc(_arguments: "list[str]") -> int:
    """Install the extra, now and with every later change of the locks."""
    (HERE / ".oidc").touch()
    provide(RUNTIME)
    say("OpenID Connect is installed. Restart the server, then open Settings > Sign-in providers.")
    return 0


def pades(_arguments: "list[str]") -> int:
    """Install the extra, now and with every later change of the locks."""
    (HERE / ".pades").touch()
    provide(RUNTIME)
    say("PDF files can be signed now. Restart Govern and its background service. To add a seal, open Settings > Seal.")
    return 0


def list_lock_files(lock: str) -> "list[str]":
    """The files to install for ``lock``. Those of the tests contain the extras; a plain start adds the wanted ones."""
    if lock == DEVELOPMENT:
        return [lock]
    if lock == PLAIN_TESTS:
        return [RUNTIME, lock]
    wanted = [extra for mark, extra in EXTRAS.items() if (HERE / mark).exists()]
    return [lock, *wanted]


def bench(arguments: "list[str]") -> int:
    """Become the benchmark run."""
    become_tool("bench", arguments)


def pictures(arguments: "list[str]") -> int:
    """Become the program that takes pictures of every page."""
    become_tool("tests.pictures", arguments)


def check(_arguments: "list[str]") -> int:
    """Run the tools that read the code, all at once; 0 when none has anything to say."""
    provide(DEVELOPMENT)
    return 0 if checks_hold(stop_at_first=False) else 1


def test(arguments: "list[str]") -> int:
    """Run the tests with the checks beside them. A check that fails stops everything."""
    provide(DEVELOPMENT if arguments else PLAIN_TESTS)
    # Asked for a part, one process is quicker than starting several.
    is_whole_run = set(arguments) <= {"--ci", "--all"}
    if is_whole_run and cores() > 1:
        arguments = ["-n", str(min(cores(), 4)), "--dist", "worksteal", *arguments]
    with subprocess.Popen([PYTHON, "-m", "pytest", *arguments], cwd=HERE) as tests:
        if checks_hold(stop_at_first=True):
            return tests.wait()
        interrupt(tests)
    print("The tests were stopped because a check failed: see above, or run python3 run.py check.", file=sys.stderr)
    return 1


COMMANDS = {
    "demo": demo,
    "test": test,
    "check": check,
    "bench": bench,
    "pictures": pictures,
    "govern": govern,
    "oidc": oidc,
    "pades": pades,
}


def become_tool(module: str, arguments: "list[str]") -> NoReturn:
    """Become a program of the development environment, in the project's directory."""
    provide(DEVELOPMENT)
    os.chdir(HERE)
    become([str(PYTHON), "-m", module, *arguments])


def become(command: "list[str]") -> NoReturn:
    """Replace this process, so that Ctrl+C and a supervisor's signals need no passing on."""
    sys.stdout.flush()
    sys.stderr.flush()
    os.execv(command[0], command)  # noqa: S606 - a fixed interpreter, no shell wanted


def cores() -> int:
    """Processors this process may use."""
    return len(os.sched_getaffinity(0)) if hasattr(os, "sched_getaffinity") else os.cpu_count() or 1


def start_tool(options: "tuple[str, ...]") -> "subprocess.Popen[str]":
    """Start one checking tool of the environment in the project's directory."""
    command = [str(PYTHON), *options]
    return subprocess.Popen(command, cwd=HERE, encoding="utf-8", stdout=subprocess.PIPE, stderr=subprocess.STDOUT)


def checks_hold(*, stop_at_first: bool) -> bool:
    """Run all checks at once. What a tool says is shown as soon as it ends, and only if it found something."""
    started = time.monotonic()
    tools = {name: start_tool(options) for name, options in CHECKS.items()}
    failed = []
    with ThreadPoolExecutor(len(tools)) as pool:
        names = {pool.submit(tool.communicate): name for name, tool in tools.items()}
        for ended in as_completed(names):
            name = names[ended]
            said, _ = ended.result()
            if tools[name].returncode == 0:
                if name in REPORTS and said:
                    print(f"\n--- {name}\n{said}", flush=True)
                continue
            print(f"\n--- {name}\n{said}", flush=True)
            failed.append(name)
            if stop_at_first:
                break
        for tool in tools.values():
            tool.terminate()
    outcome = f"failed: {', '.join(failed)}" if failed else f"{', '.join(CHECKS)} hold"
    print(f"\nchecks: {outcome} ({time.monotonic() - started:.1f} s)", flush=True)
    return not failed


def interrupt(tests: "subprocess.Popen[bytes]") -> None:
    """Stop the tests as Ctrl+C does, so that they stop their servers. A job in the background ignores that signal."""
    tests.send_signal(signal.SIGINT)
    try:
        tests.wait(STOP_SECONDS)
    except subprocess.TimeoutExpired:
        tests.kill()


def refuse_taken_port(arguments: "list[str]") -> None:
    """Say before any work that the demo's port is taken; a port that is no number is the command's to refuse."""
    wanted = str(DEFAULT_PORT)
    for position, argument in enumerate(arguments):
        if argument.startswith("--port="):
            wanted = argument.partition("=")[2]
        elif argument == "--port" and position + 1 < len(arguments):
            wanted = arguments[position + 1]
    if not wanted.isdigit():
        return
    with socket.socket() as probe:
        probe.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
        try:
            probe.bind(("127.0.0.1", int(wanted)))
        except OverflowError:
            return
        except OSError as error:
            if error.errno == errno.EADDRINUSE:
                raise StopError(
                    f"Port {wanted} is in use by another program: stop it, or choose another port, for example "
                    f"python3 run.py demo --port {int(wanted) + 1}"
                ) from error
            raise StopError(f"Port {wanted} cannot be used: choose one from 1024 to 65535.") from error


def provide(lock: str) -> None:
    """Make sure .venv holds what ``lock`` names; nothing at all is started when it already does."""
    enough = LOCKS[LOCKS.index(lock) :]
    if is_current(enough):
        return
    refuse_read_only()
    with open(__file__, "rb") as turn:
        # Two first starts at once: the second waits and finds the work done. The lock passes to the installers, so that
        # one left behind by a killed start is waited for as well.
        fcntl.flock(turn, fcntl.LOCK_EX)
        os.set_inheritable(turn.fileno(), True)
        if not is_current(enough):
            # Tools that were there before are renewed as well.
            installed, _space, _digest = read_stamp().partition(" ")
            install(installed if installed in enough else lock)


def stamp_for(lock: str) -> str:
    """What the stamp holds when ``lock`` is installed: it changes with the locks, the place and the interpreter."""
    digest = hashlib.sha256()
    for name in (*list_lock_files(lock), "pyproject.toml"):
        digest.update((HERE / name).read_bytes())
    digest.update(f"{HERE}\n{os.path.realpath(PYTHON)}".encode())
    return f"{lock} {digest.hexdigest()}"


def is_current(locks: "tuple[str, ...]") -> bool:
    """Whether one of ``locks`` is completely installed."""
    said = read_stamp()
    return bool(said) and PYTHON.exists() and said in [stamp_for(lock) for lock in locks]


def read_stamp() -> str:
    """The stamp's text, empty when there is none."""
    try:
        return STAMP.read_text()
    except FileNotFoundError:
        return ""


def refuse_read_only() -> None:
    """Say at once that nothing can be installed here."""
    for place in (HERE, VENV):
        if place.exists() and not os.access(place, os.W_OK):
            raise StopError(f"No write permission in {place}: start as its owner, or copy the project elsewhere.")


def install(lock: str) -> None:
    """Install ``lock`` and the package itself. The stamp comes last: a start cut off is repaired by the next."""
    say("Preparing Govern, once: the packages go into .venv beside run.py and nowhere else.")
    say("Step 1 of 3: making the environment.")
    if read_stamp().endswith(UNFINISHED) or not is_new_enough(PYTHON):
        replace_environment(lock)
    else:
        STAMP.write_text(f"{lock} {UNFINISHED}")
        install_packages(VENV, lock)
    STAMP.write_text(stamp_for(lock))
    say("Installed. Starting.")


def is_new_enough(python: Path) -> bool:
    """Whether this interpreter starts, and is one that Govern runs on."""
    check = f"import sys; sys.exit(sys.version_info < ({VERSION.replace('.', ', ')}))"
    return python.exists() and attempt([str(python), "-c", check]) is None


def replace_environment(lock: str) -> None:
    """Make a new environment beside .venv, which stays as it is until the new one works."""
    if VENV.exists() and VENV.stat().st_uid != os.geteuid():
        # Root could do it, but might choose a Python that the owner's services cannot read.
        raise StopError(f"{VENV} must be made again, and belongs to another account: start as that account.")
    with scratch(".venv-new") as new, scratch(".venv-old") as old:
        make_environment(new)
        install_packages(new, lock)
        if VENV.exists():
            require([str(new / "bin" / "python"), "-c", "import govern.app"])
        rename_in_scripts(new)
        if os.path.lexists(VENV):
            old.mkdir()
            VENV.rename(old / VENV.name)
        new.rename(VENV)


@contextmanager
def scratch(name: str) -> "Iterator[Path]":
    """A place beside .venv that is free when the block begins, even after a killed start, and when it ends."""
    folder = HERE / name
    if folder.exists():
        shutil.rmtree(folder)
    try:
        yield folder
    finally:
        shutil.rmtree(folder, ignore_errors=True)


def make_environment(venv: Path) -> None:
    """Make an empty environment with a Python that Govern runs on."""
    python = find_python()
    if python:
        require([python, "-m", "venv", "--without-pip", str(venv)])
        return
    say(f"There is no python{VERSION} on your PATH, so uv fetches one into .python beside run.py.")
    with scratch(".venv-uv") as helper:
        require([sys.executable, "-m", "venv", "--without-pip", str(helper)])
        if not add_uv(helper):
            raise StopError(NO_PYTHON.format(version=VERSION, reason="pip cannot get uv from its package index"))
        said = attempt([str(helper / "bin" / "uv"), "venv", "--no-project", "--python", VERSION, str(venv)])
    if said is not None:
        reason = said.strip().rpartition("\n")[2].strip()
        raise StopError(NO_PYTHON.format(version=VERSION, reason=f'uv says "{reason}"'))


def find_python() -> "str | None":
    """The installed Python to make the environment with: the tested version, else this one if it is newer."""
    if "{}.{}".format(*sys.version_info) == VERSION:
        return sys.executable
    for python in (shutil.which(f"python{VERSION}"), sys.executable):
        # A launcher such as pyenv's may be on the PATH without the Python that it names.
        if python and is_new_enough(Path(python)):
            return python
    return None


def rename_in_scripts(venv: Path) -> None:
    """Prepare an environment for becoming .venv: its commands and ``activate`` hold its whole path."""
    for script in (venv / "bin").iterdir():
        if script.is_symlink() or not script.is_file():
            continue
        content = script.read_bytes()
        if venv.name.encode() in content:
            script.write_bytes(content.replace(venv.name.encode(), VENV.name.encode()))


def install_packages(venv: Path, lock: str) -> None:
    """Install ``lock`` and then Govern, with the first installer that succeeds."""
    say("Step 2 of 3: installing the locked packages.")
    python = str(venv / "bin" / "python")
    packages = ["--require-hashes", *(part for name in list_lock_files(lock) for part in ("-r", str(HERE / name)))]
    package = ["--no-deps", "--no-build-isolation", "-e", str(HERE)]
    said = None
    with meanwhile([python, "-m", "compileall", "-q", "govern"]):
        for installer in installers(venv):
            said = attempt([*installer, *packages])
            if said is not None:
                continue
            say("Step 3 of 3: installing Govern.")
            with meanwhile([python, "-c", f"import {LARGE_LIBRARIES}"]):
                said = attempt([*installer, *package])
            if said is None:
                return
    raise StopError(explain(said or ""))


@contextmanager
def meanwhile(command: "list[str]") -> "Iterator[None]":
    """Compile on another core while the block installs. What is left undone is compiled when it is imported."""
    quiet = subprocess.DEVNULL
    with subprocess.Popen(command, cwd=HERE, stdin=quiet, stdout=quiet, stderr=quiet) as process:
        try:
            yield
        finally:
            process.kill()


def installers(venv: Path) -> "Iterator[list[str]]":
    """Ways to install, the quickest first: uv in its locked version, then pip."""
    python = str(venv / "bin" / "python")
    if add_uv(venv):
        yield [python, "-m", "uv", "pip", "install", "-q", "--python", python]
    # uv does not read the settings of pip (an index of the house, certificates): pip may well succeed.
    require([python, "-m", "ensurepip"])
    yield [python, "-m", "pip", *PIP_INSTALL]


def add_uv(venv: Path) -> bool:
    """Install the locked uv into an environment; False if it cannot be had."""
    python = str(venv / "bin" / "python")
    only = venv / "uv.txt"
    only.write_text(lock_entry("uv"))
    get_uv = [*PIP_INSTALL, "--require-hashes", "-r", str(only)]
    # The pip of this interpreter can fetch it, if there is one; making another inside takes several seconds.
    if attempt([sys.executable, "-m", "pip", "--python", python, *get_uv]) is None:
        return True
    require([python, "-m", "ensurepip"])
    return attempt([python, "-m", "pip", *get_uv]) is None


def lock_entry(name: str) -> str:
    """The lines of one package in the runtime lock, with its hashes."""
    taken: list[str] = []
    for line in (HERE / RUNTIME).read_text().splitlines():
        if line.startswith(f"{name}==") or (taken and line.startswith("    --hash")):
            taken.append(line)
        elif taken:
            break
    return "\n".join(taken) + "\n"


def require(command: "list[str]") -> None:
    """Run quietly, and stop with the cause if it fails."""
    said = attempt(command)
    if said is not None:
        raise StopError(explain(said))


def attempt(command: "list[str]") -> "str | None":
    """Run quietly: None when it went well, else everything it said."""
    # A user's habits must not reach into the environment; certificates are those the system trusts, as pip has it.
    settings = {**os.environ, "PIP_USER": "0", "PYTHONNOUSERSITE": "1"}
    settings["UV_PYTHON_INSTALL_DIR"] = str(HERE / ".python")
    settings.setdefault("UV_SYSTEM_CERTS", "1")
    for name in ("PYTHONHOME", "PYTHONPATH", "PIP_TARGET", "PIP_PREFIX"):
        settings.pop(name, None)
    done = subprocess.run(
        command, cwd=HERE, env=settings, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, close_fds=False, check=False
    )
    return None if done.returncode == 0 else done.stdout.decode(errors="replace")


def cause_of(said: str) -> "str | None":
    """The sentence for a known cause in what a program said, else None."""
    for signs, sentence in CAUSES:
        found = re.search(signs, said)
        if found:
            return sentence.format(here=HERE, version=VERSION, **found.groupdict())
    return None


def explain(said: str) -> str:
    """One sentence on a failed installation; the end of what was said when the cause is not known."""
    last = "\n".join(said.strip().splitlines()[-8:])
    return cause_of(said) or f"The environment could not be made; the installer's last words:\n{last}"


def say(sentence: str) -> None:
    """Tell the waiting reader. On standard error: standard output belongs to the command that follows."""
    print(sentence, file=sys.stderr, flush=True)


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
