"""run.py: one clear sentence for every obstacle, nothing installed twice, nothing left half done."""

import ast
import importlib.util
import os
import re
import socket
import subprocess
import sys
from pathlib import Path
from types import SimpleNamespace
from unittest.mock import patch

import pytest

ROOT = Path(__file__).resolve().parents[2]
SOURCE = ROOT / "run.py"
OLD_PYTHON = b"#!/bin/sh\nexit 1\n"
NO_VERSION = "ERROR: Could not find a version that satisfies the requirement pyrage==1.4.0 (from versions: none)"


class BecameError(Exception):
    """What would have replaced the process."""


class Steps(list):
    def __init__(self):
        super().__init__()
        self.fails = {}


@pytest.fixture
def run(tmp_path, monkeypatch):
    """run.py as a module, pointed at an empty copy of the project."""
    spec = importlib.util.spec_from_file_location("run_under_test", SOURCE)
    module = importlib.util.module_from_spec(spec)
    spec.loader.exec_module(module)
    for name in (*module.LOCKS, "pyproject.toml"):
        (tmp_path / name).write_bytes((ROOT / name).read_bytes())
    monkeypatch.setattr(module, "HERE", tmp_path)
    monkeypatch.setattr(module, "VENV", tmp_path / ".venv")
    monkeypatch.setattr(module, "PYTHON", tmp_path / ".venv" / "bin" / "python")
    monkeypatch.setattr(module, "STAMP", tmp_path / ".venv" / "govern-stamp")
    return module


@pytest.fixture
def steps(run, monkeypatch):
    """Every command the installation starts; ``fails`` maps a word of a command to what that command then says."""
    recorded = Steps()

    def attempt(command):
        recorded.append(" ".join(command))
        if "venv" in command:
            scripts = Path(command[-1], "bin")
            scripts.mkdir(parents=True)
            (scripts / "python").symlink_to(sys.executable)
            (scripts / "govern").write_text(f"#!{scripts}/python\n")
        if "sys.version_info" in command[-1] and Path(command[0]).read_bytes() == OLD_PYTHON:
            return ""
        return next((said for word, said in recorded.fails.items() if word in recorded[-1]), None)

    def execv(program, command):
        raise BecameError(command)

    monkeypatch.setattr(run, "attempt", attempt)
    monkeypatch.setattr(run.os, "execv", execv)
    monkeypatch.setattr(run, "DEFAULT_PORT", 0)  # never taken
    # run.py changes the directory and the environment of its process, which later tests must not inherit.
    monkeypatch.chdir(ROOT)
    with patch.dict(run.os.environ):
        run.os.environ.pop("GOVERN_INSTANCE", None)
        yield recorded


def started(run, *arguments):
    """The command run.py becomes."""
    with pytest.raises(BecameError) as caught:
        run.main(list(arguments))
    return caught.value.args[0]


def refused(run, capsys, *arguments):
    """The sentence run.py ends with."""
    assert run.main(list(arguments)) == 1
    return capsys.readouterr().err.strip().splitlines()[-1]


@pytest.fixture
def old_venv(run):
    """What an earlier release installed with an older Python, tools included."""
    run.PYTHON.parent.mkdir(parents=True)
    run.PYTHON.write_bytes(OLD_PYTHON)
    run.STAMP.write_text("requirements-dev.txt 1234")


@pytest.fixture
def started_by(run, monkeypatch, tmp_path_factory):
    """Pretends that a Python of this minor version started run.py; returns the only folder on its PATH."""

    def pretend(minor):
        folder = tmp_path_factory.mktemp("bin")
        python = folder / "python3"
        python.write_bytes(OLD_PYTHON if minor < 15 else b"")
        pretended = SimpleNamespace(**vars(sys) | {"version_info": (3, minor, 0), "executable": str(python)})
        monkeypatch.setattr(run, "sys", pretended)
        monkeypatch.setenv("PATH", str(folder))
        return folder

    return pretend


def list_files(folder):
    return {path: path.read_bytes() for path in folder.rglob("*") if path.is_file()}


