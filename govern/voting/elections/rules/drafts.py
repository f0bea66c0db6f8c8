"""What must hold before a contest is saved, and before it opens."""

from collections.abc import Collection, Sequence

from govern.kernel.emails import is_email
from govern.kernel.errors import InputError, RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.kernel.messages import ngettext
from govern.voting.bylaws.rules.choices import METHODS
from govern.voting.bylaws.rules.terms import Terms, further_faults, method_faults
from govern.voting.elections.rules.contests import ContestDraft, Method, OptionKind, Standing, plain_label

MOST_OPTIONS = 500
MOST_SEATS = 100
HIGHEST_SCORE = 100
LONGEST_LABEL = 200


def check_contest(draft: ContestDraft, colleges: Collection[str]) -> None:
    """Raise InputError with every fault of a draft. ``colleges`` are the codes of those that exist."""
    faults = [*_shape_faults(draft), *_option_faults(draft, colleges), *_reserve_faults(draft, colleges)]
    if faults:
        raise InputError(faults)


def _shape_faults(draft: ContestDraft) -> list[str]:
    """Return what is wrong with the seats, the method, the budget and the limits of a ballot."""
    faults: list[str] = []
    is_projects = draft.asked is OptionKind.PROJECTS
    is_equal_shares = draft.method is Method.EQUAL_SHARES
    if not 1 <= draft.seats <= MOST_SEATS:
        faults.append(_("Enter a number of seats from 1 to %(most)s.", most=MOST_SEATS))
    if draft.asked is OptionKind.PERSONS and draft.office_id is not None and draft.seats != 1:
        faults.append(
            _(
                "An office can be held by only one person. Set the number of seats to 1, or choose the body's "
                "ordinary seats."
            )
        )
    if is_equal_shares and not is_projects:
        faults.append(
            _("The equal shares method can be used only to choose projects within a budget. Select another method.")
        )
    if is_projects and not is_equal_shares:
        faults.append(_("Projects must be chosen using the equal shares method. Select that method."))
    if is_projects and draft.budget_minor <= 0:
        faults.append(_("Enter the budget for the projects."))
    if draft.method is Method.SCORE and not 1 <= draft.top <= HIGHEST_SCORE:
        faults.append(_("Enter a maximum score between 1 and %(most)s.", most=HIGHEST_SCORE))
    if draft.most is not None and draft.most < 1:
        faults.append(_("Voters must be allowed to mark at least one option. Leave the field empty for no limit."))
    if draft.method is Method.PLURALITY and draft.most not in {None, 1}:
        faults.append(
            _(
                "With plurality voting, voters can mark only one option. "
                "Choose approval voting to let them mark several."
            )
        )
    return faults


def _option_faults(draft: ContestDraft, colleges: Collection[str]) -> list[str]:
    """Return what is wrong with the options: their names, colleges, costs and number."""
    faults = _name_faults([option.label for option in draft.options])
    for option in draft.options:
        if option.college and option.college not in colleges:
            faults.append(
                _("%(name)s: there is no college called %(college)s.", name=option.label, college=option.college)
            )
        if option.email and not is_email(option.email):
            faults.append(_("%(name)s: enter an email address such as name@example.org.", name=option.label))
    if draft.asked is OptionKind.PROJECTS:
        for option in draft.options:
            if option.cost_minor <= 0:
                faults.append(_("%(name)s: enter a cost above 0.", name=option.label))
    if len(draft.options) > MOST_OPTIONS:
        faults.append(_("A vote can have at most %(most)s options.", most=MOST_OPTIONS))
    people = [option.user_id for option in draft.options if option.user_id is not None]
    if len(people) != len(set(people)):
        faults.append(_("The same person has been entered twice. Nominate each person once."))
    return faults


