from pathlib import Path
from tempfile import NamedTemporaryFile
from urllib.parse import quote

from django.conf import settings
from django.core.mail.backends.base import BaseEmailBackend


class IdempotentBackend(BaseEmailBackend):
    """Keeps one file for each Message-ID, as a mail API keeps one mail for each idempotency key."""

    def send_messages(self, email_messages):
        outbox = Path(settings.EMAIL_FILE_PATH)
        outbox.mkdir(exist_ok=True)
        for email in email_messages:
            message = email.message()
            name = quote(message["Message-ID"].strip("<>"), safe="@")
            # The rename is atomic, so a kill never leaves half a mail.
            with NamedTemporaryFile(dir=outbox, prefix=".", delete=False) as file:
                file.write(message.as_bytes())
            Path(file.name).replace(outbox / f"{name}.eml")
        return len(email_messages)
