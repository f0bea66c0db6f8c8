"""The email that says that a decision is suspended, replaced or revoked, or no longer is."""

from collections.abc import Mapping

from govern.kernel.actor import Actor, Role
from govern.kernel.messages import gettext as _
from govern.people.accounts.models import Appointment, User
from govern.people.accounts.queries.people import list_holders
from govern.services.cluster.queries import get_set_up_day, today_here
from govern.services.notifications.rules.shape import Outcome, Part, Quote
from govern.voting.votes import signals
from govern.voting.votes.actions import mails
from govern.voting.votes.models import Decision, RegisterAct
from govern.voting.votes.queries.register import get_act
from govern.voting.votes.queries.votes import get_vote
from govern.voting.votes.rules.decisions import ActKind


def list_who_heard(decision: Decision) -> dict[User, Appointment | None]:
    """Return who is told that a decision is adopted or in force. For an invited person, the value is the invitation."""
    readers: dict[User, Appointment | None] = {}
    for people in (*signals.told_in_force.send(decision), signals.result_readers.get()(decision)):
        readers |= people
    # Those who review it had a notice instead of the result.
    return readers | dict.fromkeys(list_holders({Role.LIAISON}, today_here()))


def tell_of_act(
    actor: Actor, decision: Decision, act: RegisterAct, readers: Mapping[User, Appointment | None], by_number: str = ""
) -> None:
    # Moving in emails nobody about what happened before the cluster had Govern.
    if act.effective_on < get_set_up_day():
        return

    def write() -> mails.Letter:
        subject, sentence = _describe(act, decision.number, by_number)
        said: list[Part] = [Outcome(sentence, good=act.kind is ActKind.ENDED)]
        if act.ends_on:
            said.append(_("The last day of the suspension is %(day)s.", day=act.ends_on))
        inside = [Quote(act.reason, _("Reason"))]
        return mails.Letter(
            subject, said, go=_("See the decision"), path=f"/decisions/{decision.number}", inside=inside
        )

    mails.tell_result_readers(actor, get_vote(decision.vote_id), readers, f"register-{act.id}", write)


def _describe(act: RegisterAct, number: str, by_number: str) -> tuple[str, str]:
    """Return the subject and the first sentence."""
    named = {"number": number, "day": act.effective_on}
    if act.kind is ActKind.STAYED:
        return _("Suspended"), _("Decision %(number)s is suspended from %(day)s.", **named)
    if act.kind is ActKind.SUPERSEDED:
        return _("Replaced"), _("Decision %(by)s replaces decision %(number)s from %(day)s.", by=by_number, **named)
    if act.kind is ActKind.RESCINDED:
        return _("Revoked"), _("Decision %(by)s revokes decision %(number)s from %(day)s.", by=by_number, **named)
    if act.ends_id and get_act(act.ends_id).kind is ActKind.STAYED:
        return _("Suspension lifted"), _(
            "The suspension of decision %(number)s has been lifted with effect from %(day)s.", **named
        )
    return _("Earlier change no longer applies"), _(
        "From %(day)s, decision %(number)s is no longer treated as replaced or revoked.", **named
    )
