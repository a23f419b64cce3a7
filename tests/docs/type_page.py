"""Types the examples of one page of the manual, in order, in an empty temporary directory.

Every code block must be fenced, start in the first column and name its language:

  sh                  All such blocks form one bash script with `set -e`. A line that starts with
                      "! " must fail.
  powershell          Runs in pwsh and stops at the first error. Blocks with no sh or file= block
                      between them share one session. PSModulePath names failsim's modules.
  LANG file=NAME      Is saved as NAME, and not run.
  LANG tested-by=PATH Is not run. PATH is the test or script in the repository that runs it.
  text output         Quotes what the last sh block has printed. Its lines must occur there in this order.
                      Numbers and durations may differ, "..." matches any text, and the amount of white space is free.
  text, yaml, ...     Is not run.

The page sees none of the user's clusters, and fails if it leaves one of its own running.
Exits with 0 if the page works, 1 if it does not, and 77 if it needs something that the machine lacks.
"""
import argparse
import ctypes
import json
import os
import pwd
import re
import shlex
import shutil
import signal
import subprocess
import sys
import tempfile
from pathlib import Path

import fences

ROOT = Path(__file__).resolve().parents[2]
LANGUAGES = ("sh powershell text yaml json csv ini toml xml http python go javascript cpp proto "
             "cmake dockerfile").split()
SKIPPED = 77
# A number or a duration in an output, but not a part of a name such as node-1.
FIGURE = r"(?<![\w-])\d+(?:[.,]\d+)*(?: (?:ms|s|min)\b)?"

# What an example may use although a machine can lack it, and the check of tests/skips/needs.sh for it.
NEEDS = {
    r"(?:^|[|(;&]| -- ) *(jq|wsl|go|npm|ansible|ansible-playbook|/usr/bin/python3) ": r"needs \1",
    r"(?:^import|python3 -m) (winrm|pytest|pip)\b": r"needs_python \1",
    r" --script ": "needs_sandbox",
    r" guest run | --service ": "needs_guest_machine",
    r"\b(redis-server|etcdctl) ": r"needs \1",
}

# A distribution lets every user open these devices, but a container may not. The copies are private to this process.
CLONE_NEWNS = 0x20000
OPEN_DEVICES = """mount --make-rprivate / && mount -t tmpfs devices "$0"
for device in /dev/fuse /dev/net/tun; do
  [[ ! -e $device ]] || { cp -a $device "$0" && chmod 666 "$0/${device##*/}" && mount --bind "$0/${device##*/}" $device; }
done
umount "$0"
"""

# Both preludes are one line long, so that a line of a script has its number on the page.
BASH_PRELUDE = (
    "set -e; "
    "page_failed() { echo \"$TYPED_PAGE:$1: $2\" >&2; exit 1; }; "
    "page_refused() { case $2 in 0 | 126 | 127) "
    "page_failed \"$1\" \"this command must be refused, but it exited with $2\";; esac; }; "
    "trap 'page_failed $LINENO \"exit status $?: $BASH_COMMAND\"' ERR; ")
POWERSHELL_PRELUDE = (
    "$ErrorActionPreference = 'Stop'; $PSNativeCommandUseErrorActionPreference = $true; ")


def language_and_marks(block):
    language, *marks = block.info.split() or [""]
    return language, dict(mark.partition("=")[::2] for mark in marks)


def quoted_block(blocks, quote):
    """Returns the sh block whose output the block `quote` shows, or None if there is none."""
    before = blocks[:blocks.index(quote)]
    return before[-1] if before and before[-1].info == "sh" else None


def quotes(blocks, folder):
    """Yields each quoted output, its sh block, and the file that gets the real output."""
    for block in blocks:
        if "output" in language_and_marks(block)[1]:
            yield block, quoted_block(blocks, block), folder / f"line-{block.line}.out"


def misquoted_lines(quote, printed):
    """Yields (line, message) for each line of the quote that is not in the printed text, or not in order."""
    remaining = [" ".join(line.split()) for line in printed.splitlines()]
    for number, line in enumerate(quote.lines, quote.line + 1):
        pieces = re.split(rf"(\.\.\.|{FIGURE})", " ".join(line.split()))
        pattern = "".join(re.escape(piece) if index % 2 == 0 else ".*" if piece == "..." else FIGURE
                          for index, piece in enumerate(pieces))
        matches = [index for index, real in enumerate(remaining) if re.fullmatch(pattern, real)]
        if matches:
            del remaining[:matches[0] + 1]
        elif pattern:
            yield number, f"the commands did not print this line: {line}"


