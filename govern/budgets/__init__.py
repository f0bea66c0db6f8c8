"""Budgets: what was planned by line and source within the limits of each fund, and what was ordered and spent of it.

Words: a *budget* is the lines of a year that motions adopted; a *line* has a *kind of cost* and a *share* of the
cluster and of each *payer*: a department, which reviews it, or a city or sponsor, which does not.
A *limit* comes from a department's agreement: a share, a ceiling or both, for a line or
for the total. An *order* promises money of a line; a booking *spends* it; a *statement of use* tells a department what
became of its money, each booking once.
The secretariat drafts and orders; members, seats and officers read; a liaison reads its own department's money.
"""
