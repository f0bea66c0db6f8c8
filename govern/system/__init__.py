"""Settings > System: backups and checks without a terminal.

Words: a *task* is a backup, a download or a check that somebody has asked for; the worker does it. A *download* is a
backup encrypted to the *recovery key*, because it holds keys, open ballots and confidential cases. An auditor or a
chair makes and keeps that key, and only the secretariat downloads, so nobody opens a backup alone. Govern knows the
public half of the key, from the audit log. A backup counts once it has left the server: by a download each month, or
*another way*, of which Govern has only the administrator's word in the log.

A *finding* is a fault that the check has named. One about rows can be *accepted*: the administrator proposes that with
a reason, and an auditor or a chair agrees. Proposals and acceptances are entries of the audit log and nothing else.
"""
