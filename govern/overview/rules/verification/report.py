"""What verifying an export has found."""

from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass, field


@dataclass
class Report:
    """What was checked (sentences), what does not hold (each naming the file), and what holds but is worth knowing."""

    checked: list[str] = field(default_factory=list)
    faults: list[str] = field(default_factory=list)
    notes: list[str] = field(default_factory=list)
    trust: str = ""
    subject: str = "bundle"

    def need(self, holds: bool, fault: str) -> bool:  # noqa: FBT001 - reads as a sentence
        """Note ``fault`` unless it holds."""
        if not holds:
            self.faults.append(fault)
        return holds

    @contextmanager
    def part(self, *sentences: str) -> Iterator[None]:
        """Count ``sentences`` among what was checked, but only when the block found no fault."""
        before = len(self.faults)
        yield
        if len(self.faults) == before:
            self.checked.extend(sentences)
