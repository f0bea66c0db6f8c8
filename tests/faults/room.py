"""A vote of a real server, with people who are signed in: what the faults of voting are tried on."""

import http.client
import os
import subprocess
import sys
import time
from datetime import timedelta
from multiprocessing import get_context
from secrets import token_hex
from urllib.parse import urlencode

from flask.sessions import SecureCookieSessionInterface
from itsdangerous import URLSafeTimedSerializer

from bench.processes import children_of
from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import SYSTEM
from govern.people.accounts.keys import token_hash
from govern.people.accounts.models import SignInSession
from govern.people.bodies.models import Body
from govern.voting.bylaws.actions.versions import ProfileDraft, store_version
from govern.voting.votes.actions.motions import draft_motion
from govern.voting.votes.actions.opening import open_vote
from govern.voting.votes.actions.preparing import prepare_vote
from tests.support import factories
from tests.support.ports import wait_until_up

SECRET = "k" * 40
# Makes processes that share nothing with this one, and are born with everything imported.
beside = get_context("forkserver")
beside.set_forkserver_preload(["tests.conftest"])
RULE = {
    "criteria": [{"name": "members", "count": "heads", "base": "cast", "threshold": "1/2", "comparison": "more_than"}],
    "quorum": [],
}


def environment(instance, **settings):
    """``settings``: GOVERN_* variables beside the folder and the key."""
    base = {key: value for key, value in os.environ.items() if not key.startswith("GOVERN_")}
    return base | {"GOVERN_INSTANCE": str(instance), "GOVERN_SECRET_KEY": SECRET} | settings


def serve(instance, port, **settings):
    """A server of its own process, once it answers."""
    command = [sys.executable, "-m", "govern", "serve", "--port", str(port), "--workers", "2"]
    env = environment(instance, **settings)
    process = subprocess.Popen(command, env=env, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL)
    wait_until_up(f"http://127.0.0.1:{port}/help", process)
    return process


def workers_of(server):
    """The ids of its two worker processes, once both are there."""
    end = time.monotonic() + 60
    while len(found := children_of(server.pid)) != 2:
        assert time.monotonic() < end, found
        time.sleep(0.05)
    return found


def run(instance, *arguments, **settings):
    """One command of Govern."""
    command = [sys.executable, "-m", "govern", *arguments]
    env = environment(instance, **settings)
    return subprocess.run(command, env=env, capture_output=True, text=True, timeout=300, check=False)


def members(count):
    """Founds a cluster; the members, each to be represented."""
    factories.cluster()
    category = factories.category(in_college=factories.college())
    return [factories.member(category) for _ in range(count)]


def open_one(closes_at):
    """A vote of the assembly, open until then."""
    body = factories.body()
    profile = store_version(
        SYSTEM,
        ProfileDraft(
            code="plain",
            name="Plain",
            body=db.session.get_one(Body, body.id),
            rule=RULE,
            counting="heads",
            opening_days=14,
            review_days=0,
            source="test",
            in_force_from=(clock.now() - timedelta(days=9)).date(),
        ),
    )
    motion = draft_motion(SYSTEM, title="A motion", text="Text.", mover="Board", subjects=[])
    vote = prepare_vote(SYSTEM, motion, profile)
    open_vote(SYSTEM, vote, closes_at=closes_at)
    return vote


def sign_in(app, person):
    """A browser's cookie and form token for ``person``."""
    token, raw, now = token_hex(16), token_hex(20), clock.now()
    db.session.add(
        SignInSession(
            token_hash=token_hash(token),
            user_id=person.id,
            hat_key="",
            created_at=now,
            expires_at=now + timedelta(days=1),
        )
    )
    signer = SecureCookieSessionInterface().get_signing_serializer(app)
    cookie = signer.dumps({"_user_id": token, "_fresh": True, "csrf_token": raw})
    return f"govern={cookie}", URLSafeTimedSerializer(app.config["SECRET_KEY"], salt="wtf-csrf-token").dumps(raw)


def cast(address, vote_id, pair, choice):
    """POST one ballot; True when the server acknowledged it with a receipt."""
    try:
        answer = send(address, f"/votes/{vote_id}/ballots", pair, choice=choice)
    except OSError, http.client.HTTPException:
        return False
    return answer.status == 303 and "receipt=" in answer.headers["Location"]


def read(address, path, pair):
    """GET a page as a browser signed in by ``pair``; its text."""
    connection = http.client.HTTPConnection(address.hostname, address.port, timeout=60)
    try:
        connection.request("GET", path, headers={"Cookie": pair[0]})
        return connection.getresponse().read().decode()
    finally:
        connection.close()


def send(address, path, pair, **fields):
    """POST a form as a browser signed in by ``pair``; the answer, read to its end."""
    headers = {"Content-Type": "application/x-www-form-urlencoded", "Cookie": pair[0]}
    connection = http.client.HTTPConnection(address.hostname, address.port, timeout=60)
    try:
        connection.request("POST", path, urlencode({**fields, "csrf_token": pair[1]}), headers)
        answer = connection.getresponse()
        answer.read()
        return answer
    finally:
        connection.close()
