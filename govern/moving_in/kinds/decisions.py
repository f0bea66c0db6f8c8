"""The table of decisions from before Govern. A second person confirms it as a whole."""

from collections import defaultdict
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace
from datetime import date
from itertools import chain

from flask import url_for
from flask_babel import lazy_gettext as _l
from sqlalchemy import select
from wtforms import BooleanField

from govern.extensions import db
from govern.kernel.actor import Actor
from govern.kernel.errors import RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.moving_in.actions import mark_undone
from govern.moving_in.forms import ImportForm
from govern.moving_in.models import TableImport
from govern.moving_in.rules.plans import CellError, Plan, in_column
from govern.moving_in.rules.rows import Column, Holds, Row, find_meaning, read_yes_or_no
from govern.moving_in.signals import Cells, Made, Options, TableKind
from govern.overview.queries.register import states_on
from govern.overview.rules.decision_state import DecisionState
from govern.paper_decisions.actions.entering import enter_table
from govern.paper_decisions.queries import load_numbers
from govern.paper_decisions.rules import LONGEST_NUMBER, LONGEST_TEXT, LONGEST_TITLE, NewDecision, check_decision
from govern.people.bodies.models import Body
from govern.people.bodies.rules import BodyKind
from govern.services.cluster.queries import day_here, get_set_up_day, in_cluster_language, today_here
from govern.tables.headings import key_of
from govern.voting.bylaws.models import PaperVote
from govern.voting.bylaws.rules.access import may_write_bylaws
from govern.voting.votes.models import Decision, Vote
from govern.voting.votes.queries.access import barred_for
from govern.voting.votes.queries.decisions import list_entries_behind
from govern.voting.votes.queries.wording import readable
from govern.voting.votes.routes.labels import OUTCOMES
from govern.voting.votes.rules.decisions import BY_DECISION, ActKind, standing_act
from govern.words import words_of

COLUMNS = (
    Column("number", _("Number"), hint=_("Decisions without a number are listed by date."), longest=LONGEST_NUMBER),
    Column("decided_on", _("Date"), Holds.DAY, required=True),
    Column("body", _("Decided by"), required=True, hint=_("The name or code of a governing body.")),
    Column("title", _("Title"), required=True, longest=LONGEST_TITLE),
    Column("text", _("Text"), Holds.LINES, longest=LONGEST_TEXT),
    Column("outcome", _("Result"), hint=_("Enter “adopted”, “rejected” or “elected”.")),
    Column(
        "ended_on",
        _("No longer in force from"),
        Holds.DAY,
        hint=_("Fill this in only if the decision has been replaced or revoked."),
    ),
    Column(
        "confidential",
        _("Confidential"),
        hint=_("Enter yes if only the governing body that took the decision may read it."),
    ),
    Column(
        "votes_for", _("Votes for"), hint=_("The vote counts will be added below the text of the decision."), rare=True
    ),
    Column("votes_against", _("Votes against"), rare=True),
    Column("abstentions", _("Abstentions"), rare=True),
)
COUNTS = COLUMNS[-3:]
Bodies = Mapping[str, set[Body]]
"""By the ``key_of`` a code or a name, the bodies that it can mean."""
HELD_UP = {
    DecisionState.STAYED: "suspended",
    DecisionState.UNDER_REVIEW: "under review",
    DecisionState.OBJECTED: "objected",
}
"""What the column of results says of a decision that is not in force, but may yet be."""


class DecisionsForm(ImportForm):
    confidential = BooleanField(
        _l("Make all these decisions confidential"),
        description=_l("Only members of the governing body, the secretariat and the auditor can read this."),
    )


