"""Standards: what binds whom since when, where each duty comes from, and who complies with it.

A *standard* has *editions*, and an edition is a text of headings, explanations and *clauses*. Each clause has a *code*,
an *audience* that it binds as it is worded, an optional *level* (duty, ban, advice for or against, or permission)
and a *source*: an article of an *instrument*, such as a law or a licence regulation, with its *relation* to that.
A member *commits* itself to a *question*, which is what a clause asks, whatever its code. It complies, *dissents*, or
*requests* an exception or an exemption. The *notes* of a revised text say which earlier clause each one was, and its
*mark* whether the question goes on or must be answered again. A *revision* waits beside a motion until it is confirmed.
An edition can be its author's *document*, which members answer as a *whole* or through a *checklist* of clauses.
A *correction* puts right how a line of a file was read; a draft keeps its corrections beside its text.
*Evidence* covers a period. A *checker* who is no competitor accepts evidence and grants requests.
The secretariat *enters* answers, evidence and confirmations from a member's *letter*, where it may check that member.

The state of an edition follows from the vote on it, the reviews and the clock: it is a draft, at the vote, adopted, in
force, and at last superseded. Its *course* is the edition together with all of that.

The committee and the secretariat draft, and delegates answer for their member. Everybody may read what is in force, but
only the member, the secretariat, the auditor and the checker may read a member's reasons and files.
"""
