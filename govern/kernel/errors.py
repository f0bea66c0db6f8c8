"""Errors that business code may raise; govern.web.errors turns each into one response."""

from collections.abc import Sequence

from govern.kernel.links import Link


class GovernError(Exception):
    """Base of every expected failure; its arguments are sentences for people."""

    def __str__(self) -> str:
        """One sentence after the other, as the reader of this moment sees them."""
        return " ".join(map(str, self.args))


class NotFoundError(GovernError):
    """The thing asked for does not exist, or this person may not know that it does."""


class NotAllowedError(GovernError):
    """This person may not do this; the message, where there is one, says why and what to do."""


class RuleBrokenError(GovernError):
    """The by-laws or the state of the record do not allow this; the message is shown to the person."""


class StepMissingError(RuleBrokenError):
    """Something must be done first on another page, to which a form's refusal links."""

    def __init__(self, message: str, *, link: Link, label: str) -> None:
        super().__init__(message)
        self.link = link
        self.label = label


class TemporaryError(GovernError):
    """Something failed that may work at the next try."""


class TooManyError(GovernError):
    """Too many attempts; the message says when to try again, ``seconds`` the same for programs."""

    def __init__(self, message: str, *, seconds: int = 0) -> None:
        """``seconds``: how long to wait, 0 when that is not known."""
        super().__init__(message)
        self.seconds = seconds


class InputError(GovernError):
    """Input that cannot be taken; ``faults`` names each place, what is wrong and what to do."""

    def __init__(self, faults: Sequence[str]) -> None:
        """``faults``: one message, or one message per fault."""
        self.faults = [faults] if isinstance(faults, str) else list(faults)
        super().__init__(*self.faults)

    def __str__(self) -> str:
        """One fault a line."""
        return "\n".join(map(str, self.faults))


class QuestionError(InputError):
    """Nothing is wrong with the input, but it is taken only once a person has answered this."""


class WrongKeyError(InputError):
    """A key of the audit log is missing, or is not the one that the database knows."""
