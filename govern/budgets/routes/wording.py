"""How the lines of a budget are shown and amended wherever the words of a motion are."""

from collections.abc import Collection, Iterator, Mapping, Sequence
from datetime import date
from fractions import Fraction
from textwrap import shorten
from typing import Any

from flask import current_app, has_request_context, request, url_for
from flask_babel import gettext as _
from markupsafe import Markup

from govern.budgets.forms.grid import Grid, payers_of, read_grid, read_typed_grid, written_rows
from govern.budgets.forms.income_line import IncomeLineForm
from govern.budgets.forms.lowered import describe_deduction
from govern.budgets.forms.shares import SharesQuestion, ask_about_shares
from govern.budgets.queries.income import cover_lines
from govern.budgets.queries.limits import list_limits, measure_reviewed
from govern.budgets.queries.motions import find_budget, find_editable, find_standing, lines_of, list_codes, year_of
from govern.budgets.queries.objections import list_objections
from govern.budgets.queries.plans import BudgetLine, list_later_numbers, overlaid, paid_of, read_years
from govern.budgets.queries.reviewers import say_general_grant
from govern.budgets.queries.spending import list_usage
from govern.budgets.rules import marks
from govern.budgets.rules.groups import group_lines, split_title
from govern.budgets.rules.income import BEGINNINGS, Cover, Income, read_income, split_income
from govern.budgets.rules.largest import compare_lines, find_unpaired, list_changes, list_largest
from govern.budgets.rules.limits import AgreedLimit, Costed, list_kinds, measure, name_of_kind, total
from govern.budgets.rules.lowered import TAKEN_OFF, Lowered, deductions_of, read_lowered, split_lowered
from govern.budgets.rules.reviewers import with_reviewers, without_reviewers
from govern.budgets.rules.revisions import match_lines
from govern.kernel.errors import InputError
from govern.overview.rules.costs import percent
from govern.reviews.queries.reviews import Correspondence
from govern.services.cluster.models import Department
from govern.services.cluster.queries import get_cluster, list_payers, today_here
from govern.services.notifications.rules.shape import Part, Quote
from govern.texts import diff_words, plain
from govern.texts.differences import Difference, list_differences
from govern.voting.votes.actions.ballot_mails import FIRST_WORDS
from govern.voting.votes.forms.motions import PassageForm
from govern.voting.votes.models import Motion, Vote
from govern.voting.votes.queries.motions import find_noticed_text
from govern.voting.votes.routes.wording import Mark, Notation, passage_text
from govern.voting.votes.rules import figures
from govern.voting.votes.rules.subjects import SubjectDraft
from govern.web import formats
from govern.web.amounts import readers_decimal_sign

LINES_QUOTED = 5


def _payers() -> Sequence[Department]:
    """Return all payers. They are read once for a page, which may show many passages."""
    cache = request.environ if has_request_context() else {}
    if "govern.payers" not in cache:
        cache["govern.payers"] = list_payers(ended=True)
    payers: Sequence[Department] = cache["govern.payers"]
    return payers


def _read_standing(motion_id: int) -> tuple[int, date | None, Mapping[int, Sequence[BudgetLine]]]:
    """Return a motion's year, the day it was declared, and the lines of that year and the last as they were before it.

    They are read once for a page. Any other request may change them.
    """
    is_page = has_request_context() and request.method == "GET"
    known = request.environ.setdefault("govern.budgets.standing", {}) if is_page else {}
    if motion_id not in known:
        year, declared_on = find_standing(motion_id)
        lines = read_years({year, year - 1}, declared_on or today_here(), reviewed=False, before=motion_id)
        known[motion_id] = (year, declared_on, lines)
    year, declared_on, lines = known[motion_id]
    return year, declared_on, lines


def _codes() -> dict[int, str]:
    return {payer.id: payer.code for payer in _payers()}


