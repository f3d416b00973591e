from django.db import models


class Invoice(models.Model):
    tenant = models.TextField()
    finalized_at = models.DateTimeField(null=True)
    code = models.TextField(default="")
    updated_at = models.DateTimeField(auto_now=True)

    class Meta:
        db_table = "invoice"
