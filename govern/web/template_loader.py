"""Compile a template once, however many threads ask for it at the same moment."""

import threading
from collections.abc import MutableMapping
from typing import Any

from flask import Flask
from flask.templating import DispatchingJinjaLoader
from jinja2 import Environment, Template


class TemplateLoader(DispatchingJinjaLoader):
    """When a hall opens a page that nobody has seen since the start, every thread misses Jinja's cache.

    Each would compile the same templates and slow the others down, for seconds in all. Here they wait for the first.
    """

    def __init__(self, app: Flask) -> None:
        super().__init__(app)
        self._lock = threading.Lock()
        self._compiled: dict[str, Template] = {}

    def load(
        self,
        environment: Environment,
        name: str,
        globals: MutableMapping[str, Any] | None = None,
    ) -> Template:
        with self._lock:
            template = self._compiled.get(name)
            if template is None or not template.is_up_to_date:
                template = super().load(environment, name, globals)
                self._compiled[name] = template
            return template
