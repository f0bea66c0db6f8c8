"""The list of by-laws, the history of a rule, and the form of a new version with its preview."""

from collections.abc import Sequence
from dataclasses import replace
from typing import Any

from flask import redirect, request, url_for
from flask_babel import gettext as _
from werkzeug.wrappers import Response

from govern import database
from govern.counting.rule import parse_rule
from govern.kernel.errors import InputError, RuleBrokenError
from govern.kernel.messages import pgettext
from govern.people.bodies.models import Body
from govern.people.bodies.queries import get_body_by_id, list_bodies
from govern.people.bodies.rules import BodyKind
from govern.people.members.queries.categories import list_categories, list_colleges
from govern.services.cluster.queries import in_cluster_language, today_here, uses
from govern.services.cluster.rules.settings import Extra
from govern.voting.bylaws import signals
from govern.voting.bylaws.actions.names import correct_rule_name
from govern.voting.bylaws.actions.paper_votes import check_latest
from govern.voting.bylaws.actions.versions import ProfileDraft, adopt_on_paper, copy_version, draft_version
from govern.voting.bylaws.forms.bylaw import AdoptionForm, BylawForm, RuleNameForm, bylaw_form, start_data
from govern.voting.bylaws.forms.parameters import read_parameters
from govern.voting.bylaws.models import RuleProfile
from govern.voting.bylaws.queries.paper_votes import find_voted_rule, list_paper_votes
from govern.voting.bylaws.queries.profiles import (
    as_shown,
    find_newest_profile,
    find_profile_for,
    find_profile_in_force,
    get_profile,
    list_in_force,
    list_profiles,
    list_versions,
    make_rule_code,
    noun_of,
    purpose_of,
    read_rule,
    sentences_for_pages,
    terms_of,
)
from govern.voting.bylaws.queries.roll import simulate_today
from govern.voting.bylaws.routes.blueprint import bp
from govern.voting.bylaws.rules.access import may_read_bylaws, may_write_bylaws
from govern.voting.bylaws.rules.choices import PURPOSES, WITH_SEVERAL_RULES, ProfileStatus
from govern.voting.bylaws.rules.patterns import PATTERNS, pattern_for
from govern.voting.bylaws.rules.sentences import Bylaw, compare, sentences_alone
from govern.voting.bylaws.rules.terms import check_method, check_terms
from govern.web.access import actor, allow
from govern.web.forms import attempt, date_value, editing, flash_message, prefilled, submitted, text_value
from govern.web.pages import form_errors, page
from govern.web.shell import wants_fragment
from govern.web.transaction import release

USUAL = "ordinary"
SPECIAL = "other"


@bp.get("")
@allow(may_read_bylaws)
def index() -> Response:
    """Every rule in force in plain sentences, with what is coming."""
    profiles = list_profiles()
    current = {profile.code: profile for profile in list_in_force(today_here())}
    newest: dict[str, RuleProfile] = {}
    for profile in profiles:
        newest.setdefault(profile.code, profile)
    shown = []
    ended = []
    for profile in (newest | current).values():
        has_begun = _is_adopted(profile) and profile.in_force_from <= today_here()
        if has_begun and profile.code not in current:
            ended.append(profile)
        else:
            shown.append(profile)
    return page(
        "bylaws/index.html",
        shown=shown,
        ended=ended,
        paper_votes=list_paper_votes(),
        in_force={profile.id for profile in current.values()},
        newest=newest,
        sentences={profile.id: sentences_for_pages(profile) for profile in shown},
        may_manage=may_write_bylaws(actor()),
    )


