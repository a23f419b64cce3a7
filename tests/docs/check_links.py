"""check-links DIR: checks that every relative link, image and #anchor in the Markdown files below
DIR resolves inside DIR. Anchors follow GitHub's rules. Links to other sites are not followed.

In a Git work tree, files that Git ignores do not count. Elsewhere, DIR/build does not count.
"""
import os
import re
import subprocess
import sys
from functools import cache
from pathlib import Path
from urllib.parse import unquote

import fences

CODE_SPAN = re.compile(r"(?<!`)(`+)(?!`)((?:(?!\n\n).)+?)(?<!`)\1(?!`)", re.S)
LINKS = [re.compile(pattern, re.M) for pattern in (
    r"\]\(\s*(<[^>\n]*>|(?:[^\s()]|\([^\s()]*\))*)(?:\s+\"[^\"]*\")?\s*\)",  # [text](target "title")
    r"^ {0,3}\[[^\]^]+\]:[ \t]*(<[^>\n]*>|\S+)",                             # [label]: target
    r"<(?:a|img)\s[^>]*?\b(?:href|src)=\"([^\"]*)\"")]


def files_below(root):
    if (root / ".git").exists():
        listed = subprocess.check_output(
            ["git", "-C", root, "ls-files", "-z", "--cached", "--others", "--exclude-standard"], text=True)
        paths = [root / name for name in listed.split("\0")]
    else:
        paths = [path for entry in root.iterdir() if entry.name != "build" for path in (entry, *entry.rglob("*"))]
    return {path for path in paths if path.is_file()}


@cache
def prose_of(page):
    return "\n".join(fences.split(page.read_text())[0])


def slug(heading):
    # Code spans keep their text. Elsewhere link targets, tags and emphasis are markup.
    parts = heading.split("`")
    parts[::2] = [re.sub(r"\]\([^)]*\)|<[^>]*>|\b_+|_+\b", "", part) for part in parts[::2]]
    return re.sub(r"[^\w\- ]", "", "".join(parts).lower()).replace(" ", "-")


@cache
def anchors_of(page):
    anchors = set()
    for heading in re.findall(r"^ {0,3}#{1,6} +(.*?)(?: +#+)? *$", prose_of(page), re.M):
        anchor, repeats = slug(heading), 0
        while anchor in anchors:
            repeats += 1
            anchor = f"{slug(heading)}-{repeats}"
        anchors.add(anchor)
    return anchors | set(re.findall(r"<a\s[^>]*?\b(?:id|name)=\"([^\"]*)\"", prose_of(page)))


def links_of(page):
    """Returns (line, target) for each link that names no scheme or host."""
    text = CODE_SPAN.sub(lambda span: "code" + "\n" * span[0].count("\n"), prose_of(page))
    links = [(text.count("\n", 0, link.start(1)) + 1, link[1].strip("<>"))
             for pattern in LINKS for link in pattern.finditer(text)]
    return sorted(link for link in links if not re.match(r"[A-Za-z][A-Za-z0-9+.-]*:|//", link[1]))


def why_dead(link, page, root, existing):
    name, _, anchor = map(unquote, link.partition("#"))
    target = Path(os.path.normpath(page.parent / name)) if name else page
    if name.startswith("/") or not target.resolve().is_relative_to(root):
        return "leads outside the directory"
    if target not in existing:
        return "no such file"
    if anchor and target.is_dir():
        target /= "README.md"
    if anchor and target.suffix == ".md" and (target not in existing or anchor not in anchors_of(target)):
        return "no such heading"
    return None


def main():
    if len(sys.argv) != 2 or not os.path.isdir(sys.argv[1]):
        sys.exit(__doc__)
    root = Path(sys.argv[1]).resolve()
    files = files_below(root)
    pages = sorted(path for path in files if path.suffix == ".md")
    if not pages:
        sys.exit(f"There is no Markdown file below {root}.")
    existing = files | {folder for path in files for folder in path.parents}
    links = [(page, line, link) for page in pages for line, link in links_of(page)]
    dead = [f"{page.relative_to(root)}:{line}: {link}: {why}" for page, line, link in links
            if (why := why_dead(link, page, root, existing))]
    print(*dead, f"{len(dead)} dead of {len(links)} links in {len(pages)} files", sep="\n")
    sys.exit(1 if dead else 0)


if __name__ == "__main__":
    main()
