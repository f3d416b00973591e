from django.db import models
from django.utils import timezone


class Invoice(models.Model):
    """An invoice is a draft until it has `finalized_at`. Then `nextval number` stores its number.

    The table also has the key column that `nextval attach` has added. The model leaves it out, so
    the database gives each inserted row a new key, even a copy.
    """

    Status = models.TextChoices("Status", "DRAFT OPEN PAID CANCELLED")

    email = models.EmailField()
    total = models.DecimalField(max_digits=10, decimal_places=2)
    note = models.TextField(blank=True)
    status = models.CharField(max_length=10, choices=Status.choices, default=Status.DRAFT)
    finalized_at = models.DateTimeField(null=True, blank=True)
    number = models.CharField(max_length=20, blank=True)

    def __str__(self):
        return self.number or f"Unnumbered invoice {self.pk}"

    def finalize(self):
        if self.status == self.Status.DRAFT:
            self.status = self.Status.OPEN
            self.finalized_at = timezone.now()
            self.save()

    def cancel(self):
        """Cancels a draft. A final invoice needs a credit note instead."""
        if self.status == self.Status.DRAFT:
            self.status = self.Status.CANCELLED
            self.save()

    def mark_paid(self):
        if self.status == self.Status.OPEN:
            self.status = self.Status.PAID
            self.save()  # This may write '' over a number that has just arrived. The guard keeps it.

    def copy(self):
        """Returns a new draft with this invoice's content."""
        draft = Invoice.objects.get(pk=self.pk)
        draft.pk = None
        draft._state.adding = True
        draft.status, draft.finalized_at, draft.number = self.Status.DRAFT, None, ""
        draft.save()
        return draft


class Mailing(models.Model):
    """Records that an invoice needs no more mail. A stale save() would erase a column of Invoice."""

    invoice = models.OneToOneField(Invoice, primary_key=True, on_delete=models.PROTECT)
