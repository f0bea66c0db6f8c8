"""A treasurer switches from spreadsheets: from an empty cluster to its first year on paper, as few presses as it takes.

The list is as lists are (titles, groups, sums, a first sheet that says nothing), the bank writes its two months in two
formats, and three members do not pay.
"""

from datetime import date
from io import BytesIO

import pytest
from openpyxl import Workbook

from tests.journeys.treasurer import Treasurer, at

ACCOUNT = "PT50000201231234567890154"
DUES = {"Clinics": 900, "Hospitals": 2400, "Recovery hotels": 1200}
NAMES = {
    "Hospitals": "Aurora Bluebell Cedar Dahlia Elm Fern Gardenia Hazel Iris Juniper",
    "Clinics": "Kestrel Lark Merlin Nightjar Osprey Plover Quail Robin Swift Tern Wren Heron Egret Ibis Crane",
    "Recovery hotels": "Amber Beryl Coral Diamond Emerald Flint Garnet Jade Onyx Opal Pearl Quartz Ruby Sapphire Topaz",
}
MEMBERS = {
    kind: [f"{kind.split()[-1][:-1].capitalize()} {name}" for name in names.split()] for kind, names in NAMES.items()
}
UNPAID = ["Hospital Iris", "Hospital Juniper", "Hotel Topaz"]
MOST_PRESSES = 30
MOST_CLICKS_TO_THE_FIRST_BILLS = 20
MOST_CLICKS_IN_THE_FIRST_HOUR = 36
STANDARD = "# Care\n\n1. Members must publish their prices.\n\n2. Members must not promise a cure."


def member_list():
    """Forty members as a treasurer keeps them."""
    book, out = Workbook(), BytesIO()
    book.active.append(["Kept by the treasurer since 2019"])
    sheet = book.create_sheet("Members")
    sheet.append(["Harbour Health Cluster, members"])
    sheet.append([])
    sheet.append(["Organisation", "", "", "", "Contact"])
    sheet.append(["No.", "Name", "Type", "Member since", "Contact person", "E-mail"])
    for kind, names in MEMBERS.items():
        sheet.append([kind.upper()])
        for number, name in enumerate(names):
            word = name.split()[-1]
            since = ["since 2018", date(2021, 7, 1), "31.03.2020", "2019"][number % 4]
            sheet.append(
                [number + 1, name, kind, since, f"Delegate {word}", f"{word} Office <dues@{word.lower()}.example>"]
            )
        sheet.append(["", f"Total {kind}", len(names)])
    sheet.append(["", "Total", 40])
    book.save(out)
    return out.getvalue()


def statements():
    """February as a table, March as MT940; who pays is named in the text, or as the sender."""
    paying = [(name, DUES[kind]) for kind, names in MEMBERS.items() for name in names if name not in UNPAID]
    february, march = paying[:18], paying[18:]
    balance, rows = 0, ["Data mov.;Descrição;Montante;Saldo"]
    for day, (name, amount) in enumerate(february, 1):
        balance += amount
        rows.append(f"{day:02}/02/2027;TRF {name.upper()} QUOTA;{amount},00;{balance},00")
    lines = [":20:MARCH", f":25:{ACCOUNT}", ":28C:3/1", f":60F:C270228EUR{balance},00"]
    for day, (name, amount) in enumerate(march, 1):
        balance += amount
        lines += [f":61:2703{day:02}03{day:02}C{amount},00NTRFNONREF", f":86:166?00TRANSFER?20QUOTA?32{name}"]
    lines.append(f":62F:C270331EUR{balance},00")
    return "\r\n".join(rows).encode("cp1252"), "\r\n".join([*lines, "-"]).encode()


@pytest.fixture
def ada(founded, browser):
    """The treasurer; its window closes before the server does, which would wait for it."""
    made = Treasurer(browser, founded[0].address)
    yield made
    made.close()


def bring_members(ada, house):
    """The messy list, a look at its columns, and everybody invited."""
    ada.tick("[value=standards]")
    ada.tick("[value=budgets]")
    ada.press("We are a new association")
    with ada.page.expect_navigation():
        ada.upload(("members.xlsx", member_list()))
    plan = ada.page.url.removeprefix(house.address)
    chosen = ada.goto(f"{plan}/columns").get_by_label("Contents of column Name").bounding_box()
    assert chosen["width"] > 150, "what a column holds can be read beside its first rows"
    ada.goto(plan)
    ada.press("Import and send invitations")
    assert "40 people have been invited" in ada.page.inner_text("main")
    ada.press("Save and confirm")
    ada.press("Do this later", role="link")
    ada.press("Set the dues", role="link")