def _read_line(text: str) -> SubjectDraft | None:
    """Return the budget line that a row of a motion stores, or None, also where its payer or currency is unknown."""
    if not figures.is_budget_line(text):
        return None
    try:
        return figures.read([text.strip()], get_cluster().currency, _codes())[0]
    except InputError:
        return None


def _in_words(line: SubjectDraft) -> str:
    """Return a line as one row of text, with who pays what and its kind of cost in brackets."""
    currency = get_cluster().currency
    money = formats.current().money
    paid = [(_("Cluster's contribution"), line.own_minor)]
    paid += [(payer.name, minor) for payer, minor in paid_of([line], _payers())]
    details = []
    if any(line.shares.values()):
        details = [f"{name} {money(minor, currency)}" for name, minor in paid if minor]
    if kind := str(name_of_kind(line.cost)):
        details.append(kind)
    text = f"- {line.code} {line.title}: {money(total(line), currency)}"
    if details:
        text += f" ({'; '.join(details)})"
    return text


def readable(text: str) -> str:
    """Return the text of a motion with its stored budget lines put into words."""
    rows = text.split("\n")
    # Words without their lines are what the form of a motion offers to be changed, so they stay as they are stored.
    is_shown = len(rows) == 1 or any(figures.is_budget_line(row) for row in rows)
    if not is_shown:
        return text
    if TAKEN_OFF not in text:
        return "\n".join(_row_in_words(row) for row in rows)
    return _with_deductions_at_lines(text)


def _with_deductions_at_lines(text: str) -> str:
    """Put a motion into words, with each negative row at its line. One whose line is gone stays where it is."""
    rows = text.split("\n")
    currency = get_cluster().currency
    _words, lowered = split_lowered(text, currency)
    places = [_place_of(row) for row in rows]
    worded = []
    for row, place in zip(rows, places, strict=True):
        stated = read_lowered(row, currency)
        if stated and (stated.side, stated.line) in places:
            continue
        worded.append(_row_in_words(row))
        if place:
            worded[-1] += _say_lowered(lowered, *place)
    return "\n".join(worded)


def _place_of(row: str) -> tuple[str, str] | None:
    """Return the side and the line by which a deduction names this row of a motion, or None if it is no line."""
    if figures.is_budget_line(row):
        return marks.COST, figures.code_of(row)
    income = read_income(row, get_cluster().currency)
    if income and income.sources:
        return marks.INCOME, income.sources[0].name
    return None


def _say_lowered(lowered: Sequence[Lowered], side: str, line: str) -> str:
    """Return what follows a line in words if negative rows have lowered it."""
    return "".join(f". {describe_deduction(deduction)}" for deduction in deductions_of(lowered, side, line))


def _lowered_in_words(lowered: Lowered) -> str:
    return f"- {lowered.line or _('Expected income')}: {describe_deduction(lowered.deduction)}"


def _row_in_words(row: str) -> str:
    if line := _read_line(row):
        return _in_words(line)
    if row.startswith(TAKEN_OFF) and (lowered := read_lowered(row, get_cluster().currency)):
        return _lowered_in_words(lowered)
    if not row.startswith(BEGINNINGS):
        return row
    currency = get_cluster().currency
    income = read_income(row, currency)
    if income is None:
        return row
    if income.on_top:
        on_top = _("This income includes no money from: %(names)s", names=_names(income.on_top))
        return f"- {on_top}"
    [source] = income.sources
    name = ", ".join(filter(None, [_("Expected income"), source.name]))
    text = f"- {name}: {formats.current().money(source.minor, currency)}"
    if source.payers:
        included = _("includes money from %(names)s", names=_names(source.payers))
        text += f" ({included})"
    return text


def _names(codes: Collection[str]) -> str:
    names = {payer.code: payer.name for payer in _payers()}
    return ", ".join(names.get(code, code) for code in sorted(codes))


