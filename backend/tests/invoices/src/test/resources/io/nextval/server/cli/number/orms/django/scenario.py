"""Creates an invoice, lets the test number it, and prints what the application then sees."""

from datetime import datetime, timezone
from pathlib import Path

import django

django.setup()

from django.db import IntegrityError
from django.http import HttpResponse
from django.test import RequestFactory
from django.views.decorators.http import etag

from shop.models import Invoice

MARCH = datetime(2026, 3, 1, tzinfo=timezone.utc)


@etag(lambda request, pk: Invoice.objects.get(pk=pk).updated_at.isoformat())
def show(request, pk):
    return HttpResponse(Invoice.objects.get(pk=pk).code)


invoice = Invoice.objects.create(tenant="acme", finalized_at=MARCH)
tag = show(RequestFactory().get("/"), invoice.pk)["ETag"]
input("waiting for the number\n")
print("GET:", show(RequestFactory().get("/", HTTP_IF_NONE_MATCH=tag), invoice.pk).status_code)
invoice.save()
invoice.refresh_from_db()
print("refreshed after a stale save:", invoice.code)
try:
    exec(Path("duplicate.py").read_text())
    print("copy:", "final" if invoice.finalized_at else "draft")
    invoice.finalized_at = MARCH
    invoice.save()
except IntegrityError:
    print("copy: refused")
