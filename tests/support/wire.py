"""HTTP on a bare socket, for clients that stall or hang up."""

import socket
from http.client import HTTPResponse


def connect(port):
    return socket.create_connection(("127.0.0.1", port), timeout=30)


def head(method, path, length=None, *headers):
    lines = [f"{method} {path} HTTP/1.1", "Host: 127.0.0.1", *headers]
    if length is not None:
        lines.append(f"Content-Length: {length}")
    return "\r\n".join([*lines, "", ""]).encode()


def read_answer(client):
    """Its status and its body."""
    with HTTPResponse(client) as answer:
        answer.begin()
        return answer.status, answer.read()
