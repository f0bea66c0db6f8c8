"""The views of members. Importing a module adds its views to the blueprint."""

from govern.people.members.routes import (
    admission_criteria,
    applications,
    applying,
    category_pages,
    contacts,
    deletions,
    deputies,
    licence_pages,
    member_list,
    member_page,
    membership,
    membership_rules,
    minima,
    people_details,
    representatives,
    sites_and_units,
    status_changes,
)
