"""What a stand-in reads and answers about a vote on paper."""

from flask_babel import gettext as _

from govern.paper_decisions.actions import confirming, undoing
from govern.paper_decisions.queries import list_entries
from govern.people.accounts.routes.stand_in import Question
from govern.services.notifications.rules.shape import Fact
from govern.voting.bylaws.actions.paper_votes import minutes_mark
from govern.voting.bylaws.models import PaperVote
from govern.voting.bylaws.queries.paper_votes import get_paper_vote
from govern.voting.votes.routes.labels import OUTCOMES


def ask_about_record(paper_vote_id: int) -> Question:
    paper_vote = get_paper_vote(paper_vote_id)
    seen = minutes_mark(paper_vote)
    return Question(
        _("Confirm"),
        agree=lambda actor: confirming.confirm(actor, paper_vote, seen=seen),
        refuse=lambda actor: confirming.drop(actor, paper_vote),
        facts=[Fact(_("Source"), paper_vote.source)],
        notes=[_("Compare this entry with the minutes. Once you confirm it, it will be added to the register.")],
        mark=seen,
        template="paper_decisions/stand_in.html",
        values=_values_of(paper_vote),
    )


def ask_about_undo(paper_vote_id: int) -> Question:
    paper_vote = get_paper_vote(paper_vote_id)
    note = _(
        "This record can be undone if two people agree and nothing else depends on it. "
        "Anything it brought into force will then no longer apply."
    )
    return Question(
        _("Agree to undo"),
        agree=lambda actor: undoing.undo(actor, paper_vote),
        refuse=lambda actor: undoing.keep(actor, paper_vote),
        facts=[Fact(_("Source"), paper_vote.source)],
        notes=[note],
        is_final=True,
        # A row can be taken out of a table while the request waits.
        mark=str(len(list_entries(paper_vote))),
        template="paper_decisions/stand_in.html",
        values=_values_of(paper_vote),
    )


def _values_of(paper_vote: PaperVote) -> dict[str, object]:
    return {"vote": paper_vote, "entries": list_entries(paper_vote), "outcomes": OUTCOMES}
