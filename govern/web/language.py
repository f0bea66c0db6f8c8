"""The language of a visitor who is not signed in."""

from werkzeug.datastructures import LanguageAccept
from werkzeug.wrappers import Request

from govern.kernel.catalogues import SOURCE, languages


def language_asked_for(request: Request, default: str = SOURCE) -> str:
    """Return the language that the address names, or else the best of those that the browser asks for."""
    if request.args.get("lang") in languages():
        return request.args["lang"]
    # Each wish is tried by itself: a Brazilian prefers the Portuguese of Portugal to an exact match for English.
    for wish, quality in request.accept_languages:
        exact = wish.replace("-", "_")
        if quality and exact in languages():
            return exact
        main_language = wish.partition("-")[0]
        accepted = LanguageAccept([(wish, quality), (main_language, quality)])
        if found := accepted.best_match(languages()):
            return found
    return default
