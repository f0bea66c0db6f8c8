"""What is put to the vote beside the text."""

from typing import NamedTuple

from govern.services.attachments.queries import Line, list_papers
from govern.voting.votes.queries.chains import Step, list_chain
from govern.voting.votes.queries.records import SubjectLine, get_motion, list_subject_lines


class Beside(NamedTuple):
    """What stands beside the text of a motion."""

    subjects: list[SubjectLine]
    attached: list[Line]
    chain: list[Step]


def read_motion(motion_id: int) -> Beside:
    """What the motion touches, its papers, and the decisions it takes up again or that took it up."""
    attached = list_papers("motion", [motion_id]).get(motion_id, [])
    return Beside(list_subject_lines(motion_id), attached, list_chain(get_motion(motion_id)))
