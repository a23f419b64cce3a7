#!/usr/bin/python3
"""Samples the manual for a review of its wording.

  sample_text.py FOLDER SEED COUNT    prints COUNT random sentences of FOLDER/README.md and FOLDER/docs

The generated reference pages contain the text of --help and the descriptions of errors, events, properties and
faults, so the sample covers those, too. Each sentence is printed with its page and heading, and a sentence from a
table also with the first cell of its row.
"""
import random
import re
import sys
from pathlib import Path

FEWEST_WORDS = 6


def passages(page):
    """Yields (context, text) for each paragraph, list item and table cell outside code blocks."""
    text = re.sub(r"^```.*?^```", "", page.read_text(), flags=re.S | re.M)
    text = re.sub(r"!?\[([^]]*)\]\([^)]*\)", r"\1", text)
    heading = ""
    for block in re.split(r"\n\s*\n|\n(?=[#|]| *[*-] |\d+\. )", text):
        if block.startswith("#"):
            heading = block.strip("# \n")
        elif block.startswith("|"):
            cells = [cell.strip() for cell in re.split(r"(?<!\\)\|", block)[1:-1]]
            yield from ((f"{heading}, row {cells[0]}", cell) for cell in cells)
        elif not block.startswith("    "):
            yield heading, " ".join(block.split()).removeprefix("* ").removeprefix("- ")


def sentences(folder):
    """Returns each distinct sentence once, with the context in which it first occurs."""
    found = {}
    for page in [folder / "README.md", *sorted((folder / "docs").rglob("*.md"))]:
        for context, text in passages(page):
            for sentence in re.split(r"(?<=[.?!])\s+(?=[A-Z`])", text):
                if len(re.findall(r"[A-Za-z][\w'-]+", re.sub(r"`[^`]*`", "", sentence))) >= FEWEST_WORDS:
                    found.setdefault(sentence, f"{page.stem}: {context}")
    return found


def main():
    if len(sys.argv) != 4:
        sys.exit(__doc__)
    found = sentences(Path(sys.argv[1]))
    for number, sentence in enumerate(random.Random(int(sys.argv[2])).sample(list(found), int(sys.argv[3])), 1):
        print(f"{number}. [{found[sentence]}] {sentence}")


if __name__ == "__main__":
    main()
