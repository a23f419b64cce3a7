#!/usr/bin/env bash
# Takes a scratch repository through two releases, and checks what tools/dev/version says at each step.
set -euo pipefail
source "$(dirname "${BASH_SOURCE[0]}")/../../tools/dev/lib.sh"

for program in git dpkg; do
  command -v "$program" >/dev/null || { echo "Skipped: the order of versions needs $program." && exit 77; }
done
scratch=$(mktemp -d)
trap 'rm -rf "$scratch"' EXIT
install -D -t "$scratch/tools/dev" "$root"/tools/dev/{version,*.sh}
cd "$scratch"
unset "${!GIT_@}"
export GIT_CONFIG_GLOBAL=/dev/null GIT_CONFIG_NOSYSTEM=1 GIT_COMMITTER_DATE=2030-01-01T00:00:00Z

declare_versions() {
  echo "project(failsim VERSION $1 LANGUAGES CXX)" >CMakeLists.txt
  printf '# Changelog\n\n## %s (2030-01-01)\n' "$2" >CHANGELOG.md
}
commit() { git add . && git -c user.name=test -c user.email=test@test.invalid commit --quiet --allow-empty -m change; }

previous=0.1.0
# expect_newer REGEX [TAG]
expect_newer() {
  local version
  version=$(tools/dev/version "${@:2}")
  [[ $version =~ ^$1$ ]] || die "the version $version does not match $1."
  dpkg --compare-versions "$version" gt "$previous" || die "apt would not upgrade $previous to $version."
  previous=$version
}

# expect_refusal TEXT [TAG]
expect_refusal() {
  local message
  if message=$(tools/dev/version "${@:2}" 2>&1); then die "the version $message was accepted."; fi
  [[ $message == *"$1"* ]] || die "the refusal lacks \"$1\": $message"
}

declare_versions 1.9.0 1.9.0
expect_newer '1.9.0~0source'
git init --quiet --initial-branch=main
for count in 1 2; do
  commit
  expect_newer "1.9.0~git20300101000000.$count.g[0-9a-f]+"
done
expect_refusal 'not the release v1.9.0' v1.9.0
git tag v1.9.0
expect_newer 1.9.0 v1.9.0
expect_refusal 'not the release v1.9.1' v1.9.1
echo >>CMakeLists.txt
expect_newer '1.9.0\+git.*\+modified'
expect_refusal 'not the release v1.9.0' v1.9.0
commit
expect_newer '1.9.0\+git20300101000000.3.g[0-9a-f]+'
declare_versions 1.10.0 1.9.0
expect_refusal 'CHANGELOG.md begins with 1.9.0'
declare_versions 1.10.0 1.10.0
commit
expect_newer '1.10.0~git.*'
git tag v2.0.0
expect_refusal 'has the tag v2.0.0'