def sum_up(text: str, motion_id: int) -> str | None:
    """Return a budget's text with its costs, its income and the gap at its head. Return None for other motions."""
    currency = get_cluster().currency
    without_income, income = split_income(text, currency)
    headline = _write_headline(text, motion_id, income)
    if not headline:
        return None
    # The headline repeats one amount, but not the sources.
    rest = without_income if income and income.is_plain else text
    return f"{headline}\n\n{rest}"


def _tell_change(motion: Motion) -> list[Part]:
    """Quote a change of an adopted budget for a mail. Its first words alone would end before the changed lines."""
    words, rows = figures.split(motion.text)
    lines = [line for line in map(_read_line, rows) if line]
    if not lines:
        return []
    year = year_of(motion)
    if not read_years({year}, today_here(), reviewed=False, before=motion.id)[year]:
        return []
    words, lowered = split_lowered(words, get_cluster().currency)
    words, income = split_income(words, get_cluster().currency)
    quoted = [_in_words(line) + _say_lowered(lowered, marks.COST, line.code) for line in lines[:LINES_QUOTED]]
    if len(lines) > LINES_QUOTED:
        quoted.append("…")
    first_words = shorten(plain(words), FIRST_WORDS, placeholder=" …")
    headline = _write_headline(motion.text, motion.id, income)
    return [Quote("\n\n".join([first_words, "\n".join(quoted), headline]))]


def _compare_with_notice(vote: Vote, motion: Motion) -> list[Difference]:
    """Return how a budget differs from its notice: the total first, then line by line, then its words."""
    if not any(map(figures.is_budget_line, figures.split(motion.text).lines)):
        return []
    noticed = find_noticed_text(vote)
    if noticed is None:
        return []
    old_headline, old_lines, old_words = _take_apart(noticed, motion.id)
    headline, lines, words = _take_apart(motion.text, motion.id)
    pairs = [(old_headline, headline)]
    continued = match_lines(lines, old_lines)
    for line in lines:
        old = continued.get(line.code)
        pairs.append((_in_words(old) if old else "", _in_words(line)))
    pairs += [(_in_words(old), "") for old in old_lines if old not in continued.values()]
    changes = []
    for before, after in pairs:
        if before != after:
            changes.append(Difference(diff_words(before.removeprefix("- "), after.removeprefix("- "))))
    return changes + list_differences(old_words, words)


def _take_apart(text: str, motion_id: int) -> tuple[str, list[SubjectDraft], str]:
    """Return a budget's headline, its lines, and its other words as plain text."""
    words, rows = figures.split(text)
    income = split_income(words, get_cluster().currency).income
    lines = [line for line in map(_read_line, rows) if line]
    worded = "\n".join(map(_row_in_words, words.split("\n")))
    return _write_headline(text, motion_id, income), lines, plain(worded)


def draw_headline(text: str, motion_id: int) -> Markup | None:
    """Draw a budget's costs, its income and the gap, for a page that shows its lines one by one."""
    income = split_income(text, get_cluster().currency).income
    headline = _write_headline(text, motion_id, income)
    return passage_text(headline) if headline else None


def _write_headline(text: str, motion_id: int, income: Income | None) -> str:
    """Return what the whole year comes to with the lines of a motion, or "" where it has none."""
    lines = [line for line in map(_read_line, figures.split(text).lines) if line]
    if not lines:
        return ""
    year, declared_on, lines_by_year = _read_standing(motion_id)
    if income is None and declared_on:
        return ""
    plan = lines_by_year[year]
    whole = overlaid(plan, lines)
    currency = get_cluster().currency
    money = formats.current().money
    label = _("The whole budget with this change:") if plan else _("Total expenses:")
    sentences = [f"{label} {money(sum(map(total, whole)), currency)}."]
    if cover := cover_lines(whole, income, _payers()):
        sentences += _say_cover(cover, currency)
    return " ".join(sentences)


