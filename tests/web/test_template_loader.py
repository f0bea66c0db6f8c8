"""A page that many open at once is compiled once."""

import time
from concurrent.futures import ThreadPoolExecutor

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
