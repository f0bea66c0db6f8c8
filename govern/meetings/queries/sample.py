"""The file of minutes that the demo keeps at hand, so that a visitor has something to upload."""

from pathlib import Path

from govern import config


def sample_minutes_path(meeting_id: int) -> Path:
    return config.current().instance / f"sample-minutes-{meeting_id}.docx"


def find_sample_minutes(meeting_id: int) -> Path | None:
    path = sample_minutes_path(meeting_id)
    if config.current().is_demo and path.exists():
        return path
    return None
