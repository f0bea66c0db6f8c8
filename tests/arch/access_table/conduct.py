"""Doors of complaints, and of the public face. The demo's cases are about members for which no persona acts."""

from tests.arch.access_table.votes import EVERYBODY

READERS, OFFICE, OWNERS = EVERYBODY | {"observer"}, {"secretariat"}, {"delegate", "alternate"}
LINK = "public: Whoever holds the private link of a complaint may follow it, and take the complainant's steps"
FACE = "public: Anybody may read the standards, the members, and what is published, once that is switched on"
TABLE = {
    "conduct.index": ("may_list_cases", READERS),
    "conduct.figures": ("may_read_figures", READERS),
    "conduct.by_laws": ("may_manage_cases", OFFICE),
    "conduct.new": ("may_complain", OFFICE | OWNERS),
    "conduct.by_letter": ("may_manage_cases", OFFICE),
    "conduct.copy": ("may_print_copy", OFFICE, {"party": "member"}),
    "conduct.show": ("may_read_case", OFFICE),
    "conduct.file": ("may_read_case", OFFICE),
    "conduct.complain": (
        "public: Anybody may complain about a member, even without a name, once there is a standard or a complaint",
        None,
    ),
    "conduct.follow": (LINK, None),
    "conduct.linked_file": (LINK, None),
    "public.register": (
        "public: Anybody may read which organisations belong to the cluster, once the public pages are switched on",
        None,
    ),
    "public.index": (FACE, None),
    "public.listed": (FACE, None, {"kind": "members"}),
    "public.row": (FACE, None, {"kind": "standards", "key": "CARE"}),
    "public.as_json": (FACE, None, {"kind": "members"}),
    "public.as_feed": (FACE, None, {"kind": "news"}),
    "public.openapi": (FACE, None),
    "public.switch_face": ("may_publish", OFFICE),
    "public.switch_decision": ("may_publish", OFFICE, {"decision_id": "2026-001"}),
    "public.switch_consent": ("may_answer_clauses", OWNERS, {"member_id": "@own_member"}),
}
