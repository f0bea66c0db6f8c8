"""Decisions that were taken outside Govern: recorded by two people, and never counted.

One person enters a decision, or a table of them, as a *paper vote*; each decision in it is an *entry*. When a second
person confirms it, each entry gets a motion, a vote without roll or ballots, and a decision in the register. Budgets,
standards, reviews and the search therefore need no second kind of decision. An entry may decide a *matter*,
such as a draft or an application, which has the same effect as a vote in Govern (voting.votes.queries.matters).

An *earlier* decision dates from before the cluster was set up in Govern. It needs no minutes, starts no review and
sends no email. A later one needs its minutes, is told to the members, and is reviewed by the departments.

Undoing takes two people too, and is refused once anything rests on one of the decisions. The record is removed,
unless a department has been asked or its matter cannot be a draft again: then the decision stays, as an annulled one.

A decision in the minutes of a meeting is drafted in govern.meetings and confirmed here (actions/meetings.py). It gets
an ordinary number, so undoing it is an annulment, which is possible until the minutes are approved. Until then it can
also be *corrected*: a draft names it, and confirming that draft annuls and replaces it in one step.
"""
