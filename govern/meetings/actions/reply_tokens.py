"""The token with which somebody invited answers without signing in. It is signed, not stored."""

from itsdangerous import BadSignature, URLSafeSerializer

from govern.config import secret
from govern.database import fetch
from govern.kernel.errors import NotFoundError
from govern.meetings.models import Meeting
from govern.services.notifications.keys import check_made_before, check_stamp, issue_stamp


def _signer() -> URLSafeSerializer:
    return URLSafeSerializer(secret(), salt="meeting")


def reply_token(meeting_id: int, user_id: int) -> str:
    """Names a meeting and one person invited to it."""
    return str(_signer().dumps([meeting_id, user_id, issue_stamp()]))


def read_token(token: str) -> tuple[int, int]:
    """(meeting, person) of a token; NotFoundError for any other text."""
    try:
        meeting_id, user_id, *stamp = _signer().loads(token)
    except BadSignature, TypeError, ValueError:
        raise NotFoundError from None
    check_stamp(user_id, *stamp)
    check_made_before(fetch(Meeting, meeting_id).created_at, *stamp)
    return int(meeting_id), int(user_id)
