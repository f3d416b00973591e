import time

from django.conf import settings
from django.db import transaction
from django.forms import modelform_factory
from django.http import JsonResponse
from django.views.decorators.csrf import csrf_exempt
from django.views.decorators.http import require_POST

from .models import Invoice

CheckoutForm = modelform_factory(Invoice, fields=["email", "total"])


# `nextval number` sees only committed rows, so a view that waits must leave ATOMIC_REQUESTS.
@transaction.non_atomic_requests
@csrf_exempt
@require_POST
def checkout(request):
    form = CheckoutForm(request.POST)
    if not form.is_valid():
        return JsonResponse(form.errors, status=400)
    with transaction.atomic(durable=True):  # This raises an error inside another transaction.
        invoice = form.save()
        invoice.finalize()

    deadline = time.monotonic() + settings.NUMBER_WAIT_SECONDS
    while not invoice.number and time.monotonic() < deadline:
        time.sleep(0.1)
        invoice.refresh_from_db(fields=["number"])
    # 202 Accepted: the invoice exists, and its number follows by mail.
    status = 201 if invoice.number else 202
    return JsonResponse({"id": invoice.pk, "number": invoice.number or None}, status=status)
