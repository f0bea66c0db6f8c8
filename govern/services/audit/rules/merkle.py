"""The Merkle tree of RFC 6962, section 2.1, with SHA-256. Pure; hashes are 32 raw bytes.

A tree over ``n`` leaves splits at the largest power of two below ``n``. Its complete subtrees can be kept as a short
list of *peaks*, left to right, one for each 1 in the binary form of ``n``: enough to append and to name the root.
"""

from collections.abc import Iterable, Sequence
from hashlib import sha256

HASH_BYTES = 32
EMPTY_ROOT = sha256(b"").digest()


def leaf_hash(data: bytes) -> bytes:
    """Hash a leaf that holds ``data``. The zero byte in front keeps a leaf from passing for a node."""
    return sha256(b"\x00" + data).digest()


def node_hash(left: bytes, right: bytes) -> bytes:
    return sha256(b"\x01" + left + right).digest()


def largest_power_below(size: int) -> int:
    """Return the largest power of two below ``size`` (at least 2), which is where such a tree splits."""
    return 1 << ((size - 1).bit_length() - 1)


class Frontier:
    """A tree that only grows: append leaves, ask for the root. Holds one hash per 1 bit of its size."""

    def __init__(self, size: int = 0, peaks: Iterable[bytes] = ()) -> None:
        """Go on from ``size`` leaves with these ``peaks``, largest subtree first; ValueError when they do not fit."""
        self.size = size
        self.peaks = list(peaks)
        if len(self.peaks) != size.bit_count():
            raise ValueError(f"a tree of {size} leaves has {size.bit_count()} peaks, not {len(self.peaks)}")

    def extend(self, leaves: Sequence[bytes]) -> None:
        """Append leaf hashes. They are hashed in complete subtrees, which is much faster than one by one."""
        start = 0
        end = len(leaves)
        while start < end:
            block = 1 << ((end - start).bit_length() - 1)  # the largest power of two that is left
            if self.size:
                smallest_peak = self.size & -self.size  # its leaves: the lowest bit of the size
                block = min(block, smallest_peak)
            self._push(complete_root(leaves[start : start + block]), block)
            start += block

    def root(self) -> bytes:
        if not self.peaks:
            return EMPTY_ROOT
        found = self.peaks[-1]
        for peak in reversed(self.peaks[:-1]):
            found = node_hash(peak, found)
        return found

    def _push(self, subtree: bytes, leaves: int) -> None:
        """Append the root of a complete subtree of so many ``leaves``."""
        # Peaks of equal size join into one of twice the size, as bits carry in an addition.
        level = leaves
        while self.size & level:
            subtree = node_hash(self.peaks.pop(), subtree)
            level <<= 1
        self.peaks.append(subtree)
        self.size += leaves


def complete_root(leaves: Sequence[bytes]) -> bytes:
    """Return the root over leaf hashes whose number is a power of two."""
    level = leaves
    while len(level) > 1:
        level = [sha256(b"\x01" + a + b).digest() for a, b in zip(level[::2], level[1::2], strict=True)]
    return level[0]


