import time

from django.core.mail import EmailMessage
from django.core.management.base import BaseCommand

from invoices.models import Invoice, Mailing


class Command(BaseCommand):
    help = "Mails each invoice that has its number."

    def add_arguments(self, parser):
        parser.add_argument("--once", action="store_true", help="exit when no invoice is waiting")

    def handle(self, *args, once, **options):
        while True:
            for invoice in Invoice.objects.filter(mailing=None).exclude(number="").order_by("pk"):
                self.mail(invoice)
            if once:
                return
            time.sleep(1)

    def mail(self, invoice):
        # Send first and record afterwards, so that a kill cannot lose a mail. A kill between the
        # two repeats the mail with the same Message-ID, by which the backend recognizes it.
        EmailMessage(
            subject=f"Invoice {invoice.number}",
            body=f"The total of invoice {invoice.number} is {invoice.total} EUR.",
            to=[invoice.email],
            headers={"Message-ID": f"<{invoice.number}@shop.example>"},
        ).send()
        Mailing.objects.get_or_create(invoice=invoice)
        self.stdout.write(f"mailed {invoice.number} to {invoice.email}")
