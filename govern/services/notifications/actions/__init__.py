"""Queue mails, and send what is due."""
