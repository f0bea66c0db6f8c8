"""Tariffs being written: edited, tried on every member and against shocks, put in force by a decision."""

import json
import re
from collections.abc import Sequence

from flask import redirect, request, url_for
from flask_babel import gettext as _
from werkzeug.wrappers import Response

from govern.finance.dues.actions import tariffs as actions
from govern.finance.dues.actions.small_amount import draft_small_amount
from govern.finance.dues.forms.count_labels import is_own_word
from govern.finance.dues.forms.drafts import DecisionForm, DraftForm
from govern.finance.dues.forms.editor import EditorForm, editor, node_of, sent_node
from govern.finance.dues.forms.figures import Grid
from govern.finance.dues.models import TariffDraft
from govern.finance.dues.queries import declarations as queries
from govern.finance.dues.queries.declarations import list_drafts
from govern.finance.dues.queries.payers import list_assessable
from govern.finance.dues.queries.small_amount import comes_with_tariff, find_drafted_amount
from govern.finance.dues.queries.tariff_corrections import list_corrected_years
from govern.finance.dues.queries.tariff_wording import words_of_draft
from govern.finance.dues.queries.tariffs import (
    document_of,
    engine_of,
    find_running,
    find_tariff,
    list_tariffs,
    read_document,
    reliefs_of_year,
)
from govern.finance.dues.queries.unbilled import OCTOBER, first_unbilled
from govern.finance.dues.queries.years import try_draft
from govern.finance.dues.routes.blueprint import bp
from govern.finance.dues.routes.tariff_corrections import correction_page
from govern.finance.dues.routes.years import possible_year
from govern.finance.dues.rules.access import may_manage_dues, may_read_ledger
from govern.finance.dues.rules.assessment import Assessed, assess_all
from govern.finance.dues.rules.scenarios import Shock, apply_shock, named_in, unknown_in
from govern.finance.dues.rules.small_amount import usual_small_amount
from govern.people.members.queries.categories import is_no_category, list_categories
from govern.people.members.queries.imports import list_imported_fees
from govern.services.cluster.queries import get_cluster, today_here, translated_for
from govern.services.cluster.routes.setting_up import to_next_step
from govern.tariffs import FORMAT, key_of_label, over_the_cap, slug
from govern.tariffs.aliases import SAME
from govern.tariffs.editing import changed
from govern.web.access import actor, allow
from govern.web.amounts import amount_for_form, read_amount
from govern.web.forms import attempt, editing, flash_message, int_value, text_value
from govern.web.pages import page
from govern.web.paging import PAGE_SIZE

ITS_OWN = ("name", "adopted_by", "valid_from", "valid_to")
"""What a new version of a tariff does not take over."""
YEAR = re.compile(r"\b20\d\d\b")


def _blank_tariff(year: int, *, with_zeros: bool) -> str:
    """Return a tariff to begin with, which has the member list's fee for each category.

    ``with_zeros``: a category without one pays 0. A text needs that, while the editor has an empty row for it.
    """
    fees = list_imported_fees()
    rules: list[dict[str, object]] = []
    units = {}
    categories = list_categories()
    for category in categories:
        components: list[dict[str, object]] = [{"fixed": fees.get(category.code, 0 if with_zeros else "")}]
        if category.unit and with_zeros:
            key = key_of_label(category.unit)
            components.append({"per_unit": key, "amount": 0})
            if is_own_word(category.unit):
                units[key] = {"label": category.unit, "plural": category.unit}
        if len(categories) == 1 and is_no_category(category):
            rules.append({"components": components})
        else:
            rules.append({"name": category.name, "for": {"category": category.code}, "components": components})
    # The names become part of the record, so they are in the cluster's language.
    with translated_for():
        name = _("Fee scale %(year)s", year=year)
        rule_for_everybody: dict[str, object] = {
            "name": _("Members"),
            "components": [{"fixed": 0 if with_zeros else ""}],
        }
    document = {
        "format": FORMAT,
        "name": name,
        "currency": get_cluster().currency,
        "units": units,
        "rules": rules or [rule_for_everybody],
        "due": "02-28",
        "votes": {"bands": [{"votes": 1}]},
    }
    return json.dumps(document)


