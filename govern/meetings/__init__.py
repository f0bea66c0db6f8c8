"""Meetings of the bodies, and the minutes that are kept of them.

Words: the *agenda* is a list of numbered *items*; it is fixed when the meeting is *called* and the *notice* goes to the
*participants* (delegates of the members and the chair for the assembly, holders of the seats elsewhere) and to members
without a delegate. An item holds *votes* in order, the same as those held online, so a result is never retyped.
Who is in the room stands in one *register*; ``queries.presence`` counts it with proxies and standing whenever it is
asked. A meeting that lacks its quorum may be opened on *second call*, where its notice announced that.
Words that speak of prices, market shares or customers of competitors *wait* until the secretariat or the auditor
releases them. A *confidential* item (pages say "closed") stays with the body: ``queries.meetings`` says who reads it.
States of a meeting follow from its dates and acts: prepared > called > held, or cancelled. *Minutes*: draft >
circulated (ten days for *corrections*; silence is consent) > approved, by silence or by a later meeting; then nothing
changes them, and their hash proves it, also of an *extract* of some items. Who presided signs them; what turns up later
is an *addendum* beside the sealed text.
Who: the secretariat writes and answers corrections; people of the body read, and ask for corrections; the chair or the
secretariat approves. Drafts are read by the secretariat and the chair alone.
"""
