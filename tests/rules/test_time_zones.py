"""A closing follows the newest time-zone rules there are: the machine's or those of the package, never simply one."""

import os
import subprocess
import sys
from struct import pack

import pytest

# In these rules Vancouver leaves summer time for good in 2026, as its newest ones say.
OLD, NEW = "PST8PDT,M3.2.0,M11.1.0", "<-07>7"
ASK = """
from datetime import date, time
from govern.people.installation.rules.signs import zone_sign
from govern.kernel import clock
print(clock.at_local(date(2027, 1, 15), time(18), "America/Vancouver").isoformat())
print(zone_sign(clock.ZONES_HERE, clock.ZONES_PACKAGED, date(2027, 1, 15)).text)
"""


def write_zone(folder, rule):
    """A file as RFC 8536 describes it, with nothing but the rule for all time."""
    header = b"TZif2" + bytes(15) + pack(">6L", 0, 0, 0, 0, 1, 4)
    kind = pack(">lBB", -7 * 3600, 0, 0) + b"PDT\0"
    path = folder / "America" / "Vancouver"
    path.parent.mkdir(parents=True)
    path.write_bytes(2 * (header + kind) + f"\n{rule}\n".encode())


def ask(tmp_path, here, packaged):
    """What a process says that finds these two sets of rules, each (release, rule)."""
    machine, package = tmp_path / "machine", tmp_path / "modules" / "tzdata"
    write_zone(machine, here[1])
    if here[0]:
        (machine / "tzdata.zi").write_text(f"# version {here[0]}\n# This zic input file is in the public domain.\n")
    write_zone(package / "zoneinfo", packaged[1])
    for folder in (package, package / "zoneinfo", package / "zoneinfo" / "America"):
        (folder / "__init__.py").write_text(f'IANA_VERSION = "{packaged[0]}"\n')
    paths = {"PYTHONTZPATH": str(machine), "PYTHONPATH": str(package.parent)}
    done = subprocess.run(
        [sys.executable, "-c", ASK], env=os.environ | paths, capture_output=True, text=True, check=False
    )
    assert done.returncode == 0, done.stderr
    return done.stdout.splitlines()


@pytest.mark.parametrize(
    ("here", "packaged", "told"),
    [
        (("2025b", OLD), ("2026f", NEW), "The time zone data is version 2026f."),
        (("2027a", NEW), ("2026f", OLD), "The time zone data is version 2027a."),
        (("", OLD), ("2026f", NEW), "The time zone data is version 2026f."),
    ],
)
def test_a_closing_follows_the_newer_rules(tmp_path, here, packaged, told):
    assert ask(tmp_path, here, packaged) == ["2027-01-16T01:00:00+00:00", told]
