"""The decision register and its entries."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from typing import Any

from flask import redirect, request, url_for
from flask_babel import gettext as _
from flask_babel import lazy_gettext as lazy
from werkzeug.wrappers import Response

from govern.extensions import db
from govern.kernel.clock import local_day
from govern.overview import rules
from govern.overview.forms import ActForm, ConfirmationForm, EndForm
from govern.overview.queries.dossier import decision_of, get_declared_sheet
from govern.overview.queries.register import register, states_on
from govern.overview.routes import bp
from govern.overview.rules import DecisionState
from govern.people.bodies.queries import list_bodies
from govern.reviews.rules import Effect
from govern.services.cluster.queries import get_cluster, list_departments, today_here
from govern.services.files.routes import send_table
from govern.voting.votes.actions.declaring import confirm_result
from govern.voting.votes.actions.register import end_act, enter_act
from govern.voting.votes.models import Decision, RegisterAct
from govern.voting.votes.queries.counting import Corrected, get_corrected
from govern.voting.votes.queries.decisions import DECISION_KEY, RegisterFilter, get_act, get_decision, list_years
from govern.voting.votes.queries.votes import VoteDetail
from govern.voting.votes.routes import labels as votes
from govern.voting.votes.routes.labels import result_words
from govern.voting.votes.routes.votes import list_frame
from govern.voting.votes.rules.decisions import ActKind, may_manage_register, steps_of
from govern.web import formats
from govern.web.access import LARGEST_KEY, actor, allow
from govern.web.forms import prefilled, submitted
from govern.web.pages import page
from govern.web.paging import cut, keyset
from govern.web.sheets import Cell

# --- How decisions and their effect are said in lists.

OUTCOMES = {outcome: (tone, word) for outcome, (tone, word, _icon) in votes.OUTCOMES.items()}
EFFECTS = {
    DecisionState.IN_FORCE: ("ok", lazy("In force")),
    DecisionState.UNDER_REVIEW: ("info", lazy("Under review")),
    DecisionState.OBJECTED: ("bad", lazy("Objected")),
    DecisionState.STAYED: ("warn", lazy("Suspended")),
    DecisionState.SUPERSEDED: ("mute", lazy("Replaced")),
    DecisionState.RESCINDED: ("mute", lazy("Revoked")),
    DecisionState.ANNULLED: ("bad", lazy("Annulled")),
    DecisionState.NONE: ("mute", lazy("No effect")),
}


@dataclass(frozen=True, slots=True)
class DecisionRow:
    number: str
    title: str
    href: str
    body: str
    decided_at: Any
    sub: str
    outcome: str = ""
    tone: str = ""
    word: str = ""
    effect_tone: str = ""
    effect: str = ""


def effect_tag(state: DecisionState, effect: Effect) -> tuple[str, str]:
    """(tone, words) of what a decision may be used for; of one whose parts stand differently, how many are in force."""
    if state in {DecisionState.UNDER_REVIEW, DecisionState.OBJECTED} and effect.in_force:
        said = _("%(num)s of %(all)s lines in force", num=effect.in_force, all=effect.total)
        return EFFECTS[state][0] if state is DecisionState.UNDER_REVIEW else "warn", said
    return EFFECTS[state][0], str(EFFECTS[state][1])


def decision_rows(rows: Sequence[Any], states: Mapping[int, tuple[DecisionState, Effect]]) -> list[DecisionRow]:
    """``rows`` of the register with the state of each."""
    return [
        _closed_row(row.Decision, row.body_name)
        if row.closed
        else decision_row(row.Decision, row.body_name, *states[row.Decision.id])
        for row in rows
    ]


def _closed_row(decision: Any, body: str) -> DecisionRow:
    return DecisionRow(
        number=decision.number,
        title=_("Closed to others"),
        href=url_for("overview.decision", decision_id=decision.number),
        body=body,
        decided_at=decision.decided_at,
        sub=f"{formats.current().day(decision.decided_at)}, {body}",
    )


def decision_row(decision: Any, body: str, state: DecisionState, effect: Effect) -> DecisionRow:
    tone, word = OUTCOMES[decision.outcome][0], str(OUTCOMES[decision.outcome][1])
    effect_tone, effect_word = effect_tag(state, effect)
    decided = formats.current().day(decision.decided_at)
    return DecisionRow(
        number=decision.number,
        title=decision.title,
        href=url_for("overview.decision", decision_id=decision.number),
        body=body,
        outcome=decision.outcome,
        tone=tone,
        word=word,
        effect_tone=effect_tone,
        effect=effect_word,
        decided_at=decision.decided_at,
        sub=_("%(outcome)s %(day)s, %(body)s", outcome=word, day=decided, body=body)
        + (f" · {effect_word}" if state is not DecisionState.NONE else ""),
    )


# --- The decision register.


@bp.get("/decisions")
@allow(rules.may_read_register)
def decisions() -> Response:
    text, state, chosen, here = _asked()
    day = today_here()
    statement, backwards = keyset(register(actor(), chosen, text=text, state=state, day=day), DECISION_KEY)
    shown = cut(db.session.execute(statement).all(), backwards=backwards, key="Decision.id")
    return page(
        "overview/decisions.html",
        fragment="list",
        rows=decision_rows(shown.rows, states_on([row.Decision for row in shown.rows], day)),
        newer=url_for(".decisions", after=shown.newer, **here) if shown.newer else None,
        older=url_for(".decisions", before=shown.older, **here) if shown.older else None,
        here=here,
        choices=_choices(),
        corrected={r.Decision.number: r.Decision.id for r in shown.rows if getattr(r, "corrected", False)},
        **list_frame("decided"),
    )


@bp.get("/decisions/export")
@allow(rules.may_read_register)
def decisions_file() -> Response:
    """All pages of the register as it is filtered, for spreadsheets."""
    text, state, chosen, _here = _asked()
    day = today_here()
    statement = register(actor(), chosen, text=text, state=state, day=day)
    found = db.session.execute(statement.order_by(DECISION_KEY.desc())).all()
    zone = get_cluster().zone
    head = [_("Number"), _("Decision"), _("Decided by"), _("Decided"), _("Result"), _("State")]
    rows: list[list[Cell]] = [
        [row.number, row.title, row.body, local_day(row.decided_at, zone), row.word, row.effect]
        for row in decision_rows(found, states_on([row.Decision for row in found], day))
    ]
    return send_table(f"decisions-{day}", head, rows)


def _asked() -> tuple[str, DecisionState | None, RegisterFilter, dict[str, Any]]:
    """The filters in the address, as they are used, and as they stand in the addresses of other pages of the list."""
    given = request.args.get
    text, outcome, state = given("q", "").strip(), given("outcome", ""), given("state", "")
    chosen = RegisterFilter(
        outcome=outcome if outcome in OUTCOMES else "",
        year=given("year", type=_key),
        body_id=given("body", type=_key),
        subject=given("subject", "").strip(),
        department_id=given("department", type=_key),
    )
    state = state if state in frozenset(DecisionState) else ""
    here = {"q": text, "outcome": chosen.outcome, "state": state, "year": chosen.year, "body": chosen.body_id}
    here |= {"subject": chosen.subject, "department": chosen.department_id}
    return text, DecisionState(state) if state else None, chosen, {name: value or None for name, value in here.items()}


def _key(text: str) -> int:
    return max(0, min(int(text), LARGEST_KEY))


def _choices() -> dict[str, list[tuple[Any, str]]]:
    return {
        "outcome": [("", _("All results")), *((key, str(word)) for key, (_tone, word) in OUTCOMES.items())],
        "state": [("", _("All states")), *((str(key), str(word)) for key, (_tone, word) in EFFECTS.items())],
        "year": [("", _("All years")), *((year, str(year)) for year in list_years())],
        "body": [("", _("All bodies")), *((body.id, body.name) for body in list_bodies())],
        "department": [("", _("All departments")), *((each.id, each.name) for each in list_departments())],
    }


# --- Entries of the register: a decision superseded, rescinded or stayed, and what ends an entry.

ACTS = {
    ActKind.SUPERSEDED: lazy("Replaced"),
    ActKind.RESCINDED: lazy("Revoked"),
    ActKind.STAYED: lazy("Suspended"),
    ActKind.ENDED: lazy("Entry ended"),
}


@bp.route("/decisions/<string:decision_id>/acts/new", methods=["GET", "POST"])
@allow(may_manage_register, decision=get_declared_sheet)
def new_act(decision: VoteDetail) -> Response:
    form = prefilled(ActForm, effective_on=today_here())
    if submitted(form, lambda: _enter(form, decision_of(decision)), _("Saved.")):
        return redirect(url_for(".decision", decision_id=decision_of(decision).number), code=303)
    return page("overview/new_act.html", form=form, decision=decision_of(decision))


@bp.route("/register-acts/<int:act_id>/end", methods=["GET", "POST"])
@allow(may_manage_register, act=get_act)
def end_entry(act: RegisterAct) -> Response:
    form = prefilled(EndForm, effective_on=today_here())
    if submitted(form, lambda: _end(form, act), _("The entry has ended. It stays in the register with its reason.")):
        return redirect(url_for(".decision", decision_id=get_decision(act.decision_id).number), code=303)
    return page(
        "overview/end_act.html", form=form, act=act, decision=get_decision(act.decision_id), word=ACTS[act.kind]
    )


def _enter(form: ActForm, decision: Decision) -> RegisterAct:
    return enter_act(
        actor(),
        decision,
        ActKind(form.kind.data),
        reason=form.reason.data or "",
        effective_on=form.effective_on.data or today_here(),
        by=form.by.data or "",
        ends_on=form.ends_on.data,
    )


def _end(form: EndForm, act: RegisterAct) -> RegisterAct:
    return end_act(actor(), act, reason=form.reason.data or "", effective_on=form.effective_on.data or today_here())


# --- A result that today's count would change: what both say, and confirming the declared one.


@bp.route("/recounts/<int:corrected_id>", methods=["GET", "POST"])
@allow(may_manage_register, corrected=get_corrected)
def recount(corrected: Corrected) -> Response:
    """Show both results with their arithmetic, and confirm that the declared one stands."""
    form = ConfirmationForm()
    if submitted(
        form,
        lambda: confirm_result(actor(), corrected, reason=form.reason.data or ""),
        _("Result of a decision confirmed"),
    ):
        return redirect(url_for(".decision", decision_id=corrected.decision.number), code=303)
    told = [(_("Declared"), corrected.before), (_("Counted by today's method"), corrected.now)]
    return page(
        "overview/recount.html",
        form=form,
        decision=corrected.decision,
        recount=corrected.recount,
        waits=corrected.waits,
        results=[(label, result_words(result), steps_of(result)) for label, result in told],
    )
