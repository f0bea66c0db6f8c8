"""Who may read how the cluster stands, and who may manage its figures."""

from govern.kernel.actor import Actor, Capacity, Role


def may_read_figures(actor: Actor, *_: object) -> bool:
    """Holders of seats, liaisons, the secretariat, the treasurer and auditors may read how the cluster stands."""
    return (
        actor.capacity in {Capacity.SEAT, Capacity.LIAISON} or actor.is_staff or actor.has(Role.TREASURER, Role.AUDITOR)
    )


def may_open_insights(actor: Actor, *_: object) -> bool:
    """Representatives, holders of seats, liaisons, the secretariat, the treasurer and auditors may open the page.

    Representatives read there how far their member takes part.
    """
    return actor.member_id is not None or may_read_figures(actor)


def may_manage_figures(actor: Actor, *_: object) -> bool:
    """The secretariat may set thresholds, name the action of a budget line, and contact less active members."""
    return actor.is_staff
