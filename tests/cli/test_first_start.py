"""With no cluster yet, only the link that ``govern run`` prints leads anywhere: to founding, or to a restore."""

import io
import re
import shutil
from pathlib import Path
from secrets import token_hex

import lxml.html
import pytest
from werkzeug.datastructures import FileStorage
from werkzeug.test import Client, encode_multipart

from govern import config, database
from govern.cli import databases
from govern.cli.first_start import pages
from govern.cli.first_start.gate import Gate
from govern.cli.first_start.installation import Installation
from govern.extensions import db
from govern.kernel.encryption import encrypt_backup, make_recovery_key, public_half
from govern.kernel.errors import RuleBrokenError
from tests.conftest import _postgres_database
from tests.support.client import check_html
from tests.support.commands import SETUP, damage, run
from tests.support.pages import has, refusal, text_in, wrong_fields

pytestmark = pytest.mark.slow
on_sqlite = pytest.mark.parametrize("engine_name", ["sqlite"])
PASSWORD = "seven boats on the lake"
LAKE = {
    "cluster": "Lake Health Cluster",
    "zone": "Europe/Zurich",
    "currency": "chf",
    "locale": "en",
    "name": "Ada Keller",
    "email": "Ada@example.org",
    "password": PASSWORD,
}


class Browser(Client):
    def submit(self, path, **fields):
        """Open the page, and send its form with these fields."""
        shown = self.get(path, follow_redirects=True)
        check_html(shown.text)
        form = lxml.html.fromstring(shown.text).xpath("//main//form")[0]
        hidden = {field.name: field.value for field in form.xpath(".//input[@type='hidden']")}
        # Encoded here: for a large form the client would open a file that it never closes.
        boundary, body = encode_multipart(hidden | fields)
        kind = f"multipart/form-data; boundary={boundary}"
        return self.post(form.action, data=body, content_type=kind, follow_redirects=True)


@pytest.fixture
def start(machine, monkeypatch, capsys):
    """Start in the folder "instance", without a worker; returns a browser and the path of the link, if one is shown."""
    monkeypatch.setenv("GOVERN_INSTANCE", str(machine / "instance"))
    monkeypatch.setenv("GOVERN_ORIGIN", "")
    apps = []

    def started():
        installation = Installation(8123, apps.append)
        installation.start_if_founded()
        gate = Gate(installation)
        gate.show_link()
        link = re.search(r"/start/\S+", capsys.readouterr().out)
        return Browser(gate), link and link[0]

    yield started
    for app in apps:
        with app.app_context():
            db.engine.dispose()
    database.set_mode(database.WRITE)


@pytest.fixture
def backup(live, machine):
    run(live, "backup", machine / "lake.zip")
    return machine / "lake.zip"


def upload(file):
    return FileStorage(io.BytesIO(file.read_bytes()), file.name)


def test_every_other_page_says_only_that_govern_is_not_set_up(start, machine):
    browser, link = start()
    for path in ("/", "/sign-in", "/health/all", "/start/", link[:-1], f"{link[:-1]}é/restore"):
        for answer in (browser.get(path), browser.post(path, data=LAKE)):
            assert answer.status_code == 503
            assert "<form" not in answer.text
            assert link not in answer.text
    assert browser.get("/health").status_code == 200
    assert list((machine / "instance").iterdir()) == []

    again, new_link = start()
    assert (again.get(link).status_code, again.get(new_link).status_code) == (503, 200)


def test_the_link_founds_once_and_leads_on_to_email(start, machine):
    browser, link = start()
    wrong = browser.submit(link, **LAKE | {"zone": "Zurich", "currency": "franc", "password": "short"})
    assert wrong_fields(wrong) == ["zone", "currency", "password"]
    assert "Lake Health Cluster" in wrong.text

    founded = browser.submit(link, **LAKE)
    assert (founded.status_code, founded.request.path) == (200, "/settings/mail")
    stranger = Browser(browser.application)
    for path in (link, f"{link}/restore", f"{link}/sign-in"):
        answer = stranger.post(path, data=LAKE | {"person": 1}, follow_redirects=True)
        assert answer.request.path == "/sign-in"

    restarted, no_link = start()
    assert no_link is None
    assert restarted.submit("/sign-in", email="ada@example.org", password=PASSWORD).request.path == "/"
    run(machine / "instance", "check")


@on_sqlite
def test_an_encrypted_backup_is_restored_with_its_key_and_the_link_signs_in_once(start, backup, machine):
    key = make_recovery_key()
    encrypted = machine / "lake.zip.age"
    encrypt_backup(backup, encrypted, public_half(key))
    browser, link = start()
    form = f"{link}/restore"

    assert "Choose the backup file" in refusal(browser.submit(form))
    assert "notes.txt is not a complete backup" in refusal(
        browser.submit(form, file=FileStorage(io.BytesIO(b"x"), "notes.txt"))
    )
    assert "Enter its recovery key" in refusal(browser.submit(form, file=upload(encrypted)))
    other_key = browser.submit(form, file=upload(encrypted), recovery_key=make_recovery_key())
    assert "wrong recovery key for this backup" in refusal(other_key)
    assert list((machine / "instance").iterdir()) == []

    assert "Ada Keller" in text_in(browser.submit(form, file=upload(encrypted), recovery_key=key), "who")
    # No email goes out yet, so an administrator without a password needs a link after a restart too.
    browser, link = start()
    assert browser.submit(link).request.path == "/settings/alarms/restore"
    assert Browser(browser.application).get(link, follow_redirects=True).request.path == "/sign-in"
    run(machine / "instance", "check")


