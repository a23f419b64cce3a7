# What the scripts of this folder share; README.md describes them.
#
# Sourcing this file installs the missing packages and restarts the script in its own PID and mount
# namespaces, so that no process or mount outlives it. `work` is an empty directory that is deleted afterwards.
# shellcheck shell=bash

source "$(dirname "${BASH_SOURCE[0]}")/../../tools/dev/lib.sh"
source "$(dirname "${BASH_SOURCE[0]}")/../../tools/dev/debian.sh"
shopt -s inherit_errexit
export PATH=$PATH:/usr/sbin:/sbin NO_COLOR=1
exec </dev/null

if (($$ != 1)) || [[ -z ${FAILSIM_SHIPPED_WORK:-} ]]; then
  ((EUID == 0)) || die "this test needs root."
  "${root:?}/tools/setup" tests/shipped
  work=$(mktemp -d /var/tmp/failsim.XXXXXX)
  FAILSIM_SHIPPED_WORK=$work unshare --pid --mount-proc --kill-child "$0" "$@" &
  trap 'kill -KILL $! && wait $!' INT TERM
  trap 'rm -rf --one-file-system "$work"' EXIT
  wait $!
  exit
fi

work=$FAILSIM_SHIPPED_WORK
chmod 755 "$work"
release=$(. /etc/os-release && echo "$VERSION_CODENAME")
steps=0
clean_ups=()

# step TEXT: announces the next check. The last line of the script is "N passed, N failed", of these steps.
step() {
  steps=$((steps + 1))
  say "== ${0##*/}, at $SECONDS s: $1"
}

_finish() {
  local status=$? clean_up
  for clean_up in "${clean_ups[@]}"; do "$clean_up" || status=1; done
  if ((status == 0)); then
    echo "$steps passed, 0 failed"
  else
    echo "$((steps > 0 ? steps - 1 : 0)) passed, 1 failed"
  fi
  exit "$status"
}
trap _finish EXIT

# wait_for SECONDS WHAT COMMAND...: repeats the command until it succeeds, and fails at the deadline.
wait_for() {
  local deadline=$((SECONDS + $1)) what=$2
  shift 2
  until "$@" >"$work/last-attempt" 2>&1; do
    ((SECONDS < deadline)) || die "timed out waiting for $what. The last attempt printed: $(<"$work/last-attempt")"
    sleep 0.2
  done
}

# expect_output PATTERN COMMAND...: the command must succeed and print a line that matches the pattern.
expect_output() {
  local output
  output=$("${@:2}") || die "\"${*:2}\" failed: $output"
  grep -qE -- "$1" <<<"$output" || die "\"${*:2}\" printed no line that matches $1: $output"
}

# example PAGE HEADING [LANGUAGE]: prints the code blocks (default: sh) directly below that heading of a
# how-to page, so that the commands which are tested are those which the manual shows.
example() {
  awk -v heading="$2" -v fence="\`\`\`${3:-sh}" '
    /^```/ { fenced = !fenced; wanted = fenced && inside && $1 == fence; next }
    !fenced && sub(/^#+ /, "") { inside = $0 == heading }
    wanted { print; found = 1 }
    END { exit !found }' "$root/docs/how-to/$1" || die "$1 has no example below \"$2\"."
}

# conda_programs NAME PACKAGE...: installs packages of conda-forge below build/, and puts them on the PATH.
conda_programs() {
  local prefix=$root/build/conda/$1
  shift
  if ! grep -sqxF -- "$*" "$prefix/installed"; then
    command -v micromamba >/dev/null || die "micromamba is missing; it installs $* from conda-forge."
    rm -rf "$prefix"
    quietly "conda-${prefix##*/}" micromamba create --yes --root-prefix "$root/build/conda/cache" \
      --prefix "$prefix" --override-channels --channel conda-forge "$@"
    echo "$*" >"$prefix/installed"
  fi
  PATH=$PATH:$prefix/bin
}

# copy_package DIR: puts the package there: FAILSIM_PACKAGE if that is set, or else what tools/package builds.
copy_package() {
  local package=${FAILSIM_PACKAGE:-}
  [[ -n $package ]] || package=$("$root/tools/package" deb)
  install -D -m 644 "$package" "$1/$(dpkg-deb --showformat='${Package}_${Version}_${Architecture}.deb' --show "$package")"
}

# expect_hardened PREFIX: the installed programs must have the marks of cmake/hardening.cmake.
expect_hardened() {
  local program mark
  for program in "$1"/bin/failsim "$1"/libexec/failsim/failsim-{node,remote}; do
    for mark in __stack_chk_fail '_chk@' GNU_RELRO 'Flags:.* NOW' 'Flags:.* PIE' 'GNU_STACK.* RW '; do
      expect_output "$mark" readelf --wide --dyn-syms --dynamic --segments "$program"
    done
  done
}

# expect_demo_and_service_sweep FAILSIM RUNNER...: the demo passes, and a sweep finds where the example service loses
# data. RUNNER runs a line of shell as an ordinary user. In this test's mount namespace, everybody may then open the
# FUSE and TUN devices, as on a system with udev.
expect_demo_and_service_sweep() {
  local device copy
  for device in /dev/fuse /dev/net/tun; do
    copy=$work/${device##*/}
    cp --archive "$device" "$copy"
    chmod 666 "$copy"
    mount --bind "$copy" "$device"
  done
  quietly shipped-demo "${@:2}" "$1 demo"
  expect_output '^[0-9]+ runs: [0-9]+ passed, 0 failed' "${@:2}" "bash -s $1" <"$root/tools/dev/demo-service"
}

# expect_same_runs FAILSIM FAILSIM: twenty seeds must give the same trace hashes with both programs.
expect_same_runs() {
  local seed program hashes
  for seed in {1..20}; do
    hashes=()
    for program; do
      hashes+=("$(XDG_STATE_HOME=$work/state "$program" explore --seed "$seed" --keep '' --output json |
        grep -oP '"trace\w*":"[^"]+"')")
    done
    [[ ${hashes[0]} == "${hashes[1]}" ]] || die "seed $seed gives different runs: ${hashes[*]}"
  done
}

# offline COMMAND...: runs the command in the test's network namespace, which has no route to the outside.
# Fixed ports are free there, and no server is exposed.
offline() { nsenter --net="$work/network" "$@"; }
touch "$work/network"
unshare --net="$work/network" ip link set lo up
