"""The language of a visitor who is not signed in."""

from babel import localedata
from babel.numbers import get_decimal_symbol
from werkzeug.datastructures import LanguageAccept
from werkzeug.wrappers import Request

from govern.kernel.catalogues import REGIONS, SOURCE, language_codes


def language_asked_for(request: Request, default: str = SOURCE) -> str:
    """Return the language that the address names, or else the best of those that the browser asks for."""
    if request.args.get("lang") in language_codes():
        return request.args["lang"]
    # Each wish is tried by itself: a Brazilian prefers the Portuguese of Portugal to an exact match for English.
    for wish, quality in request.accept_languages:
        exact = wish.replace("-", "_")
        if quality and exact in language_codes():
            return exact
        main_language = wish.partition("-")[0]
        accepted = LanguageAccept([(wish, quality), (main_language, quality)])
        if found := accepted.best_match(language_codes()):
            return _with_same_numbers(found, exact)
    return default


def _with_same_numbers(language: str, wish: str) -> str:
    """Prefer the variant of a language that writes decimals as the wished region does: Mexico's for es_419."""
    for variant, texts in REGIONS.items():
        if texts != language:
            continue
        regional = localedata.normalize_locale(wish)
        if regional and get_decimal_symbol(regional) == get_decimal_symbol(variant):
            return variant
    return language
