#!/usr/bin/env python3
"""Draws the table "callers" of the given benchmark page as benchmarks-callers.png beside it. Requires matplotlib."""

import re
import sys
from pathlib import Path

import matplotlib.pyplot as plt

COLOURS = {"plain": "#1f5fa8", "keyed": "#d9822b", "formatted": "#3a8f5c"}
END = "<!-- end of callers -->\n"
IMAGE = "\n![Numbers per second of plain, keyed and formatted draws, for 1 to 50,000 callers](benchmarks-callers.png)\n"


def numbers(cells):
    return [int(cell.replace(",", "")) for cell in cells[1:-1]]


path = Path(sys.argv[1])
page = path.read_text(encoding="utf-8")
block = re.search(f"(?s)<!-- callers -->\n(.*){END}", page).group(1)
rows = [[cell.strip() for cell in line.strip("|").split("|")] for line in block.splitlines()]
if not rows:
    sys.exit(0)

callers = numbers(rows[0])
figure, panels = plt.subplots(1, 3, figsize=(11, 3.4), layout="constrained")
for panel, row in zip(panels, (row for row in rows if row[0] in COLOURS)):
    panel.plot(callers, numbers(row), marker="o", color=COLOURS[row[0]])
    panel.set_title(row[0].capitalize(), loc="left", fontsize=11, fontweight="bold")
    panel.set_xscale("log")
    panel.set_xticks(callers, [f"{count:,}" for count in callers], rotation=45)
    panel.minorticks_off()
    panel.set_ylim(bottom=0)
    panel.yaxis.set_major_formatter("{x:,.0f}")
    panel.spines[["top", "right"]].set_visible(False)
panels[0].set_ylabel("Numbers per second")
figure.supxlabel("Callers (virtual threads). Each panel has its own scale.", fontsize=10)
figure.savefig(path.with_name("benchmarks-callers.png"), dpi=100)
if IMAGE not in page:
    path.write_text(page.replace(END, END + IMAGE), encoding="utf-8")