def format_errors(prose, blocks):
    """Yields (line, message) for each code block that breaks the rules above."""
    for number, (before, line) in enumerate(zip([""] + prose, prose), 1):
        if re.match(r"( {4}|\t)\s*\S", line) and (not before.strip() or before.startswith("#")):
            yield number, "indented code block; fence it and name its language"
    for block in blocks:
        language, marks = language_and_marks(block)
        if block.indent:
            yield block.line, "indented code block; start the fence in the first column"
        if not block.closed:
            yield block.line, "the code block is never closed"
        if not language:
            yield block.line, "the code block names no language"
        elif language not in LANGUAGES:
            yield block.line, f"unknown language '{language}'; use one of: {' '.join(LANGUAGES)}"
        for mark, value in marks.items():
            if mark == "output":
                if quoted_block(blocks, block) is None:
                    yield block.line, "an output must follow an sh block that is run"
            elif mark not in ("file", "tested-by"):
                yield block.line, f"unknown mark '{mark}'; use file=, tested-by= or output"
            elif not value or Path(value).is_absolute() or ".." in Path(value).parts:
                yield block.line, f"{mark}= needs a relative path without '..'"
            elif mark == "tested-by" and not (ROOT / value).exists():
                yield block.line, f"tested-by={value} does not exist in the repository"


def write_script(blocks, page_length, folder):
    """Writes the page as a bash script into the folder. Returns it and whether it needs pwsh."""
    script = [""] * (page_length + 1)
    sessions, session = {}, None
    for block in blocks:
        language, marks = language_and_marks(block)
        body = slice(block.line, block.line + len(block.lines))
        if "file" in marks:
            session = None
            saved = folder / f"line-{block.line}"
            saved.write_text("".join(line + "\n" for line in block.lines))
            mode = "755" if saved.read_text().startswith("#!") else "644"
            script[block.line - 1] = shlex.join(["install", "-DTm", mode, str(saved), marks["file"]])
        elif "tested-by" in marks:
            continue
        elif language == "sh":
            session = None
            script[body] = block.lines
            for first, line in enumerate(block.lines, block.line):
                if line.lstrip().startswith("! "):
                    last = first
                    while script[last].endswith(("\\", "|")):
                        last += 1
                    check = f'page_refused {first + 1} "${{PIPESTATUS[-1]}}"; '
                    script[last + 1] = check + script[last + 1]
        elif language == "powershell":
            if session is None:
                path = folder / f"line-{block.line}.ps1"
                session = sessions[path] = [POWERSHELL_PRELUDE] + [""] * page_length
                script[block.line - 1] = shlex.join(
                    ["pwsh", "-NoProfile", "-NonInteractive", "-File", str(path)])
            session[body] = block.lines
    for _, commands, output in quotes(blocks, folder):
        script[commands.line - 1] += f"exec 8>&1 9>&2 >{shlex.quote(str(output))} 2>&1"
        script[commands.line + len(commands.lines)] += "exec >&8 2>&9 8>&- 9>&-"
    for path, lines in sessions.items():
        path.write_text("\n".join(lines))
    path = folder / "page.sh"
    path.write_text(BASH_PRELUDE + "\n".join(script))
    return path, bool(sessions) or any(" --script " in line for line in script)


def check_needs(blocks: list[fences.Block]) -> None:
    """Exits with SKIPPED if the machine lacks something that the examples use."""
    lines = []
    for block in blocks:
        language, marks = language_and_marks(block)
        if "file" in marks or (language == "sh" and "tested-by" not in marks):
            lines += block.lines
    checks = {found.expand(check) for pattern, check in NEEDS.items() for line in lines for found in re.finditer(pattern, line)}
    script = "; ".join(['source "$0"', *sorted(checks)])
    if status := subprocess.run(["bash", "-ec", script, ROOT / "tests/skips/needs.sh"]).returncode:
        sys.exit(status)


def find_powershell(folder):
    """Returns the path of pwsh: the pinned version in the folder, or else the one on PATH."""
    if folder is None:
        return shutil.which("pwsh") or sys.exit("The page needs pwsh on PATH, or --powershell FOLDER.")
    install = f'source "$1"; install_powershell "$2" >&2 || exit {SKIPPED}; printf %s "$pwsh"'
    installed = subprocess.run(["bash", "-c", install, "-", ROOT / "tests/powershell/install.sh", folder],
                               stdout=subprocess.PIPE, text=True)
    return installed.stdout if installed.returncode == 0 else sys.exit(installed.returncode)


def isolated_environment(scratch, programs, page):
    environment = {name: value for name, value in os.environ.items()
                   if not name.startswith(("FAILSIM_", "XDG_")) and name != "COMPUTERNAME"}
    for name in "HOME", "TMPDIR":
        environment[name] = str(scratch / name.lower())
        os.mkdir(environment[name])
    path = [str(Path(program).parent) for program in programs] + [os.environ["PATH"]]
    return environment | {
        "PATH": os.pathsep.join(path), "TYPED_PAGE": str(page), "BROWSER": "true", "NO_COLOR": "1",
        "LC_ALL": "C.UTF-8", "PSModulePath": str(ROOT / "tools/windows/powershell"),
        "POWERSHELL_TELEMETRY_OPTOUT": "1", "POWERSHELL_UPDATECHECK": "Off", "FAILSIM_EXIT_WITH": str(os.getpid())}


