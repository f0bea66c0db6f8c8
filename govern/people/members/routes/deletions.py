"""The pages that delete a member, a licence, a category, a college or a class."""

from flask import url_for
from flask_babel import gettext as _
from werkzeug.wrappers import Response

from govern.people.members.actions import deleting
from govern.people.members.models import Category, College, Licence, Member, MembershipClass
from govern.people.members.queries.categories import get_category_by_id, get_college_by_id
from govern.people.members.queries.licences import get_licence
from govern.people.members.queries.membership import get_class
from govern.people.members.queries.register import get_member
from govern.people.members.routes.blueprint import bp
from govern.people.members.rules.access import may_manage_members
from govern.services.deletions.routes import deletion_page
from govern.web.access import actor, allow


@bp.route("/<int:member_id>/delete", methods=["GET", "POST"])
@allow(may_manage_members, member=get_member)
def delete(member: Member) -> Response:
    return deletion_page(
        deleting.deletion_of_member(member),
        lambda: deleting.delete_member(actor(), member),
        back=url_for(".show", member_id=member.id),
        after=url_for(".index"),
        note=_(
            "The member's sites, licences and billing units will be deleted too. "
            "Anybody who represents it will be notified by email."
        ),
        ways_on=[
            (_("Mark as entered by mistake"), url_for("overview.mistaken_member", member_id=member.id)),
            (_("Record the member's departure"), url_for("overview.leaving", member_id=member.id)),
        ],
    )


@bp.route("/licences/<int:licence_id>/delete", methods=["GET", "POST"])
@allow(may_manage_members, licence=get_licence)
def delete_licence(licence: Licence) -> Response:
    return deletion_page(
        deleting.deletion_of_licence(licence),
        lambda: deleting.delete_licence(actor(), licence),
        back=url_for(".show", member_id=licence.member_id),
        ways_on=[(_("Set end date"), url_for(".end_licence", licence_id=licence.id))],
    )


@bp.route("/categories/<int:category_id>/delete", methods=["GET", "POST"])
@allow(may_manage_members, category=get_category_by_id)
def delete_category(category: Category) -> Response:
    return deletion_page(
        deleting.deletion_of_group(category),
        lambda: deleting.delete_category(actor(), category),
        back=url_for(".categories"),
        ways_on=[
            (_("See the members"), url_for(".index", category=category.code)),
            (_("Edit"), url_for(".edit_category", category_id=category.id)),
        ],
    )


@bp.route("/colleges/<int:college_id>/delete", methods=["GET", "POST"])
@allow(may_manage_members, college=get_college_by_id)
def delete_college(college: College) -> Response:
    return deletion_page(
        deleting.deletion_of_group(college),
        lambda: deleting.delete_college(actor(), college),
        back=url_for(".categories"),
        ways_on=[(_("Edit"), url_for(".edit_college", college_id=college.id))],
    )


@bp.route("/classes/<int:found_id>/delete", methods=["GET", "POST"])
@allow(may_manage_members, found=get_class)
def delete_class(found: MembershipClass) -> Response:
    return deletion_page(
        deleting.deletion_of_group(found),
        lambda: deleting.delete_class(actor(), found),
        back=url_for(".classes"),
        ways_on=[(_("Edit"), url_for(".edit_class", found_id=found.id))],
    )
