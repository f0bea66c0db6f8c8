"""How one becomes a member of the Aurel Coast cluster: criteria, minima, classes, and an application."""

from govern.demo.founding import World
from govern.demo.people import APPLICANT, FINANCE
from govern.people.members.actions.applications import submit_application
from govern.people.members.actions.classes import save_class
from govern.people.members.actions.composition import add_minimum
from govern.people.members.actions.criteria import add_criterion
from govern.people.members.queries.applications import list_criteria

CRITERIA = (
    ("Do you hold the licence your work needs?", "Number and issuer of the licence"),
    ("Do you work inside the territory of the cluster?", "Address of the site"),
    ("Do you have liability insurance?", "Policy number and expiry date"),
    ("Do you accept the care standard and the conduct rules?", "A signed statement"),
)
ANSWERS = (
    "CL-0260, Republic of Calandria",
    "Rua do Farol 8, Port Aurel",
    "Policy 88-1204, to the end of next year",
    "Signed",
)
NURSING = "nursing"


def plan(world: World) -> None:
    line = world.timeline
    line.add_on(-330, 9, lambda: set_criteria(world))
    line.add_on(-4, 10, lambda: apply(world))


def set_criteria(world: World) -> None:
    staff = world.staff(FINANCE)
    for question, evidence in CRITERIA:
        add_criterion(staff, question=question, evidence=evidence)
    save_class(staff, None, code="GUEST", name="Guest member", votes=False, fee_exempt=True, guest_months=6)
    save_class(staff, None, code="SUPPORT", name="Supporting member", votes=False, fee_exempt=False, guest_months=0)
    recovery, travel, insurers = (world.categories[code] for code in ("REC", "TOU", "KNO"))
    add_minimum(staff, label="Recovery places with a nursing licence", category=recovery, scope=NURSING, least=2)
    add_minimum(staff, label="Travel operators", category=travel, least=1)
    add_minimum(staff, label="Insurance for patients who travel", category=insurers, scope="IN-", least=1)


def apply(world: World) -> None:
    name, category, chairs = APPLICANT
    chosen = world.categories[category]
    submit_application(
        world.staff(FINANCE),
        name=name,
        category=chosen,
        contact="Dr. Noor Halabi",
        email="noor.halabi@example.org",
        street="Rua do Farol 8",
        postcode="8000-123",
        town="Port Aurel",
        country="Calandria",
        licence="CL-0260",
        units=chairs,
        statement="We treat many visitors and want a safe way to refer them for aftercare.",
        answers=dict(zip((c.id for c in list_criteria(chosen.id)), ANSWERS, strict=True)),
    )
