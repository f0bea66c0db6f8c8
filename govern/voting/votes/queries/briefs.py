"""How an email names a *brief*: the PDF of a motion for one department, which ``govern.reviews`` makes."""

from govern.services.attachments.queries import LARGEST_KEY

BRIEF = "brief"
_DEPARTMENTS = LARGEST_KEY + 1


def enclose_brief(vote_id: int, department_id: int) -> str:
    """Return the enclosure for ``queue_mail``. That has one number, so both keys are packed into it."""
    return f"{BRIEF}:{vote_id * _DEPARTMENTS + department_id}"


def read_brief_key(key: int) -> tuple[int, int]:
    """Return the ids of the vote and the department."""
    return divmod(key, _DEPARTMENTS)


def path_of_brief(vote_id: int, department_id: int) -> str:
    return f"/reviews/votes/{vote_id}/departments/{department_id}/pdf"