def _beginning(*, with_zeros: bool = False) -> tuple[str, int]:
    """Return what a new draft starts with: a copy of the newest tariff or a blank one, and the first unbilled year."""
    tariffs = list_tariffs()
    if not tariffs:
        today = today_here()
        # This year needs a tariff to be billed. But a cluster that starts late in the year has usually billed it.
        year = today.year + 1 if today.month >= OCTOBER else today.year
        return _blank_tariff(year, with_zeros=with_zeros), year
    corrected_year = request.args.get("corrects", type=int)
    if corrected_year and (corrected := find_tariff(possible_year(corrected_year))):
        return document_of(corrected), corrected_year
    year = first_unbilled(today_here())
    newest = tariffs[0]
    # The copy has the new year in its name, and takes over neither the adoption nor the period of validity.
    document = {"name": YEAR.sub(str(year), newest.name)}
    for key, value in json.loads(document_of(newest)).items():
        # A document may spell its keys in several ways, and this gives the standard one.
        if SAME["tariff"].get(slug(key)) not in ITS_OWN:
            document[key] = value
    return json.dumps(document, ensure_ascii=False), year


@bp.route("/tariffs/drafts/new", methods=["GET", "POST"])
@allow(may_manage_dues)
def new_draft() -> Response:
    """A new version as a copy of the tariff in force, part by part."""
    if request.method == "POST":
        return _handle_editor(None)
    return _editor_page(_blank_editor(*_beginning()), None)


def _blank_editor(text: str, year: int) -> EditorForm:
    categories = list_categories()
    form = editor(node_of(text, categories), categories)
    form.from_year.data = year
    return form


def _guarded_texts(draft: TariffDraft | None) -> dict[str, str]:
    """Return what saving the editor replaces; its rows come and go, so it is guarded as a whole."""
    return {_("Year"): str(draft.from_year), _("Fee scale"): draft.document} if draft else {}


def _handle_editor(draft: TariffDraft | None) -> Response:
    """Handle a press in the tariff editor, for ``draft`` or (None) a new one.

    A button with a command (``do``) adds, moves or removes a row and shows the form again; nothing is stored. Otherwise
    the draft is saved, or its faults are shown at their fields.
    """
    node = sent_node(request.form)
    command = request.form.get("do", "")
    # The guard refuses to save over what somebody else has changed meanwhile.
    form = editor(node, list_categories(), request.form, queries.list_counted_keys()).guard(texts=_guarded_texts(draft))
    for doubt in form.doubts:
        flash_message(doubt, kind="warn")
    if command and not form.unread:
        counts = {word: category.unit for category in list_categories() for word in (category.code, category.name)}
        # This changes the document in place, so the form is built anew from it. These two are no part of it.
        focus = changed(form.node, command, counts)
        form = editor(form.node, list_categories()).guard(texts=_guarded_texts(draft))
        form.from_year.process(request.form)
        form.small_amount.process(request.form)
        return _editor_page(form, draft, focus)
    form.check_rows()
    if form.validate_on_submit() and not form.unread:
        saved = attempt(form, lambda: _save(form, form.document(), draft))
        if saved is not None:
            return redirect(url_for("dues.draft", draft_id=saved.id), code=303)
    # The faults name their places, so they move from above the form to their fields.
    faults = form.form_errors
    form.form_errors = []
    form.refuse(faults)
    return _editor_page(form, draft)


def _editor_page(form: EditorForm, draft: TariffDraft | None, focus: str = "") -> Response:
    """Render the tariff editor.

    The cursor goes to the first field of the row ``focus``, which was just added or opened.
    """
    first = next((found.id for found in form if focus and found.id.startswith(f"{focus}-")), "")
    return page(
        "dues/draft_form.html",
        fragment="editor",
        form=form,
        draft=draft,
        focus=first,
        asks_small=_offer_small_amount(form, draft),
        names=queries.list_names(),
        currency=get_cluster().currency,
    )


@bp.route("/tariffs/drafts/new/text", methods=["GET", "POST"])
@allow(may_manage_dues)
def new_draft_text() -> Response:
    """Draft a tariff as JSON text, beginning with a copy of the newest one."""
    form = DraftForm()
    if not form.is_submitted():
        text, form.from_year.data = _beginning(with_zeros=True)
        form.document.data = json.dumps(json.loads(text), indent=1, ensure_ascii=False)
    return _save_text(form, None)


