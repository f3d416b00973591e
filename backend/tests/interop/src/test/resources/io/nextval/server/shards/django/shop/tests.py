from django.test import TestCase

from shop.models import Order


class OrderTest(TestCase):
    fixtures = ["orders"]

    def test_continues_after_the_fixtures(self):
        print("id in the test database:", Order.objects.create().id)
