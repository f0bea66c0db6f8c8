"""Motions, votes and decisions.

Words: a *motion* is a proposed decision with what it touches (*subjects*: budget lines, standards, admissions). A
*vote* puts one motion to one body. Opening it freezes rule, text and *roll*: one *elector* per member (assembly) or per
seat (other bodies), with standing and number of votes on the record date; those without a vote stand on the roll too,
with the reason and the way out. A *recused* elector is counted nowhere and sees no papers. A *ballot* is named and may
be replaced until closing. A *confidential* vote (pages say "closed to others") stays with its body; others see the
number of its decision. ``queries.access.barred_for`` says who may not read what; ``queries.counting`` counts.

A vote *in the room* is opened on the spot and closes when the chair says so. A *voice* is an elector with a vote that
is there, itself or by proxy; voices make the quorum, voting or not. Ballots cast on phones stand, and a *hand* is
recorded for the others. Whoever has not voted in any other open vote is reminded as the closing comes near.

States of a vote, derived from stored acts and the clock: prepared > open > closed > declared, or withdrawn. No figure
by answer leaves the area before closing. Declaring draws the *decision's* gapless number of the year and tells other
areas. The secretariat drafts, opens and withdraws; the secretariat or a chair declares, otherwise the clock does;
delegates, deputies and holders of voting seats cast.
"""