def _save_text(form: DraftForm, draft: TariffDraft | None) -> Response:
    """Save a drafted tariff that was typed as JSON, or show the form for that. ``draft`` is None for a new one."""
    if form.validate_on_submit():
        saved = attempt(form, lambda: _save(form, text_value(form.document), draft))
        if saved is not None:
            return redirect(url_for("dues.draft", draft_id=saved.id), code=303)
    return page(
        "dues/draft_text.html",
        form=form,
        draft=draft,
        asks_small=_offer_small_amount(form, draft),
        currency=get_cluster().currency,
    )


def _offer_small_amount(form: DraftForm | EditorForm, draft: TariffDraft | None) -> bool:
    """Fill in the small amount if this is the first tariff, and return whether it is."""
    if not comes_with_tariff():
        return False
    if not form.small_amount.raw_data:
        currency = get_cluster().currency
        drafted = find_drafted_amount(draft) if draft else None
        form.small_amount.data = amount_for_form(
            drafted.amount_minor if drafted else usual_small_amount(currency), currency
        )
    return True


def _save(form: DraftForm | EditorForm, text: str, draft: TariffDraft | None) -> TariffDraft:
    """Save the tariff's text as a draft, and say so if that made a new one because the old was put to a vote."""
    saved = actions.save_draft(actor(), text, from_year=int_value(form.from_year), draft=draft)
    if form.small_amount.raw_data:
        small_minor = read_amount(text_value(form.small_amount), get_cluster().currency)
        draft_small_amount(actor(), saved, small_minor or 0)
    named_years = YEAR.findall(saved.name)
    if named_years and str(saved.from_year) not in named_years:
        flash_message(
            _(
                "The draft has been saved. Check the year in its name, because the fee scale starts in %(year)s.",
                year=saved.from_year,
            )
        )
    if draft and saved is not draft:
        flash_message(
            _(
                "The earlier draft was put to a vote and remains unchanged. Your change has been saved as"
                " this new draft."
            )
        )
    return saved


@bp.get("/tariffs/drafts/<int:draft_id>")
@allow(may_read_ledger, draft=queries.get_draft)
def draft(draft: TariffDraft) -> Response:
    """Every member's amount under the draft beside what it pays now, before anything is written."""
    return _draft_page(draft, DecisionForm(formdata=None))


def _draft_page(tariff_draft: TariffDraft, form: DecisionForm) -> Response:
    """Show a drafted tariff tried on every member, with the ``form`` that puts it in force by an outside decision."""
    is_open = tariff_draft.tariff_id is None and tariff_draft.discarded_at is None
    if is_open and list_corrected_years(tariff_draft.from_year):
        return correction_page(tariff_draft, form)
    manages = may_manage_dues(actor()) and is_open
    trial = try_draft(tariff_draft)
    first = max(0, request.args.get("row", 0, type=int))
    return page(
        "dues/draft.html",
        draft=tariff_draft,
        form=form,
        trial=trial,
        grid=Grid(trial.missing, tariff_draft.from_year, url_for("dues.draft_figures", draft_id=tariff_draft.id), {}),
        rows=trial.rows[first : first + PAGE_SIZE],
        first=first,
        page_size=PAGE_SIZE,
        words=words_of_draft(tariff_draft),
        small=find_drafted_amount(tariff_draft),
        manages=manages,
        # That form does not do for a draft that was put to a vote, or that replaces a tariff which a vote adopted.
        needs_vote=tariff_draft.proposed_at is not None
        or queries.find_voted_tariff(tariff_draft.from_year) is not None,
        currency=get_cluster().currency,
    )


@bp.route("/tariffs/drafts/<int:draft_id>/edit", methods=["GET", "POST"])
@allow(may_manage_dues, draft=queries.get_draft)
def edit_draft(draft: TariffDraft) -> Response:
    """Keep the change, or add and take away rows of the form; or put the draft away."""
    if request.method != "POST":
        return _editor_page(_blank_editor(draft.document, draft.from_year).guard(texts=_guarded_texts(draft)), draft)
    if request.form.get("do") != "discard":
        return _handle_editor(draft)
    actions.discard_draft(actor(), draft)
    flash_message(_("Draft fee scale deleted"))
    return redirect(url_for("dues.tariffs"), code=303)


