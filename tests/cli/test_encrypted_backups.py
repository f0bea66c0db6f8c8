"""A downloaded backup opens with its recovery key alone, and a failure never looks like a whole file."""

import errno
import os
from pathlib import Path

import pytest

from govern.cli.encryption import decrypt_backup, is_encrypted
from govern.kernel.encryption import encrypt_backup, make_recovery_key, public_half
from govern.kernel.errors import InputError
from tests.support.commands import run

pytestmark = pytest.mark.ci

SAMPLE = Path(__file__).parents[1] / "samples" / "376f59b" / "backup.zip"
KEY = make_recovery_key()


@pytest.fixture
def download(tmp_path):
    encrypt_backup(SAMPLE, tmp_path / "backup.zip.age", public_half(KEY))
    return tmp_path / "backup.zip.age"


@pytest.mark.parametrize(
    "typed",
    [KEY, f"# Recovery key\n{KEY}\n", f"{KEY[:30].lower()} \n{KEY[30:]}"],
    # Each test process makes a key of its own, and all must agree on the names of the tests.
    ids=["bare", "file", "paper"],
)
def test_the_key_opens_it_from_its_file_or_typed_from_paper(download, tmp_path, typed):
    assert is_encrypted(download)
    assert not is_encrypted(SAMPLE)
    decrypt_backup(download, tmp_path / "plain.zip", typed)
    assert (tmp_path / "plain.zip").read_bytes() == SAMPLE.read_bytes()
    assert (tmp_path / "plain.zip").stat().st_mode & 0o777 == 0o600


@pytest.mark.parametrize(
    ("typed", "reason"),
    [
        (make_recovery_key(), "wrong recovery key for this backup"),
        (public_half(KEY), "not a recovery key"),
        (KEY[:-1] + ("Q" if KEY[-1] != "Q" else "P"), "typing error"),
    ],
    ids=["another", "public", "mistyped"],
)
def test_no_other_key_opens_it(download, tmp_path, typed, reason):
    with pytest.raises(InputError, match=reason):
        decrypt_backup(download, tmp_path / "plain.zip", typed)
    assert not (tmp_path / "plain.zip").exists()


@pytest.mark.parametrize("kept", [100, -5])
def test_a_download_that_broke_off_is_refused(download, tmp_path, kept):
    download.write_bytes(download.read_bytes()[:kept])
    with pytest.raises(InputError, match="damaged or incomplete"):
        decrypt_backup(download, tmp_path / "plain.zip", KEY)
    assert not (tmp_path / "plain.zip").exists()


def test_a_disk_that_takes_all_but_the_last_piece_is_an_error(tmp_path, monkeypatch):
    room = [SAMPLE.stat().st_size]
    opened = os.fdopen

    def nearly_full(handle, mode):
        file = opened(handle, mode)
        write = file.write

        def write_what_fits(data):
            room[0] -= len(data)
            if room[0] < 0:
                raise OSError(errno.ENOSPC, "No space left on device")
            return write(data)

        file.write = write_what_fits
        return file

    monkeypatch.setattr(os, "fdopen", nearly_full)
    with pytest.raises(OSError, match="No space"):
        encrypt_backup(SAMPLE, tmp_path / "second.age", public_half(KEY))
    assert not (tmp_path / "second.age").exists()


@pytest.mark.slow
def test_restore_takes_a_download_with_its_key_and_leaves_no_plain_copy(download, machine):
    key_file = machine / "key.txt"
    key_file.write_text(make_recovery_key())
    assert "wrong recovery key" in run(machine / "new", "restore", download, "--recovery-key", key_file, status=1)
    key_file.write_text(KEY)
    assert "it passes every check" in run(machine / "new", "restore", download, "--recovery-key", key_file)
    assert not list((machine / "new").rglob("*.zip"))
