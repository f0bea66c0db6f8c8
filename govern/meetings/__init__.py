"""Meetings of the bodies, and their minutes.

The *agenda* is a list of numbered *items*. It is fixed when the meeting is *called* and the *notice* goes to the
*participants* (for the assembly the delegates and the chair, elsewhere the seat holders) and to members without a
delegate. An item holds *votes* in order. They are the same votes as those held online, so no result is ever retyped.

One *register* records who is in the room; ``queries.presence`` counts it with proxies and the roll whenever it is
asked. In an assembly each member has a *row* in it, with who came or who holds its proxy. A meeting that lacks its
quorum may be opened on *second call*, if its notice announced that. All this can be entered *afterwards*. A *roll call*
fixes who could vote at the opening, whose time the secretariat states, and at the second call. The *floor* are the
people of the body in the room: they nominate, and ask for a secret ballot.

Words about prices, market shares or customers of competitors block an item until the secretariat or the auditor
*releases* them. A *confidential* item (pages say "closed") stays within the body: see ``queries.hidden_items``.

The state of a meeting follows from its dates: prepared > called > held, or cancelled. *Minutes* go from draft to
circulated (open to *corrections*) to approved, by ten days of silence or by a later meeting. Then nothing
changes them, and their hash proves it, also for an *extract* of some items. Whoever presided signs them, and so does
their *writer*. What turns up later becomes an *addendum* beside the sealed text.

Minutes are typed under the items, or are the secretary's own *document*, kept whole, with a sheet of Govern's facts.
She *marks* its paragraphs as decisions and tasks. Each change to circulated minutes is a *revision*.

The secretariat writes the minutes and answers corrections; people of the body read them and ask for corrections; the
chair or the secretariat approves. Only the secretariat and the chair read drafts.
"""
