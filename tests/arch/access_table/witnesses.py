"""Doors of the witnesses. In the story nobody is administrator; test_witnesses opens those as one."""

from tests.arch.access_table.audit import HASHES

TABLE = {
    "witnesses.index": ("may_see_hashes", HASHES),
    "witnesses.add": ("may_name_witnesses", set()),
    "witnesses.remove": ("may_name_witnesses", set()),
    "witnesses.check": ("public: Anybody may ask whether the record continues an email with a result", None),
}
