"""Declared interests of organisations and persons, and their yearly confirmation.

Words: a *declaration* says that a member organisation or a person is supplier, competitor, partner, contractor, funder,
office holder, relative or otherwise tied to a *counterparty*: a member, a department, a subject by its code (a budget
line such as L3) or anything named in words. It holds from a day to a day; it is ended, never deleted. Once the
secretariat asks for it, everybody who votes, sits in a body, answers for a department or works in the secretariat
*confirms* the own declarations once a year; a year after the last confirmation the next ballot or review waits for it.

Everybody declares for itself, representatives for their member, the secretariat for all on paper. Members, bodies,
auditors and observers read the register; a liaison and the treasurer their own part; the public the offices alone,
while the public pages are on.

*Common ownership* names a member's owner. Members that such entries connect are *sisters*, and make a *group*. An entry
makes a group once the secretariat has entered or *accepted* it. From then on only the secretariat *ends* it after a
sale, or *withdraws* it as a mistake.
"""