class Tree:
    """A whole tree in memory, for proofs. 64 bytes of hashes per leaf, hashed once."""

    def __init__(self, leaves: Sequence[bytes]) -> None:
        """Hash all complete subtrees over ``leaves``, the leaf hashes in order."""
        self.size = len(leaves)
        self._levels: list[Sequence[bytes]] = [leaves]
        while len(self._levels[-1]) > 1:
            below = self._levels[-1]
            whole = below[: len(below) & ~1]
            self._levels.append([node_hash(a, b) for a, b in zip(whole[::2], whole[1::2], strict=True)])

    def root(self, size: int | None = None) -> bytes:
        """Return the root over the first ``size`` leaves, or over all."""
        if size is None:
            size = self.size
        if size == 0:
            return EMPTY_ROOT
        return self._range(0, size)

    def inclusion(self, position: int, size: int | None = None) -> list[bytes]:
        """Return the audit path of a leaf in the tree of the first ``size`` leaves, the lowest neighbour first.

        IndexError when there is no leaf at ``position``.
        """
        if size is None:
            size = self.size
        if not 0 <= position < size <= self.size:
            raise IndexError(f"no leaf {position} in a tree of {size}")
        # From the root down to the leaf, collecting at each split the half that the leaf is not in.
        path: list[bytes] = []
        start = 0
        end = size
        while end - start > 1:
            middle = start + largest_power_below(end - start)
            if position < middle:
                path.append(self._range(middle, end))
                end = middle
            else:
                path.append(self._range(start, middle))
                start = middle
        return path[::-1]

    def consistency(self, first: int) -> list[bytes]:
        """Return the proof that the tree of ``first`` leaves is the beginning of this one.

        IndexError unless 0 <= first <= leaves. Empty where nothing needs proof (first is 0 or all of them).
        """
        size = self.size
        if not 0 <= first <= size:
            raise IndexError(f"no tree of {first} leaves in one of {size}")
        if first in {0, size}:
            return []
        # From the root down to the subtree that ends where the first tree does (RFC 6962, 2.1.2).
        path: list[bytes] = []
        start = 0
        end = size
        while first < end:
            middle = start + largest_power_below(end - start)
            if first <= middle:
                path.append(self._range(middle, end))
                end = middle
            else:
                path.append(self._range(start, middle))
                start = middle
        # The verifier knows the root of the first tree; any other subtree of it has to be shown.
        if start > 0:
            path.append(self._range(start, end))
        return path[::-1]

    def _range(self, start: int, end: int) -> bytes:
        """Return the root of the subtree over the leaves from ``start`` to before ``end``."""
        count = end - start
        if count & (count - 1) == 0:  # a power of two: a complete subtree, which is hashed already
            level = count.bit_length() - 1
            return self._levels[level][start >> level]
        middle = start + largest_power_below(count)
        return node_hash(self._range(start, middle), self._range(middle, end))


def root_from_inclusion(leaf: bytes, position: int, size: int, path: Sequence[bytes]) -> bytes | None:
    """Return the root to which ``path`` leads from ``leaf``; None if the path cannot belong to that position.

    This is the algorithm of RFC 9162, 2.1.3.2.
    """
    if not 0 <= position < size:
        return None
    # On each level: the index of our node, and that of the level's last node.
    index = position
    last_index = size - 1
    node = leaf
    for neighbour in path:
        if last_index == 0:  # the root is reached, and the path goes on
            return None
        if index & 1 or index == last_index:
            node = node_hash(neighbour, node)
            # A last node without a right neighbour rises unchanged until it is a right child.
            while not index & 1 and index:
                index >>= 1
                last_index >>= 1
        else:
            node = node_hash(node, neighbour)
        index >>= 1
        last_index >>= 1
    return node if last_index == 0 else None


def includes(root: bytes, leaf: bytes, position: int, size: int, path: Sequence[bytes]) -> bool:
    """Tell whether ``path`` proves that ``leaf`` is at ``position`` in the tree of ``size`` leaves with ``root``."""
    return root_from_inclusion(leaf, position, size, path) == root


def extends(first: int, first_root: bytes, size: int, root: bytes, path: Sequence[bytes]) -> bool:
    """Tell whether ``path`` proves that the tree of ``size`` leaves begins with the tree of ``first`` leaves."""
    if not 0 <= first <= size:
        return False
    if first == size:
        return first_root == root and not path
    if first == 0:
        return first_root == EMPTY_ROOT and not path
    subtrees = list(path)
    # A first tree whose size is a power of two is itself a subtree of the second, and the proof leaves it out.
    if first & (first - 1) == 0:
        subtrees.insert(0, first_root)
    if not subtrees:
        return False
    return _roots_from_consistency(first, size, subtrees) == (first_root, root)


def _roots_from_consistency(first: int, size: int, subtrees: Sequence[bytes]) -> tuple[bytes, bytes] | None:
    """Return the roots of the first and the second tree that a proof leads to; None if it has the wrong length.

    This is the algorithm of RFC 9162, 2.1.4.2.
    """
    # On each level: the index of the first tree's last node, and that of the second tree's.
    index = first - 1
    last_index = size - 1
    # The proof begins with the largest complete subtree at the end of the first tree.
    while index & 1:
        index >>= 1
        last_index >>= 1
    first_root = second_root = subtrees[0]
    for subtree in subtrees[1:]:
        if last_index == 0:
            return None
        if index & 1 or index == last_index:  # a left neighbour belongs to both trees
            first_root = node_hash(subtree, first_root)
            second_root = node_hash(subtree, second_root)
            while not index & 1 and index:
                index >>= 1
                last_index >>= 1
        else:  # a right neighbour was appended later
            second_root = node_hash(second_root, subtree)
        index >>= 1
        last_index >>= 1
    if last_index != 0:
        return None
    return first_root, second_root
