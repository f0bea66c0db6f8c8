"""By-laws as data: who votes, how votes are counted, what follows.

Words: a *rule profile* is one by-law; it is adopted in versions and never edited. Its *rule* says how votes are counted
(criteria, quorum, colleges), its *terms* everything around that: notice, days, calls, who declares and who annuls. The
*roll* is the list of those who would vote under it on a day. *Simulating* tries a rule on the roll of today.

A version is adopted on paper, with its source, or *drafted* with a motion and in force once that is adopted. What a
vote adopted, a rule or a tariff, only a vote replaces: here, or as a *paper vote* that two people enter with its
minutes. Votes already open keep the version they froze.

Each body has one *ordinary rule*, which sets the quorum of its meetings: a *default* until one is entered. A rule is
*retired* by a last version that says so. A vote that was announced under it keeps it.

The *statutes* are what one page asks of the rules of the assembly and the board. Somebody answers or confirms it before
the first vote or meeting.

Everybody reads by-laws; the secretariat records and drafts them.
"""
