"""Show an author's own document, on a page and on paper. The macros are in ``templates/viewer/document.html``.

``govern.texts.files.read_document`` reads the file. A *picture* is a page of a PDF, or one embedded in a Word or
OpenDocument file; both kinds are numbered from 1. A *rendering* keeps them, with the layout, for the file of a paper.
Minutes keep their own. Whoever keeps the file says who may see them.
``handlers.render_joined`` puts the pages of an uploaded PDF into one of Govern's.
"""
