"""A word planted in every field of a case comes out nowhere, after any step; the report once it is published."""

import json
import re

import pytest
from flask import g
from flask.testing import FlaskClient
from sqlalchemy import select

from govern import database
from govern.extensions import db
from govern.kernel.actor import SYSTEM, Role
from govern.public.actions import set_public
from govern.public.rules import Published
from govern.services.audit.actions import seal
from govern.services.audit.models import AuditEntry
from govern.services.search.actions import index_pending
from tests.support import factories as make
from tests.support.cases import APPEAL, PDF, undertaking, upload

pytestmark = pytest.mark.ci

WORD, REPORTED = "Quokkaword", "Wombatword"
OUTSIDERS = ("board", "liaison", "auditor", "rival", "dentist", "treasurer", "observer", "nobody")
OWN, ALIKE = ("/cases/", "/cases/1"), ("/cases/1/files/1", "/cases/figures", "/public/news.atom")
"""What reads the tables of cases: for each role, and the same for all."""
FURTHER = (
    *("/search?q=Quokk", "/tasks/?owner=all&show=all", "/audit/", "/cases/figures?file=csv", "/account/data"),
    *("/members/1", "/members/1/history", "/how-we-stand/figures/breaches", "/public/members.json", "/public/reports"),
)


def read(cluster, who, address):
    """Without the checks of a page, which other tests make."""
    db.session.commit()
    for name in list(g):
        g.pop(name)
    db.session.remove()
    answer = FlaskClient.open(cluster.client(who), address)
    database.set_mode(database.WRITE)
    db.session.remove()
    return answer.data.decode(errors="replace") if answer.status_code == 200 else ""


def elsewhere():
    """All that other tables hold: whatever log, search, tasks, mails and exports show comes out of them."""
    index_pending()
    tables = [table for name, table in db.metadata.tables.items() if not name.startswith("conduct_")]
    return " ".join(str(db.session.execute(select(table)).all()) for table in tables)


@pytest.mark.slow
def test_no_word_of_a_case_is_found_outside_it(cluster):
    for role in (Role.TREASURER, Role.OBSERVER):
        cluster.people[role.value], cluster.roles[role.value] = make.officer(role).id, "office"
    set_public(SYSTEM, Published.FACE, public=True)
    planted = {"text": WORD, "name": f"Ana {WORD}", "name_shown": "y"}
    case, steps = cluster.complain(**planted, files=upload(PDF + WORD.encode(), f"{WORD}.pdf")), []

    def look(*further):
        pages = (*OWN, *further, *([] if case.row.state in steps else ["/"]))
        steps.append(case.row.state)
        published = case.row.report == "published"
        opened = [(who, page) for who in OUTSIDERS for page in pages] + [("board", page) for page in ALIKE]
        told = " ".join([elsewhere(), *(read(cluster, *each) for each in opened)])
        assert (WORD in told, REPORTED in told) == (False, published), steps

    case.after = look
    look()
    case.admit(text=WORD).do("patient", "disagree", text=WORD).do("clinic", "answer", text=WORD).seat()
    ruling = {"reasons": WORD, "departure": WORD, "stop": WORD, "months": 2, **undertaking(), "remedy": WORD}
    case.rule(4, **ruling).do("clinic", "appeal", text=WORD).do("patient", "reply", text=WORD)
    case.do("clinic", "last_word", text=WORD).seat(APPEAL).rule(4, APPEAL, **ruling)
    case.do("clinic", "prove", text=WORD).do("office", "kept", text=WORD).publish(REPORTED)
    assert len(set(steps)) == 8
    assert all(WORD in read(cluster, who, "/cases/1") for who in ("office", "clinic", "judge"))
    seal()
    assert all(read(cluster, "auditor", page) for page in FURTHER)
    look(*FURTHER)

    entries = db.session.scalars(select(AuditEntry).where(AuditEntry.object_kind == "case")).all()
    assert {(each.user_id, each.hat, each.object_id) for each in entries} == {(0, "none", "C-2026-001")}
    assert {tuple(json.loads(each.payload)["with"]["after"]) for each in entries} == {("hash", "state")}
    assert case.row.salt not in elsewhere()
    assert not re.search("conduct_(?!rules)", elsewhere())
    assert [who for who in OUTSIDERS[:-1] if cluster.mails(who)] == []


@pytest.mark.slow
def test_the_panel_reads_nothing_that_the_member_cannot_answer(cluster):
    case = cluster.complain().hear()
    for who in ("patient", "office", "clinic", "judge"):
        case.do(who, "write", text=f"Whispered by {who}", private="y", files=upload())
    readers = {
        who: set(re.findall(r"Whispered by (\w+)", case.page(who).text))
        for who in ("patient", "office", "clinic", "advocate")
    }
    assert readers == {
        "patient": {"patient", "office"},
        "office": {"patient", "office", "clinic"},
        "clinic": {"clinic"},
        "advocate": {"clinic", "judge"},
    }
    files = [cluster.client("advocate").get(f"/cases/1/files/{key}").status_code for key in (1, 2, 3, 4)]
    assert files == [404, 404, 200, 200]