def _say_cover(cover: Cover, currency: str) -> Iterator[str]:
    money = formats.current().money
    is_whole = cover.shares and not cover.stated.is_plain
    if is_whole:
        yield f"{_('Total income')}: {money(cover.income, currency)}."
    else:
        yield f"{_('Expected income')}: {money(cover.stated.minor, currency)}."
        if cover.shares:
            own_costs = money(cover.costs - cover.shared, currency)
            yield _("The cluster's contribution to the expenses is %(amount)s.", amount=own_costs)
    yield _say_gap(cover.gap, currency)
    for excess in cover.beyond:
        yield _(
            "This budget relies on %(name)s for %(amount)s more than the grant shown under expected income.",
            amount=money(excess.minor, currency),
            name=excess.name,
        )
    for grant in cover.unused:
        amount = money(grant.minor, currency)
        yield _(
            "The income includes %(amount)s from the grant “%(name)s” that has not yet been allocated to any expense.",
            amount=amount,
            name=grant.name,
        )
    if is_whole and cover.in_doubt:
        yield _("Money from these funders may have been counted twice: %(names)s.", names=", ".join(cover.in_doubt))


def _say_gap(gap: int, currency: str) -> str:
    amount = formats.current().money(abs(gap), currency)
    if gap > 0:
        return str(_("Expenses exceed income by %(amount)s.", amount=amount))
    if gap:
        return str(_("This leaves a surplus of %(amount)s.", amount=amount))
    return str(_("Income covers expenses exactly."))


def draw_picture(text: str, motion_id: int) -> Markup | None:
    """Draw what the money of a whole budget is for. Return None for a change, whose text begins with its lines."""
    words, rows = figures.split(text)
    lines = [line for line in map(_read_line, rows) if line]
    # No sum would be true without a row that cannot be read.
    if not lines or len(lines) < len(rows):
        return None
    year, _declared_on, lines_by_year = _read_standing(motion_id)
    if lines_by_year[year]:
        return None
    currency = get_cluster().currency
    compared = compare_lines(lines, lines_by_year[year - 1])
    context = {
        "year": year,
        "last_total": sum(line.before for line in compared),
        "largest": list_largest(compared),
        "changes": list_changes(compared),
        "unpaired": find_unpaired(compared),
        "cover": cover_lines(lines, split_income(words, currency).income, _payers()),
        "currency": currency,
    }
    template = current_app.jinja_env.get_template("budgets/largest.html")
    return Markup(template.render(context | _who_pays(lines, limits=[])))  # noqa: S704 - the template escapes


def draw(text: str, motion_id: int | None, level: int, tags: Mapping[str, Mark] | None = None) -> Markup | None:
    """Draw a motion with budget lines: what changes, who pays what, its words, and a table. Return None for others.

    ``tags`` are shown beside the lines with these codes.
    """
    words, rows = figures.split(text)
    read = {row: _read_line(row) for row in rows}
    lines = [line for line in read.values() if line]
    # Without their motion the lines may be a budget or a change of one, so no total can be given.
    if not lines or motion_id is None:
        return None
    # A row that cannot be read is still part of the motion, so it is shown as it was written.
    unread = [row for row, line in read.items() if not line]
    year, declared_on, lines_by_year = _read_standing(motion_id)
    is_undecided = declared_on is None
    plan = {line.code: line for line in lines_by_year[year]}
    whole = overlaid(plan.values(), lines)
    continued = match_lines(whole, lines_by_year[year - 1])
    kept_codes = {line.code for line in continued.values()}
    # Limits and spending are those of today. They help to decide, and would mislead beside an old decision.
    limits = []
    cut = []
    if is_undecided:
        if len(whole) > 1 and any(any(line.shares.values()) for line in whole):
            limits = list_limits(year, _payers())
        cut = _find_cut_below_use(year, lines, plan)
    words, lowered = split_lowered(words, get_cluster().currency)
    words, income = split_income(words, get_cluster().currency)
    cover = cover_lines(whole, income, _payers())
    replaced = [plan[line.code] for line in lines if line.code in plan]
    context = {
        "year": year,
        "words": passage_text("\n\n".join([words, *unread, *_list_unplaced(lowered, lines, cover)]), level),
        "lowered": lambda side, line: map(describe_deduction, deductions_of(lowered, side, line)),
        "lines": lines,
        "tags": tags or {},
        "groups": group_lines(lines),
        "split_title": split_title,
        "cover": cover,
        "is_undecided": is_undecided,
        "old": plan,
        "last_year": {code: line.minor for code, line in continued.items()},
        "dropped": [line for line in lines_by_year[year - 1] if line.minor and line.code not in kept_codes],
        "last_total": sum(line.minor for line in lines_by_year[year - 1]),
        "cut": cut,
        "columns": paid_of([*lines, *replaced], _payers()),
        "currency": get_cluster().currency,
        "total": total,
        "name_of_kind": name_of_kind,
    }
    template = current_app.jinja_env.get_template("budgets/proposal.html")
    return Markup(template.render(context | _who_pays(whole, limits)))  # noqa: S704 - the template escapes