def test_an_old_python_can_read_it():
    tree = ast.parse(SOURCE.read_text(), feature_version=(3, 6))
    functions = [node for node in ast.walk(tree) if isinstance(node, ast.FunctionDef)]
    annotations = [node.returns for node in functions]
    annotations += [argument.annotation for node in functions for argument in node.args.args + node.args.kwonlyargs]
    assert [ast.unparse(node) for node in annotations if not isinstance(node, ast.Name | ast.Constant)] == []


def test_everything_names_the_same_python(run):
    assert (ROOT / ".python-version").read_text().strip() == run.VERSION
    assert f'requires-python = ">={run.VERSION}"' in (ROOT / "pyproject.toml").read_text()
    for name in ("Dockerfile", ".github/workflows/ci.yml"):
        assert set(re.findall(r"python:([\d.]+)", (ROOT / name).read_text())) == {run.VERSION}


@pytest.mark.parametrize("minor", [11, 16])
def test_another_python_takes_the_tested_one_from_the_path(run, steps, started_by, minor):
    tested = started_by(minor) / "python3.15"
    tested.touch(0o755)
    started(run)
    assert [step.split()[0] for step in steps if "-m venv" in step] == [str(tested)]


def test_a_newer_python_serves_where_the_tested_one_is_missing(run, steps, started_by):
    folder = started_by(16)
    started(run)
    assert [step.split()[0] for step in steps if " venv " in step] == [str(folder / "python3")]


def test_an_old_python_has_uv_fetch_one_and_only_once(run, steps, started_by):
    launcher = started_by(11) / "python3.15"
    launcher.write_bytes(OLD_PYTHON)
    launcher.chmod(0o755)
    assert started(run)[0] == str(run.PYTHON)
    assert f"{run.HERE}/.venv-uv/bin/uv venv --no-project --python 3.15 {run.HERE}/.venv-new" in steps
    steps.clear()
    started(run)
    assert steps == []


def test_a_fetched_python_stays_in_the_checkout(run):
    said = run.attempt(["sh", "-c", 'printf %s "$UV_PYTHON_INSTALL_DIR"; exit 1'])
    assert said == str(run.HERE / ".python")
    assert "/.python/" in (ROOT / ".gitignore").read_text().splitlines()


def test_a_python_that_cannot_be_fetched_gets_a_sentence(run, steps, capsys, started_by):
    started_by(11)
    for where, reason in (("uv.txt", "pip cannot get uv"), ("uv venv", 'uv says "dns error"')):
        steps.fails = {where: "Failed to download\n  dns error\n"}
        assert refused(run, capsys).startswith(f"Govern needs Python 3.15 and could not download it ({reason}")


def test_only_an_interpreter_of_the_version_or_later_is_new_enough(run, monkeypatch):
    for minor, is_enough in ((sys.version_info.minor, True), (sys.version_info.minor + 1, False), (9, True)):
        monkeypatch.setattr(run, "VERSION", f"3.{minor}")
        assert run.is_new_enough(Path(sys.executable)) == is_enough


def test_the_environment_of_an_older_python_is_replaced_with_its_tools(run, steps, old_venv):
    (run.HERE / ".venv-new" / "bin").mkdir(parents=True)  # what a killed start left
    started(run)
    assert run.PYTHON.resolve() == Path(sys.executable).resolve()
    assert (run.VENV / "bin" / "govern").read_text() == f"#!{run.PYTHON}\n"
    assert any("requirements-dev.txt" in step for step in steps)
    assert list(run.HERE.glob(".venv*")) == [run.VENV]


@pytest.mark.parametrize("where", ["-m venv", "requirements-dev.txt", "-e ", "import govern.app"])
def test_the_old_environment_stays_until_the_new_one_works(run, steps, capsys, old_venv, where):
    before = list_files(run.HERE)
    steps.fails = {where: "Killed"}
    assert refused(run, capsys) == "Killed"
    assert list_files(run.HERE) == before


def test_the_environment_of_another_account_is_not_replaced(run, steps, capsys, old_venv, monkeypatch):
    other = os.geteuid() + 1
    monkeypatch.setattr(run.os, "geteuid", lambda: other)
    assert "start as that account" in refused(run, capsys)
    assert run.PYTHON.read_bytes() == OLD_PYTHON


