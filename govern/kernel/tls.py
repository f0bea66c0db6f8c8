"""How Govern checks the certificate of a server that it connects to."""

import ssl


def client_context(ca_file: str = "") -> ssl.SSLContext:
    """Return a context that trusts the authorities in ``ca_file``, or without one those of the system."""
    context = ssl.create_default_context(cafile=ca_file or None)
    # Python's strict mode refuses an authority that lacks some extensions, as one made by plain `openssl req -x509`
    # does. The chain, the dates and the server's name are checked without it too.
    context.verify_flags &= ~ssl.VERIFY_X509_STRICT
    return context
