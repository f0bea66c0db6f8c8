#!/usr/bin/env python3
"""Start Govern, or work on it, with nothing but Python 3.11.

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
compare a stamp.
"""

# Parsed by every Python 3 that is likely to meet it, so that an old one gets a sentence instead of a syntax error.
import os
import sys

if sys.version_info < (3, 11):  # noqa: UP036 - the very case it is here for
    sys.exit(
        f"Govern needs Python 3.11 or newer, and this is Python {sys.version.split()[0]}: install a newer one, and "
        "start with it, for example python3.11 run.py"
    )
if os.name != "posix":
    sys.exit("Govern runs on Linux and macOS; on Windows, start it inside WSL.")

import errno
import fcntl
import hashlib
import importlib.util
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
        r"Failed (?:building wheel for|to build) '?(?P<package>[\w.-]+)",
        "{package} has no wheel (ready-made package) for Python {python} on this system, and could not be built: "
        "start with another Python, for example python3.11 run.py",
    ),
    (
        r"(?i)connection|name resolution|unreachable|max retries|timed out|dns error|certificate|error sending request"
        r"|could not fetch",
        "The packages cannot be downloaded: check the network (proxy and package index of your pip) and start again.",
    ),
    (
        # pip says this without a network too, but only after the signs above.
        r"Could not find a version that satisfies the requirement (?P<package>[\w.=-]+)",
        "The package index of your pip has no wheel (ready-made package) of {package} for Python {python} on this "
        "system: check that index, or start with another Python, for example python3.11 run.py",
    ),
)


class StopError(Exception):
    """The one sentence that tells why there is no start, and what to do."""


def main(arguments: list[str]) -> int:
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


def demo(arguments: list[str]) -> int:
    """Seed the story when the instance is empty, and serve it."""
    refuse_taken_port(arguments)
    return govern(["demo", *arguments])


def govern(arguments: list[str]) -> int:
    """Become the ``govern`` command: files are named from the caller's directory, signals reach it directly.

    The data stay beside run.py whatever directory it is called from, unless a setting says otherwise.
    """
    provide(RUNTIME)
    os.environ.setdefault("GOVERN_INSTANCE", str(HERE / "instance"))
    become([str(PYTHON), "-P", "-m", "govern", *arguments])


def oidc(_arguments: list[str]) -> int:
    """Install the extra, now and with every later change of the locks."""
    (HERE / ".oidc").touch()
    provide(RUNTIME)
    say("OpenID Connect is installed. Restart the server, then open Settings > Sign-in providers.")
    return 0


def pades(_arguments: list[str]) -> int:
    """Install the extra, now and with every later change of the locks."""
    (HERE / ".pades").touch()
    provide(RUNTIME)
    say("PDF files can be signed now. Restart the server and the worker. To add a seal, open Settings > Seal.")
    return 0


def list_lock_files(lock: str) -> list[str]:
    """The files to install for ``lock``. Those of the tests contain the extras; a plain start adds the wanted ones."""
    if lock == DEVELOPMENT:
        return [lock]
    if lock == PLAIN_TESTS:
        return [RUNTIME, lock]
    wanted = [extra for mark, extra in EXTRAS.items() if (HERE / mark).exists()]
    return [lock, *wanted]


def bench(arguments: list[str]) -> int:
    """Become the benchmark run."""
    become_tool("bench", arguments)


def pictures(arguments: list[str]) -> int:
    """Become the program that takes pictures of every page."""
    become_tool("tests.pictures", arguments)


def check(_arguments: list[str]) -> int:
    """Run the tools that read the code, all at once; 0 when none has anything to say."""
    provide(DEVELOPMENT)
    return 0 if checks_hold(stop_at_first=False) else 1


def test(arguments: list[str]) -> int:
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


def become_tool(module: str, arguments: list[str]) -> NoReturn:
    """Become a program of the development environment, in the project's directory."""
    provide(DEVELOPMENT)
    os.chdir(HERE)
    become([str(PYTHON), "-m", module, *arguments])


def become(command: list[str]) -> NoReturn:
    """Replace this process, so that Ctrl+C and a supervisor's signals need no passing on."""
    sys.stdout.flush()
    sys.stderr.flush()
    os.execv(command[0], command)  # noqa: S606 - a fixed interpreter, no shell wanted


def cores() -> int:
    """Processors this process may use."""
    return len(os.sched_getaffinity(0)) if hasattr(os, "sched_getaffinity") else os.cpu_count() or 1


def start_tool(options: tuple[str, ...]) -> subprocess.Popen[str]:
    """Start one checking tool of the environment in the project's directory."""
    return subprocess.Popen([PYTHON, *options], cwd=HERE, text=True, stdout=subprocess.PIPE, stderr=subprocess.STDOUT)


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


def interrupt(tests: subprocess.Popen[bytes]) -> None:
    """Stop the tests as Ctrl+C does, so that they stop their servers. A job in the background ignores that signal."""
    tests.send_signal(signal.SIGINT)
    try:
        tests.wait(STOP_SECONDS)
    except subprocess.TimeoutExpired:
        tests.kill()


