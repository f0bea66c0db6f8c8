"""The one page on which anything is deleted. Each package has its own address and rule for it."""

from collections.abc import Callable, Sequence

from flask import redirect
from flask_babel import gettext as _
from werkzeug.wrappers import Response

from govern.services.deletions.queries import Deletion, list_uses
from govern.web.forms import PlainForm, submitted
from govern.web.pages import page


def deletion_page(  # noqa: PLR0913 - what the page says and where it leads
    deletion: Deletion,
    act: Callable[[], object],
    *,
    back: str,
    ways_on: Sequence[tuple[str, str]],
    after: str = "",
    note: str = "",
) -> Response:
    """Ask once and ``act``; or say what uses the thing, and offer the ``ways_on``, each a label and an address.

    ``after``: where to go once it is deleted, if not ``back``. ``note``: what goes with it.
    """
    form = PlainForm()
    if submitted(form, act, _("%(name)s has been deleted.", name=deletion.name)):
        return redirect(after or back, code=303)
    used_in = list_uses(deletion)
    return page(
        "layouts/delete.html", form=form, name=deletion.name, used_in=used_in, back=back, ways_on=ways_on, note=note
    )
