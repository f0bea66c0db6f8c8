"""The bank: what the cluster's accounts received and paid, and which members' money it is.

Words: a *bank account* is the cluster's own. An *import* is one bank file: read, previewed, confirmed, and undone while
nothing builds on it. It adds *movements* (what the bank booked, never twice) with their *lines* (the payments in them).
A line is *open* until somebody books it as *parts*: for members, accounts, returned payments or earlier entries. Its
*clearings* say which entries it confirms; money without one is *unconfirmed*. A *correction* reverses and reposts the
parts that changed, of a line or of typed money.
A *proposal* says whose money a line is, with a score and the reasons; *certain* ones may be booked together. Which
invoices a payment settles is never decided here: dues derives it, oldest due first, whatever the order of imports.
An *account memory* remembers which member paid from an account, so that third parties are known next time.

The secretariat does everything. The treasurer imports, and books within ``queries.limits``. Auditors read.
"""
