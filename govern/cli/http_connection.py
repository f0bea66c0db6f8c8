"""One connection of the HTTP server: what it holds, and which bodies it does not take in."""

from collections.abc import Callable
from copy import copy
from typing import Any

from waitress.adjustments import Adjustments
from waitress.buffers import OverflowableBuffer
from waitress.channel import HTTPChannel
from waitress.parser import HTTPRequestParser


class Connection(HTTPChannel):  # type: ignore[misc]  # waitress has no type annotations
    def __init__(self, largest_body: Callable[[str], int], *args: Any, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self.largest_body = largest_body
        self.unwanted_bytes = 0
        """What is still to come of a body that was too large."""

    def parser_class(self, adjustments: Adjustments) -> Request:
        return Request(adjustments, self)

    @property
    def is_under_way(self) -> bool:
        """Whether a request is arriving, being answered or leaving."""
        is_arriving = self.request is not None and self.request.header_bytes_received
        return bool(is_arriving or self.requests or self.total_outbufs_len)

    @property
    def awaits_client(self) -> bool:
        """Whether any silence is the client's. It is ours while the application works on an answer."""
        return not self.requests or self.total_outbufs_len >= self.adj.outbuf_high_watermark

    def writable(self) -> bool:
        """Leave the sending to the thread that is answering. The server's loop would spin on that thread's lock."""
        return bool(super().writable()) and self.awaits_client

    def buffered(self, *, on_disk: bool) -> int:
        """Return the bytes that it holds in temporary files, or in memory. Under 8 KB, as in a ballot, count as 0."""
        with self.outbuf_lock:
            # The other kind is a file that exists anyway, such as a backup.
            buffers = [buffer for buffer in self.outbufs if isinstance(buffer, OverflowableBuffer)]
            if self.request is not None and self.request.body_rcv is not None:
                buffers.append(self.request.body_rcv.getbuf())
            size = 0
            for buffer in buffers:
                if buffer.buf is not None and buffer.overflowed == on_disk:
                    sent = buffer.getfile().tell()  # a buffer keeps what it has sent, until the next answer
                    size += sent + len(buffer)
            return size

    def handle_close(self) -> None:
        super().handle_close()
        if self.request is not None:
            self.request.close()  # frees the file of half an upload at once


class Request(HTTPRequestParser):  # type: ignore[misc]
    """A request with too large a body goes to the application at once, and without it.

    The application refuses it by its Content-Length, in the reader's language and with that form's own limit.
    """

    def __init__(self, adjustments: Adjustments, connection: Connection) -> None:
        super().__init__(copy(adjustments))  # the limit on the body is this request's own
        self.connection = connection

    def parse_header(self, header_plus: bytes) -> None:
        super().parse_header(header_plus)
        self.adj.max_request_body_size = self.connection.largest_body(self.path)
        if self.content_length >= self.adj.max_request_body_size:
            self._leave_body_out()

    def _leave_body_out(self) -> None:
        self.connection.unwanted_bytes = self.content_length
        self.content_length: int = 0
        self.body_rcv = None
        if self.expect_continue:
            # This client asks before it sends, so nobody knows whether its next bytes would be the body.
            self.expect_continue: bool = False
            self.connection_close = True

    def received(self, data: bytes) -> int:
        """Drop an unwanted body as it comes. If we hung up instead, a browser would show no page at all."""
        if dropped := min(len(data), self.connection.unwanted_bytes):
            self.connection.unwanted_bytes -= dropped
            return dropped
        return int(super().received(data))
