"""The syntax of email addresses, as forms and imports ask for it and as mail carries it. No name server is asked."""

lazy from email_validator import validate_email


def is_email(text: str) -> bool:
    """Return whether the text is one address that mail servers take: with a full domain, and no accent before the @."""
    try:
        to_ascii_email(text.strip())
    except ValueError:
        return False
    return True


def to_ascii_email(address: str) -> str:
    """Write a domain such as müller.example as xn--mller-kva.example; ValueError says what is wrong with an address."""
    checked = validate_email(address, allow_smtputf8=False, check_deliverability=False)
    # The library would write "Info@" in small letters.
    mailbox, _at, _domain = address.rpartition("@")
    return f"{mailbox}@{checked.ascii_domain}"