@bp.get("/<int:profile_id>")
@allow(may_read_bylaws, profile=get_profile)
def show(profile: RuleProfile) -> Response:
    """The versions of a rule, and what each says differently from the one before."""
    versions = list_versions(profile.code)
    before = next((each for each in versions if each.version < profile.version and _is_adopted(each)), None)
    in_force = find_profile_in_force(profile.code, today_here())
    return page(
        "bylaws/show.html",
        profile=profile,
        versions=versions,
        before=before,
        changes=compare(sentences_for_pages(before) if before else [], sentences_for_pages(profile)),
        in_force=in_force.id if in_force else None,
        today=today_here(),
        may_retire=profile is in_force and profile is not _find_ordinary(profile.body_id),
        may_manage=may_write_bylaws(actor()),
    )


@bp.route("/new", methods=["GET", "POST"])
@allow(may_write_bylaws)
def new() -> Response:
    """Record a version adopted on paper, or draft one with its motion.

    The form begins as a copy of ``?code=``, or for a new rule as the usual one for ``?like=``. Where the body has a
    rule for that purpose already, it is a new version of that rule.
    """
    if request.method == "POST":
        form = _make_form(list_bodies())
        if form.validate_on_submit() and (next_url := attempt(form, lambda: _store_version(form))):
            return redirect(next_url, code=303)
        return _form_page(form, _preview(form))
    newest = _find_version_to_copy(request.args.get("code", ""))
    bodies = list_bodies()
    like = ""
    if newest is None:
        like = _choose_pattern(bodies)
        data = _data_of_pattern(like, bodies)
        data["body"] = request.args.get("body", data["body"], type=int)
        holder = find_profile_for(like, today_here(), body_id=data["body"])
        if holder is not None and like not in WITH_SEVERAL_RULES:
            return redirect(url_for("bylaws.new", code=holder.code))
        data["outside_meeting"] = _propose_outside(data["body"], data["purpose"])
        data["adoption"] = "motion" if find_voted_rule("", data["body"], like) else "paper"
    else:
        data = _data_of_version(newest)
        data["adoption"] = _usual_adoption(newest)
    form = _make_form(bodies, data)
    return _form_page(form, _preview(form, on_roll=False), like=like)


def _choose_pattern(bodies: Sequence[Body]) -> str:
    """Return the purpose with which a new rule begins. Unasked, it is one that takes nothing from another rule."""
    like = request.args.get("like", "")
    if like in PATTERNS:
        return like
    body_id = request.args.get("body", _find_first_body(bodies, BodyKind.ASSEMBLY), type=int)
    has_ordinary = find_profile_for(USUAL, today_here(), body_id=body_id) is not None
    return SPECIAL if has_ordinary else USUAL


def _find_first_body(bodies: Sequence[Body], kind: BodyKind) -> int | None:
    return next((body.id for body in bodies if body.kind is kind), None)


@bp.route("/<int:profile_id>/retire", methods=["GET", "POST"])
@allow(may_write_bylaws, profile=get_profile)
def retire(profile: RuleProfile) -> Response:
    """End a rule by a last version, which is adopted in the same ways as any other."""
    form = prefilled(AdoptionForm, adoption=_usual_adoption(profile), in_force_from=today_here())

    def act() -> str:
        if profile is not find_profile_in_force(profile.code, today_here()):
            raise RuleBrokenError(_("Choose a rule that is in force."))
        begins = date_value(form.in_force_from)
        draft = replace(copy_version(profile), retires=True, source=text_value(form.source), in_force_from=begins)
        # Its motion is yet to be written, and can quote the corrected name.
        draft = replace(draft, name=profile.shown_name, corrected_name=None)
        return _adopt(draft, form.adoption.data)

    if form.validate_on_submit() and (next_url := attempt(form, act)):
        return redirect(next_url, code=303)
    return page(
        "bylaws/retire.html",
        form=form,
        title=_("Retire the rule “%(name)s”", name=profile.shown_name),
        lead=_(
            "This rule will no longer be available for new votes. It will still apply to votes that are already "
            "open or have been announced."
        ),
        crumbs=[
            (pgettext("questions", "Votes"), url_for("votes.index")),
            (_("Voting rules"), url_for("bylaws.index")),
        ],
        submit=_("Retire the rule"),
        back=url_for("bylaws.show", profile_id=profile.id),
    )


