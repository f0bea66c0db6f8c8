"""Doors of the settings."""

STAFF = {"secretariat"}
NAMES = (
    "index",
    "edit",
    "extras",
    "logo",
    "stage",
    "holidays",
    "import_holidays",
    "remove_holiday",
    "departments",
    "new_department",
    "edit_department",
    "delete_department",
    "end_department",
)
TABLE = {f"cluster.{name}": ("may_change_settings", STAFF) for name in NAMES}
TABLE["cluster.logo_file"] = ("public: Anybody may see the cluster's logo", None)
