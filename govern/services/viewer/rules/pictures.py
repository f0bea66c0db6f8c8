"""The pictures of a document as files and addresses. Each is a JPEG or a PNG that Govern has encoded itself."""

from base64 import b64encode

_PNG = b"\x89PNG"


def media_type_of(picture: bytes) -> str:
    return "image/png" if picture.startswith(_PNG) else "image/jpeg"


def name_picture(number: int, picture: bytes) -> str:
    """Return the name under which a page or an embedded picture is stored."""
    ending = "png" if picture.startswith(_PNG) else "jpg"
    return f"picture-{number}.{ending}"


def as_data_url(picture: bytes) -> str:
    """Return an address that holds the picture itself: on paper nothing is fetched."""
    return f"data:{media_type_of(picture)};base64,{b64encode(picture).decode()}"
