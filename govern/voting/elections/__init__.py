"""Votes between options: elections, one of several proposals, projects within a budget.

A *contest* is what such a vote asks: its options, method and seats, of which some may be reserved for a college.
Persons are *nominated*, and accept or decline until the vote opens; anybody whom the by-law bars is left off the
ballot. Opening freezes the contest and draws the *lot*, which settles ties and may order the ballot. A ballot marks,
scores or ranks the options. An election fills one *office* of a body, or ordinary *seats*. Declaring its result seats
the winners, each from the end of the running term.

The *conditions* of a contest are frozen with it: the majority needed, whether a tie is repeated, a vote for or against
where there is only one candidate, and the limit of seats for one organisation. If they leave seats open, a *further
ballot* is prepared as a vote of its own. A candidate *withdraws* while the vote is open, and *declines* a seat
afterwards. In a meeting, hands or papers can be *counted* and entered as numbers.

An election that was held outside Govern has no contest. Those whom it elects are a *slate*, which is seated as a whole.

The secretariat prepares contests and records answers; candidates answer for themselves.
"""
