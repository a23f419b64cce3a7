"""report.py JUNIT_FILE: names every test of a ctest run that failed or was skipped, and prints the counts.

Exits with 1 if a test failed. A test has also failed if it could not start, ran no case, or was skipped without a reason.
"""
import re
import sys
import xml.etree.ElementTree as xml
from typing import NamedTuple

NO_REASON = "No reason was given."

# How each framework names a case that it skips.
SKIPS = [
    r"^Skipped(?: \[(?P<case>.+?)\])?: (?P<reason>.+)",  # needs.sh and the pytest plugin
    r"^.+: Skipped\n(?P<reason>(?:(?!\[ [A-Z ]{8} \]).*\n)*)\[  SKIPPED \] (?P<case>[^\s,]+)",  # GoogleTest
    r"^(?P<case>.+) \.\.\. skipped ['\"](?P<reason>.*)['\"]$",  # unittest -v
    r"^(?: +\S+\.go:\d+: (?P<reason>.*)\n)? *--- SKIP: (?P<case>\S+)",  # go test -v
    r"^ *ok \d+ - (?P<case>.+) # (?:SKIP|TODO)(?P<reason>.*)",  # node --test, as TAP
    r"^ *\ufe63 (?P<case>.+) \([\d.]+ms\) # (?P<reason>.*)",  # node --test, as a list
    r"^ *\[[!?]\] (?P<case>.+?)(?: is (?:skipped|inconclusive))?(?:,? because (?P<reason>.+?))?"
    r"(?: [\d.]+m?s(?: \(.*\))?)?$",  # Pester
]

# How each framework counts them. This finds the skips of a suite that is too quiet to name them.
TOTALS = [
    r"^\[  SKIPPED \] (\d+) tests?,", r"^  YOU HAVE (\d+) DISABLED",  # GoogleTest
    r"\b(\d+) (?:skipped|xfailed)(?=.* in [\d.]+s\b)",  # pytest
    r"^(?:OK|FAILED) \(.*skipped=(\d+)",  # unittest
    r"^[#\u2139] (?:skipped|todo) (\d+)$",  # node --test
    r"\b(?:Skipped|Inconclusive): (\d+)(?=,.* NotRun: )",  # Pester
]

# GoogleTest, unittest, Go and Node.js succeed even if no case ran.
NOTHING_PASSED = r"^\[  PASSED  \] 0 tests|^Ran 0 tests|^testing: warning: no tests to run|^[#\u2139] pass 0$"


class Skip(NamedTuple):
    name: str
    reason: str


def skips_in(test: str, output: str) -> list[Skip]:
    skips = [Skip(test if found["case"] in (None, test) else f"{test} > {found['case']}",
                  " ".join((found["reason"] or "").split()) or NO_REASON)
             for pattern in SKIPS for found in re.finditer(pattern, output, re.MULTILINE)]
    total = sum(int(count) for pattern in TOTALS for count in re.findall(pattern, output, re.MULTILINE))
    return skips + [Skip(f"{test} > unnamed case {number + 1}", NO_REASON) for number in range(total - len(skips))]


def judge(test: xml.Element) -> tuple[str, list[Skip]]:
    """Returns "passed", "skipped" or the kind of failure, and what the test has skipped."""
    name, status = test.attrib["name"], test.attrib["status"]
    if status == "disabled":
        return "skipped", [Skip(name, "The test is disabled.")]
    # ctest writes the escape character of a colour in this form.
    output = re.sub(r"\[NON-XML-CHAR-0x1B\]\[[\d;]*m", "", test.findtext("system-out", ""))
    skips = skips_in(name, output)
    if status == "fail":
        return "failed", skips
    if status == "run":
        if re.search(NOTHING_PASSED, output, re.MULTILINE) or any(skip.name == name for skip in skips):
            return "skipped" if skips else "failed, ran no case", skips
        return "passed", skips
    if not any(mark.attrib["message"].startswith("SKIP_") for mark in test.iter("skipped")):
        return "failed, not run", []
    if all(skip.reason == NO_REASON for skip in skips):
        return "failed, skipped without a reason", []
    return "skipped", skips


def main(path: str) -> int:
    passed = 0
    failures: list[str] = []
    skipped: list[Skip] = []
    for test in xml.parse(path).iter("testcase"):
        verdict, skips = judge(test)
        skipped += skips
        passed += verdict == "passed"
        if verdict.startswith("failed"):
            failures.append(f"{verdict}: {test.attrib['name']}")
    for skip in sorted(skipped):
        print(f"Skipped [{skip.name}]: {skip.reason}")
    print(*failures, f"{passed} passed, {len(failures)} failed, {len(skipped)} skipped", sep="\n")
    return 1 if failures else 0


if __name__ == "__main__":
    sys.exit(main(sys.argv[1]))
