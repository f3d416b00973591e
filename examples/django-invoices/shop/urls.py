from django.contrib import admin
from django.urls import path

from invoices import views

urlpatterns = [path("admin/", admin.site.urls), path("checkout", views.checkout)]
