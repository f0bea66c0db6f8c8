"""The emails of a request for a second person, whatever its kind."""

from secrets import token_hex

from govern.kernel.actor import Actor
from govern.kernel.messages import gettext as _
from govern.people.accounts.queries.answerers import Answerers, find_asker
from govern.second_person import OpenRequest
from govern.services.cluster.queries import translated_for
from govern.services.notifications.actions.formats import link
from govern.services.notifications.actions.queue import queue_mail
from govern.services.notifications.rules.shape import Fact, Facts, Part, Quote


def ask_second_person(request: OpenRequest, *details: Part, urgent: bool = False) -> None:
    """Email everybody who could agree. Somebody with two such roles gets one email."""
    # A request that was withdrawn can be made again on the same row.
    occasion = token_hex(8)
    for user, role, _oversees in Answerers().list_for(request):
        with translated_for(user):
            opening = _(
                "%(name)s has made a request that needs a second person's approval. "
                "Nothing will change until it is approved.",
                name=request.asked_by,
            )
            queue_mail(
                key=f"second-person-asked:{occasion}:{user.id}",
                to=user.email,
                subject=request.headline,
                text=[
                    opening,
                    Facts([Fact(_("Request"), request.headline)]),
                    *details,
                    Quote(request.reason, _("Reason")),
                ],
                button=(_("See the request"), link(request.path_for(role), role.capacity_key)),
                user_id=user.id,
                urgent=urgent,
            )


def tell_asker_of_agreement(actor: Actor, request: OpenRequest) -> None:
    opening = _("%(name)s has approved your request.", name=actor.name)
    _tell_asker(request, key=f"second-person-agreed:{token_hex(8)}", subject=_("Request confirmed"), opening=opening)


def tell_asker_of_refusal(actor: Actor, request: OpenRequest) -> None:
    """Email whoever asked, unless they withdrew the request themselves."""
    if actor.user_id == request.asked_by_id:
        return
    opening = _("%(name)s has refused your request. Nothing has changed.", name=actor.name)
    _tell_asker(request, key=f"second-person-refused:{token_hex(8)}", subject=_("Request refused"), opening=opening)


def _tell_asker(request: OpenRequest, *, key: str, subject: str, opening: str) -> None:
    asker = find_asker(request)
    if asker is None:
        return
    with translated_for(asker):
        text: list[Part] = [opening, Facts([Fact(_("Request"), request.headline, wraps=True)])]
        queue_mail(key=key, to=asker.email, subject=subject, text=text, user_id=asker.id)