def plan_decisions(_actor: Actor, rows: Sequence[Row]) -> Plan[NewDecision]:
    today = today_here()
    set_up_on = get_set_up_day()
    bodies = _index_bodies()
    numbers = load_numbers()
    has_results = any(row["outcome"] for row in rows)
    plan = Plan[NewDecision]()
    for row in rows:
        with plan.checking(row):
            if row["decided_on"] >= set_up_on:
                why = _(
                    "Only decisions taken before %(day)s can be imported from a table. "
                    "Record this decision separately.",
                    day=set_up_on,
                )
                raise CellError("decided_on", why)
            body = _find_body(row["body"], bodies)
            decision = _read_decision(row, body, has_results=has_results)
            with in_column("number"):
                check_decision(decision, today)
                numbered = numbers.assign(decision)
            if numbered is None:
                plan.skip(row)
                continue
            remark = ""
            if decision.number and numbered.number != decision.number:
                remark = _("Another decision already has this number, so the date will be added to tell the two apart.")
            outcome = OUTCOMES[decision.outcome].word
            plan.add(row, numbered, remark, number=numbered.number, body=body.name, outcome=outcome)
    if not has_results:
        plan.notes.append(_("The table does not include any results, so every decision will be recorded as adopted."))
    plan.notes.append(_("Everybody who can sign in will be able to read the decisions, except confidential ones."))
    plan.notes.append(_("A second person must confirm the whole table. The members will not get an email."))
    return plan


def _index_bodies() -> Bodies:
    bodies = defaultdict(set)
    for body in db.session.scalars(select(Body)):
        bodies[key_of(body.code)].add(body)
        bodies[key_of(body.name)].add(body)
    return bodies


def _find_body(text: str, bodies: Bodies) -> Body:
    found = list(bodies.get(key_of(text), ()))
    meaning = find_meaning(text, "body_kinds") or find_meaning(text, "assembly_names")
    if not found and meaning == BodyKind.ASSEMBLY:
        # Govern named the assembly itself, so earlier records call it something else.
        found = list({body for body in chain.from_iterable(bodies.values()) if body.kind is BodyKind.ASSEMBLY})
    if len(found) != 1:
        names = ", ".join(sorted({body.name for body in chain.from_iterable(bodies.values())}))
        why = _(
            "'%(name)s' is not one of your governing bodies (%(names)s). Correct the name, or add the governing body.",
            name=text,
            names=names,
        )
        raise CellError("body", why)
    return found[0]


def _read_decision(row: Row, body: Body, *, has_results: bool) -> NewDecision:
    if find_meaning(row["outcome"], "held_up_decisions"):
        why = _(
            "A decision marked '%(state)s' would be imported as if it were in force. Wait until its status is "
            "settled before you import it. Alternatively, enter “adopted”, then suspend the decision in the "
            "register as soon as the import is confirmed.",
            state=row["outcome"],
        )
        raise CellError("outcome", why)
    # Where other rows state their result, an empty cell may as well mean "postponed".
    outcome = find_meaning(row["outcome"], "decision_outcomes") if has_results else "adopted"
    if outcome is None:
        raise CellError("outcome", _("Enter “adopted”, “rejected” or “elected”."))
    with in_column("confidential"):
        confidential = read_yes_or_no(row["confidential"])
    return NewDecision(
        body_id=body.id,
        decided_on=row["decided_on"],
        number=row["number"],
        title=row["title"],
        text=_text_with_counts(row),
        outcome=outcome,
        confidential=confidential,
        ended_on=row["ended_on"],
    )


def _text_with_counts(row: Row) -> str:
    """Return the text, followed by the counts that the row gives. An empty cell is unknown, and not 0."""
    counts = []
    for column in COUNTS:
        figure = row[column.key]
        if figure == "":
            continue
        if not figure.isdecimal():
            raise CellError(column.key, _("Enter a whole number."))
        counts.append(f"{in_cluster_language(column.label)}: {figure}.")
    text: str = row["text"]
    if not counts:
        return text
    return f"{text or row['title']}\n\n{' '.join(counts)}"


def _name_votes_against(headers: Sequence[str]) -> list[str]:
    """Rename a "No" that stands beside "Yes". Anywhere else it is short for "number"."""
    words = words_of("decisions")
    keys = [key_of(heading) for heading in headers]
    renamed = list(headers)
    yes = next((place for place, key in enumerate(keys) if key in words["votes_for"]), None)
    if yes is None or words["votes_against"].intersection(keys):
        return renamed
    # The abstentions may stand between the two.
    for place in (yes + 1, yes + 2, yes - 1):
        if 0 <= place < len(keys) and keys[place] == "no":
            renamed[place] = "Against"
            break
    return renamed


