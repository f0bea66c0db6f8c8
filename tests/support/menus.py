"""Read the menu of a page as its reader does: each link by its name."""

import lxml.html
from sqlalchemy import select

from govern.extensions import db
from govern.people.accounts.models import Appointment
from govern.people.accounts.queries.signed_in import capacity_of


def holder(app, role):
    """A client of the first person with this role, and in no other."""
    post = db.session.scalars(select(Appointment).where(Appointment.role == role).order_by(Appointment.id)).first()
    return app.test_client().as_user(post.user_id, capacity_of(post)).in_one_role()


def read_page(client, address):
    return lxml.html.fromstring(client.get(address, follow_redirects=True).text)


def _list_links(client, address, within):
    links = read_page(client, address).xpath(f"{within}//a")
    # A count may follow the name.
    return {next(text.strip() for text in link.itertext() if text.strip()): link.get("href") for link in links}


def list_lines(client):
    return _list_links(client, "/", "//*[@id='menu']/ul")


def list_tabs(client, address):
    return _list_links(client, address, "//*[@id='beside']")


def list_more(client, address):
    return _list_links(client, address, "//*[@class='page-head']//details[@class='menu']")