def become_ordinary_user(failsim, scratch):
    """Gives up root, and returns a copy of the program that the new user can reach."""
    (scratch / "bin").mkdir()
    for name in failsim.name, "failsim-node":
        shutil.copy(failsim.with_name(name), scratch / "bin")
    shutil.copytree(failsim.parents[1] / "share/failsim", scratch / "share/failsim")
    user = pwd.getpwnam("nobody")
    for path in scratch, *scratch.rglob("*"):
        os.chown(path, user.pw_uid, user.pw_gid)
    if os.path.exists("/dev/fuse") and ctypes.CDLL(None).unshare(CLONE_NEWNS) == 0:
        subprocess.run(["bash", "-ec", OPEN_DEVICES, scratch / "bin"], check=True)
    os.chdir("/")
    os.setgroups([])
    os.setgid(user.pw_gid)
    os.setuid(user.pw_uid)
    return scratch / "bin" / failsim.name


def run_script(script, directory, environment, seconds):
    """Returns whether the script succeeded in time. Ends its background jobs."""
    bash = subprocess.Popen(["bash", script], cwd=directory, env=environment, stdin=subprocess.DEVNULL,
                            start_new_session=True)
    try:
        return bash.wait(seconds) == 0
    except subprocess.TimeoutExpired:
        print(f"{environment['TYPED_PAGE']}: not finished after {seconds} s", file=sys.stderr)
        return False
    finally:
        try:
            os.killpg(bash.pid, signal.SIGKILL)
        except ProcessLookupError:
            pass  # The script has ended and left no job.
        bash.wait()


def stop_clusters(failsim, scratch, environment):
    """Stops the clusters that the page left running, and returns their directories."""
    listed = subprocess.check_output([failsim, "ps", "--output", "json"], env=environment)
    running = {Path(cluster["directory"]) for cluster in json.loads(listed)}
    # A page that sets XDG_STATE_HOME has clusters which this `ps` does not list.
    running |= {endpoints.parent for endpoints in scratch.rglob("endpoints.json")}
    for directory in running:
        subprocess.run([failsim, "down", "--dir", directory], env=environment)
    return running


def main():
    parser = argparse.ArgumentParser("type-page", description=__doc__,
                                     formatter_class=argparse.RawTextHelpFormatter)
    parser.add_argument("failsim", type=lambda path: Path(path).absolute(), help="the program")
    parser.add_argument("page", type=Path, help="a Markdown file")
    parser.add_argument("--twice", action="store_true", help="type the page again in the same directory")
    parser.add_argument("--ordinary-user", action="store_true", help="type it as nobody, if this runs as root")
    parser.add_argument("--powershell", metavar="FOLDER", help="install pwsh there, instead of using PATH")
    parser.add_argument("--timeout", metavar="SECONDS", type=float, default=120, help="for typing it once")
    options = parser.parse_args()
    signal.signal(signal.SIGTERM, lambda *_: sys.exit(1))

    prose, blocks = fences.split(options.page.read_text())
    if errors := sorted(format_errors(prose, blocks)):
        sys.exit("\n".join(f"{options.page}:{line}: {message}" for line, message in errors))

    check_needs(blocks)
    with tempfile.TemporaryDirectory(prefix="page-") as name:
        scratch = Path(name)
        script, needs_powershell = write_script(blocks, len(prose), scratch)
        if options.ordinary_user and os.geteuid() == 0:
            options.failsim = become_ordinary_user(options.failsim, scratch)
        programs = [options.failsim] + ([find_powershell(options.powershell)] if needs_powershell else [])
        environment = isolated_environment(scratch, programs, options.page)
        (scratch / "work").mkdir()
        for _ in range(2 if options.twice else 1):
            try:
                passed = run_script(script, scratch / "work", environment, options.timeout)
            finally:
                left_running = stop_clusters(options.failsim, scratch, environment)
            for quote, _, output in quotes(blocks, scratch):
                printed = output.read_text() if output.exists() else ""
                print(printed, end="", flush=True)
                for line, message in misquoted_lines(quote, printed) if passed else ():
                    print(f"{options.page}:{line}: {message}", file=sys.stderr)
                    passed = False
            if not passed:
                sys.exit(1)
            if left_running:
                sys.exit(f"{options.page}: leaves a cluster running; end with `failsim down --purge`")


if __name__ == "__main__":
    main()
