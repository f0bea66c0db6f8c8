"""The secretariat starts a department's days with a letter, or extends them."""

from flask import redirect, url_for
from flask_babel import gettext as _
from werkzeug.wrappers import Response

from govern.reviews.actions.clocks import extend_review
from govern.reviews.actions.telling import note_letter_sent
from govern.reviews.forms import ExtensionForm
from govern.reviews.queries.reviews import Correspondence, get_correspondence
from govern.reviews.routes.blueprint import bp
from govern.reviews.routes.reviews import check_papers, review_page
from govern.reviews.rules.access import may_manage_reviews
from govern.services.notifications.forms import LetterSentForm
from govern.voting.votes.queries.votes import get_vote
from govern.web.access import actor, allow
from govern.web.forms import date_value, submitted, text_value
from govern.web.pages import page


@bp.post("/<int:review_id>/sent")
@allow(may_manage_reviews, review=get_correspondence)
def letter_sent(review: Correspondence) -> Response:
    check_papers(get_vote(review.first.vote_id))
    key = review.id
    form = LetterSentForm()
    if submitted(
        form, lambda: note_letter_sent(actor(), key, text_value(form.how)), _("The review period starts today.")
    ):
        return redirect(url_for(".show", review_id=key), code=303)
    return review_page(get_correspondence(key), form)


@bp.route("/<int:review_id>/extend", methods=["GET", "POST"])
@allow(may_manage_reviews, review=get_correspondence)
def extend(review: Correspondence) -> Response:
    check_papers(get_vote(review.first.vote_id))
    key = review.id
    form = ExtensionForm()
    if submitted(form, lambda: extend_review(actor(), key, date_value(form.last_day)), _("Saved.")):
        return redirect(url_for(".show", review_id=key), code=303)
    return page("reviews/extend.html", form=form, review=get_correspondence(key))
