"""The zip of a backup: a manifest with the size and hash of every file, and nothing that the manifest does not name."""

import fcntl
import hashlib
import io
import json
import os
import zipfile
import zlib
from collections.abc import Mapping, Sequence
from contextlib import suppress
from dataclasses import asdict, dataclass, field, replace
from pathlib import Path, PurePosixPath
from typing import IO, Any

from govern.kernel import clock
from govern.kernel.canonical import instant_text
from govern.kernel.errors import InputError, RuleBrokenError
from govern.kernel.zips import open_part

FORMAT = "govern-backup/1"
MANIFEST = "manifest.json"
VERDICT = "check.json"
LARGEST_MANIFEST = 50_000_000
_PIECE = 1 << 20
UNFINISHED = ".unfinished"
_NAMED_BY_GOVERN = (f".govern-*.zip{UNFINISHED}", f".before-upgrade-*.zip{UNFINISHED}")


@dataclass(frozen=True, slots=True)
class Manifest:
    """What a backup holds. ``files``: name -> {"bytes", "sha256"}; ``database``: the name of the database's copy."""

    made_at: str
    engine: str
    revision: str
    database: str
    keys_elsewhere: Sequence[str] = ()
    files: Mapping[str, Mapping[str, Any]] = field(default_factory=dict)
    format: str = FORMAT

    @classmethod
    def now(cls, *, engine: str, revision: str, database: str, keys_elsewhere: Sequence[str]) -> Manifest:
        """A manifest of this instant, still without files."""
        return cls(instant_text(clock.now()), engine, revision, database, list(keys_elsewhere))

    @staticmethod
    def stamp() -> str:
        """This instant, as part of a file name."""
        return f"{clock.now():%Y%m%dT%H%M%SZ}"


@dataclass(frozen=True, slots=True)
class Verdict:
    """What the check of a copy found. A file of its own: earlier versions refuse a manifest with more in it.

    ``accepted``: how many findings had been accepted, which are no flaws.
    """

    flaws: Sequence[str]
    sealed_ballots: bool
    accepted: int = 0


def write_archive(target: Path, manifest: Manifest, files: Mapping[str, Path], verdict: Verdict | None) -> str:
    """Write ``files`` and their manifest to ``target``, readable by the owner alone; returns the SHA-256 of the zip.

    The file appears when it is complete, on disk and read back, and then replaces an older one of that name.
    """
    for pattern in _NAMED_BY_GOVERN:
        for left_behind in target.parent.glob(pattern):
            remove_unfinished(left_behind)
    unfinished = unfinished_name(target)
    try:
        with os.fdopen(os.open(unfinished, os.O_RDWR | os.O_CREAT | os.O_TRUNC, 0o600), "w+b") as out:
            with suppress(OSError):  # some network disks have no locks
                fcntl.flock(out, fcntl.LOCK_EX)
            _write_zip(out, manifest, files, verdict)
            out.flush()
            os.fsync(out.fileno())
            with zipfile.ZipFile(out) as archive:
                if archive.testzip():
                    raise RuleBrokenError(f"{target} does not match what was written. Check that disk.")
            unfinished.replace(target)
    except OSError as error:
        which = f" ({error.filename})" if error.filename else ""
        raise RuleBrokenError(f"{target} could not be written: {error.strerror}{which}.") from error
    finally:
        unfinished.unlink(missing_ok=True)
    return file_digest(target)


def unfinished_name(target: Path) -> Path:
    return target.with_name(f".{target.name}{UNFINISHED}")


def remove_unfinished(file: Path) -> None:
    """Remove what an interrupted backup has left, unless another one is still writing it."""
    if file.suffix != UNFINISHED:
        return
    with suppress(OSError), file.open("r+b") as opened:
        try:
            fcntl.flock(opened, fcntl.LOCK_EX | fcntl.LOCK_NB)
        except BlockingIOError:
            return
        except OSError:  # a disk without locks: better a second backup that fails than a copy that stays for ever
            pass
        file.unlink()


def _write_zip(out: IO[bytes], manifest: Manifest, files: Mapping[str, Path], verdict: Verdict | None) -> None:
    seen: dict[str, Mapping[str, Any]] = {}
    with zipfile.ZipFile(out, "w", zipfile.ZIP_DEFLATED) as archive:
        for name, path in files.items():
            with path.open("rb") as source, archive.open(name, "w", force_zip64=True) as entry:
                seen[name] = _copy(source, entry)
        if verdict:
            with archive.open(VERDICT, "w") as entry:
                seen[VERDICT] = _copy(io.BytesIO(json.dumps(asdict(verdict), indent=2).encode()), entry)
        archive.writestr(MANIFEST, json.dumps(asdict(replace(manifest, files=seen)), indent=2, sort_keys=True))


