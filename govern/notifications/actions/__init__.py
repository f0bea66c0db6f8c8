"""Queue mails, and send what is due."""

from govern.notifications.actions.composing import Enclosure, show_mails
from govern.notifications.actions.queue import end_pause, forget_mails, queue_mail, send_again, settle
from govern.notifications.actions.sending import enclose, send_due
from govern.notifications.rules import MailKind, Words

__all__ = [
    "Enclosure",
    "MailKind",
    "Words",
    "enclose",
    "end_pause",
    "forget_mails",
    "queue_mail",
    "send_again",
    "send_due",
    "settle",
    "show_mails",
]
