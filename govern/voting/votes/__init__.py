"""Motions, votes and decisions.

A *motion* is a proposed decision. Its *subjects* are the budget lines, standards and admissions that it touches. A
*vote* puts one motion to one body. Opening the vote freezes its rule, its text and its *roll*: one *elector* for each
member (in the assembly) or seat (in other bodies), with its number of votes on the record date. Electors without a vote
are on the roll too, with the reason. A *recused* elector has a conflict of interest: it is counted nowhere and sees no
papers. A *ballot* is named and may be replaced until the closing. A *confidential* vote (pages say "closed to others")
stays with its body; others see only the number of its decision. ``queries.access.barred_for`` says who may not read
what, and ``queries.counting`` counts.

A motion can adopt a file, its *main document*: see ``rules.main_document``. Its other papers are *annexes*.

A vote *in the room* is opened during a meeting and closes when the chair says so. A *voice* is an elector with a vote
that is present, itself or by proxy; voices make the quorum, whether they vote or not. Ballots cast on phones count, and
a raised hand is recorded for the others. In all other votes, whoever has not voted is reminded before the closing.

The state of a vote follows from stored dates and the clock: prepared > open > closed > declared, or withdrawn. No
figure by answer leaves this package before the closing. Declaring gives the *decision* the next number of its year and
tells the other packages. The secretariat drafts, opens and withdraws. The secretariat or a chair declares, or else the
worker does. Delegates, deputies and holders of voting seats cast ballots.
"""
