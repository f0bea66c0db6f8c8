"""Turn any common image into the small PNG that pages, emails and documents show as the logo."""

import warnings
from io import BytesIO
from math import ceil

from PIL import Image, ImageCms, ImageOps

from govern.kernel.errors import InputError
from govern.kernel.messages import gettext as _
from govern.kernel.writing import KILOBYTE, MEGABYTE

FORMATS = ("PNG", "JPEG", "GIF", "WEBP", "AVIF", "BMP", "TIFF", "ICO")
"""Named one by one, because Pillow would hand some others, such as EPS, to another program."""
LARGEST_UPLOAD = 20 * MEGABYTE
MOST_PIXELS = 40_000_000
"""Of what is unpacked in memory. A JPEG file is unpacked at as little as an eighth of its width and height."""
WORKING_SIZE = (1600, 1600)
HEIGHT = 240
"""In pixels: 500 to the inch, as documents print it."""
WIDEST = 6
"""How many times wider than high a logo may be. Emails and documents set only its height."""
LARGEST_KEPT = 60 * KILOBYTE
"""Every email carries the logo, so one that is larger is reduced to 256 colours."""
PALE = 225
"""The grey, of 255, above which a pixel is hardly seen on white."""
DARK_GROUND = "#17252c"


def prepare_logo(content: bytes) -> bytes:
    """Return the image upright, scaled down and without its metadata, as PNG; InputError where it cannot be used."""
    if len(content) > LARGEST_UPLOAD:
        most = LARGEST_UPLOAD // MEGABYTE
        raise InputError(_("This image is too large. Choose one that is %(most)s MB or smaller.", most=most))
    picture = _read_picture(content)
    visible = picture.getchannel("A").getbbox()
    if visible is None:
        raise InputError(_("This image is empty. Choose another one."))
    picture = picture.crop(visible)
    if _vanishes_on_white(picture):
        picture = _on_dark_ground(picture)
    picture.thumbnail((HEIGHT * WIDEST, HEIGHT), Image.Resampling.LANCZOS)

    # Only the pixels go onto the new canvas, so nothing tells where or by whom a photo was taken.
    height = max(picture.height, ceil(picture.width / WIDEST))
    canvas = Image.new("RGBA", (picture.width, height))
    canvas.paste(picture, (0, (height - picture.height) // 2))
    png = _as_png(canvas)
    if len(png) > LARGEST_KEPT:
        return _as_png(canvas.quantize())
    return png


def _read_picture(content: bytes) -> Image.Image:
    """Return the first picture of a file, upright and in RGBA."""
    try:
        # Pillow warns of damaged metadata, which is dropped, and of many pixels, which are counted here.
        with warnings.catch_warnings(action="ignore"):
            picture: Image.Image = Image.open(BytesIO(content), formats=FORMATS)
            picture.draft(None, (WORKING_SIZE[0] // 2, WORKING_SIZE[1] // 2))
            if picture.width * picture.height > MOST_PIXELS:
                raise _too_many_pixels()
            ImageOps.exif_transpose(picture, in_place=True)
            picture = _in_screen_colours(picture)
            picture.thumbnail(WORKING_SIZE)
    except Image.DecompressionBombError:
        raise _too_many_pixels() from None
    except OSError, ValueError, SyntaxError, EOFError, RuntimeError:  # each of Pillow's readers fails in its own way
        if b"<svg" in content:
            raise InputError(
                _(
                    "Govern cannot use SVG files, because many email programs do not display them. "
                    "Save the logo as a PNG file and upload that instead."
                )
            ) from None
        raise InputError(
            _("This file cannot be read as an image. Choose a PNG, JPEG, GIF, WebP, BMP or TIFF file.")
        ) from None
    return picture


def _too_many_pixels() -> InputError:
    return InputError(_("This image is too large. Choose one that is no more than 6,000 pixels in width or height."))


def _in_screen_colours(picture: Image.Image) -> Image.Image:
    """Return the picture in RGBA. A printer's CMYK or a phone's wide colours are converted by the file's profile."""
    if picture.mode.startswith("I;16"):
        # Converting at once would cut all greys off to white.
        picture = picture.convert("I").point(lambda grey: grey / 256)
    profile = picture.info.get("icc_profile")
    if profile and picture.mode in {"CMYK", "RGB", "RGBA"} and "transparency" not in picture.info:
        mode = "RGBA" if picture.mode == "RGBA" else "RGB"
        try:
            converted = ImageCms.profileToProfile(
                picture, BytesIO(profile), ImageCms.createProfile("sRGB"), outputMode=mode
            )
        except ImageCms.PyCMSError:  # browsers ignore a broken profile too
            converted = None
        picture = converted or picture
    return picture.convert("RGBA")


def _vanishes_on_white(picture: Image.Image) -> bool:
    """Tell whether this is a white logo, made for dark backgrounds: nine tenths of what is not transparent is pale."""
    opaque = picture.getchannel("A").point(lambda alpha: 255 * (alpha // 128))
    greys = picture.convert("L").histogram(opaque)
    shown = sum(greys)
    # A logo on a white card with round corners has a few transparent pixels too.
    is_cut_out = shown * 10 < picture.width * picture.height * 9
    return is_cut_out and sum(greys[PALE:]) * 10 > shown * 9


def _on_dark_ground(picture: Image.Image) -> Image.Image:
    framed = ImageOps.expand(picture, border=min(picture.size) // 6)
    return Image.alpha_composite(Image.new("RGBA", framed.size, DARK_GROUND), framed)


def _as_png(picture: Image.Image) -> bytes:
    out = BytesIO()
    picture.save(out, "PNG", optimize=True)
    return out.getvalue()