def _list_unplaced(lowered: Sequence[Lowered], lines: Sequence[SubjectDraft], cover: Cover | None) -> list[str]:
    """Return in words the negative rows whose line no table shows, as after an amendment that struck it."""
    shown = {(marks.COST, line.code) for line in lines}
    if cover and not cover.stated.is_plain:
        shown |= {(marks.INCOME, source.name) for source in cover.own}
    return [_lowered_in_words(each) for each in lowered if (each.side, each.line) not in shown]


def _find_cut_below_use(year: int, lines: Sequence[SubjectDraft], plan: Mapping[str, BudgetLine]) -> list[str]:
    """Return the codes of the lines that are lowered below what is spent or ordered."""
    lowered = {line.code: total(line) for line in lines if line.code in plan and total(line) < plan[line.code].minor}
    if not lowered:
        return []
    usage = list_usage(year, [plan[code] for code in lowered])
    return [code for code, minor in lowered.items() if minor < usage[code].used]


def _who_pays(lines: Sequence[Costed], limits: Sequence[AgreedLimit]) -> dict[str, Any]:
    """Return the total of a year's budget, each payer's part, the share of public money, and the limit on that."""
    whole = sum(total(line) for line in lines)
    paid = paid_of(lines, _payers())
    parts = []
    if paid:
        amounts = [(_("Cluster's contribution"), sum(line.own_minor for line in lines))]
        amounts += [(payer.name, minor) for payer, minor in paid]
        parts = [(name, minor, percent(Fraction(minor, whole))) for name, minor in amounts if minor]
    public_minor = sum(minor for payer, minor in paid if payer.public)
    public_share = percent(Fraction(public_minor, whole)) if public_minor else ""
    overall_limit = None
    for use in measure(lines, limits):
        # This is the limit on all public payers together, for all lines of every kind.
        if not (use.code or use.limit.payer or use.limit.cost):
            overall_limit = use.limit
            break
    return {"whole": whole, "parts": parts, "public": public_share, "limit": overall_limit}


class LineForm(PassageForm):
    template = "budgets/amendment.html"
    grid: Grid
    shares: SharesQuestion
    payers: Mapping[int, Department]
    currency: str
    reviewer_ids: Collection[int]
    """The departments that review the line without a share. No amendment takes that from them."""

    def written(self) -> str:
        lines = [with_reviewers(line, self.reviewer_ids) for line in self.grid.check()]
        self.shares.check()
        return figures.write("", lines, self.currency, _codes())


