#!/usr/bin/env bash
# The installed programs cannot plant a bug: none of them contains the table of planted bugs.
#
#   no_mistakes.sh TABLE EXECUTABLE...
set -euo pipefail
table=$1
shift
mapfile -t words < <(grep -oP '\{Mistake::k\w+, "\K[a-z-]+' "$table")
((${#words[@]} > 15)) || { echo "$table: not the table of the mistakes"; exit 1; }
status=0
for executable in "$@"; do
  found=$(printf '%s\n' "${words[@]}" | LC_ALL=C grep -aoF -m 1 -f - "$executable" | head -n 1) || true
  [[ -z $found ]] && continue
  echo "$executable holds '$found': it was built with planted mistakes"
  status=1
done
exit $status
