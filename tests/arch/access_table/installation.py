"""Doors of the installation's own pages."""

# In the story nobody of the secretariat is its administrator; test_mail_settings opens these as one.
NAMES = ("mail", "try_mail", "microsoft")
TABLE = {f"installation.{name}": ("may_set_mail", set()) for name in NAMES} | {
    "installation.health": ("public: Anybody may ask whether the server and its background service run", None),
    "installation.health_all": ("public: Anybody may ask whether backups, checks and email are in order too", None),
    "installation.alarms": ("may_answer_alarms", set()),
    "installation.confirm_restore": ("may_answer_alarms", set()),
}
