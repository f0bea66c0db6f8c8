"""The log of what happened, and the proof that it was not changed afterwards.

Words: an *entry* is one thing somebody did, written in the transaction that did it. A *seal* gives an entry its place
as a leaf of an RFC 6962 Merkle tree. A *head* is the signed summary of the tree at one size. A *witness* is a head kept
somewhere else, where whoever runs the server cannot reach it; also the program that keeps one and *cosigns* it. A
*checkpoint* is a head in the form that such programs read.

An entry waits with a keyed code (HMAC) until the worker seals it. Nothing ever changes or leaves: triggers of the
database refuse it. The secretariat and the auditor read all of it. The board reads who did what to the objects it may
open, and number, day and hash of all other entries. Liaisons and observers see hashes.
"""
