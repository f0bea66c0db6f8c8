"""SEPA direct debit: members let the cluster collect what they owe.

Words: a *mandate* is a member's signed permission to collect from its account. A *batch* is one file for the bank: what
is open of the members with a mandate, each instalment one *debit*. The bank credits it, and every debit becomes a
payment of dues; one that *came back* takes its payment back, and what it settled is owed again. One that the bank
*refused* never became a payment; the rest of its batch is credited without it.

States of a batch, derived from its days: prepared -> sent -> booked, or withdrawn before anything of it is booked.

The secretariat keeps mandates and batches; treasurer and auditors read them. No other area knows this one: what
invoices, the dues ledger and the bank ask of it, it hands in itself.
"""
