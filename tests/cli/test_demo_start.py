"""The demo's address answers from the first moment: with its progress, and then with the demo."""

import signal
import subprocess
import sys
from contextlib import closing, contextmanager
from http.client import HTTPConnection

import lxml.html
import pytest
from werkzeug.test import Client
from werkzeug.wrappers import Response

from govern.cli.demo_start import DemoStart, Step
from tests.support.pages import text_in
from tests.support.peers import free_port

pytestmark = pytest.mark.ci


def percent(page):
    return int(lxml.html.fromstring(page.text).get_element_by_id("demo-progress").get("value"))


def test_every_address_shows_the_progress_until_the_demo_takes_over():
    start = DemoStart()
    client = Client(start)
    first = client.get("/votes/1")
    assert (first.status_code, first.headers["Retry-After"], percent(first)) == (503, "2", 5)
    [script] = lxml.html.fromstring(first.text).xpath("//script/@src")
    assert client.get(script, buffered=True).status_code == 200
    start.step = Step.STORY
    start.note_story(0.5)
    assert percent(client.get("/")) == 65
    start.app = Response("the demo")
    assert client.get("/votes/1").text == "the demo"


@pytest.mark.slow
def test_the_page_is_in_the_language_of_the_browser():
    page = Client(DemoStart()).get("/", headers={"Accept-Language": "pt-BR,en;q=0.5"})
    assert text_in(page, "demo-step") == "A carregar o Govern."


@pytest.mark.slow
def test_the_command_is_loaded_without_the_database():
    code = "import sys, govern.cli.demo; sys.exit('sqlalchemy' in sys.modules)"
    subprocess.run([sys.executable, "-c", code], check=True)


@contextmanager
def started(folder):
    """Yield the demo's process as soon as it has printed its address, and a connection to it."""
    port = free_port()
    # A job in the background inherits that Ctrl+C is ignored.
    code = "import signal, govern.cli; signal.signal(signal.SIGINT, signal.default_int_handler); govern.cli.main()"
    command = [sys.executable, "-c", code, "demo", "--port", str(port), "--instance", str(folder)]
    with subprocess.Popen(command, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True) as demo:
        try:
            assert f"http://127.0.0.1:{port}" in demo.stdout.readline()
            with closing(HTTPConnection("127.0.0.1", port, timeout=60)) as connection:
                yield demo, connection
        finally:
            demo.kill()


def status(connection):
    connection.request("GET", "/sign-in")
    answer = connection.getresponse()
    answer.read()
    return answer.status


def interrupt(demo):
    demo.send_signal(signal.SIGINT)
    said, _errors = demo.communicate(timeout=60)
    assert "Traceback" not in said
    return demo.returncode


@pytest.mark.sweep
def test_a_start_that_was_interrupted_is_completed_by_the_next_on_one_connection(tmp_path):
    with started(tmp_path) as (demo, connection):
        assert any(line.startswith("Creating the demo") for line in demo.stdout)
        assert status(connection) == 503
        assert interrupt(demo) == 1
    with started(tmp_path) as (demo, connection):
        assert status(connection) == 503
        assert any(line.startswith("Govern is at") for line in demo.stdout)
        assert status(connection) == 200
        assert interrupt(demo) == 0
