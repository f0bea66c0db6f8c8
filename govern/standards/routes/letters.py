"""What the forms for members' letters share, their scans, and undoing an entry."""

from functools import partial

from flask import redirect, request, url_for
from flask_babel import gettext as _
from werkzeug.wrappers import Response

from govern.database import fetch, start_writing
from govern.kernel.messages import shown
from govern.services.attachments.actions import Upload
from govern.services.attachments.forms import uploads
from govern.services.attachments.queries import papers_of
from govern.services.attachments.rules.places import Holder
from govern.services.attachments.rules.uploads import MOST_AT_ONCE
from govern.standards.actions.undoing import undo_entry
from govern.standards.forms.commitments import LetterForm
from govern.standards.models import MemberLetter
from govern.standards.queries.checkers import may_correct_letter
from govern.standards.queries.letters import LETTER_PLACE, get_entry, list_recent_letters, lock_letter
from govern.standards.routes.blueprint import bp
from govern.standards.rules.access import may_read_answers
from govern.tasks.mails.readers import readers_for_member
from govern.web.access import actor, allow
from govern.web.choices import SelectChoice
from govern.web.forms import PlainForm, flash_message, submitted
from govern.web.pages import page
from govern.web.transaction import take_files

WITH_FILES = {"standards.new_evidence", "standards.keep_all", "standards.answer", "standards.confirm_evidence"}


@bp.url_value_preprocessor
def take_more(endpoint: str | None, _values: object) -> None:
    """Raise the limit on the size of a request with evidence or a scan, before anything reads its body."""
    if endpoint in WITH_FILES:
        take_files(MOST_AT_ONCE)


def read_scans_and_lock() -> list[Upload]:
    """Check the scan that was sent, if any, and only then take the write lock."""
    scans = uploads(list(request.files.getlist("scan")))
    start_writing()
    return scans


def offer_letters(form: LetterForm, member_id: int) -> None:
    """Offer the member's last letters, so that one that says several things is scanned once."""
    letters = list_recent_letters(member_id, actor().signature)
    titles = {paper.on_id: paper.title for paper in papers_of(LETTER_PLACE, *(letter.id for letter in letters))}
    choices = [SelectChoice(0, _("A new letter"))]
    for letter in letters:
        if letter.id in titles:
            choices.append(SelectChoice(letter.id, f"{_name_letter(letter)}: {titles[letter.id]}"))
    form.earlier_letter.choices = choices


def flash_entered(member_id: int) -> None:
    if readers_for_member(member_id):
        flash_message(_("Member's letter recorded"))
    else:
        flash_message(
            _(
                "The letter has been recorded. None of the member's contacts can be emailed, so you will need to "
                "tell the member yourself."
            ),
            kind="warn",
        )


def _name_letter(letter: MemberLetter) -> str:
    return str(_("Letter dated %(day)s", day=shown(letter.dated_on)))


@bp.route("/letters/<int:letter_id>/undo", methods=["GET", "POST"])
@allow(may_correct_letter, letter=partial(fetch, MemberLetter))
def undo_letter(letter: MemberLetter) -> Response:
    """Show what was entered from a letter, and remove it."""
    back = url_for(".commitments", member_id=letter.member_id)
    form = PlainForm()
    if submitted(form, lambda: undo_entry(actor(), letter), _("Record of a letter undone")):
        return redirect(back, code=303)
    return page("standards/commitments/undo_letter.html", form=form, letter=letter, entry=get_entry(letter), back=back)


SCANS = Holder(
    find=partial(fetch, MemberLetter),
    lock=lock_letter,
    may_read=lambda actor, letter: may_read_answers(actor, letter.member),
    may_add=may_correct_letter,
    why_fixed=lambda _letter: "",
    name=lambda letter: f"{letter.member.name}: {_name_letter(letter)}",
    href=lambda letter: url_for("standards.commitments", member_id=letter.member_id),
)
"""How its scan hangs on a letter."""
