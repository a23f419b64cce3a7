# Lets a test script skip itself if the machine lacks something. The test needs SKIP_RETURN_CODE 77 in CMake.
# shellcheck shell=bash

_skips=$(dirname "$(realpath "${BASH_SOURCE[0]}")")

# skip REASON: ends the test as skipped.
skip() {
  echo "Skipped: $1" >&2
  exit 77
}

# needs PROGRAM...: skips the test unless every program is on the PATH.
needs() {
  local program
  for program in "$@"; do
    command -v "$program" >/dev/null || skip "$program is not installed."
  done
}

# needs_python [MODULE...]: sets `python` to an interpreter that has the modules, or skips the test. The system's
# interpreter comes first, because tests/packages.txt installs the modules for it. The modules are not imported, so
# one that is installed but broken fails the test.
needs_python() {
  local absent=python3
  for python in /usr/bin/python3 "$(command -v python3)"; do
    [[ -x $python ]] || continue
    absent=$("$python" -c 'import importlib.util, sys
print(next((f"The Python module {name}" for name in sys.argv[1:] if not importlib.util.find_spec(name)), ""))' "$@") || exit
    [[ -n $absent ]] || return 0
  done
  skip "$absent is not installed."
}

# Succeeds if this user may create the namespaces of a sandbox. A container or a chroot often forbids that.
has_sandbox() { bwrap --unshare-all --unshare-user --ro-bind / / --proc /proc true; }

needs_sandbox() { has_sandbox || skip "PowerShell needs a sandbox, which bubblewrap cannot create here."; }

# Skips the test unless this user may give a VM its own disk and network, which a container often forbids.
needs_guest_machine() {
  local namespaces=(--mount --net --pid --time --fork --mount-proc true)
  [[ -w /dev/fuse && -w /dev/net/tun ]] && { unshare "${namespaces[@]}" || unshare --map-root-user "${namespaces[@]}"; } 2>/dev/null ||
    skip "A VM cannot have its own disk and network here."
}

# run_pytest ARGUMENT...: runs pytest, after needs_python, so that it names each case that it skips.
run_pytest() {
  PYTHONPATH=$_skips/plugin${PYTHONPATH:+:$PYTHONPATH} PYTHONDONTWRITEBYTECODE=1 "$python" -m pytest -p name_skips "$@"
}
