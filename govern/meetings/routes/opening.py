"""The step in which a vote is opened in the room."""

from typing import Any

from flask import request
from flask_babel import gettext as _
from werkzeug.wrappers import Response

from govern.kernel import clock
from govern.kernel.canonical import digest
from govern.meetings.actions import voting
from govern.meetings.forms.voting import MotionForm, OpeningForm
from govern.meetings.models import AgendaItem, Attendance
from govern.meetings.queries.attendance import list_with_movements, vote_now
from govern.meetings.queries.bylaws import rules_of
from govern.meetings.queries.floor import list_secrecy_demands
from govern.meetings.queries.item_lines import ItemLine, VoteLine
from govern.meetings.queries.votes import find_undecided
from govern.meetings.routes.floor_block import describe_floor
from govern.meetings.routes.vote_block import form_prefix, show_block
from govern.meetings.rules.competition import blocking_sentences, sensitive_words
from govern.meetings.rules.lifecycle import Presence, is_running
from govern.meetings.rules.voting import propose_wording
from govern.services.cluster.queries import today_here
from govern.voting.bylaws.models import RuleProfile
from govern.voting.bylaws.queries.profiles import get_profile, terms_of
from govern.voting.secret_ballots.queries.boxes import key_ring_of
from govern.voting.votes import signals
from govern.voting.votes.models import Vote
from govern.voting.votes.queries.confirmed_words import list_confirmed_words
from govern.voting.votes.queries.recusals import get_recusals, list_entered_recusals
from govern.voting.votes.queries.rule_choice import doubt_rule
from govern.voting.votes.queries.votes import bylaw_of_vote, get_vote, terms_of_vote
from govern.voting.votes.routes.labels import as_advice
from govern.voting.votes.routes.page_parts import values_of_parts
from govern.voting.votes.rules.lifecycle import Room, VoteKind
from govern.voting.votes.rules.recusals import ProposedRecusal
from govern.web.access import actor
from govern.web.forms import text_value


def show_opening(line: ItemLine, chosen: VoteLine | None, tried: OpeningForm | None = None) -> Response:
    """Show the form that opens the ``chosen`` vote, or a new motion. ``tried`` is a form that was refused."""
    # No vote can be opened outside the meeting, so only the item's list of votes is shown.
    if not is_running(line.item.meeting, clock.now()):
        return show_block(line, tried)
    form = tried or make_opening_form(line, chosen)
    texts = []
    if isinstance(form, MotionForm):
        texts = [text_value(form.title), text_value(form.text)]
    elif chosen is not None:
        texts = chosen.detail.title_and_text
    # If the motion mentions competitors' prices or the like, the form asks why they may vote on it.
    to_release = sensitive_words(*blocking_sentences(line.item, *texts))

    if chosen is None:
        return show_block(line, tried, asking=form, held=to_release, vote=None, ring=None, options=(), floor=None)
    # A secret vote can open only when its key holders are ready, so the page shows them.
    ring = None
    if terms_of_vote(chosen.detail).secrecy == "secret":
        ring = key_ring_of(chosen.detail)
    online = []
    if chosen.vote.kind is VoteKind.OPTIONS:
        attending = list_with_movements(line.item.meeting_id, Attendance.presence == Presence.ONLINE)
        online = [person.name for person in attending if person.here and vote_now(line.item.meeting, person)]
    # The warnings are about a motion's document, comments and amendments. An election has none of them.
    warnings = signals.opening_parts.all() if chosen.vote.kind is VoteKind.MOTION else {}
    floor = describe_floor(line.item, chosen)
    form.demands_seen.data = str(len(floor.demands))
    form.words_seen.data = _mark_words(chosen, has_floor=floor.nominees is not None)
    return show_block(
        line,
        tried,
        asking=form,
        held=to_release,
        vote=chosen.detail,
        ring=ring,
        options=chosen.options,
        floor=floor,
        online=online,
        is_advice=not bylaw_of_vote(chosen.detail).terms.binding and not chosen.vote.amends_id,
        **values_of_parts(warnings, chosen.detail),
    )


def make_opening_form(line: ItemLine, chosen: VoteLine | None) -> OpeningForm:
    """Return the form that opens a vote. For a new motion it also asks for the words and the rule."""
    item = line.item
    options: dict[str, Any] = {"prefix": form_prefix(item), "recusals": _recused_before(item, chosen)}
    # Only that view receives this form. What any other view was sent must not fill it.
    if request.endpoint != "meetings.ballot":
        options["formdata"] = None
    if chosen is not None:
        return OpeningForm(**options)
    # Each further vote under the item is proposed the next numbered part of its purpose.
    decided = sum(1 for vote in line.held if vote.vote.declared_at and not vote.vote.annulled_at)
    title, text = propose_wording(item.title, item.purpose, decided)
    form = MotionForm(title=title, text=text, **options)
    form.offer([(rule.id, _name_rule(rule)) for rule in rules_of(item.body_id)])
    return form


