"""Write down what the demo shows and says, to compare it before and after a change that must alter nothing.

``.venv/bin/python -m tests.snapshot FOLDER`` tells the story with the clock held, and saves the text, links and fields
of every page for every role, the exports, the mails and the log. ``diff -r`` compares two such folders.
"""

import re
import sys
import tempfile
from pathlib import Path

import lxml.html

from govern.cli.migrating import migrate_database
from govern.extensions import db
from govern.kernel import clock
from govern.services.audit.models import AuditEntry
from govern.services.audit.rules.entries import details_of
from govern.services.notifications.models import Mail
from tests.arch.access_table._objects import make_objects
from tests.arch.conftest import PERSONAS, appointment_of
from tests.conftest import D, make_app
from tests.support.access import TABLE, arguments_of
from tests.support.long_story.seed import seed_long_story

RANDOM = re.compile(r"\b[0-9a-f]{8,}\b|(?:[0-9a-f]{4} ){3,}[0-9a-f]{4}|[\w.-]{40,}|\b[0-9A-Z]{4}(?:-[0-9A-Z]{4}){2,}\b")
"""Fingerprints, tokens and receipts differ in each telling."""


def read(answer):
    """What a reader gets: of a page its words, links, labels and fields; of other text all; of a file its kind."""
    yield f"{answer.status_code} {answer.mimetype} {answer.location or ''}"
    if answer.mimetype == "text/html" and answer.text.strip():
        page = lxml.html.fromstring(answer.text)
        yield from filter(None, (" ".join(text.split()) for text in page.itertext()))
        yield from (f"-> {link}" for link in page.xpath("//a/@href | //form/@action | //@formaction"))
        yield from (f"({label})" for label in page.xpath("//td/@data-l"))
        yield from (f"[{one.get('name')}={one.get('value', '')}]" for one in page.xpath("//*[@name]"))
    elif answer.mimetype.startswith("text/") or answer.mimetype.endswith(("json", "xml")):
        yield answer.text


def pages(app, objects, persona):
    post = appointment_of(persona)
    target = post.member_id or post.seat_id or post.department_id
    client = app.test_client().as_user(post.user_id, f"{post.kind.value}:{target}" if target else post.kind.value)
    for rule in sorted(app.url_map.iter_rules(), key=str):
        if "GET" in rule.methods and persona in (TABLE[rule.endpoint][1] or PERSONAS):
            path = app.url_map.bind("localhost").build(rule.endpoint, arguments_of(rule.endpoint, rule, objects))
            yield f"\n# {path}"
            yield from read(client.get(path, buffered=True))


def main(folder):
    def save(name, lines):
        (folder / f"{name}.txt").write_text(RANDOM.sub("*", "\n".join(lines)))

    folder.mkdir(parents=True, exist_ok=True)
    with tempfile.TemporaryDirectory() as instance, clock.frozen_at(D):
        app = make_app(instance, f"sqlite:///{instance}/govern.db")
        migrate_database(app)
        with app.app_context():
            seed_long_story()
            mails = db.session.scalars(db.select(Mail).order_by(Mail.id))
            save("mails", (f"# {one.to}: {one.subject}\n{one.text}" for one in mails))
            log = db.session.scalars(db.select(AuditEntry).filter(AuditEntry.object_kind != "table").order_by("id"))
            save("log", (f"{one.action} {one.object_id} {one.actor_name} {details_of(one.payload)}" for one in log))
            objects = make_objects()
            for persona in PERSONAS:
                save(persona, pages(app, objects, persona))


if __name__ == "__main__":
    main(Path(sys.argv[1]))