@on_sqlite
def test_a_flawed_backup_is_restored_only_by_somebody_who_has_seen_its_flaws(start, live, machine, database_url):
    damage(database_url.removeprefix("sqlite:///"), "UPDATE body SET name = 'Forged'")
    run(live, "backup", machine / "lake.zip", status=1)
    browser, link = start()
    refused = browser.submit(f"{link}/restore", file=upload(machine / "lake.zip"))
    assert "Table body" in text_in(refused, "flaws")
    assert not (machine / "instance" / "govern.db").exists()
    assert has(browser.submit(f"{link}/restore", file=upload(machine / "lake.zip"), accept_flaws="y"), "who")


def test_a_backup_has_a_limit_of_its_own(start, monkeypatch):
    browser, link = start()
    large = b"x" * 12_000_000
    assert "not a complete backup" in refusal(
        browser.submit(f"{link}/restore", file=FileStorage(io.BytesIO(large), "big.zip"))
    )
    monkeypatch.setattr(pages, "LARGEST_BACKUP", 10_000_000)
    assert browser.submit(f"{link}/restore", file=FileStorage(io.BytesIO(large), "big.zip")).status_code == 413


@on_sqlite
def test_a_cluster_founded_meanwhile_by_a_command_is_not_replaced(start, backup, machine):
    browser, link = start()
    run(machine / "instance", *SETUP)
    assert "A cluster has already" in refusal(browser.submit(f"{link}/restore", file=upload(backup)))
    assert "A cluster has already" in refusal(browser.submit(link, **LAKE))


@pytest.mark.parametrize("engine_name", ["postgresql"])
def test_an_empty_postgresql_is_founded_or_restored_into_but_never_one_of_another_program(
    start, backup, postgres_copies, machine, monkeypatch
):
    def use_empty(name):
        url = _postgres_database(postgres_copies.server, f"{name}_{token_hex(4)}", None)
        monkeypatch.setenv("GOVERN_DATABASE_URL", url)
        monkeypatch.setenv("GOVERN_INSTANCE", str(machine / name))
        return url

    use_empty("founded")
    browser, link = start()
    assert browser.submit(link, **LAKE).request.path == "/settings/mail"

    use_empty("restored")
    browser, link = start()
    assert has(browser.submit(f"{link}/restore", file=upload(backup)), "who")

    with databases.of_url(use_empty("shop")).connect() as connection:
        connection.execute("CREATE TABLE orders (id integer)")
    with pytest.raises(RuleBrokenError, match="not Govern's"):
        start()


def test_a_founding_that_was_interrupted_can_be_done_again(start, machine):
    run(machine / "instance", "upgrade", GOVERN_SECRET_KEY="s" * 40)
    browser, link = start()
    assert browser.submit(link, **LAKE).request.path == "/settings/mail"


def test_a_cluster_whose_database_is_missing_is_not_offered_a_fresh_start(start, old, machine):
    shutil.move(old, machine / "instance")
    (machine / "instance" / "govern.db").unlink()
    with pytest.raises(RuleBrokenError, match="holds the keys of a cluster"):
        start()


def test_the_demonstration_is_not_run(start, machine):
    config.private_file(machine / "instance" / "demo.key", "x")
    with pytest.raises(config.SettingsError, match="This is the demo,"):
        start()


def test_installations_side_by_side_do_not_share_their_backups(machine):
    folders = [config.backup_folder(Path("/srv") / name) for name in ("instance", "trial")]
    assert folders == [Path("/srv/backups"), Path("/srv/trial-backups")]


def test_founding_stores_the_address_for_commands_and_later_starts(start, machine, monkeypatch):
    monkeypatch.setenv("GOVERN_ORIGIN", "http://govern.example.org")
    monkeypatch.setenv("GOVERN_PROXIES", "1")
    browser, link = start()
    browser.submit(link, **LAKE)
    stored = config.load({"GOVERN_INSTANCE": str(machine / "instance")})
    assert (stored.origin, stored.proxies) == ("http://govern.example.org", 1)


@pytest.mark.parametrize(("sent", "stored"), [("", ("CH", "CHF")), ("MX", ("MX", "MXN"))])
def test_the_country_follows_the_zone_and_proposes_the_currency(start, sent, stored):
    browser, link = start()
    browser.submit(link, **LAKE | {"country": sent, "currency": ""})
    [form] = lxml.html.fromstring(browser.get("/settings/profile").text).xpath("//main//form")
    assert (form.fields["country"], form.fields["currency"]) == stored


def test_the_first_pages_do_not_miss_the_worker(start):
    browser, link = start()
    browser.submit(link, **LAKE)
    assert "worker" not in browser.get("/health").text
