"""Doors of the cluster's seal. In the story nobody is administrator; test_signed_pdfs opens them as one."""

TABLE = {"documents.seal": ("may_set_seal", set()), "documents.remove_seal": ("may_set_seal", set())}
