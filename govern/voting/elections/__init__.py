"""Votes between options: elections, one of several proposals, projects within a budget.

Words: a *contest* is what such a vote asks: options, method, seats, seats reserved for a college. Persons are
*nominated* and accept or decline until the vote opens; whom the by-law bars does not stand. Opening freezes the contest
and draws the *lot*, which settles ties and may order the ballot; anybody can draw it again from what is published. A
ballot marks, scores or ranks the options. Those elected are put into vacant *seats* of the body.

The *conditions* of a contest are frozen with it: the majority asked for, whether a tie is repeated, for and against
where one person stands, the limit of seats for one organisation. Where they leave seats open, a *further ballot* is
prepared: a vote of its own. A candidate *withdraws* while the vote is open, and *declines* a seat after it. In a
meeting hands or papers are *counted* by numbers.

The secretariat prepares contests and records answers; candidates answer for themselves.
"""
