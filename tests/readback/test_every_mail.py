"""Every kind of mail that the source can send is read back by some test."""

import re
from types import SimpleNamespace

import pytest

from govern.services.notifications.actions.queue import queue_mail
from tests import conftest
from tests.support import factories
from tests.support.mail_kinds import ANY, key_patterns, kinds, modules
from tests.support.mailbox import Mailbox
from tests.support.readback import claimed

pytestmark = pytest.mark.ci


@pytest.mark.slow
def test_each_kind_is_claimed_by_a_test_and_no_other():
    read = claimed("mail")
    unread = {kind: module for kind, module in kinds().items() if kind not in read}
    assert not unread, "read each back in a test marked reads_back('mail:KIND')"
    assert not read - set(kinds()), "no mail is of these kinds"


def test_the_source_says_how_each_key_begins():
    hidden = {pattern: module for pattern, module in key_patterns().items() if pattern.startswith(ANY)}
    assert not hidden, "begin the key with fixed words, and pass it on as a plain argument"


def test_no_mail_goes_round_the_queue():
    own_way = re.compile(r"(?<![\w.])(Mail|EmailMessage|compose)\(|(insert|upsert_into)\(Mail\)|smtplib\.SMTP(_SSL)?\(")
    others = [module for module in modules() if not module.name.startswith("govern.services.notifications")]
    assert [module.name for module in others if own_way.search(module.source)] == []


def test_a_claim_counts_only_when_the_words_of_such_a_mail_were_compared(lite_app):
    def run_claiming(test):
        marks = [pytest.mark.reads_back("mail:invitation").mark]
        around = conftest.pytest_runtest_call(SimpleNamespace(iter_markers=lambda _name: marks))
        next(around)
        test()
        next(around, None)

    factories.cluster()
    queue_mail(key="invitation:1", to="ana@clinic.example", subject="Invited", text="Pay 1,250.61 by Friday.")
    mail = Mailbox().one("invitation")
    with pytest.raises(AssertionError, match="claimed, but not read"):
        run_claiming(lambda: mail.subject)
    run_claiming(lambda: mail.says("1,250.61"))
    with pytest.raises(AssertionError, match="not in the text"):
        mail.says("250.61")
