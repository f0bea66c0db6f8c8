"""Who signs in with which button, the pages they open, and what those say."""

from playwright.sync_api import Error as PlaywrightError

from tests.support.access import TABLE, arguments_of

# persona: who signs in with the demo's button for that role
BUTTONS = {
    "delegate": ", voting representative",
    "alternate": ", deputy",
    "dues_contact": ", dues contact",
    "seat": ", seat holder",
    "chair": ", chair",
    "secretariat": ", secretariat",
    "treasurer": ", treasurer",
    "auditor": ", auditor",
    "liaison": ", government liaison",
    "observer": ", observer",
}
NOT_PAGES = {"static", "installation.health", "installation.health_all"}


def addresses(house, objects):
    """(endpoint, path, who may open it in the order of BUTTONS) of every page, in the order of their paths."""
    adapter = house.app.url_map.bind("localhost")
    for rule in sorted(house.app.url_map.iter_rules(), key=lambda rule: rule.rule):
        if "GET" in rule.methods and rule.endpoint not in NOT_PAGES:
            roles = TABLE[rule.endpoint][1]
            who = ["nobody"] if roles is None else [name for name in BUTTONS if name in roles]
            yield rule.endpoint, adapter.build(rule.endpoint, arguments_of(rule.endpoint, rule, objects)), who


def is_page(who, path):
    """Open what is there; whether it is a page: calendars, tables and PDFs are files to be kept."""
    try:
        answer = who.page.goto(who.address + path)
    except PlaywrightError as error:
        if "Download is starting" not in str(error):
            raise
        return False
    return answer.headers["content-type"].startswith("text/html")


IN_GOOD_STANDING = [f"M{number:02}" for number in range(1, 25) if number not in {6, 11, 12, 19}]


def said(visitor):
    return visitor.page.get_by_role("main").inner_text()
