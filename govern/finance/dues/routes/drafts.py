"""Tariffs being written: edited, tried on every member and against shocks, put in force by a decision."""

import json
import re
from collections.abc import Sequence

from flask import redirect, request, url_for
from flask_babel import gettext as _
from werkzeug.wrappers import Response

from govern.finance.dues import rules
from govern.finance.dues.actions import tariffs as actions
from govern.finance.dues.forms import DecisionForm, DraftForm
from govern.finance.dues.forms.editor import EditorForm, editor, node_of, sent_node
from govern.finance.dues.models import TariffDraft
from govern.finance.dues.queries import declarations as queries
from govern.finance.dues.queries.declarations import list_drafts
from govern.finance.dues.queries.pending import first_unbilled
from govern.finance.dues.queries.tariffs import (
    document_of,
    engine_of,
    find_running,
    list_assessable,
    list_tariffs,
    read_document,
    reliefs_of_year,
    terms_of_draft,
)
from govern.finance.dues.queries.years import try_draft
from govern.finance.dues.routes import bp
from govern.finance.dues.rules.assessment import Assessed, Shock, assess_all, named_in, strike, unknown_in
from govern.people.members.queries.register import list_categories
from govern.services.cluster.queries import get_cluster, today_here, translated_for
from govern.tariffs import FORMAT, over_the_cap, slug
from govern.tariffs.aliases import SAME
from govern.tariffs.editing import changed
from govern.web.access import actor, allow
from govern.web.forms import attempt, editing, flash_message, int_value, text_value
from govern.web.pages import page

ITS_OWN = ("name", "adopted_by", "valid_from", "valid_to")
"""What a new version of a tariff does not take over."""


def _blank(year: int) -> str:
    """A tariff to begin with: a rule for each category with a fixed part and one for what it counts, all 0."""
    rules = [
        {
            "name": category.name,
            "for": {"category": category.code},
            "components": [{"fixed": 0}, *([{"per_unit": slug(category.unit), "amount": 0}] if category.unit else [])],
        }
        for category in list_categories()
    ]
    currency = get_cluster().currency
    with translated_for():
        name, everybody = _("Tariff %(year)s", year=year), {"name": _("Members"), "components": [{"fixed": 0}]}
    made = {"format": FORMAT, "name": name, "currency": currency, "rules": rules or [everybody], "due": "02-28"}
    return json.dumps(made | {"votes": {"bands": [{"votes": 1}]}})


def _beginning() -> tuple[str, int]:
    """The tariff in force, or a blank one, and the first year that is not billed."""
    every, year = list_tariffs(), first_unbilled(today_here())
    if not every:
        return _blank(year), year
    made = json.loads(document_of(every[0]))
    name = re.sub(r"\b20\d\d\b", str(year), every[0].name)
    kept = {key: value for key, value in made.items() if SAME["tariff"].get(slug(key)) not in ITS_OWN}
    return json.dumps({"name": name} | kept, ensure_ascii=False), year


@bp.route("/tariffs/drafts/new", methods=["GET", "POST"])
@allow(rules.may_manage_dues)
def new_draft() -> Response:
    """A new version as a copy of the tariff in force, part by part."""
    return _edited(None) if request.method == "POST" else _editor_page(_blank_editor(*_beginning()), None)


def _blank_editor(text: str, year: int) -> EditorForm:
    form = editor(node_of(text), list_categories())
    form.from_year.data = year
    return form


def _stored(draft: TariffDraft | None) -> dict[str, str]:
    """Return what saving the editor replaces; its rows come and go, so it is guarded as a whole."""
    return {_("Year"): str(draft.from_year), _("Tariff"): draft.document} if draft else {}


def _edited(draft: TariffDraft | None) -> Response:
    """Rows come and go without anything written; saving keeps the draft, and faults stand at their field."""
    node, command = sent_node(request.form), request.form.get("do", "")
    form = editor(node, list_categories(), request.form).guard(texts=_stored(draft))
    if command:
        focus = changed(form.node, command)
        form = editor(form.node, list_categories()).guard(texts=_stored(draft))
        form.from_year.process(request.form)
        return _editor_page(form, draft, focus)
    made = attempt(form, lambda: _save(form, form.document(), draft)) if form.validate_on_submit() else None
    if made is not None:
        return redirect(url_for("dues.draft", draft_id=made.id), code=303)
    faults, form.form_errors = form.form_errors, []
    form.refuse(faults)
    return _editor_page(form, draft)


def _editor_page(form: EditorForm, draft: TariffDraft | None, focus: str = "") -> Response:
    first = next((found.id for found in form if focus and found.id.startswith(f"{focus}-")), "")
    return page(
        "dues/draft_form.html",
        fragment="editor",
        form=form,
        draft=draft,
        focus=first,
        names=queries.list_names(),
        currency=get_cluster().currency,
    )


@bp.route("/tariffs/drafts/new/text", methods=["GET", "POST"])
@allow(rules.may_manage_dues)
def new_draft_text() -> Response:
    form = DraftForm()
    if not form.is_submitted():
        text, form.from_year.data = _beginning()
        form.document.data = json.dumps(json.loads(text), indent=1, ensure_ascii=False)
    return _written(form, None)


def _written(form: DraftForm, draft: TariffDraft | None) -> Response:
    made = attempt(form, lambda: _save(form, text_value(form.document), draft)) if form.validate_on_submit() else None
    if made is None:
        return page("dues/draft_text.html", form=form, draft=draft)
    return redirect(url_for("dues.draft", draft_id=made.id), code=303)