def store_decisions(actor: Actor, run: TableImport, items: Sequence[NewDecision], options: Options) -> Made:
    if options.get("confidential"):
        items = [replace(item, confidential=True) for item in items]
    return {"paper_votes": [enter_table(actor, items, source=run.file_name).id]}


def _address_of(run: TableImport) -> str:
    [paper_vote_id] = run.ids_of("paper_votes")
    return url_for("paper_votes.show", paper_vote_id=paper_vote_id)


def _refuse_undo(_actor: Actor, _run: TableImport) -> None:
    raise RuleBrokenError(
        _("It takes two people to undo a recorded decision: one to make the request and another to approve it.")
    )


def follow_paper_vote(actor: Actor, paper_vote: PaperVote) -> None:
    """Show an import as undone once its decisions have been dropped or undone."""
    for run in db.session.scalars(select(TableImport).where(TableImport.kind == DECISIONS.key)).all():
        if paper_vote.id in run.ids_of("paper_votes"):
            mark_undone(actor, run)


def list_decision_rows(actor: Actor) -> Iterator[Cells]:
    today = today_here()
    readable_ids = select(Decision.id).where(Decision.numbered, Decision.vote_id.not_in(barred_for(actor).votes))
    for decision_id in db.session.scalars(readable_ids.order_by(Decision.decided_at, Decision.id)).all():
        # One at a time, because the text of a standard is long.
        statement = select(Decision, Vote, Body.name).join_from(Decision, Vote).join(Body)
        decision, vote, body_name = db.session.execute(statement.where(Decision.id == decision_id)).one()
        state, _effect = states_on([decision], today)[decision.id]
        yield [
            decision.number,
            day_here(decision.decided_at),
            body_name,
            decision.title,
            "" if vote.text == decision.title else readable(vote.text),
            _name_result(decision, state, today),
            _find_end(decision, vote, state, today) or "",
            "yes" if vote.confidential else "",
            *[""] * len(COUNTS),
        ]


def _name_result(decision: Decision, state: DecisionState, today: date) -> str:
    """Return the result, unless it alone would say that a decision applies which does not, or soon will not."""
    if decision.advisory:
        return f"{decision.outcome.replace('_', ' ')} (advice only)"
    if state in HELD_UP:
        return HELD_UP[state]
    if state is DecisionState.IN_FORCE:
        coming = [standing_act(decision.acts, act.effective_on) for act in decision.acts if act.effective_on > today]
        if any(act and act.kind is ActKind.STAYED for act in coming):
            return HELD_UP[DecisionState.STAYED]
    return decision.outcome.replace("_", " ")


def _find_end(decision: Decision, vote: Vote, state: DecisionState, today: date) -> date | None:
    """Return the first day on which the decision no longer applies, or None if it has no end."""
    ends = [entry.ended_on for entry in list_entries_behind(decision.id) if entry.ended_on]
    if vote.annulled_at:
        ends.append(day_here(vote.annulled_at))
    for day in (today, date.max):
        act = standing_act(decision.acts, day)
        if act is not None and act.kind in BY_DECISION:
            ends.append(act.effective_on)
    # The register has no day for a rule or tariff that a newer one has replaced.
    if state in {DecisionState.SUPERSEDED, DecisionState.RESCINDED, DecisionState.ANNULLED}:
        ends.append(today)
    return min(ends, default=None)


DECISIONS = TableKind(
    key="decisions",
    title=_("Earlier decisions"),
    lead=_("Decisions taken before you started using Govern, with their original dates and numbers."),
    columns=COLUMNS,
    may_import=may_write_bylaws,
    plan=plan_decisions,
    store=store_decisions,
    undo=_refuse_undo,
    list_rows=list_decision_rows,
    list_page="overview.decisions",
    form=DecisionsForm,
    clarify_headings=_name_votes_against,
    next_address=_address_of,
    undo_address=_address_of,
)
