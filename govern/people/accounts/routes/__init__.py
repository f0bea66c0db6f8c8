"""The views of signing in, of accounts and of people. Importing a module adds its views to a blueprint."""

from govern.people.accounts.routes import (
    accepting,
    account,
    deleting,
    identity,
    invited,
    leaving,
    links,
    login,
    people,
    privacy,
    rescue,
    second_step,
    stand_in,
    term_dates,
    terms,
)
