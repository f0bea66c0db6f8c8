"""The confirmation under competition law, as the pages send it."""

import re

import lxml.html
from flask import template_rendered

from govern.kernel.canonical import digest
from govern.voting.votes.queries.confirmed_words import list_confirmed_words
from govern.voting.votes.queries.votes import get_vote_detail


def ticked(page):
    """The tick, for the words that this page shows."""
    [mark] = lxml.html.fromstring(page.text).xpath("//input[@name='words_seen']/@value")
    return {"competition": "y", "words_seen": mark}


def ticked_for(vote):
    """The tick that opens a vote, given by its key or its address, with the words that it has now."""
    key = int(re.search(r"\d+", str(vote))[0])
    return {"competition": "y", "words_seen": digest(list_confirmed_words(get_vote_detail(key)))}


def post_call(client, meeting_page, **fields):
    """Send the call of a meeting with the tick for its words, even where the page lists faults in place of the form."""
    address = f"{meeting_page}/call"
    values = {}
    with template_rendered.connected_to(lambda _app, context, **_more: values.update(context)):
        client.get(address)
    return client.post(address, data={"competition": "y", "words_seen": values["form"].words_mark} | fields)
