"""Votes held in a meeting, while people are in one room.

Such a vote is opened on the spot and closes when the chair says so. The register of presence says who is there: a
*voice* is an elector with a vote that is in the room, itself or through somebody who carries its proxy. Whoever is
there makes the quorum, voting or not. Ballots cast on phones stand; a *hand* is recorded for the others by name, or
hands are counted by numbers alone where the rule looks at nothing else.
"""
