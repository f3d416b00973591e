from django.conf import settings
from django.db import models


class Order(models.Model):
    if settings.RELEASE > 1:
        note = models.TextField(null=True)

    class Meta:
        db_table = "orders"


class Item(models.Model):
    order = models.ForeignKey(Order, models.CASCADE)

    class Meta:
        db_table = "items"


if settings.RELEASE > 1:

    class Refund(models.Model):
        order = models.ForeignKey(Order, models.CASCADE)

        class Meta:
            db_table = "refunds"
