"""What the manual points to must exist: its links, and the buttons and fields that it writes in italics."""

import re

from babel.messages.pofile import read_po

from govern.kernel.catalogues import FILE, FOLDER
from govern.overview.routes.manual import anchor_of
from tests.support.manual_labels import DOCS, LABEL, words

# These also name the buttons of Microsoft and Google, or explain single words.
OTHER_PAGES = {"send-mail.md", "sign-in-providers.md", "translate.md"}


def test_every_label_in_the_manual_is_a_text_of_the_application():
    known = set()
    with (FOLDER / "pt_PT" / FILE).open("rb") as file:
        for message in read_po(file):
            forms = message.id if message.pluralizable else [message.id]
            known.update(words(form) for form in forms)
    unknown = []
    for page in sorted(DOCS.rglob("*.md")):
        if page.name in OTHER_PAGES:
            continue
        for path in LABEL.findall(page.read_text()):
            unknown += [f"{page.name}: {label}" for label in path.split(">") if words(label) not in known]
    assert not unknown, "\n".join(unknown)


def anchors_of(page):
    headings = re.findall(r"^#+ (.*)", page.read_text(), re.M)
    return {anchor_of(heading) for heading in headings}


def test_every_link_in_the_manual_leads_to_a_file_and_its_heading():
    broken = []
    for page in [*DOCS.rglob("*.md"), *DOCS.parent.glob("*.md")]:
        for name, anchor in re.findall(r"\]\(([\w./-]*)#?([\w-]*)\)", page.read_text()):
            target = page.parent / (name or page.name)
            if not target.exists() or (anchor and anchor not in anchors_of(target)):
                broken.append(f"{page.name}: {name}#{anchor}")
    assert broken == []