def _name_faults(labels: Sequence[str]) -> list[str]:
    """Return what is wrong with the names of the options."""
    faults: list[str] = []
    # Ballots files and results know an option only by its name.
    for label in _list_duplicates(labels):
        faults.append(_("%(name)s has been entered twice. Give each option a different name.", name=label))
    for row, label in enumerate(labels, 1):
        if not label.strip():
            faults.append(_("Option %(row)s: enter a name.", row=row))
    for label in labels:
        if len(label) > LONGEST_LABEL:
            start = f"{label[:40]}..."
            faults.append(_("%(name)s: the name is longer than %(most)s characters.", name=start, most=LONGEST_LABEL))
    return faults


def _list_duplicates(labels: Sequence[str]) -> list[str]:
    plain = [plain_label(label) for label in labels]
    return sorted({label for label in plain if label and plain.count(label) > 1})


def _reserve_faults(draft: ContestDraft, colleges: Collection[str]) -> list[str]:
    """Return what is wrong with the reserved seats, and with the college that votes."""
    reserved = {college: seats for college, seats in draft.reserved.items() if seats}
    faults: list[str] = []
    for college in (*reserved, draft.electorate):
        if college and college not in colleges:
            faults.append(_("There is no college called %(college)s.", college=college))
    if any(seats < 0 for seats in reserved.values()):
        faults.append(_("The number of reserved seats cannot be negative."))
    total = sum(reserved.values())
    if total > draft.seats:
        faults.append(
            _(
                "You have reserved %(reserved)s seats, but the total number of seats is only %(seats)s.",
                reserved=total,
                seats=draft.seats,
            )
        )
    return faults + method_faults(draft.method, draft.seats, reserved=bool(reserved))


def check_bylaw(draft: ContestDraft, terms: Terms) -> None:
    """Refuse a contest that is not held the way its by-law says."""
    faults: list[str] = []
    if draft.asked is not OptionKind.PROJECTS:
        faults += further_faults(draft.method, terms)
    # A by-law that is written for motions leaves the method and the seats open.
    if terms.method != "motion":
        faults += _bylaw_faults(draft, terms)
    if faults:
        raise RuleBrokenError(*faults, _("Edit the details of the vote, or choose another voting rule."))


def _bylaw_faults(draft: ContestDraft, terms: Terms) -> list[str]:
    """Return where the method, the seats and the reserved seats differ from what the by-law prescribes."""
    faults: list[str] = []
    if draft.method != terms.method:
        faults.append(_("Under the rule for this vote, the method must be: %(method)s.", method=METHODS[terms.method]))
    if draft.asked is not OptionKind.PROJECTS and draft.seats != terms.seats:
        faults.append(_("Under the rule for this vote, the number of seats must be %(seats)s.", seats=terms.seats))
    for college, seats in terms.reserved:
        if draft.reserved.get(college, 0) != seats:
            faults.append(
                _(
                    "Under the rule for this vote, the number of seats reserved for college %(college)s must "
                    "be %(seats)s.",
                    seats=seats,
                    college=college,
                )
            )
    return faults


def check_answer(standing: Standing, *, prepared: bool) -> None:
    """Refuse an answer to a nomination once the vote has opened, and any answer but accepting or declining."""
    if not prepared:
        raise RuleBrokenError(_("Nominations are closed because this vote has already opened or has been withdrawn."))
    if standing not in {Standing.ACCEPTED, Standing.DECLINED}:
        raise InputError(_("Accept or decline the nomination."))


def check_ready(options: Sequence[tuple[str, Standing]]) -> None:
    """Refuse to open an election until every nominee has answered, and at least one has accepted."""
    waiting = [label for label, standing in options if standing is Standing.NOMINATED]
    if waiting:
        raise RuleBrokenError(
            ngettext(
                "%(names)s has not responded yet. Record their response, or remove the nomination.",
                "%(names)s have not responded yet. Record their responses, or remove the nominations.",
                len(waiting),
                names=waiting,
            )
        )
    if not any(standing is Standing.ACCEPTED for _label, standing in options):
        raise RuleBrokenError(_("This vote has no options yet. Add one first."))
