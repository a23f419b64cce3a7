#!/usr/bin/env bash
# Checks what tools/setup does on a system without apt. A mock replaces micromamba; `.ci/release conda-forge` uses the real one.
set -euo pipefail
source "$(dirname "${BASH_SOURCE[0]}")/../../tools/dev/lib.sh"

work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cd "$work"
mkdir bin clone
env -C "${root:?}" cp --parents tools/{setup,packages.txt,conda-forge.yml} tools/dev/{lib,toolchain}.sh "$work/clone"
for program in bash dirname ln mkdir mv rm sed tail tee touch uname; do ln -s "$(type -P "$program")" bin; done

setup() { env -i HOME="$work" PATH="$work/bin" "${@:2}" "$1/tools/setup" 2>messages; }
expect_message() { grep -q "$1" messages || die "the messages lack \"$1\": $(<messages)"; }
expect_installations() { (($(wc -l <calls) == $1)) || die "$2"; }

! setup clone || die "setup succeeded without apt and micromamba."
expect_message 'this system has no apt'
expect_message micromamba-installation

cat >bin/micromamba <<'END'
#!/usr/bin/env bash
echo "$*" >>"$HOME/calls"
while [[ $1 != --prefix ]]; do shift; done
mkdir -p "$2/bin"
END
chmod +x bin/micromamba
! setup clone FAILSIM_TOOLCHAIN=apt || die "setup ignored FAILSIM_TOOLCHAIN=apt."

setup clone FAILSIM_TOOLCHAIN=conda-forge
[[ ! -e clone/build/toolchain/chosen ]] || die "building the archive would change the toolchain of tools/demo."
setup clone
expect_message 'Using conda-forge instead'
[[ -e clone/build/toolchain/chosen ]] || die "the clone does not remember its toolchain."
expect_installations 1 "the same packages were not installed exactly once."

echo '  - another=1.0' >>clone/tools/conda-forge.yml
setup clone
expect_installations 2 "a changed list was not installed."
mv clone moved
setup moved
expect_installations 3 "a moved clone kept files that contain its old path."
