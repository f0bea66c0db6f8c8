"""Everything people type comes in here, and loses its control characters; blanks alone are nothing typed."""

from typing import IO, Any

from flask import Request
from werkzeug.datastructures import MultiDict
from werkzeug.formparser import FormDataParser
from werkzeug.utils import cached_property
from werkzeug.wsgi import get_input_stream

from govern.kernel.texts import printable


class TextParser(FormDataParser):
    """Reads the body of a form. Soft line breaks, as pasted from Word, end a line only where the text has lines."""

    def parse(
        self, stream: IO[bytes], mimetype: str, content_length: int | None, options: dict[str, str] | None = None
    ) -> tuple[IO[bytes], MultiDict[str, str], MultiDict[str, Any]]:
        """(what is left of the stream, fields, files)."""
        rest, form, files = super().parse(stream, mimetype, content_length, options)
        fields = [(printable(name), _typed(text)) for name, text in form.items(multi=True)]
        return rest, self.cls(fields), files


def _typed(text: str) -> str:
    said = printable(text, "\r\n" if "\n" in text else " ")
    return said if said.strip() else ""


class TypedRequest(Request):
    """A request whose forms are whole, and hold text only."""

    form_data_parser_class = TextParser

    @cached_property
    def stream(self) -> IO[bytes]:
        """The body. Reading it raises ClientDisconnected if it ends before its Content-Length."""
        environ = dict(self.environ)
        if self.content_length is not None:
            # Werkzeug does not count where a server sets this, and gunicorn sets it even for half a body.
            environ.pop("wsgi.input_terminated", None)
        return get_input_stream(environ, max_content_length=self.max_content_length)
