"""A ZIP whose parts are damaged or compressed in an unusual way gets a refusal from every reader, never a crash."""

import io
import zipfile
from functools import partial

import pytest

from govern.bankfiles import archive
from govern.cli.archives import MANIFEST, read_archive
from govern.kernel import zips
from govern.kernel.errors import InputError
from govern.tables.sheet import read_sheet
from govern.texts.files import read_file

METHODS = [zipfile.ZIP_DEFLATED, zipfile.ZIP_LZMA, zipfile.ZIP_ZSTANDARD]


def damaged_zip(name, method):
    """Return a ZIP of one part, whose compressed bytes are overwritten."""
    file = io.BytesIO()
    with zipfile.ZipFile(file, "w", method) as packed:
        packed.writestr(name, "".join(f"<line>{number}</line>" for number in range(200)))
    content = bytearray(file.getvalue())
    start = 30 + len(name) + (4 if method == zipfile.ZIP_LZMA else 0)
    content[start : start + 20] = b"\xff" * 20
    return bytes(content)


@pytest.mark.parametrize("method", METHODS)
@pytest.mark.parametrize(
    ("read", "name", "refusal"),
    [
        (archive.unpacked, "statement.xml", "ZIP file is"),
        (zips.unpack, "manifest.json", "its content was altered"),
        (partial(read_sheet, understood=bool), "xl/workbook.xml", "cannot be read as an XLSX"),
        (read_file, "word/document.xml", "Word file is damaged"),
    ],
)
def test_a_damaged_part_is_refused(read, name, refusal, method):
    with pytest.raises(InputError, match=refusal):
        read(damaged_zip(name, method))


@pytest.mark.parametrize("method", METHODS)
def test_a_backup_with_a_damaged_manifest_is_refused(tmp_path, method):
    backup = tmp_path / "backup.zip"
    backup.write_bytes(damaged_zip(MANIFEST, method))
    with pytest.raises(InputError, match="backup"):
        read_archive(backup, tmp_path / "restored")


def test_a_banks_zip_in_an_unusual_compression_is_not_called_damaged():
    file = io.BytesIO()
    with zipfile.ZipFile(file, "w", zipfile.ZIP_ZSTANDARD) as packed:
        packed.writestr("statement.xml", "<Document/>")
    with pytest.raises(InputError, match="compressed in a way that Govern cannot read"):
        archive.unpacked(file.getvalue())