def test_help_works_from_any_directory(tmp_path):
    done = subprocess.run([sys.executable, SOURCE, "--help"], cwd=tmp_path, capture_output=True, text=True, check=True)
    assert "python3 run.py test" in done.stdout
    assert not list(tmp_path.iterdir())


def test_an_unknown_command_is_wrong_usage(run, capsys):
    assert run.main(["tset"]) == 2
    assert "There is no command 'tset'" in capsys.readouterr().err


def test_first_start_installs_by_uv_from_the_lock_and_serves_the_demo(run, steps):
    command = started(run)
    assert command[-3:] == ["-m", "govern", "demo"]
    assert [re.sub(r".*-m (\S+).*", r"\1", step) for step in steps] == ["venv", "pip", "uv", "uv"]
    assert f"{sys.executable} -m pip --python {run.HERE}/.venv-new/bin/python" in steps[1]
    assert "--require-hashes" in steps[1]
    assert (run.VENV / "uv.txt").read_text().startswith("uv==")
    assert steps[2].endswith(f"--require-hashes -r {run.HERE}/requirements.txt")
    assert steps[3].endswith(f"--no-deps --no-build-isolation -e {run.HERE}")
    assert run.os.environ["GOVERN_INSTANCE"] == str(run.HERE / "instance")


def test_second_start_starts_nothing_else(run, steps):
    started(run)
    steps.clear()
    started(run, "govern", "count", "a.blt")
    assert steps == []


def test_arguments_without_a_command_are_the_demos(run, steps, monkeypatch):
    monkeypatch.setattr(run, "refuse_taken_port", lambda arguments: None)
    assert started(run, "--port", "8123")[-3:] == ["demo", "--port", "8123"]


def test_the_tools_are_installed_only_when_wanted(run, steps):
    started(run)
    steps.clear()
    assert started(run, "pictures", "home")[-3:] == ["-m", "tests.pictures", "home"]
    assert any("requirements-dev.txt" in step for step in steps)
    steps.clear()
    started(run)
    assert steps == []


def test_the_plain_tests_install_only_their_own_packages(run, steps, monkeypatch):
    monkeypatch.setattr(run, "CHECKS", {"good": ("-c", "")})
    (run.HERE / "pytest.py").touch()

    def installed_by(*arguments):
        steps.clear()
        assert run.main(list(arguments)) == 0
        return re.findall(r"requirements[\w-]*\.txt", " ".join(steps))

    assert installed_by("test") == ["requirements.txt", "requirements-test.txt"]
    assert installed_by("test", "--ci") == ["requirements-dev.txt"]
    assert installed_by("test") == []


def test_a_renewal_that_was_cut_off_is_repaired_as_well(run, steps, capsys):
    started(run, "bench")
    with (run.HERE / "requirements-dev.txt").open("a") as lock:
        lock.write("# another\n")
    steps.fails = {"requirements-dev.txt": "Killed"}
    refused(run, capsys)
    run.VENV.joinpath("half").touch()
    steps.fails = {}
    steps.clear()
    started(run)
    assert not run.VENV.joinpath("half").exists(), "made anew, since nobody knows what is whole"
    assert any("requirements-dev.txt" in step for step in steps)


def test_a_changed_lock_is_installed_into_what_is_there(run, steps):
    started(run, "bench")
    steps.clear()
    with (run.HERE / "requirements-dev.txt").open("a") as lock:
        lock.write("# another\n")
    with (run.HERE / "requirements.txt").open("a") as lock:
        lock.write("# another\n")
    started(run)
    assert not any("-m venv" in step for step in steps)
    assert any("requirements-dev.txt" in step for step in steps), "the tools are renewed with the rest"


def test_a_python_without_pip_gets_one_inside(run, steps):
    steps.fails = {"pip --python": "No module named pip"}
    started(run)
    assert [re.sub(r".*-m (\S+).*", r"\1", step) for step in steps] == ["venv", "pip", "ensurepip", "pip", "uv", "uv"]


def test_pip_takes_over_where_uv_cannot_be_had_or_fails(run, steps):
    steps.fails = {"uv.txt": "no wheel for this system"}
    started(run)
    assert [step for step in steps if "-m uv" in step] == []
    run.STAMP.unlink()
    steps.clear()
    steps.fails = {"-m uv": "error sending request"}
    started(run)
    assert sum("-m pip install" in step for step in steps) == 2