@bp.route("/tariffs/drafts/<int:draft_id>/text", methods=["GET", "POST"])
@allow(may_manage_dues, draft=queries.get_draft)
def edit_draft_text(draft: TariffDraft) -> Response:
    return _save_text(editing(DraftForm, from_year=draft.from_year, document=draft.document), draft)


@bp.post("/tariffs/drafts/<int:draft_id>/adopt")
@allow(may_manage_dues, draft=queries.get_draft)
def adopt_draft(draft: TariffDraft) -> Response:
    """Adopt the tariff by a decision taken elsewhere; a motion adopted here does it by itself."""
    form = DecisionForm()
    made = form.validate_on_submit() and attempt(
        form, lambda: actions.put_in_force(actor(), draft, adopted_by=text_value(form.adopted_by))
    )
    if made:
        invoices = url_for("dues.year", year_id=draft.from_year)
        flash_message(
            _("The fee scale is in force from %(year)s.", year=draft.from_year),
            href=invoices,
            href_text=_("Send invoices"),
        )
        return to_next_step("tariff", url_for("dues.tariffs"))
    return _draft_page(draft, form)


ALL = 100

HALF = 50
LARGEST = 3


def _shock_in_address(now: Sequence[Assessed]) -> Shock:
    gone, hard = (named_in(request.args.get(name, ""), now) for name in ("gone", "hard"))
    percent = request.args.get("percent", type=int) or HALF
    return Shock(gone, hard, min(max(percent, 1), ALL))


@bp.get("/scenarios")
@allow(may_read_ledger)
def scenarios() -> Response:
    """Show what changes when members leave, cannot pay in full, or a drafted tariff holds. Nothing is written."""
    year = today_here().year
    drafts = list_drafts()
    tariff, document_text = find_running(year)
    draft = next((draft for draft in drafts if str(draft.id) == request.args.get("draft")), None)
    now: list[Assessed] = []
    faults: list[str] = []
    warnings: list[str] = []
    aftermath = None
    shock = _shock_in_address(now)
    if tariff is not None:
        members = list_assessable(year)
        granted = reliefs_of_year(year)
        document = engine_of(tariff, document_text)
        now, faults = assess_all(document, members, year, granted)
        shock = _shock_in_address(now)
        then = now
        if draft:
            document = read_document(draft.document)
            then, faults_of_draft = assess_all(document, members, draft.from_year, granted)
            faults += faults_of_draft
        # ``now`` are today's dues and ``then`` those under the draft. The shock names who leaves or cannot pay.
        aftermath = apply_shock(now, then, shock)
        # When some leave, one category of those who stay may hold more votes than the tariff allows.
        warnings += over_the_cap(document, aftermath.votes)
        if unknown := unknown_in({*shock.gone, *shock.hard}, now):
            warnings.append(_("There is no member or category called %(codes)s.", codes=", ".join(unknown)))
    return page(
        "dues/scenarios.html",
        year=year,
        shock=shock,
        typed=request.args,
        draft=draft,
        drafts=drafts,
        found=aftermath,
        faults=faults,
        warnings=warnings,
        offers=_offers(now),
        currency=get_cluster().currency,
    )


def _offers(now: Sequence[Assessed]) -> list[tuple[str, str]]:
    """Return (sentence, code) of the scenarios to suggest: one of the largest payers leaves, or the top category."""
    if not now:
        return []
    largest = sorted(now, key=lambda dues: (-dues.computation.amount_minor, dues.payer.code))[:LARGEST]
    sums: dict[tuple[str, ...], int] = {}
    for dues in now:
        sums[dues.payer.category] = sums.get(dues.payer.category, 0) + dues.computation.amount_minor
    category = max(sums, key=lambda key: (sums[key], key))
    offers = [(_("Departure of %(name)s", name=dues.payer.name), dues.payer.code) for dues in largest]
    return [*offers, (_("All members in the category %(name)s leave", name=category[-1]), category[0])]
