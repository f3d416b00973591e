#!/usr/bin/env python3
"""Draws docs/benchmarks.png from the first table of docs/benchmarks.md. Requires matplotlib."""

import re
from pathlib import Path

import matplotlib.pyplot as plt

DOCS = Path(__file__).resolve().parents[2] / "docs"
COLORS = ["#1f5fa8", "#7fb2e5", "#d9822b", "#777777"]

page = (DOCS / "benchmarks.md").read_text(encoding="utf-8")
lines = re.search(r"(?m)(^\|.*\n)+", page).group().splitlines()
header, _, *rows = [[cell.strip() for cell in line.strip("|").split("|")] for line in lines]
systems = [name.replace("`", "") for name in header[2:]]

figure, panels = plt.subplots(1, 2, figsize=(11, 4), sharey=True, layout="constrained")
for panel, sequences in zip(panels, dict.fromkeys(row[1] for row in rows)):
    shown = [row for row in rows if row[1] == sequences]
    for i, (system, color) in enumerate(zip(systems, COLORS)):
        rates = [int(row[2 + i].split()[0].replace(",", "")) / 1000 for row in shown]
        places = [x + (i - (len(systems) - 1) / 2) * 0.22 for x in range(len(shown))]
        bars = panel.bar(places, rates, 0.21, label=system, color=color)
        panel.bar_label(bars, fmt="%.1f", fontsize=8)
    panel.set_xticks(range(len(shown)), [row[0] for row in shown])
    panel.set_xlabel("concurrent callers")
    panel.set_title("1 sequence" if sequences == "1" else f"{sequences} sequences")
    panel.spines[["top", "right"]].set_visible(False)
panels[0].set_ylabel("thousand numbers per second")
panels[1].legend(frameon=False, loc="upper left")
figure.savefig(DOCS / "benchmarks.png", dpi=100)
