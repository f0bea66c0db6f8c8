"""What the manual points to must exist: its links, and the buttons and fields that it writes in italics.

Its index is complete, and the README and the changelog stay short.
"""

import re

from babel.messages.pofile import read_po

from govern import __version__
from govern.kernel.catalogues import FILE, FOLDER, catalogue
from govern.overview.routes.manual import anchor_of
from tests.support.manual_labels import DOCS, LABEL, words

# These also name the buttons of Microsoft and Google, or explain single words.
OTHER_PAGES = {"send-mail.md", "sign-in-providers.md", "translate.md"}
MOST_LINKS = 30
MOST_WORDS = 1200


def test_every_label_in_the_manual_is_a_text_of_the_application():
    known = set()
    with (FOLDER / "pt_PT" / FILE).open("rb") as file:
        for message in read_po(file):
            forms = message.id if message.pluralizable else [catalogue("en").gettext(message.id)]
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


def test_the_index_lists_every_page_of_the_manual():
    listed = set(re.findall(r"\]\(([\w./-]+)", (DOCS / "README.md").read_text()))
    pages = {page.relative_to(DOCS).as_posix() for page in DOCS.rglob("*.md")}
    assert listed == pages - {"README.md"}


def test_the_readme_leaves_the_list_of_pages_to_the_index():
    links = re.findall(r"\]\(([^)]+)\)", (DOCS.parent / "README.md").read_text())
    assert "docs/README.md" in links
    assert len(links) <= MOST_LINKS


def test_each_release_in_the_changelog_is_short():
    releases = re.split(r"^## ", (DOCS.parent / "CHANGELOG.md").read_text(), flags=re.M)[1:]
    lengths = {release.split()[0]: len(release.split()) for release in releases}
    assert __version__ in lengths
    assert {release: length for release, length in lengths.items() if length > MOST_WORDS} == {}
