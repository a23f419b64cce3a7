#!/usr/bin/env bash
# lint.sh finds what it is for, and nothing in comments, literals or longer words.
#
#   lint_test.sh PATH_OF_LINT
set -euo pipefail
lint=$1
tree=$(mktemp -d)
trap 'rm -rf "$tree"' EXIT
mkdir -p "$tree"/{cluster/raft,node/http,storage,tools/backend/simulation}

# expect COUNT WHAT: so many findings in the tree as it stands.
expect() {
  local found
  found=$(bash "$lint" "$tree" || true)
  local count=0
  [[ -z $found ]] || count=$(wc -l <<<"$found")
  if ((count != $1)); then
    printf 'expected %d findings for %s, got %d:\n%s\n' "$1" "$2" "$count" "$found"
    exit 1
  fi
}

file=$tree/cluster/raft/a.cc

cat >"$file" <<'CODE'
#include <vector>  // not <chrono>
#include "cluster/base/ids.h"
// a thread, a double, std::hash; a client's word
/* system_clock
   rand() */ int x = 1'000'000;  // boost/asio
const char* s = "double \" thread"; char c = '"'; int doubled, threads, operand(int);
CODE
expect 0 "comments, literals and longer words"

cat >"$file" <<'CODE'
#include <chrono>
#include <unordered_map>
#include <boost/asio.hpp>
std::unordered_set<int> a;
double b = 1'000; float c;
int d = rand();
auto e = std::hash<int>();
std::thread f; auto g = std::chrono::steady_clock::now();
std::uniform_int_distribution<int> h; /* fine */ std::mt19937 i;
CODE
expect 9 "one forbidden word on each line"
rm "$file"

echo 'optional float share = 1;' >"$tree/cluster/a.proto"
expect 1 "a proto file"
rm "$tree/cluster/a.proto"

echo '#include "node/runtime.h"' >"$tree/cluster/a.h"
echo '#include "tools/backend/simulation/world.h"' >"$tree/node/a.h"
echo '#include "node/runtime.h"' >"$tree/storage/a.h"
echo '#include "node/runtime/runtime.h"' >"$tree/tools/backend/simulation/a.h"
expect 4 "includes from a layer above"

echo '#include "cluster/base/ids.h"' >"$tree/cluster/a.h"
echo '#include "cluster/apply/apply.h"' >"$tree/cluster/raft/a.h"
expect 4 "an include from a folder of the core that is above"

echo '#include "node/api/routes.h"' >"$tree/node/http/a.h"
expect 5 "an include from a folder of the node that is above"

rm -r "${tree:?}"/*
mkdir -p "$tree"/{node/page,tools/{base,cli}}
cat >"$tree/tools/base/spawn.cc" <<'CODE'
::execv(path, words);
execvpe(path, words, variables);
::execl(path, path, nullptr);
::posix_spawnp(&child, path, nullptr, nullptr, words, environ);
std::system("failsim");
system("failsim");
::popen("failsim", "r");
execute(words); queue.executed(); computer.system(); operating_system(); boost::system::error_code e;
CODE
expect 0 "the file that executes programs"
cp "$tree/tools/base/spawn.cc" "$tree/tools/cli/a.cc"
expect 7 "programs that another tool executes"
mv "$tree/tools/cli/a.cc" "$tree/node/page/a.cc"
echo '#include "tools/base/spawn.h"' >"$tree/node/a.h"
expect 8 "programs that a node executes"