def _income_form(passage: str) -> IncomeLineForm | None:
    """Return the form for a row of income."""
    if not passage.startswith(BEGINNINGS):
        return None
    currency = get_cluster().currency
    stated = read_income(passage, currency)
    if stated is None:
        return None
    if request.method == "POST":
        form = IncomeLineForm()
    elif stated.on_top:
        form = IncomeLineForm(on_top=stated.on_top)
    else:
        [source] = stated.sources
        amount = formats.current().amount(source.minor, currency)
        form = IncomeLineForm(source=source.name, amount=amount, included=source.payers)
    for field in (form.included, form.on_top):
        field.offer({payer.code: payer.name for payer in _payers()})
    form.stated = stated
    form.currency = currency
    return form


def _amendment_form(passage: str) -> PassageForm | None:
    """Return the form in which a budget line or an income is amended, or None for any other passage."""
    line = _read_line(passage)
    if line is None:
        return _income_form(passage)
    form = LineForm()
    form.reviewer_ids = [payer_id for payer_id, minor in line.shares.items() if not minor]
    line = without_reviewers(line)
    form.currency = get_cluster().currency
    payers = payers_of(_payers(), [line])
    kinds = list_kinds(list_limits(today_here().year + 1, _payers()))
    if form.is_submitted():
        form.grid = read_typed_grid(request.form, payers, kinds, list_codes())
    else:
        form.grid = read_grid(written_rows([line], form.currency), payers, kinds, (), readers_decimal_sign())
    form.shares = ask_about_shares(request.form, form.grid.lines, [line], replaced=())
    form.payers = {payer.id: payer for payer in _payers()}
    return form


def _editor(motion: Motion) -> str | None:
    """Return the address at which a draft with budget lines is edited, or None for any other motion."""
    if find_editable(motion.id) is None:
        return None
    return url_for("budgets.draft", year=year_of(motion), motion=motion.id)


def find_objection_editor(vote_id: int, code: str) -> str | None:
    """Return the address of the draft that takes up a line of this vote, while an objection blocks that line."""
    budget = find_budget(vote_id)
    if budget is None:
        return None
    for objection in list_objections(budget.year):
        if (objection.vote_id, objection.review.subject_code) == (vote_id, code):
            return url_for("budgets.draft", year=budget.year, follows=vote_id)
    return None


def _list_later_decisions(text: str, motion_id: int) -> list[str] | None:
    """Return the numbers of the decisions in force that came after this one on the budget of its year."""
    if not any(map(figures.is_budget_line, figures.split(text).lines)):
        return None
    return list_later_numbers(motion_id, today_here())


NOTATION = Notation(
    readable=readable,
    draw=draw,
    draw_marked=lambda text, motion_id, tags: draw(text, motion_id, level=3, tags=tags),
    picture=draw_picture,
    changes=draw_headline,
    form=_amendment_form,
    editor=_editor,
    summed_up=sum_up,
    changed_by=_list_later_decisions,
    told=lambda motion, _is_held_again: _tell_change(motion),
    revised=_compare_with_notice,
    is_partial=True,
)


def describe_limits(review: Correspondence) -> list[tuple[str, str]]:
    """Return (tone, sentence) for a reviewing department: its grant, any line cut below its use, its limits."""
    budget = find_budget(review.first.vote_id)
    if budget is None:
        return []
    decided = lines_of(budget.motion_id)
    earlier_lines = read_years({budget.year}, today_here(), reviewed=False, before=budget.motion_id)[budget.year]
    plan = {earlier.code: earlier for earlier in earlier_lines}
    remarks = []
    if not review.minor:
        remarks += [("ok", sentence) for sentence in say_general_grant(budget.motion_id, review.department_id)]
    cut_codes = _find_cut_below_use(budget.year, decided, plan)
    is_too_low = _("This amount is less than what has already been spent or committed.")
    for line in review.lines:
        if line.review.subject_code in cut_codes:
            remarks.append(("warn", f"{line.name}: {is_too_low}"))
    currency = get_cluster().currency
    for use in measure_reviewed(review, budget.year, decided):
        tone = "bad" if use.is_broken else "ok"
        remarks.append((tone, use.say(currency)))
    return remarks
