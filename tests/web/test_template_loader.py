"""A template is compiled once, however many threads, workers and starts ask for it."""

import shutil
import tempfile
import time
from concurrent.futures import ThreadPoolExecutor
from unittest.mock import patch

import pytest
from jinja2 import DictLoader, FunctionLoader

from govern.web.transaction import GovernApp


def test_threads_wait_for_the_one_that_compiles():
    read = []

    def read_slowly(name):
        read.append(name)
        time.sleep(0.1)
        return "Agenda"

    app = GovernApp(__name__)
    app.jinja_loader = FunctionLoader(read_slowly)
    with ThreadPoolExecutor(8) as phones:
        templates = list(phones.map(app.jinja_env.get_template, ["hall.html"] * 8))
    assert [template.render() for template in templates] == ["Agenda"] * 8
    assert read == ["hall.html"]


def test_a_developer_sees_an_edited_template():
    sources = {"edited.html": "Before"}
    app = GovernApp(__name__)
    app.config["TEMPLATES_AUTO_RELOAD"] = True
    app.jinja_loader = DictLoader(sources)
    assert app.jinja_env.get_template("edited.html").render() == "Before"
    sources["edited.html"] = "After"
    assert app.jinja_env.get_template("edited.html").render() == "After"


@pytest.fixture
def temporary(tmp_path, monkeypatch):
    """The system's temporary folder."""
    monkeypatch.setattr(tempfile, "tempdir", str(tmp_path))
    return tmp_path


def start_and_render(source):
    """Return the page of a new application, and whether it had to be compiled."""
    app = GovernApp(__name__)
    app.jinja_loader = DictLoader({"page.html": source})
    with patch.object(app.jinja_env, "compile", wraps=app.jinja_env.compile) as compiler:
        return app.jinja_env.get_template("page.html").render(), compiler.called


def test_the_next_start_compiles_only_what_has_changed(temporary):
    assert start_and_render("Agenda") == ("Agenda", True)
    assert start_and_render("Agenda") == ("Agenda", False)
    assert start_and_render("Minutes") == ("Minutes", True)


def test_a_cache_that_was_cleared_away_is_made_again(temporary):
    start_and_render("Agenda")
    (folder,) = temporary.iterdir()
    shutil.rmtree(folder)
    assert start_and_render("Agenda") == ("Agenda", True)
    assert start_and_render("Agenda") == ("Agenda", False)


@pytest.mark.parametrize("length", [0, 17, 24, 40, 200])
def test_an_unfinished_file_is_compiled_again(temporary, length):
    start_and_render("Agenda")
    (file,) = temporary.glob("*/*")
    file.write_bytes(file.read_bytes()[:length])
    assert start_and_render("Agenda") == ("Agenda", True)


def test_a_folder_that_is_not_our_own_is_never_read(temporary):
    start_and_render("Agenda")
    (folder,) = temporary.iterdir()
    folder.symlink_to(folder.rename(temporary / "elsewhere"))
    assert start_and_render("Agenda") == ("Agenda", True)


def test_pages_need_no_temporary_folder(temporary):
    temporary.rmdir()
    assert start_and_render("Agenda") == ("Agenda", True)
