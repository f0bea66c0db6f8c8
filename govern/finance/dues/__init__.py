"""Dues: what every member owes for a year and why, what was paid, and what follows for its vote.

Words: a *tariff* is a document (govern-tariff/1, docs/reference/tariff.md) that holds from a fiscal year on; a
*draft* is one being written. A *declaration* is a figure a member states for a year, a *relief* less to pay or more
time for one member, proposed by one person and approved by another. Opening a year makes one *assessment* per member,
which its invoice asks for. A member's *account* is its invoices, notes, payments and *movements* (deferral, write-off,
refund, tax withheld, merger, and *recovery*: money that came for a written-off debt). ``rules/account.py`` alone says
what is open, asked and under way on a day; that is kept as *open items*, and *standing* is read from them.

States of an invoice, derived: open -> part paid -> paid, or overdue; cancelled; written off. Standing: good, or the
vote is suspended after more days overdue than the tariff allows (90 unless it says otherwise) and 14 days after a
reminder, unless all that is overdue is within the *small amount*.
A payment can *name* an invoice, and come short by a *deduction* (fee or tax).
A wrong invoice gets a *replacement*, and a billed tariff a *correction*: a new version beside it.
A tariff's amounts are for one *period*; one by the month or quarter still gives one invoice a year, with an
instalment for each period. A figure that changes during such a year leaves a *former figure* for the earlier ones.
A *reduction* forgives money as a bank fee, a credit note or a write-off; ``rules/reductions.py`` says who decides it.

The secretariat writes; treasurer and auditors read everything; a member's own people read its own dues, and the
invoices of members that merged into it.
"""
