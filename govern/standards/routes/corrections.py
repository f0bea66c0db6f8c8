"""Putting right, on the page of a draft, what was misread in its text."""

from collections.abc import Sequence

from flask import redirect, request, url_for
from flask_babel import gettext as _
from werkzeug.wrappers import Response

from govern.kernel.errors import InputError, RuleBrokenError
from govern.standards.actions.revising import Corrected, correct_draft, undo_correction
from govern.standards.actions.standards import name_standard
from govern.standards.forms.preview import CorrectionForm
from govern.standards.forms.revision import read_decisions
from govern.standards.queries.editions import Draft, get_draft, has_namesake
from govern.standards.routes.blueprint import bp
from govern.standards.routes.draft_page import asks_name, choices_of, draft_page, taken_codes
from govern.standards.routes.drafts import read_answers, take_name_and_source
from govern.standards.routes.notation import wording
from govern.standards.rules.access import may_draft_standard
from govern.standards.rules.blocks import Block, read_blocks
from govern.standards.rules.choices import keep_confirmed
from govern.standards.rules.correcting import Corrector
from govern.standards.rules.corrections import Action, read_corrections, read_file_asides
from govern.standards.rules.lines import Line, all_lines
from govern.standards.rules.sections import renumber
from govern.texts.asides import Aside
from govern.web.access import actor, allow
from govern.web.forms import attempt


@bp.post("/editions/<int:draft_id>/lines")
@allow(may_draft_standard, draft=get_draft)
def correct_lines(draft: Draft) -> Response:
    """Make the correction that was pressed, and keep whatever else was answered on the page."""
    form = CorrectionForm()
    form.offer(wording().laws)
    address = attempt(form, lambda: _correct(draft, form)) if form.validate_on_submit() else None
    if address is None:
        return draft_page(draft, source=form)
    return redirect(address, code=303)


def _correct(draft: Draft, form: CorrectionForm) -> str:
    """Return the address of the place in the draft that was corrected."""
    if not form.is_for(draft.text):
        raise RuleBrokenError(_("Somebody else has changed this draft. Check your answers and submit them again."))
    press, _blank, target = str(form.correction.data).partition(" ")
    blocks = take_name_and_source(draft, form, _as_answered(draft, form), confirm=False)
    if press == "undo":
        _undo(draft, blocks)
        return url_for(".edition", draft_id=draft.edition.id, _anchor=f"p{target}")
    corrector = Corrector(blocks, read_corrections(draft.text))
    asides = read_file_asides(draft.text)
    done = None
    if press == "restore":
        at = _restore(corrector, int(target))
    elif press == "insert":
        at = _put_back(corrector, asides, form)
    else:
        lines = _find_lines(blocks, Action(press), [target] if target else request.form.getlist("like"))
        done = corrector.apply(Action(press), lines)
        at = lines[0].at
    if not corrector.blocks:
        raise InputError(_("You cannot leave out the whole text. Upload a different text or delete the draft."))
    if press in {Action.JOIN, "restore"}:
        _rename_with_title(draft, blocks[0], corrector.blocks[0])
    taken = taken_codes(draft)
    renumbered = renumber(blocks, keep_confirmed(blocks, corrector.blocks, taken), taken)
    corrected = Corrected(before=blocks, blocks=renumbered, corrections=corrector.corrections, asides=asides)
    correct_draft(actor(), draft, corrected, read_decisions(blocks, confirmed=False))
    if done is not None:
        # The same is offered for like lines after a single correction only.
        count = None if target else len(lines)
        return url_for(".edition", draft_id=draft.edition.id, corrected=done, lines=count, _anchor="corrected")
    return url_for(".edition", draft_id=draft.edition.id, _anchor=f"p{min(at, len(corrector.blocks) - 1)}")


def _undo(draft: Draft, answered: Sequence[Block]) -> None:
    # Choices name paragraphs by their place, which is another one in the earlier text.
    if tuple(answered) != read_blocks(draft.text):
        raise InputError(_("You have unsaved choices that would be lost. Save them or change them back first."))
    undo_correction(actor(), draft)
    _rename_with_title(draft, answered[0], read_blocks(draft.text)[0])


def _rename_with_title(draft: Draft, before: Block, after: Block) -> None:
    """Let a name that was taken from the title grow and shrink with it."""
    shorter, longer = sorted([before.words, after.words], key=len)
    is_same_title = after.rank and longer.startswith(f"{shorter} ")
    if is_same_title and draft.standard.title == before.words and asks_name(draft):
        if not has_namesake(draft.standard, after.words[:200]):
            name_standard(actor(), draft.standard, after.words[:200])


def _as_answered(draft: Draft, form: CorrectionForm) -> Sequence[Block]:
    """Return the paragraphs with the page's choices. While none is changed they stay proposals, and follow the text."""
    blocks = read_blocks(draft.text)
    offered = choices_of(draft)
    is_relabelled = any(level != blocks[at].suggested for at, level in form.read_levels(blocks).items())
    if is_relabelled or form.insisted.data or form.apply_to(offered, wording().categories) != offered:
        return read_answers(draft, form)
    return blocks


def _find_lines(blocks: Sequence[Block], action: Action, names: Sequence[str]) -> list[Line]:
    wanted = set(names)
    lines = [line for line in all_lines(blocks) if line.name in wanted and action in line.actions]
    if not lines:
        raise InputError(_("Select at least one line."))
    return lines


def _restore(corrector: Corrector, number: int) -> int:
    corrections = corrector.corrections
    if number >= len(corrections) or not corrections[number].is_listed:
        raise InputError(_("Select at least one line."))
    corrector.undo(number)
    return corrections[number].at


def _put_back(corrector: Corrector, asides: list[Aside], form: CorrectionForm) -> int:
    """Move the chosen line from ``asides`` into the text. A file does not say where a header belongs."""
    number = form.aside.data
    at = form.aside_at.data
    if number is None or at is None or number >= len(asides) or not asides[number].words:
        raise InputError(_("Select a line and choose where to insert it."))
    corrector.insert(at, asides.pop(number).words)
    return int(at)
