#!/usr/bin/env bash
# A reminder, not a regime: the pure code names nothing that would tie a run to a clock, a thread, a
# hash order or a rounding mode, each layer includes only what is below it, and one function executes
# other programs.
#
#   lint.sh SOURCE_DIR
#
# Prints one line per finding, "file:line: why", and fails if there is one. Comments and the text of
# string literals are not looked at.
set -euo pipefail
export LC_ALL=C  # Matching bytes is several times faster than matching characters.
cd "$1"

pure=(cluster node/power node/model node/incident tools/check tools/control tools/backend/simulation tools/analysis/explore)
# Where runs are written to; and the command around the worlds, which runs seeds side by side and
# says how long they took.
not_pure=(tools/check/history_reader.cc tools/check/history_writer.cc
  tools/check/report/run_directory.h tools/check/report/run_directory.cc
  tools/check/report/run_recorder.h tools/check/report/run_recorder.cc
  tools/analysis/explore/campaign.h tools/analysis/explore/campaign.cc tools/analysis/explore/explore.cc
  tools/analysis/explore/one_seed.cc tools/analysis/explore/report.cc tools/analysis/explore/assertion.cc)

forbidden=(
  '\bunordered_\w+'                 # iteration order differs between libraries
  '\bstd::hash\b'
  '\b(system|steady|high_resolution)_clock\b'
  '<chrono>'
  '\b(thread|jthread|this_thread|thread_local)\b'
  '\bpthread_\w+'
  '\b(float|double)\b'              # rounding and printing differ between machines
  '\bs?rand\('
  '\brandom_device\b'
  '\bstd::(random_)?shuffle\b'      # libraries draw differently from the same engine
  '\b\w+_distribution\b'
  '\bboost/(?!json|describe/|mp11/|algorithm/hex|uuid/uuid_io|locale/encoding_utf)'  # these parts only compute
  '\brocksdb/'
)

# Only execute() in this file may use these. node/ cannot include it, and so starts no program.
executor=tools/base/spawn.cc
executing='\b(exec[lv]p?e?|fexecve|execveat|SYS_execve(at)?|posix_spawnp?|popen)\b|(std|\W)::system\b|(?<![\w.>:])system\(|boost/process'

# layer: what its quoted includes may begin with; both are patterns
layers=(
  'cluster: cluster/'
  'storage: storage/ cluster/'
  'node: node/ storage/ cluster/'
  'tools/check: tools/check/ tools/base/junit.h node/base/markup.h node/incident/page.h cluster/'
  'tools/check/invariants: tools/check/invariants/ cluster/'
  'node/model: node/model/ node/base/markup.h node/base/percent_encoding.h cluster/'
  'tools/backend/simulation: tools/backend/simulation/ tools/backend/prepared_state.h node/api/answer_faults.h node/incident/ node/power/ tools/check/ tools/control/ storage/ cluster/'
  'tools/control: tools/control/ tools/base/errors.h node/power/ cluster/'
)

# order TOP FOLDER...: each folder of TOP may include itself, the folders before it, and $below.
order() {
  local top=$1 folder
  for folder in "${@:2}"; do
    below+=" $top/$folder/"
    layers+=("$top/$folder: $below")
  done
}
below=''
order cluster proto base event raft wire migration property vm hardware state apply planner request membership leader diagnosis
# The files beside the folders are the contract between a member and its caller.
below+=' cluster/[a-z_]+[.]h'
order cluster fault member windows_log
below='cluster/ storage/'
order node base power model incident journal guard http transport volume hypervisor loop faults api page runtime
order tools base check control backend guest scenario analysis windows cli dev

# The code of files, each line after "file:line:" and a tab: comments gone, literals empty, includes
# kept.
code_of() {
  awk '
    function strip(line,   out, c, two, quote) {
      if (!in_comment && line !~ /["\x27\/]/) return line
      out = ""; quote = ""
      while (line != "") {
        c = substr(line, 1, 1); two = substr(line, 1, 2)
        if (in_comment) {
          if (two == "*/") { in_comment = 0; line = substr(line, 3) } else line = substr(line, 2)
        } else if (quote != "") {
          if (c == "\\") { line = substr(line, 3); continue }
          if (c == quote) { out = out c; quote = "" }
          line = substr(line, 2)
        } else if (two == "//") {
          return out
        } else if (two == "/*") {
          in_comment = 1; line = substr(line, 3)
        } else {
          # An apostrophe after a digit separates thousands; it opens no literal.
          if (c == "\"" || (c == "\x27" && out !~ /[0-9a-fA-F]$/)) quote = c
          out = out c; line = substr(line, 2)
        }
      }
      return out
    }
    FNR == 1 { in_comment = 0 }
    /^[ \t]*\/\// && !in_comment { next }
    !in_comment && /^[ \t]*#[ \t]*include/ { sub(/\/\/.*/, ""); print FILENAME ":" FNR ":\t" $0; next }
    { print FILENAME ":" FNR ":\t" strip($0) }' "$@"
}

# Those lines of standard input that match, if any.
matching() { grep "$@" || (($? == 1)); }

folders=()
for folder in cluster storage node tools; do
  [[ -d $folder ]] && folders+=("$folder")
done
mapfile -t sources < <(
  find "${folders[@]}" -type f \( -name '*.h' -o -name '*.cc' -o -name '*.proto' \) | sort
)
code=$(code_of "${sources[@]}")

findings=$(
  pattern=$(IFS='|'; echo "${forbidden[*]}")
  pure_code=$(IFS='|'; echo "^(${pure[*]})/")
  exceptions=$(IFS='|'; echo "^(${not_pure[*]}):")
  matching -E "$pure_code" <<<"$code" | matching -vE "$exceptions" |
    matching -P "\t.*?($pattern)" | sed 's|:\t|: not in pure code: |'

  matching -P "\t.*?($executing)" <<<"$code" | matching -v "^$executor:" |
    sed "s|:\t|: only $executor may execute a program: |"

  includes=$(matching -F include <<<"$code")
  for layer in "${layers[@]}"; do
    folder=${layer%%:*}
    read -ra allowed <<<"${layer#*:}"
    pattern=$(IFS='|'; echo "${allowed[*]}")
    matching -P "^$folder/"$'[^\t]*\t[ \t]*#[ \t]*include[ \t]*"' <<<"$includes" |
      matching -vE "include[ \t]*\"($pattern)" |
      sed "s|:\t|: ${folder%%(*}/ may not include this: |"
  done
)

if [[ -n $findings ]]; then
  printf '%s\n' "$findings"
  exit 1
fi