@bp.route("/<int:profile_id>/name", methods=["GET", "POST"])
@allow(may_write_bylaws, profile=get_profile)
def correct_name(profile: RuleProfile) -> Response:
    form = editing(RuleNameForm, name=profile.shown_name)
    back = url_for("bylaws.show", profile_id=profile.id)
    if submitted(form, lambda: correct_rule_name(actor(), profile, text_value(form.name)), _("Saved.")):
        return redirect(back, code=303)
    return page(
        "layouts/form.html",
        form=form,
        title=_("Correct the name"),
        crumbs=[(_("Rules"), url_for("bylaws.index")), (profile.shown_name, back)],
        submit=_("Save"),
        back=back,
    )


def _usual_adoption(profile: RuleProfile) -> str:
    # What a vote adopted, only a vote replaces.
    is_voted = find_voted_rule(profile.code, profile.body_id, terms_of(profile).purpose)
    return "motion" if is_voted else "paper"


def _find_ordinary(body_id: int) -> RuleProfile | None:
    return find_profile_for(USUAL, today_here(), body_id=body_id)


def _propose_outside(body_id: int, purpose: str) -> str:
    """Return what the body's ordinary rule says of online votes, so that a new rule does not drop it unnoticed."""
    ordinary = _find_ordinary(body_id)
    outside = terms_of(ordinary).outside_meeting if ordinary else "same"
    if purpose == "election" and outside != "same":
        return "advice"
    return outside


def _find_version_to_copy(code: str) -> RuleProfile | None:
    """Return the newest adopted version of a rule or, where none is adopted, its newest version."""
    if not code:
        return None
    versions = list_versions(code)
    adopted = [version for version in versions if _is_adopted(version)]
    return next(iter(adopted or versions), None)


@bp.post("/preview")
@allow(may_write_bylaws)
def preview() -> Response:
    """The sentences and what they take on the roll of today, for what is typed so far; nothing is written."""
    release()
    database.set_mode(database.READ)
    form = _make_form(list_bodies())
    form.validate_on_submit()
    form.name.errors = form.code.errors = ()  # what it says does not depend on them
    if wants_fragment():
        return page("bylaws/new.html", fragment="preview", typed=form, preview=_preview(form))
    return _form_page(form, _preview(form))


def _is_adopted(version: RuleProfile) -> bool:
    return version.status is ProfileStatus.ADOPTED


def _form_page(form: BylawForm, preview: dict[str, Any], like: str = "") -> Response:
    """``like``: the usual rule a new one begins with; others are offered beside it."""
    renews = find_newest_profile((form.code.data or "").strip()) is not None
    usual = [
        {
            "label": PURPOSES[each],
            "href": url_for("bylaws.new", like=each, body=request.args.get("body")),
            "current": each == like,
        }
        for each in PATTERNS
    ]
    return page(
        "bylaws/new.html", form=form, preview=preview, renews=renews, usual=usual if like and not renews else []
    )


def _make_form(bodies: Sequence[Body], data: dict[str, Any] | None = None) -> BylawForm:
    named = [(body.id, body.name) for body in bodies]
    colleges = [college.code for college in list_colleges()]
    usual = _data_of_pattern(USUAL, bodies)
    return bylaw_form(named, colleges, [category.code for category in list_categories()], data, usual)


def _data_of_version(newest: RuleProfile) -> dict[str, Any]:
    kept = ("code", "counting", "opening_days", "review_days", "mandate_days")
    start = start_data(read_rule(newest.rule), terms_of(newest), today_here())
    start["name"] = newest.shown_name
    return start | {key: getattr(newest, key) for key in kept} | {"body": newest.body_id, "purpose": purpose_of(newest)}