def _name_rule(rule: RuleProfile) -> str:
    return rule.shown_name if terms_of(rule).binding else as_advice(rule.shown_name)


def _recused_before(item: AgendaItem, chosen: VoteLine | None) -> str:
    """Return the text that prefills the recusals of a vote about to open, one "name: ground" a line.

    These are the recusals of a withdrawn first try, and those entered for the ``chosen`` vote (None for a new motion).
    """
    recused = _recused_from_withdrawn(item, chosen)
    if chosen is not None:
        recused += list_entered_recusals(chosen.vote)
    grounds = {recusal.name_and_code: recusal.ground for recusal in recused}
    return "\n".join(f"{label}: {ground}" for label, ground in grounds.items())


def _recused_from_withdrawn(item: AgendaItem, chosen: VoteLine | None) -> list[ProposedRecusal]:
    """Return who was recused from the withdrawn vote that this one repeats, so that the secretary can review them.

    One of those recusals may be the very reason why it was withdrawn.
    """
    # The withdrawn vote is the item's last (for a new motion), the one that a prepared repeat follows, or the chosen
    # vote itself.
    if chosen is None:
        earlier = find_undecided(item)
    elif not chosen.detail.opened and chosen.vote.follows_id:
        earlier = get_vote(chosen.vote.follows_id)
    else:
        earlier = chosen.vote
    if earlier is None or earlier.opens_at is None or earlier.withdrawn_at is None or earlier.inquorate:
        return []
    return get_recusals(earlier.id).proposals


def ask_before_opening(item: AgendaItem, chosen: VoteLine | None, form: OpeningForm) -> bool:
    """Put a question on the form, and return True, if the secretary should look again before the vote opens."""
    # Every question is put at once, because the page that comes back counts as having asked them all.
    asked = [_ask_about_wording(item, chosen, form), _ask_about_rule(form), _ask_about_secrecy(chosen, form)]
    return any(asked)


def _mark_words(chosen: VoteLine, *, has_floor: bool) -> str:
    # Candidates from the floor are entered beside this very form, so they are no unseen change.
    return digest(list_confirmed_words(chosen.detail, with_options=not has_floor))


def _ask_about_wording(item: AgendaItem, chosen: VoteLine | None, form: OpeningForm) -> bool:
    """Put a warning on the form, and return True, if the page showed other words than would be voted on."""
    if chosen is None:
        return False
    has_floor = describe_floor(item, chosen).nominees is not None
    if form.words_seen.data == _mark_words(chosen, has_floor=has_floor):
        return False
    form.form_errors.append(
        _("The wording has changed since you opened this page. Read the new wording, then confirm again.")
    )
    return True


def _ask_about_rule(form: OpeningForm) -> bool:
    """Put a question on the form, and return True, if the title suggests another rule than the chosen one.

    Statutes and budgets often have a rule of their own. The question is asked once; a second press keeps the choice.
    """
    if not isinstance(form, MotionForm):
        return False
    doubt = doubt_rule(text_value(form.title), get_profile(form.rule.data), today_here())
    if not doubt or form.doubted.data == str(form.rule.data):
        return False
    # The hidden field comes back with the next press, and says that this rule was asked about.
    form.doubted.data = str(form.rule.data)
    form.form_errors.append(doubt)
    return True


def _ask_about_secrecy(chosen: VoteLine | None, form: OpeningForm) -> bool:
    """Put a warning on the form, and return True, if more voters want a secret ballot than the page has shown."""
    if chosen is None or terms_of_vote(chosen.detail).secrecy == "secret":
        return False
    demands = list_secrecy_demands([chosen.vote.id]).get(chosen.vote.id, [])
    if not demands or form.demands_seen.data == str(len(demands)):
        return False
    form.form_errors.append(
        _(
            "Somebody has asked for a secret ballot. Make the vote secret, or select the button again to hold an "
            "open ballot."
        )
    )
    return True


def open_from_form(item: AgendaItem, chosen: VoteLine | None, form: OpeningForm) -> Vote:
    """Open the chosen vote, or one on the typed motion, in the way that the pressed button names."""
    question: voting.FloorMotion | Vote
    if isinstance(form, MotionForm):
        rule = get_profile(form.rule.data)
        question = voting.FloorMotion(
            title=text_value(form.title), text=text_value(form.text), profile=rule, confidential=form.confidential.data
        )
        if "secret" in request.form:
            return voting.prepare_secret(actor(), item, question)
    elif chosen is not None:
        question = chosen.vote
    pressed = request.form.get("room", "")
    room = Room(pressed) if pressed in {Room.PHONES, Room.PAPER} else Room.HANDS
    # Why competitors may vote on these words, and why a result is counted again; usually both are empty.
    reasons = {"release": text_value(form.release), "miscount": text_value(form.miscount)}
    return voting.put_to_vote(
        actor(), item, room, question, form.recused(), waives_notice=form.waives_notice.data, **reasons
    )
