"""Secret votes: ballots are sealed when they are cast, and opened together once the vote has closed.

Words: the *box* of a vote has a public key, to which every ballot is sealed. Its private key is split among *holders*,
named by the secretariat, who set a passphrase before the vote opens; so many of them as are *needed* open the ballots
in a *ceremony*. What the ballots say is then kept in an order by lot, without electors, and the sealed ones and the key
are destroyed. A *receipt* tells its voter that the ballot stands in the log, and never what it says.

States of a box: named > ready > opened > destroyed.
"""
