"""The installation: is it in order, and through which mail server do its mails go.

Words: a *sign* is one thing that was looked at, in one sentence. The settings page shows the signs; ``govern doctor``
prints them and more. The worker notes each round it has done, so that one that has stopped is seen.
An *alarm* is a backup or a check that failed, or a restored copy that sends no mail until the administrator confirms
that it replaces the original. It stands on the administrator's Home until it is mended.
The administrator sets the mail server; the GOVERN_MAIL_* variables go before that. Its password is never shown.
"""
