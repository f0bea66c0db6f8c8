"""Refuse a port that cannot be used, in one sentence."""

import errno
import socket
import sys

import click


def check_port(host: str, port: int) -> None:
    with socket.socket() as probe:
        probe.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
        try:
            probe.bind((host, port))
        except OSError as error:
            reason = "another program uses it" if error.errno == errno.EADDRINUSE else error.strerror
            click.echo(f"Port {port} cannot be used: {reason}. Choose another with --port {port + 1}.", err=True)
            sys.exit(1)