def refuse_taken_port(arguments: list[str]) -> None:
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
            with meanwhile([sys.executable, "-m", "compileall", "-q", "govern"]):
                install(installed if installed in enough else lock)


def stamp_for(lock: str) -> str:
    """What the stamp holds when ``lock`` is installed: it changes with the locks, the place and the interpreter."""
    digest = hashlib.sha256()
    for name in (*list_lock_files(lock), "pyproject.toml"):
        digest.update((HERE / name).read_bytes())
    digest.update(f"{HERE}\n{os.path.realpath(PYTHON)}".encode())
    return f"{lock} {digest.hexdigest()}"


def is_current(locks: tuple[str, ...]) -> bool:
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
    if read_stamp() == UNFINISHED or not answers():
        make_environment()
    STAMP.write_text(UNFINISHED)
    say("Step 2 of 3: installing the locked packages.")
    packages = ["--require-hashes", *(part for name in list_lock_files(lock) for part in ("-r", str(HERE / name)))]
    package = ["--no-deps", "--no-build-isolation", "-e", str(HERE)]
    said: str | None = None
    for installer in installers():
        said = attempt([*installer, *packages])
        if said is not None:
            continue
        say("Step 3 of 3: installing Govern.")
        with meanwhile([str(PYTHON), "-c", f"import {LARGE_LIBRARIES}"]):
            said = attempt([*installer, *package])
        if said is None:
            STAMP.write_text(stamp_for(lock))
            say("Installed. Starting.")
            return
    raise StopError(explain(said or ""))


@contextmanager
def meanwhile(command: list[str]) -> Iterator[None]:
    """Compile on another core while the block installs. What is left undone is compiled when it is imported."""
    quiet = subprocess.DEVNULL
    with subprocess.Popen(command, cwd=HERE, stdin=quiet, stdout=quiet, stderr=quiet) as process:
        try:
            yield
        finally:
            process.kill()


def make_environment() -> None:
    """A fresh .venv, in place of a missing or half-made one."""
    for module in ("venv", "ensurepip"):
        if importlib.util.find_spec(module) is None:
            raise StopError(
                "This Python cannot make a virtual environment: install the package for it, on Debian and Ubuntu with "
                "apt install python3-venv"
            )
    if VENV.is_symlink() or VENV.is_file():
        VENV.unlink()
    elif VENV.exists():
        shutil.rmtree(VENV)
    VENV.mkdir()
    STAMP.write_text(UNFINISHED)
    said = attempt([sys.executable, "-m", "venv", "--without-pip", str(VENV)])
    if said is not None:
        raise StopError(explain(said))


def answers() -> bool:
    """Whether the environment's interpreter starts."""
    return PYTHON.exists() and attempt([str(PYTHON), "-c", ""]) is None


def installers() -> Iterator[list[str]]:
    """Ways to install, the quickest first: uv in its locked version, then pip."""
    install = ["install", "-q", "--no-input", "--disable-pip-version-check", "--retries", "2"]
    uv = [str(PYTHON), "-m", "uv", "pip", "install", "-q", "--python", str(PYTHON)]
    only = VENV / "uv.txt"
    only.write_text(lock_entry("uv"))
    get_uv = [*install, "--require-hashes", "-r", str(only)]
    # The pip of this interpreter can fetch it, if there is one; making another inside takes several seconds.
    fetched = attempt([sys.executable, "-m", "pip", "--python", str(PYTHON), *get_uv]) is None
    if fetched:
        yield uv
    said = attempt([str(PYTHON), "-m", "ensurepip"])
    if said is not None:
        raise StopError(explain(said))
    pip = [str(PYTHON), "-m", "pip"]
    if not fetched and attempt([*pip, *get_uv]) is None:
        yield uv
    # uv does not read the settings of pip (an index of the house, certificates): pip may well succeed.
    yield [*pip, *install]


def lock_entry(name: str) -> str:
    """The lines of one package in the runtime lock, with its hashes."""
    taken: list[str] = []
    for line in (HERE / RUNTIME).read_text().splitlines():
        if line.startswith(f"{name}==") or (taken and line.startswith("    --hash")):
            taken.append(line)
        elif taken:
            break
    return "\n".join(taken) + "\n"


def attempt(command: list[str]) -> str | None:
    """Run quietly: None when it went well, else everything it said."""
    # A user's habits must not reach into the environment; certificates are those the system trusts, as pip has it.
    settings = {**os.environ, "PIP_USER": "0", "PYTHONNOUSERSITE": "1"}
    settings.setdefault("UV_SYSTEM_CERTS", "1")
    for name in ("PYTHONHOME", "PYTHONPATH", "PIP_TARGET", "PIP_PREFIX"):
        settings.pop(name, None)
    done = subprocess.run(command, cwd=HERE, env=settings, text=True, capture_output=True, close_fds=False, check=False)
    return None if done.returncode == 0 else done.stdout + done.stderr


def cause_of(said: str) -> str | None:
    """The sentence for a known cause in what a program said, else None."""
    for signs, sentence in CAUSES:
        found = re.search(signs, said)
        if found:
            return sentence.format(here=HERE, python=sys.version.split()[0], **found.groupdict())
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
