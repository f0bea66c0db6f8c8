"""What is wrong with the text of a motion, found by the areas above before notice is given and before a vote opens."""

from govern.kernel.errors import InputError
from govern.voting.votes import signals
from govern.voting.votes.models import Motion


def faults_of(motion: Motion) -> list[str]:
    """What must be put right in the text first; each sentence says where."""
    return [fault for faults in signals.before_notice.send(motion) for fault in faults]


def check_wording(motion: Motion) -> None:
    """InputError with every fault of the text."""
    if faults := faults_of(motion):
        raise InputError(faults)