def _data_of_pattern(purpose: str, bodies: Sequence[Body]) -> dict[str, Any]:
    """A usual by-law, decided by the first body of its kind."""
    pattern = pattern_for(purpose, by_dues=uses(Extra.WEIGHTS))
    kind = BodyKind.BOARD if pattern.by_board else BodyKind.ASSEMBLY
    start = start_data(parse_rule(dict(pattern.rule)), pattern.terms, today_here())
    kept = {name: getattr(pattern, name) for name in ("counting", "opening_days", "review_days")}
    # Only its name tells what a special rule is for.
    name = "" if purpose == SPECIAL else in_cluster_language(PURPOSES[purpose])
    return start | kept | {"name": name, "body": _find_first_body(bodies, kind)}


def _preview(form: BylawForm, *, on_roll: bool = True) -> dict[str, Any]:
    """Sentences, simulation and shares, or in ``trouble`` what they wait for. A first page leaves the roll out.

    ``casting``: whether the chair's vote can decide at all, so that it is worth asking about.
    """
    try:
        body = get_body_by_id(form.body.data) if form.body.data else list_bodies()[0]
        rule = form.rule()
        terms = form.terms()
        check_terms(terms)
        check_method(terms)
        beside: dict[str, Any] = read_parameters(Bylaw, form) | {"body": body.name, "noun": noun_of(body.kind)}
        bylaw = Bylaw(rule, terms, **beside)
        presided = body.kind is not BodyKind.ASSEMBLY or form["tie"].data != "rejected"
        simulation = None
        category_names = {}
        if on_roll:
            simulation = simulate_today(body, rule, bylaw.counting, terms)
            category_names = {category.code: category.name for category in list_categories()}
        return {
            "sentences": sentences_alone(as_shown(bylaw)),
            "simulation": simulation,
            "category_names": category_names,
            "casting": rule.can_tie and presided,
            "trouble": [],
        }
    except InputError as refused:
        trouble = refused.faults
    except RuleBrokenError, ValueError, LookupError, TypeError:
        trouble = []
    told = [message for _field, message in form_errors(form)] or trouble
    return {"trouble": told or [_("Enter the majority required.")], "casting": True}


def _store_version(form: BylawForm) -> str:
    beside: dict[str, Any] = read_parameters(Bylaw, form) | {"body": get_body_by_id(form.body.data)}
    draft = ProfileDraft(
        code=(form.code.data or "").strip() or make_rule_code(form.name.data or ""),
        name=form.name.data or "",
        rule=form.rule().to_dict(),
        source=form.source.data or "",
        in_force_from=form.in_force_from.data or today_here(),
        terms=form.terms(),
        replaces_default=form.terms().is_ordinary,
        **beside,
    )
    return _adopt(draft, form.adoption.data)


def _adopt(draft: ProfileDraft, adoption: str) -> str:
    """Keep the version in the way that was chosen, and return where to go on."""
    if adoption == "motion":
        signals.drafter.get()(actor(), draft, today_here())
        flash_message(
            _(
                "The new version of the rule and the motion to adopt it have been drafted. "
                "The version will come into force when the motion is adopted."
            )
        )
        return url_for("votes.index", view="prepared")
    voted = find_voted_rule(draft.code, draft.body.id, draft.terms.purpose)
    if adoption == "recorded" or voted:
        version = draft_version(actor(), draft)
        check_latest(version)
        if voted and adoption != "recorded":
            why = _("The rule %(name)s was adopted by a vote. Only another vote can replace it.", name=voted.shown_name)
            flash_message(why, kind="info")
        return url_for("paper_votes.new", kind="rule", draft=version.id)
    profile = adopt_on_paper(actor(), draft)
    # It would otherwise lose, without a word, to a version that begins later.
    check_latest(profile, max(today_here(), profile.in_force_from))
    if draft.retires:
        flash_message(_("Saved."))
    else:
        flash_message(_("The rule has been adopted. Votes that are already open are not affected."))
    return url_for("bylaws.show", profile_id=profile.id)
