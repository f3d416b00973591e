#!/usr/bin/env python3
"""Writes the workbooks of WorkbookExportTest into this directory. Needs openpyxl and XlsxWriter."""
import os
from datetime import datetime

import openpyxl
import xlsxwriter
from openpyxl.utils.datetime import CALENDAR_MAC_1904

os.chdir(os.path.dirname(os.path.abspath(__file__)))
HEADER = ["key", "code", "date", "amount"]
FIRST = ["a", "INV-2026-0001", datetime(2026, 3, 4), 10.5]
SECOND = ["b", "INV-2026-0002", datetime(2026, 12, 31, 23, 59, 59, 700000), 20]
TABLE = [HEADER, FIRST, SECOND]


def write(name, sheets, formats=(), hidden=(), epoch=None, iso_dates=False):
    book = openpyxl.Workbook(iso_dates=iso_dates)
    book.epoch = epoch or book.epoch
    book.remove(book.active)
    for title, rows in sheets.items():
        sheet = book.create_sheet(title)
        sheet.sheet_state = "hidden" if title in hidden else "visible"
        for row in rows:
            sheet.append(row)
        for cell, code in formats:
            sheet[cell].number_format = code
    book.save(name + ".xlsx")


write("plain", {"Invoices": TABLE}, [("C2", "dd/mm/yy"), ("C3", "mm-dd-yy")])
write("dates-1904", {"Invoices": TABLE}, epoch=CALENDAR_MAC_1904)
write("dates-iso", {"Invoices": TABLE}, iso_dates=True)
write("report", {"Invoices": [
    ["Invoices of Example Ltd"], [], HEADER, FIRST, ["draft"], SECOND[:3] + ["#DIV/0!", None, "checked"],
    ["Total", "=COUNTA(B4:B6)", None, "=SUM(D4:D6)"]]})
write("notes", {"Read me": [["Exported in", 2026]], "Invoices": TABLE, "Empty": []})
write("months", {"March": [HEADER, FIRST], "December": [HEADER, SECOND], "Notes": [["None"]]}, hidden=["December"])
write("continued", {"March": [HEADER, FIRST], "More": [SECOND]})
write("error", {"Invoices": [HEADER, FIRST, ["b", "#REF!", SECOND[2]]]})
write("not-calculated", {"Invoices": [HEADER, FIRST, [None, '="INV-2026-"&TEXT(2,"0000")']]})
write("formatted-codes", {"Invoices": [HEADER, [7, 1, FIRST[2]], [1234, 2, SECOND[2]]]},
      [("A2", "000000"), ("A3", "#,##0"), ("B2", '"INV-2026-"0000'), ("B3", r"\I\N\V\-\2\0\2\6\-0000")])
write("formatted-numbers", {"Invoices": [["key", "number"], ["a", 1000], ["b", 1001], ["c", 1002]]},
      [("B2", "#,##0"), ("B3", "0.00E+00"), ("B4", '"No. "00000')])
write("fraction", {"Invoices": [["key", "number"], ["a", 1.234]]}, [("B2", "0")])
write("long-key", {"Invoices": [["key", "number"], [1234567890123456789, 1]]})

# XlsxWriter stores the results of formulas, and texts with several fonts.
with xlsxwriter.Workbook("formulas.xlsx") as book:
    sheet = book.add_worksheet()
    day = book.add_format({"num_format": "[$-407]d. mmmm yyyy"})
    sheet.write_row(0, 0, HEADER)
    sheet.write_string(1, 0, "a_x0041_\r&")
    sheet.write_formula(1, 1, '="INV-2026-"&TEXT(1,"0000")', None, "INV-2026-0001")
    sheet.write_formula(1, 2, "=DATE(2026,3,4)", day, 46085)
    sheet.write_string(2, 0, "b")
    sheet.write_rich_string(2, 1, "INV-2026-", book.add_format({"bold": True}), "0002")
    sheet.write_datetime(2, 2, SECOND[2], day)
    sheet.set_row(2, None, None, {"hidden": True})