def file_digest(file: Path) -> str:
    with file.open("rb") as source:
        return hashlib.file_digest(source, "sha256").hexdigest()


def find_verdict(file: Path) -> Verdict | None:
    """What the check said when the backup was made; None when there was none, or it cannot be read."""
    try:
        with zipfile.ZipFile(file) as archive, open_part(archive, archive.getinfo(VERDICT)) as verdict:
            return Verdict(**json.load(verdict))
    except zipfile.BadZipFile, zlib.error, OSError, KeyError, ValueError, TypeError:
        return None


def read_archive(file: Path, folder: Path) -> Manifest:
    """Unpack a backup into ``folder``, private to the owner; InputError naming every file that is not as made."""
    try:
        with zipfile.ZipFile(file) as archive:
            manifest = _manifest(archive, file)
            faults = [*_wrong_names(archive, manifest), *_unpack(archive, manifest, folder)]
    except (zipfile.BadZipFile, OSError, EOFError, RuntimeError, NotImplementedError) as error:
        raise InputError(f"{file} is not a complete backup: {error}") from None
    if faults:
        raise InputError([f"{file}: {fault}" for fault in faults])
    return manifest


def write_private(path: Path, data: bytes) -> None:
    """Write a file that only its owner can read; one that was there before takes the same rights. OSError as usual."""
    with os.fdopen(os.open(path, os.O_WRONLY | os.O_CREAT | os.O_TRUNC, 0o600), "wb") as out:
        os.fchmod(out.fileno(), 0o600)
        out.write(data)


def _manifest(archive: zipfile.ZipFile, file: Path) -> Manifest:
    try:
        info = archive.getinfo(MANIFEST)
        fields = {}
        if info.file_size <= LARGEST_MANIFEST:
            with open_part(archive, info) as source:
                fields = json.load(source)
        manifest = Manifest(**fields)
        usable = manifest.format == FORMAT and manifest.database in manifest.files
    except zlib.error, KeyError, ValueError, TypeError, AttributeError:
        usable = False
    if not usable:
        raise InputError(f"{file} is not a Govern backup: it has no manifest in the format {FORMAT}.")
    return manifest


def _wrong_names(archive: zipfile.ZipFile, manifest: Manifest) -> list[str]:
    there = [info.filename for info in archive.infolist() if info.filename != MANIFEST]
    faults = [f"{name} is not in the manifest." for name in there if name not in manifest.files]
    faults += [f"{name} appears twice." for name in sorted({name for name in there if there.count(name) > 1})]
    faults += [f"{name} is missing." for name in manifest.files if name not in there]
    return faults + [f"{name} is not a valid file name in a backup." for name in manifest.files if not _is_plain(name)]


def _is_plain(name: str) -> bool:
    """Names must stay below the folder they are unpacked into."""
    parts = PurePosixPath(name).parts
    return bool(parts) and ".." not in parts and not name.startswith("/") and "\\" not in name and "\0" not in name


def _unpack(archive: zipfile.ZipFile, manifest: Manifest, folder: Path) -> list[str]:
    faults = []
    there = set(archive.namelist())
    for name, wanted in manifest.files.items():
        if name not in there or not _is_plain(name):
            continue
        target = folder / name
        target.parent.mkdir(parents=True, exist_ok=True, mode=0o700)
        handle = os.open(target, os.O_WRONLY | os.O_CREAT | os.O_EXCL, 0o600)
        try:
            with os.fdopen(handle, "wb") as out, open_part(archive, archive.getinfo(name)) as source:
                same = _copy(source, out) == dict(wanted)
        except zipfile.BadZipFile, zlib.error:
            same = False
        if not same:
            faults.append(f"{name} was changed or damaged: its hash is not the one in the manifest.")
    return faults


def _copy(source: IO[bytes], out: IO[bytes]) -> dict[str, Any]:
    """Copy all bytes; returns their number and SHA-256."""
    digest = hashlib.sha256()
    count = 0
    while piece := source.read(_PIECE):
        digest.update(piece)
        count += len(piece)
        out.write(piece)
    return {"bytes": count, "sha256": digest.hexdigest()}
