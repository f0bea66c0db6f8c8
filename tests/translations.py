"""Check the catalogues: ``.venv/bin/python -m tests.translations``, part of ``run.py check``.

A translation that would break a page fails, and so does a text without Portuguese. One that another language lacks is
shown in English there, and is only reported. Name a language, such as ``es``, to list the texts that it lacks.
"""

import re
import sys
from pathlib import Path

from babel.messages.extract import DEFAULT_KEYWORDS, extract_from_dir
from babel.messages.frontend import parse_mapping_cfg
from babel.messages.pofile import read_po

from govern.kernel.catalogues import FILE, FOLDER

ROOT = Path(__file__).resolve().parents[1]
COMPLETE = "pt_PT"
VALUE = re.compile(r"%\(\w+\)[sd]")
KEPT = re.compile(r"\{\w+\}|</?\w+>")
"""The placeholders of a reminder, and markup."""


def read_catalogues(folder=FOLDER):
    catalogues = {}
    for path in sorted(folder.glob(f"*/{FILE}")):
        language = path.parents[1].name
        with path.open("rb") as file:
            catalogues[language] = read_po(file, locale=language)
    return catalogues


def with_context(text, context):
    return f"{text} [{context}]" if context else text


def extract_texts(root=ROOT):
    """Each text below ``root``, with the first place that uses it."""
    with (ROOT / "babel.cfg").open() as file:
        methods, options = parse_mapping_cfg(file)
    texts = {}
    keywords = DEFAULT_KEYWORDS | {"_l": None}
    for name, line, text, _comments, context in extract_from_dir(root, methods, options, keywords):
        texts.setdefault(with_context(text, context), f"{name}:{line}")
    return texts


def list_untranslated(texts, catalogue):
    """A line for each text that the catalogue lacks, or has only as a guess."""
    known = {with_context(one.id, one.context) for one in catalogue if not one.fuzzy and one.string and all(one.string)}
    return [f"{place}: {text}" for text, place in texts.items() if text not in known]


def find_fault(message, plurals):
    """Why a translation would break or mislead, or "" if it would not."""
    sources = message.id if message.pluralizable else [message.id]
    forms = [message.string] if isinstance(message.string, str) else message.string
    if not any(forms):
        return ""
    if message.pluralizable and (len(forms) != plurals or not all(forms)):
        return f"needs {plurals} forms"
    given = set(VALUE.findall(" ".join(sources))) | ({"%(num)s"} if message.pluralizable else set())
    for source, form in zip(sources, forms, strict=False):
        used = set(VALUE.findall(form))
        # "One member" needs no figure.
        may_lack = {"%(num)s"} if message.pluralizable and source == sources[0] else set()
        if used - given or set(VALUE.findall(source)) - used - may_lack:
            return "has other placeholders"
        if sorted(KEPT.findall(form)) != sorted(KEPT.findall(source)):
            return "has other braces or markup"
        if (given or "%" not in source) and "%" in VALUE.sub("", form.replace("%%", "")):
            return "has a percent sign that is not doubled"
    return ""


def list_faults(catalogue):
    faults = []
    for message in catalogue:
        if message.id and (fault := find_fault(message, catalogue.num_plurals)):
            faults.append(f"{catalogue.locale}, line {message.lineno}: the translation of {message.id!r} {fault}")
    return faults


def check(texts, catalogues):
    """Return the lines that fail the check, and those that are only reported."""
    faults = []
    notes = []
    for language, catalogue in catalogues.items():
        faults += list_faults(catalogue)
        missing = list_untranslated(texts, catalogue)
        if missing and language == COMPLETE:
            faults += [*missing, f"These lack their text in {COMPLETE}: see docs/how-to/translate.md."]
        elif missing:
            how_to_list = f"python -m tests.translations {language}"
            notes.append(f"Texts that stay English in {language}: {len(missing)} ({how_to_list})")
    return faults, notes


if __name__ == "__main__":
    if sys.argv[1:]:
        untranslated = list_untranslated(extract_texts(), read_catalogues()[sys.argv[1]])
        sys.stdout.writelines(f"{line}\n" for line in untranslated)
        sys.exit()
    faults, notes = check(extract_texts(), read_catalogues())
    sys.stdout.writelines(f"{note}\n" for note in notes)
    if faults:
        sys.exit("\n".join(faults))
