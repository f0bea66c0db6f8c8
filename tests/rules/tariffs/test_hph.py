"""300 / 200 / 150 a hospital by country income; large services one fee per 1,000 employees; 250 became 300 in 2015."""

from tests.rules.tariffs.material import amounts, document, run

RATES = {"high": 250, "upper middle": "200/1.2", "lower middle": 125, "low": 125}
TARIFF = document(
    name="HPH network",
    source="hphnet.org",
    rules=[
        {
            "name": "Hospitals",
            "for": {"kind": "hospital"},
            "components": [{"table": "income", "amounts": RATES}],
        },
        {
            "name": "Large services",
            "for": {"kind": "service"},
            "components": [{"table": "income", "amounts": RATES, "times": "max(1, ceil(employees / 1000))"}],
        },
    ],
    indexation={"from_year": 2015, "percent": 20},
)
HEADER = "code,kind,income,employees"


def test_hospitals_by_country_income_indexed():
    rows = ["H,hospital,High,", "U,hospital,upper middle,", "L,hospital,low,"]
    assert amounts(TARIFF, HEADER, *rows, year=2026) == {"H": "300", "U": "200", "L": "150"}
    assert amounts(TARIFF, HEADER, rows[0], rows[2], year=2015) == {"H": "300", "L": "150"}
    assert amounts(TARIFF, HEADER, rows[0], rows[2], year=2014) == {"H": "250", "L": "125"}


def test_large_services_pay_once_per_started_thousand():
    rows = [f"S{n},service,high,{n}" for n in (1, 999, 1000, 1001, 3500)]
    assert amounts(TARIFF, HEADER, *rows) == {
        "S1": "300",
        "S999": "300",
        "S1000": "300",
        "S1001": "600",
        "S3500": "1200",
    }


def test_an_income_group_that_is_not_in_the_table_is_named():
    (fault,) = run(TARIFF, HEADER, "Q,hospital,unheard of,").faults
    assert fault.startswith("Q: income 'unheard of' is not in the fee scale's table")
