"""Invoices: numbered claims on members as documents, on paper and as files for other programs.

Words: an *invoice* asks a member for an amount; its *lines* say why. Numbers are gapless per calendar year, whatever
the *kind* (dues, joining fee, a charge, a balance taken over). It is paid in one or more *instalments*, each with its
own due day; a payment plan agreed later replaces them. An invoice is never edited: a cancelled one is answered by a
*credit note* of the opposite amount. *Billing* is what stands on it about the cluster, the *party* is to whom it went;
both stay as they were on the day of issue. All that makes its *paper*: a page, a PDF, and an e-invoice (EN 16931).
Its wording is stored at the issue, with the credit that paid a part of it on that day.

Issuing books the claim in the ledger. What of it is paid, open or late, `dues` derives; how it is collected, an
area above hands in.
"""
