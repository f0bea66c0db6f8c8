"""What a drafter does in the preview of a standard."""

from dataclasses import replace

import lxml.html

from govern.standards.actions.editions import draft_edition
from govern.standards.rules.blocks import read_blocks, write_blocks
from govern.standards.rules.choices import list_choices, resolve, settle


def confirmed(text, answers=None, *, categories=None, taken=()):
    """The stored text after its page was confirmed, with these audiences chosen by place."""
    blocks = read_blocks(text)
    choices = list_choices(blocks, categories or {})
    for place, audience in (answers or {}).items():
        choices[place] = replace(choices[place], own=audience)
    return write_blocks(settle(blocks, resolve(choices), levels={}, taken=set(taken)))


def preview(client, draft):
    """The choices that the page of a draft sends if none is touched."""
    form = lxml.html.fromstring(client.get(draft).text).get_element_by_id("source-form")
    return {name: value for name, value in form.form_values() if name.startswith(("shown", "title", "binds", "point-"))}


def post_preview(client, draft, button, fields=()):
    """Send the page of a draft to the address of one of its buttons, with these fields changed."""
    return client.post(f"{draft}/{button}", data=preview(client, draft) | dict(fields))


def edition_without_decision(actor, standard, *, adopted_on, adopted_by, **given):
    """An edition in force as the demos of earlier releases hold it."""
    edition = draft_edition(actor, standard, **given)
    edition.adopted_on = adopted_on
    edition.adopted_by = adopted_by
    return edition
