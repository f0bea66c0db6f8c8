"""Keep compiled templates on disk, so that no other worker and no later start compiles them again."""

from contextlib import suppress
from importlib.metadata import version
from pickle import UnpicklingError

from jinja2.bccache import Bucket, BytecodeCache, FileSystemBytecodeCache

from govern import __version__


class TemplateCache(BytecodeCache):
    """Jinja's cache in its default place, a temporary folder that only this account can use.

    The files are code, so they do not belong in the instance folder, where root would run what the server wrote.
    Without a usable folder, templates are compiled as if there were no cache.
    """

    def __init__(self) -> None:
        # Jinja notices a changed template, but not that its compiler or our filters have changed.
        self._pattern = f"govern-{__version__}-jinja-{version('jinja2')}-%s.cache"

    def load_bytecode(self, bucket: Bucket) -> None:
        # The last two come of a file that a power cut has left unfinished.
        with suppress(OSError, RuntimeError, EOFError, UnpicklingError):
            self._open_folder().load_bytecode(bucket)

    def dump_bytecode(self, bucket: Bucket) -> None:
        with suppress(OSError, RuntimeError):
            self._open_folder().dump_bytecode(bucket)

    def _open_folder(self) -> FileSystemBytecodeCache:
        """Make the folder and check its owner each time, as the system may clear it away. RuntimeError if unsafe."""
        return FileSystemBytecodeCache(pattern=self._pattern)
