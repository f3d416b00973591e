invoice.pk = None
invoice.save()
