"""The page that shows the demo's progress, until Govern answers in its place. It loads no area and no database."""

from collections.abc import Iterable
from enum import IntEnum
from http import HTTPStatus
from wsgiref.types import StartResponse, WSGIApplication, WSGIEnvironment

from jinja2 import Environment, FileSystemLoader
from werkzeug.wrappers import Request, Response
from whitenoise import WhiteNoise

from govern.config import ROOT
from govern.kernel.catalogues import catalogue
from govern.web.headers import HEADERS
from govern.web.language import language_asked_for

RETRY_SECONDS = 2
STATIC_URL = "/static"


class Step(IntEnum):
    """The steps of a start, each with the percentage of a first start at which it begins."""

    LOADING = 5
    DATABASE = 25
    STORY = 30


class DemoStart:
    """A WSGI application that hands every request to ``app`` once that is set. Until then anybody may see its page."""

    def __init__(self) -> None:
        self.app: WSGIApplication | None = None
        self.step = Step.LOADING
        self.story_share = 0.0
        templates = Environment(loader=FileSystemLoader(ROOT / "templates"), autoescape=True)
        self.template = templates.get_template("first_start/demo.html")
        self.waiting = WhiteNoise(self._show_progress, root=ROOT / "static", prefix=STATIC_URL, allow_all_origins=False)

    def note_story(self, share: float) -> None:
        self.story_share = share

    def __call__(self, environ: WSGIEnvironment, start_response: StartResponse) -> Iterable[bytes]:
        app: WSGIApplication = self.app or self.waiting
        return app(environ, start_response)

    def _show_progress(self, environ: WSGIEnvironment, start_response: StartResponse) -> Iterable[bytes]:
        language = language_asked_for(Request(environ))
        html = self.template.render(
            _=catalogue(language).gettext,
            lang=language.replace("_", "-"),
            step=self.step.name,
            percent=self.step + int(self.story_share * (100 - Step.STORY)),
            retry_seconds=RETRY_SECONDS,
            static=STATIC_URL,
        )
        headers = {**HEADERS, "Retry-After": str(RETRY_SECONDS), "Cache-Control": "no-store"}
        response = Response(html, HTTPStatus.SERVICE_UNAVAILABLE, headers, mimetype="text/html")
        return response(environ, start_response)
