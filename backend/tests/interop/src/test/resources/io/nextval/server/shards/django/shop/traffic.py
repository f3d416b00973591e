"""Inserts until the standard input ends."""
import select
import sys

from django.conf import settings
from django.db import transaction

from shop import models

while not select.select([sys.stdin], [], [], 0.01)[0]:
    with transaction.atomic():
        order = models.Order.objects.create()
        models.Item.objects.bulk_create(models.Item(order=order) for _ in range(2))
        if settings.RELEASE > 1:
            models.Refund.objects.create(order=order)