def _save(form: DraftForm | EditorForm, text: str, draft: TariffDraft | None) -> TariffDraft:
    made = actions.save_draft(actor(), text, from_year=int_value(form.from_year), draft=draft)
    if draft and made is not draft:
        flash_message(
            _("The earlier draft was put to a vote and stays as it is. Your change is saved as this new draft.")
        )
    return made


@bp.get("/tariffs/drafts/<int:draft_id>")
@allow(rules.may_read_ledger, draft=queries.get_draft)
def draft(draft: TariffDraft) -> Response:
    """Every member's amount under the draft beside what it pays now, before anything is written."""
    return _draft_page(draft, DecisionForm(formdata=None))


def _draft_page(found: TariffDraft, form: DecisionForm) -> Response:
    manages = rules.may_manage_dues(actor()) and found.tariff_id is None and found.discarded_at is None
    trial = try_draft(found)
    return page(
        "dues/draft.html",
        draft=found,
        form=form,
        trial=trial,
        terms=terms_of_draft(found),
        manages=manages,
        needs_vote=found.proposed_at is not None or queries.find_voted_tariff(found.from_year) is not None,
        currency=get_cluster().currency,
    )


@bp.route("/tariffs/drafts/<int:draft_id>/edit", methods=["GET", "POST"])
@allow(rules.may_manage_dues, draft=queries.get_draft)
def edit_draft(draft: TariffDraft) -> Response:
    """Keep the change, or add and take away rows of the form; or put the draft away."""
    if request.method != "POST":
        return _editor_page(_blank_editor(draft.document, draft.from_year).guard(texts=_stored(draft)), draft)
    if request.form.get("do") != "discard":
        return _edited(draft)
    actions.discard_draft(actor(), draft)
    flash_message(_("The draft is deleted."))
    return redirect(url_for("dues.tariffs"), code=303)


@bp.route("/tariffs/drafts/<int:draft_id>/text", methods=["GET", "POST"])
@allow(rules.may_manage_dues, draft=queries.get_draft)
def edit_draft_text(draft: TariffDraft) -> Response:
    return _written(editing(DraftForm, from_year=draft.from_year, document=draft.document), draft)


@bp.post("/tariffs/drafts/<int:draft_id>/adopt")
@allow(rules.may_manage_dues, draft=queries.get_draft)
def adopt_draft(draft: TariffDraft) -> Response:
    """Adopt the tariff by a decision taken elsewhere; a motion adopted here does it by itself."""
    form = DecisionForm()
    made = form.validate_on_submit() and attempt(
        form, lambda: actions.put_in_force(actor(), draft, adopted_by=text_value(form.adopted_by))
    )
    if made:
        invoices = url_for("dues.year", year_id=draft.from_year)
        flash_message(
            _("The tariff is in force from %(year)s.", year=draft.from_year),
            href=invoices,
            href_text=_("Send invoices"),
        )
        return redirect(url_for("dues.tariffs"), code=303)
    return _draft_page(draft, form)


ALL, HALF = 100, 50
LARGEST = 3


def _asked(now: Sequence[Assessed]) -> Shock:
    gone, hard = (named_in(request.args.get(name, ""), now) for name in ("gone", "hard"))
    percent = request.args.get("percent", type=int) or HALF
    return Shock(gone, hard, min(max(percent, 1), ALL))


@bp.get("/scenarios")
@allow(rules.may_read_ledger)
def scenarios() -> Response:
    """The difference when members leave, cannot pay in full, or another tariff holds. Nothing is written."""
    year, drafts = today_here().year, list_drafts()
    tariff, text = find_running(year)
    draft = next((one for one in drafts if str(one.id) == request.args.get("draft")), None)
    now, faults = list[Assessed](), list[str]()
    warnings, found, shock = list[str](), None, _asked(now)
    if tariff is not None:
        members, granted = list_assessable(year), reliefs_of_year(year)
        made = engine_of(tariff, text)
        now, faults = assess_all(made, members, year, granted)
        shock = _asked(now)
        other = read_document(draft.document) if draft else made
        then, more = assess_all(other, members, draft.from_year, granted) if draft else (now, [])
        found, faults = strike(now, then, shock), [*faults, *more]
        warnings = [*over_the_cap(other, found.votes)]
        if unknown := unknown_in({*shock.gone, *shock.hard}, now):
            warnings.append(_("No member and no category is called %(codes)s.", codes=", ".join(unknown)))
    return page(
        "dues/scenarios.html",
        year=year,
        shock=shock,
        typed=request.args,
        draft=draft,
        drafts=drafts,
        found=found,
        faults=faults,
        warnings=warnings,
        offers=_offers(now),
        currency=get_cluster().currency,
    )


def _offers(now: Sequence[Assessed]) -> list[tuple[str, str]]:
    """(sentence, code) of what would hurt most: the largest payers, and the category that pays most."""
    if not now:
        return []
    largest = sorted(now, key=lambda one: (-one.computation.amount_minor, one.payer.code))[:LARGEST]
    sums: dict[tuple[str, ...], int] = {}
    for one in now:
        sums[one.payer.category] = sums.get(one.payer.category, 0) + one.computation.amount_minor
    category = max(sums, key=lambda key: (sums[key], key))
    offers = [(_("%(name)s leaves", name=one.payer.name), one.payer.code) for one in largest]
    return [*offers, (_("All of %(name)s leave", name=category[-1]), category[0])]
