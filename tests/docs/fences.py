"""Splits a Markdown page into prose and fenced code blocks, for type-page and check-links."""
import re
from dataclasses import dataclass, field

OPENING = re.compile(r"(?P<indent>[ \t>]*)(?P<fence>`{3,}(?!.*`)|~{3,})(?P<info>.*)")


@dataclass
class Block:
    line: int  # of the opening fence, counted from 1
    indent: str
    info: str
    lines: list = field(default_factory=list)
    closed: bool = False


def split(text):
    """Returns the page's lines with every fenced block blanked out, and the blocks."""
    prose, blocks, fence = [], [], None
    for number, line in enumerate(text.split("\n"), 1):
        prose.append("")
        if fence is None:
            if opening := OPENING.fullmatch(line):
                fence = opening["fence"]
                blocks.append(Block(number, opening["indent"], opening["info"].strip()))
            else:
                prose[-1] = line
        elif re.fullmatch(rf"{re.escape(blocks[-1].indent)} {{0,3}}{fence}+\s*", line):
            blocks[-1].closed, fence = True, None
        else:
            blocks[-1].lines.append(line)
    return prose, blocks
