"""One temporary copy of a large file for all who download it at the same time.

Given bytes, the web server keeps a copy for each slow reader, and closes connections when those fill its share of the
disk. Given an open file, it keeps none.
"""

import io
import os
import tempfile
import threading
import weakref

from govern.services.files.models import StoredFile
from govern.services.files.queries import content_of

SMALLEST_SHARED = 128 * 1024
MOST_SHARED = 500 * 1024 * 1024
"""Bytes of all copies of one process. Further files fall under the web server's own limits."""


class SharedCopy:
    """A file without a name, so that nothing is left of it after its last reader or a crash."""

    def __init__(self, content: bytes) -> None:
        self.size = len(content)
        with tempfile.TemporaryFile() as file:
            file.write(content)
            file.flush()
            self.descriptor = os.dup(file.fileno())
        weakref.finalize(self, os.close, self.descriptor)


class Download(io.RawIOBase):
    """One reader's place in a shared copy. It gives out no descriptor, whose position all readers would share."""

    def __init__(self, copy: SharedCopy) -> None:
        self.copy: SharedCopy | None = copy
        self.size = copy.size
        self.position = 0

    def readable(self) -> bool:
        return True

    def seekable(self) -> bool:
        return True

    def seek(self, offset: int, whence: int = os.SEEK_SET) -> int:
        starts = {os.SEEK_SET: 0, os.SEEK_CUR: self.position, os.SEEK_END: self.size}
        self.position = starts[whence] + offset
        return self.position

    def read(self, size: int = -1) -> bytes:
        # Held here, so that the descriptor stays open if another thread closes this download.
        copy = self.copy
        if copy is None:
            raise ValueError("read of a closed download")
        piece = os.pread(copy.descriptor, self.size if size < 0 else size, self.position)
        self.position += len(piece)
        return piece

    def close(self) -> None:
        self.copy = None
        super().close()


_copies: weakref.WeakValueDictionary[str, SharedCopy] = weakref.WeakValueDictionary()
_making = threading.Lock()


def open_download(file: StoredFile) -> Download | None:
    """Open the shared copy of a file, made if need be. None for a small file, or where there is no room."""
    if file.size < SMALLEST_SHARED:
        return None
    with _making:
        copy = _copies.get(file.sha256)
        if copy is None:
            if file.size + sum(other.size for other in _copies.values()) > MOST_SHARED:
                return None
            content = content_of(file)
            try:
                copy = SharedCopy(content)
            except OSError:  # the temporary disk is full
                return None
            _copies[file.sha256] = copy
    return Download(copy)
