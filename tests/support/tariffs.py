"""Tariffs that several tests read."""

from tests.rules.tariffs.material import document

TARIFF = document(
    name="Health Cluster Portugal",
    source="healthclusterportugal.pt/pt/diretorio/como-aderir",
    units={"employees": {"label": "qualifying employee"}},
    attributes={"revenue": {"default": "no"}},
    rules=[
        {"name": "Adherent", "for": {"class": "adherent"}, "components": [{"fixed": 2500}]},
        {
            "name": "Patient associations",
            "for": {"kind": "patient association"},
            "components": [{"fixed": 600}],
            "joining_fee": 0,
        },
        {"name": "Members", "components": [{"fixed": 600}, {"per_unit": "employees", "amount": 11}], "cap": 7200},
    ],
    joining_fee={"annual_fees": 1},
    reliefs=[
        {
            "name": "Start-up",
            "when": "start_up and age < 5 and employees <= 10",
            "annual_fees": 3,
            "until": "revenue",
            "amount": 600,
            "joining_fee": False,
        }
    ],
)


HOME_CARE = document(
    currency="USD",
    source="homecareofcolorado.org, provider dues worksheet",
    rules=[
        {
            "components": [
                {
                    "bands": "revenue",
                    "mode": "excess",
                    "steps": [
                        {"to": "2 m", "rate": "0.002626"},
                        {"to": "7.5 m", "amount": 5252, "rate": "0.000328"},
                        {"amount": 7036, "rate": "0.000201"},
                    ],
                }
            ],
            "floor": 572,
            "cap": 7772,
            "rounding": "half up to 1",
        }
    ],
)
STAFF = [(1, 9, 650), (10, 29, 1000), (30, 49, 1800), (50, 99, 2100), (100, 249, 2400), (250, 499, 3000)]
BY_STAFF = document(
    source="aiw.de, Mitgliedsbeitrag",
    attributes={"kind": {"default": "company"}},
    rules=[
        {"for": {"kind": ["city", "county"]}, "exempt": {"reason": "public bodies", "approved_by": "statutes"}},
        {"for": {"class": "supporting"}, "components": [650], "votes": 0},
        {
            "components": [
                {
                    "bands": "full_time + 0.75 * to_30_hours + 0.5 * to_20_hours + 0.3 * minor",
                    "steps": [
                        *({"from": low, "to": high, "amount": fee} for low, high, fee in STAFF),
                        {"amount": 3500},
                    ],
                }
            ]
        },
    ],
    proration="month",
)
NEW_MEMBERS = document(
    rules=[{"components": [1000]}],
    reliefs=[
        {"name": "First year", "annual_fees": 1, "share": "50%"},
        {"name": "Second year", "for": "all", "annual_fees": 2, "share": "75%"},
        {"name": "Crisis", "for": "all", "share": "90%"},
    ],
)


BUDGET = document(
    name="Owners' association",
    rules=[
        {
            "name": "Hospitals",
            "for": "HOS",
            "components": [{"fixed": 100}, {"share_of": 10000, "by": "beds", "label": "Running costs"}],
        },
        {
            "name": "Clinics",
            "for": "CLI",
            "components": [{"share_of": 10000, "by": "2 * chairs", "label": "running costs"}, {"share_of": 100}],
        },
    ],
    reliefs=[{"name": "Start-up", "for": {"start_up": True}, "share": "half", "annual_fees": 3}],
    proration={"by": "half_year", "after": "07-01"},
    joining_fee={"annual_fees": 1},
)
