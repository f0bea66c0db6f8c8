"""Names are found however they are written, and pictures keep nothing but what they show."""

from io import BytesIO
from zipfile import ZIP_DEFLATED, ZipFile

import pytest
from PIL import ExifTags, Image

from govern.conduct.rules.metadata import read_plain_words, strip_metadata
from govern.conduct.rules.withholding import BLACK, black_out, find_inflected, find_words, list_name_parts
from govern.kernel.errors import InputError
from govern.services.files.rules.uploads import check_upload


@pytest.mark.parametrize(
    ("name", "text", "read"),
    [
        ("João da Silva", "JOAO, da Silva's son, is in Silvana", "#, da #'s son, is in Silvana"),
        ("Dr. Anna Weiß-Ott", "Große Dr Weiss and Weiß, ott_1", "Große Dr # and #, #_1"),
        ("José", "Jose\u0301 wrote", "# wrote"),
        ("王伟", "我是王伟。", "我是#。"),
        ("", "Write to sunny77@post.example, or to Sunny", "Write to #, or to #"),
    ],
)
def test_each_part_of_a_name_or_an_address_is_blacked_out(name, text, read):
    assert black_out(text, list_name_parts(name, "sunny77@post.example")) == read.replace("#", BLACK)


@pytest.mark.parametrize(("kind", "progressive"), [("JPEG", False), ("JPEG", True), ("PNG", False)])
def test_a_picture_keeps_its_pixels_and_loses_author_and_place(kind, progressive):
    exif, file = Image.Exif(), BytesIO()
    exif.update({ExifTags.Base.Artist: "Greta", ExifTags.Base.Orientation: 6, ExifTags.Base.GPSInfo: {1: "N"}})
    Image.effect_noise((64, 48), 90).convert("RGB").save(
        file, kind, exif=exif, xmp=b"Greta", comment="Greta", progressive=progressive
    )
    stripped = strip_metadata(check_upload("a", file.getvalue() + b"Greta")).content
    picture = Image.open(BytesIO(stripped))
    assert (b"Greta" in stripped, picture.tobytes()) == (False, Image.open(file).tobytes())
    assert dict(picture.getexif()) == ({ExifTags.Base.Orientation: 6} if kind == "JPEG" else {})
    with pytest.raises(InputError, match="is damaged"):
        strip_metadata(check_upload("a", file.getvalue()[:-40]))


def test_a_name_in_a_word_file_is_found():
    file = BytesIO()
    with ZipFile(file, "w", ZIP_DEFLATED) as archive:
        archive.writestr("word/document.xml", "<t>Greta W.</t>")
    assert find_words(read_plain_words(file.getvalue()), ["Greta", "Wendelin"]) == ["Greta"]


def test_erasing_a_name_leaves_the_ordinary_word():
    assert black_out("Ms May may appeal.", ["May"], as_names=True) == f"Ms {BLACK} may appeal."


@pytest.mark.parametrize(
    ("name", "text", "found"),
    [
        ("Märta Åkesson", "Åkessons familj och märtas son", ["Åkessons", "märtas"]),
        ("Bo Ek", "Eks Bok", ["Eks"]),
        ("Jan Novák", "panu Novákovi", ["Novákovi"]),
        ("Zuzana Horáková", "Zuzana píše Zuzaně Horákové", ["Zuzaně", "Horákové"]),
        ("Mark Lee", "the market in Leeds", []),
    ],
)
def test_a_name_with_an_ending_is_found(name, text, found):
    assert find_inflected(text, list_name_parts(name, "")) == found
