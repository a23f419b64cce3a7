"""Checks that every `failsim ...` command which a message in the source suggests can be parsed.

Usage: hints.py FAILSIM SOURCE_DIRECTORY

No command is run: each gets an invalid --time-limit, which failsim refuses once it has parsed the words.
"""
import re
import shlex
import subprocess
import sys
from collections.abc import Iterator
from pathlib import Path

FOLDERS = ["cluster", "node", "tools"]
VALUE = "VALUE"  # This stands for a part of the message that is computed.
TOKEN = re.compile(r"""//[^\n]*|/\*.*?\*/|R"(\w*)\(.*?\)\1"|(?<!\w)'(?:\\.|[^'\\])'|"(?P<text>(?:\\.|[^"\\\n])*)\"""",
                   re.DOTALL)
HINT = re.compile(r"""'failsim\ ([^'\n]+)' | `failsim\ ([^`\n]+)`
    | ^\ +failsim\ (.+?)(?=$|\ [|#]|\ >\ \S+$)         # an example on a line of its own
    | [:|]\ failsim\ ([a-z].*?)(?=[.,;]\ |\)?\.?$|\)\.|\ [|>])""", re.MULTILINE | re.VERBOSE)
# A message may name a command or an option without all its arguments.
PARSED = re.compile(r"--time-limit cannot be|` needs |required [A-Z\"].* missing")


def messages(source: str) -> str:
    """Returns the string literals of C++ code, with one line for those that are concatenated."""
    text = gap = ""
    end = 0
    for token in TOKEN.finditer(source):
        gap += source[end:token.start()].strip()
        end = token.end()
        if token["text"] is None:
            continue
        if gap.startswith("+") and gap != "+":
            text += VALUE
        if gap and not re.fullmatch(r"\+([^;?{]*\+)?", gap):
            text += "\n"
        text += token["text"].replace("\\n", "\n").replace('\\"', '"').replace("\\\\", "\\")
        gap = ""
    return text + (VALUE if source[end:].lstrip().startswith("+") else "")


def commands(root: Path) -> Iterator[tuple[str, Path]]:
    for folder in FOLDERS:
        for path in sorted((root / folder).rglob("*")):
            if path.suffix in (".cc", ".h"):
                for hint in HINT.finditer(messages(path.read_text())):
                    for command in next(filter(None, hint.groups())).split(" && failsim "):
                        yield command, path.relative_to(root)


def refusal(failsim: str, command: str) -> str:
    """Returns why the command cannot be parsed, or an empty string."""
    done = subprocess.run([failsim, "--time-limit=never", *shlex.split(command)], stdin=subprocess.DEVNULL,
                          capture_output=True, text=True, timeout=60, check=False)
    is_computed = re.search(f'has no command "[a-z]*{VALUE}"', done.stderr)
    return "" if done.returncode == 0 or is_computed or PARSED.search(done.stderr) else done.stderr.strip()


def main() -> int:
    failsim, root = sys.argv[1], Path(sys.argv[2])
    for wrong in ["drain node-1", "node pause node-1 --drian", "vm show web db"]:
        assert refusal(failsim, wrong), f"The check accepts: failsim {wrong}"
    found = dict(commands(root))
    assert f"fault heal {VALUE}" in found and f"migrate resume {VALUE}" in found, "The hints were not found."
    problems = [f"{path}: failsim {command}: {why}" for command, path in found.items()
                if (why := refusal(failsim, command))]
    print("\n".join([*problems, f"{len(problems)} of {len(found)} commands cannot be parsed."]))
    return 1 if problems else 0


if __name__ == "__main__":
    sys.exit(main())
