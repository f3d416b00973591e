from django.contrib import admin

from .models import Invoice


def action(method):
    """Makes an admin action that calls a method of each selected invoice."""

    @admin.action(permissions=["change"])
    def run(modeladmin, request, queryset):
        # The lock keeps a double click from finalizing an invoice at two different times.
        for invoice in queryset.select_for_update().order_by("pk"):
            method(invoice)

    run.__name__ = method.__name__
    return run


@admin.register(Invoice)
class InvoiceAdmin(admin.ModelAdmin):
    list_display = ["__str__", "email", "total", "status", "finalized_at"]
    actions = [action(m) for m in (Invoice.finalize, Invoice.cancel, Invoice.mark_paid, Invoice.copy)]

    def get_readonly_fields(self, request, obj=None):
        # The admin's save() writes these columns too, with the values that it has read.
        fields = ["status", "finalized_at", "number"]
        return fields + ["total"] if obj and obj.finalized_at else fields

    def has_delete_permission(self, request, obj=None):
        return not (obj and obj.finalized_at) and super().has_delete_permission(request, obj)
