"""Standards: what binds whom since when, where each duty comes from, and who keeps it.

Words: a *standard* has *editions*; an edition is a text of headings, explanations and *clauses*. Each clause has a
*code*, a *level* (duty, ban, advice for or against, or permission) and a *source*: an article of an *instrument* (a
law, a licence regulation) with a *relation* to it. A member *commits* itself to a *question*, the words, test and proof
of a clause whatever its code: it keeps it, *dissents*, or *requests* an exception or that it does not apply. *Evidence*
covers a time. A *checker* who is no competitor accepts evidence and grants requests.
States of an edition, derived from the vote on it, the reviews and the clock: draft > at the vote > adopted > in force >
superseded.
The committee and the secretariat draft; delegates answer for their member; everybody reads what is in force, and nobody
but the member, the secretariat, the auditor and the checker reads a member's reasons and files.
"""