def enter_fee_scale(ada):
    """Hospitals pay by pasted bands, and their beds are typed into the draft's grid."""
    for kind, amount in DUES.items():
        if kind != "Hospitals":
            ada.page.get_by_label(f"Fixed amount, {kind}").fill(str(amount))
    ada.page.get_by_label("Billing unit, Hospitals").fill("beds")
    ada.choices += 1
    ada.page.get_by_role("button", name="Use bands, Hospitals").click()
    ada.page.get_by_label("Or paste the table").fill(f"Up to 49\t100\n50 or more\t{DUES['Hospitals']}")
    ada.check()
    ada.press("Save and test on all members")
    for cell in ada.page.locator("#figures input.input").all():
        cell.fill("50")
    ada.press("Save and continue")


def confirm_and(ada, button):
    """Nothing goes out before somebody confirms that it keeps to competition law."""
    ada.tick("[name=competition]")
    ada.press(button)
    assert not ada.page.locator("#error-summary").count()


def begin_to_govern(ada):
    """A vote, a called meeting, a standard and a budget."""
    ada.press("Votes", role="link")
    ada.press("New vote", role="link")
    ada.type_in(title="Shall we rent a hall?", text="We rent the hall.", closes_on="2026-12-20")
    ada.press("Save the draft vote")
    confirm_and(ada, "Open the vote now")

    ada.press("Meetings", role="link")
    ada.press("New meeting", role="link")
    ada.type_in(title="First assembly", day="2027-01-20", starts="10:00", ends="12:00", place="Quay", agenda="Welcome")
    ada.press("Plan a meeting")
    ada.press("Call the meeting", role="link")
    confirm_and(ada, "Send the notice")

    ada.press("Standards", role="link")
    ada.press("New standard", role="link")
    ada.page.set_input_files("[name=file]", {"name": "Care Standard.txt", "mimeType": "", "buffer": STANDARD.encode()})
    ada.press("Continue")
    ada.press("Put to the vote")
    confirm_and(ada, "Open the vote now")

    ada.press("Finance", role="link", exact=True)
    ada.press("Draft the 2027", role="link")
    ada.type_in(title="Fairs", own="20000")
    ada.press("Put to the vote")
    confirm_and(ada, "Open the vote now")


def test_from_a_spreadsheet_to_the_first_year_on_paper(founded, ada):
    house, invitation = founded
    at(house, date(2026, 12, 1))
    ada.goto(invitation)
    ada.press("Accept and sign in")
    bring_members(ada, house)

    enter_fee_scale(ada)
    ada.fill("Adopted by", "General assembly")
    ada.press("Adopt the fee scale")
    assert "40 invoices, EUR 55,500.00" in ada.page.get_by_role("main").inner_text().replace("\u00a0", " ")
    ada.fill("Address", "Quay 1")
    ada.page.get_by_label("Registration number").fill("AC-2019-77")
    ada.page.get_by_label("Account", exact=True).fill(ACCOUNT)
    ada.press("Issue and send")
    house.work()
    ada.wait_for("/dues/?year=2027")
    assert ada.presses + ada.choices <= MOST_CLICKS_TO_THE_FIRST_BILLS
    presses_for_money = ada.presses
    begin_to_govern(ada)
    assert ada.presses + ada.choices <= MOST_CLICKS_IN_THE_FIRST_HOUR
    ada.presses = presses_for_money

    at(house, date(2027, 4, 2))
    february, march = statements()
    ada.come_back()
    ada.press("Dues", role="link")
    ada.press("Payments", role="link")
    ada.upload(("february.csv", february), ("march.sta", march))
    ada.press("Check the file")
    ada.press("Add 37 transactions")
    ada.press("Match as suggested")
    ada.press("Dues", role="link")
    ada.press("Reminders", role="link")
    ada.press("Send 3 reminders")
    reminded = [mail for mail in house.mails() if "Subject: Reminder" in mail]
    assert len(reminded) == len(UNPAID)

    at(house, date(2028, 1, 10))
    ada.come_back()
    ada.press("Finance", role="link")
    ada.press("Accounts", role="link")
    ada.press("Periods", role="link")
    ada.press("Close a period")
    ada.press("Close anyway")
    paper = ada.page.get_by_role("link", name="Annual accounts").first.get_attribute("href")
    answer = ada.context.request.get(house.address + paper)
    assert answer.body().startswith(b"%PDF"), answer.text()[:200]
    assert ada.presses + 1 <= MOST_PRESSES