@pytest.mark.parametrize(
    ("said", "sentence"),
    [
        ("OSError: [Errno 28] No space left on device", "The disk is full"),
        ("ERROR: THESE PACKAGES DO NOT MATCH THE HASHES FROM THE REQUIREMENTS FILE.", "not the one the lock names"),
        ("Failed to establish a new connection: Temporary failure in name resolution", "check the network"),
        (f"WARNING: Retrying after connection broken by 'NewConnectionError'\n{NO_VERSION}", "check the network"),
        (NO_VERSION, "no wheel (ready-made package) of pyrage==1.4.0"),
        ("copying connection.py\n  ERROR: Failed building wheel for lxml", "lxml has no wheel"),
        ("[Errno 13] Permission denied: '/usr/lib'", "No write permission"),
    ],
)
def test_every_known_failure_has_its_sentence(run, steps, capsys, said, sentence):
    steps.fails = {"requirements.txt": said}
    assert sentence in refused(run, capsys)


def test_an_unknown_failure_shows_the_last_words(run, steps, capsys):
    steps.fails = {"requirements.txt": "first\nsomething new"}
    assert refused(run, capsys) == "something new"


def test_a_python_without_venv_says_what_to_install(run, steps, capsys):
    steps.fails = {"pip --python": "No module named pip", "ensurepip": "No module named ensurepip"}
    assert "apt install python3-venv" in refused(run, capsys)
    assert not run.VENV.exists()


def test_a_directory_of_somebody_else_is_named(run, steps, capsys, monkeypatch):
    monkeypatch.setattr(run.os, "access", lambda place, mode: False)
    assert refused(run, capsys).startswith(f"No write permission in {run.HERE}")


@pytest.mark.parametrize("form", ["--port {}", "--port={}"])
def test_a_taken_port_is_said_before_any_work(run, steps, capsys, form):
    with socket.socket() as other:
        other.bind(("127.0.0.1", 0))
        other.listen()
        port = other.getsockname()[1]
        sentence = refused(run, capsys, "demo", *form.format(port).split())
    assert sentence.startswith(f"Port {port} is in use")
    assert f"--port {port + 1}" in sentence
    assert steps == []


def test_a_failed_check_is_named_with_what_it_found(run, monkeypatch, capsys):
    monkeypatch.setattr(run, "provide", lambda lock: None)
    monkeypatch.setattr(run, "PYTHON", Path(sys.executable))
    monkeypatch.setattr(run, "CHECKS", {"good": ("-c", ""), "bad": ("-c", "print('line 7'); raise SystemExit(3)")})
    assert run.main(["check"]) == 1
    said = capsys.readouterr().out
    assert "--- bad\nline 7" in said
    assert "checks: failed: bad" in said


@pytest.fixture
def run_tests(run, monkeypatch):
    """Runs the test command with these programs as its checks, and that one in the place of pytest."""
    monkeypatch.setattr(run, "provide", lambda lock: None)
    monkeypatch.setattr(run, "PYTHON", Path(sys.executable))
    monkeypatch.setattr(run, "STOP_SECONDS", 0.1)

    def start(tests, **checks):
        (run.HERE / "pytest.py").write_text(tests)
        monkeypatch.setattr(run, "CHECKS", {name: ("-c", program) for name, program in checks.items()})
        return run.main(["test", "--ci"])

    return start


def test_a_failed_check_stops_the_tests_and_the_other_checks(run, run_tests):
    long = "import os, time; time.sleep(120); os.mkdir('ended')"
    assert run_tests(long, long=long, bad="raise SystemExit(3)") == 1
    assert not (run.HERE / "ended").exists()


@pytest.mark.parametrize("status", [0, 5])
def test_the_checks_run_beside_the_tests_whose_status_counts(run_tests, status):
    waits_for_tests = "import os, signal, time\nsignal.alarm(120)\nwhile not os.path.exists('began'): time.sleep(0.01)"
    assert run_tests(f"import os; os.mkdir('began'); raise SystemExit({status})", good=waits_for_tests) == status
