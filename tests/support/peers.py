"""Programs that others wrote, on this machine alone; tests/peers/install puts them into .peers."""

import os
import socket
import subprocess
import time
from contextlib import contextmanager, suppress
from pathlib import Path

import pytest

from tests.support.ports import free_port

ROOT = Path(__file__).resolve().parents[2]
PEERS = ROOT / ".peers"


def program(path):
    if not (PEERS / "stamp").exists():
        pytest.skip("the programs of others are not installed (tests/peers/install)")
    return PEERS / path


def run(name, *arguments, cwd=None):
    """A command of aics-witness or aics-tlog."""
    command = [program(f"python/bin/{name}"), *map(str, arguments)]
    return subprocess.run(command, cwd=cwd, capture_output=True, text=True, check=False)


@contextmanager
def serving(command, port, **options):
    with subprocess.Popen(command, stdout=subprocess.DEVNULL, **options) as process:
        try:
            end = time.monotonic() + 120
            while True:
                assert process.poll() is None
                assert time.monotonic() < end
                with suppress(OSError), socket.create_connection(("127.0.0.1", port)):
                    break
                time.sleep(0.05)
            yield
        finally:
            process.kill()


@contextmanager
def witness(folder, log_key):
    """A new witness of this log, set up as the manual says; yields its address and its key."""
    folder.mkdir()
    made = run("aics-witness", "init", "--name", "witness.example.org/w1", cwd=folder)
    added = run("aics-witness", "add-log", "--origin", log_key.name, "--vkey", log_key, cwd=folder)
    assert (made.returncode, added.returncode) == (0, 0), made.stderr + added.stderr
    key, port = next(word for word in made.stdout.split() if word.count("+") >= 2), free_port()
    with serving([program("python/bin/aics-witness"), "serve", "--listen", f"127.0.0.1:{port}"], port, cwd=folder):
        yield f"http://127.0.0.1:{port}", key


@contextmanager
def provider(redirect_uri):
    """Yields the issuer. To a browser localhost is another site than 127.0.0.1, where Govern is."""
    port, script = free_port(), (ROOT / "tests/peers/provider.mjs").read_text()
    env = os.environ | {"PORT": str(port), "REDIRECT_URI": redirect_uri}
    with serving(
        [program("provider/node"), "--input-type=module", "-e", script], port, cwd=PEERS / "provider", env=env
    ):
        yield f"http://localhost:{port}"
