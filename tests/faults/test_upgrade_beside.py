"""An upgrade refuses beside a server of an earlier release, which would go on writing rows that the log lacks."""

import shutil
import socket
import sqlite3
import subprocess
import sys
import time
from contextlib import closing, contextmanager
from pathlib import Path
from urllib.request import urlopen

import pytest

from tests.faults.room import SECRET, environment
from tests.support.commands import run
from tests.support.ports import free_port

ROOT = Path(__file__).parents[2]
pytestmark = pytest.mark.usefixtures("true_clock")
NEED_OLDER_LIBRARIES = {"15ee3b4", "376f59b", "5bb051b"}
"""These show no page with Flask-Babel 5, so the stand-in serves their data."""


def code_of(release, folder):
    """The release as it was published, from the history of this repository."""
    git = ["git", "-c", "safe.directory=*", "archive", "--output", folder / "code.tar", release, ":!tests", ":!docs"]
    if subprocess.run(git, cwd=ROOT, capture_output=True, check=False).returncode:
        return None
    (folder / "code").mkdir()
    subprocess.run(["tar", "-xf", folder / "code.tar", "-C", folder / "code"], check=True)
    return folder / "code"


# All that the releases share with their stand-in, for a checkout without history: no lock, no connection before
# the first request, and one that stays open after it.
STAND_IN = """
import http.server, os, sqlite3, sys
class Page(http.server.BaseHTTPRequestHandler):
    def do_GET(self):
        self.server.database = sqlite3.connect(os.environ["GOVERN_INSTANCE"] + "/govern.db")
        self.server.database.execute("SELECT * FROM alembic_version").fetchall()
        self.send_response(200)
        self.end_headers()
http.server.HTTPServer(("127.0.0.1", int(sys.argv[-1])), Page).serve_forever()
"""


@contextmanager
def unvisited_server(code, instance, port):
    program = ["-m", "govern"] if code else ["-c", STAND_IN, "govern"]
    command = [sys.executable, *program, "serve", "--port", str(port)]
    env = environment(instance) | {"PYTHONPATH": str(code or "")}
    with subprocess.Popen(command, cwd=code, env=env, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL) as server:
        try:
            while not listens(port):
                assert server.poll() is None
                time.sleep(0.1)
            yield server
        finally:
            # Since 0.3.0 a server has several processes, and waits for them only when it is asked to stop.
            server.terminate()


def revision_of(instance):
    with closing(sqlite3.connect(instance / "govern.db")) as connection:
        return connection.execute("SELECT version_num FROM alembic_version").fetchone()


def listens(port):
    with socket.socket() as probe:
        return probe.connect_ex(("127.0.0.1", port)) == 0


@pytest.mark.parametrize("release", ["15ee3b4", "376f59b", "5bb051b", "1de8ad2", "d4cdd02", "e42e6a0", "b6f4971"])
def test_nothing_is_upgraded_until_the_server_of_the_release_has_stopped(release, tmp_path, monkeypatch):
    monkeypatch.setenv("GOVERN_SECRET_KEY", SECRET)
    instance = shutil.copytree(ROOT / "tests" / "samples" / release / "instance", tmp_path / "instance")
    for key in instance.glob("*.key"):
        key.chmod(0o600)
    port = free_port()
    code = None if release in NEED_OLDER_LIBRARIES else code_of(release, tmp_path)
    with unvisited_server(code, instance, port):
        assert "so nothing was changed" in run(instance, "upgrade", status=1)
        with urlopen(f"http://127.0.0.1:{port}/sign-in") as page:
            assert page.status == 200
        # From another folder the server cannot be told by its process: only the database knows of it.
        same_database = f"sqlite:///{instance / 'govern.db'}"
        assert "so nothing was changed" in run(
            tmp_path / "other", "upgrade", status=1, GOVERN_DATABASE_URL=same_database
        )
    assert not list(tmp_path.glob("*/before-upgrade-*"))
    before = revision_of(instance)
    said = run(instance, "upgrade")
    # The newest release may have today's tables, and then needs no copy.
    was_migrated = revision_of(instance) != before
    assert ("before the upgrade" in said) is was_migrated
