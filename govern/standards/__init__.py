"""Standards: what binds whom since when, where each duty comes from, and who keeps it.

Words: a *standard* has *editions*; an edition is a text of headings, explanations and *clauses*. Each clause has a
*code* that it keeps for life, and a *level*: duty, ban, advice for or against, or permission. A
clause has a *source*: an article of an *instrument* (a law, a licence regulation), and a *relation* to it. A member
*commits* itself clause by clause: it keeps it, has an *exception* until a day, or *dissents* with its reason;
*evidence* covers a time.
States of an edition, derived from the vote on it, the reviews and the clock: draft > at the vote > adopted > in force >
superseded.
The committee and the secretariat draft; delegates answer for their member; everybody reads what is in force, and nobody
but the member, the secretariat and the auditor reads a member's reasons and files.
"""
