# Every part of .ci/run, .ci/deep and .ci/release, as a function part_NAME. tests/README.md says what each one checks.
# A function build_for_NAME runs earlier, in the background, so it cannot build `release` or `dist`, which parts build.
# shellcheck shell=bash

source "$(dirname "${BASH_SOURCE[0]}")/parts.sh"

# Installs everything that a test would otherwise be skipped for. What cannot be installed fails this part.
part_setup() {
  "$root/tools/setup" tests
  "$root/tools/setup" .ci
  source "$root/tests/powershell/install.sh"
  install_powershell "$root/build/release/tests/powershell/installed" >&2
  install_pester "$root/build/release/tests/powershell/installed" >&2
}

part_lint() { "$root/.ci/lint"; }

# One ctest runs both groups, so that the tests that wait overlap with those that compute.
part_test() { "$root/tools/test" --all; }

# Compiling for a sanitizer costs more than running most tests under it, so this build is not optimised and
# contains only the engine. The long tests are left to `.ci/deep sanitizers`.
slow='^Deep|^Forecast\.IsRight|^NotConverging\.IsSaid|^Throttle\.OfRandom|^Remedies\.|^PowerCuts\.|OfLargeRows'
slow+='|^VolumeFilesTest\.AJournalStaysBounded|^OrderFuzz\.HoldsForRandomChanges'
slow+='|^Migration\.TwentyInARow|^Numbers/Streams\..*/[148]|^Places/CorruptedStream\..*/spliced|^Disk/PowerCut\.'
slow+='|^Streams/SplicedMigration\.|^AStoreOpenedAgainAndAgain\.|TornAtAnyByte'
slow+='|^Returning\.|^MigrationStory\.PagesHaveTheTime|^PostCopy\.(AConnectionThatBreaks|PagesThatAreGivenUp)|^HardwareFuzz\.'
slow+='|RecoversFromAnyHistory'

# build_tests PRESET [TARGET...]
build_tests() {
  "$root/tools/setup" tests
  "$root/tools/setup" .ci
  build "$@"
}

build_for_asan() { build_tests asan engine_tests; }
part_asan() { FAILSIM_RAFT_SEEDS=10 run_tests asan --label-regex engine --exclude-regex "$slow"; }

build_for_threads() { build_tests tsan threads_tests; }
part_threads() { run_tests tsan; }

# test_shipped_build PRESET [CTEST ARGUMENT...]
test_shipped_build() {
  build_tests dist
  run_tests "$@"
}

# deep_tests CTEST ARGUMENT...: runs those of the tests whose names begin with Deep that the arguments select.
deep_tests() { test_shipped_build deep "$@"; }

part_quick() { test_shipped_build dist; }
part_seeds() { deep_tests --exclude-regex '^Deep/(Backends|Clients|Dashboard|PowerShell|Matrix\.|Migrations|Model\.|Endurance|Programs\.|Routes|Sweep\.)'; }
# A scenario on real processes mostly waits, and uses about a third of a core.
part_backends() { deep_tests --parallel 5 --tests-regex '^Deep/(Backends|Routes)'; }
part_clients() { deep_tests --tests-regex '^Deep/(Clients|Dashboard|PowerShell)\.'; }
part_matrix() { deep_tests --tests-regex '^Deep/Matrix\.'; }
part_migrations() { deep_tests --tests-regex '^Deep/Migrations'; }
part_model() { deep_tests --tests-regex '^Deep/Model\.'; }
part_endurance() { deep_tests --tests-regex '^Deep/Endurance'; }
part_programs() {
  "$root/tools/setup" tests/programs
  deep_tests --tests-regex '^Deep/Programs\.'
}
part_sweep() { deep_tests --tests-regex '^Deep/Sweep\.' --exclude-regex mutants; }
part_mutants() { deep_tests --tests-regex '^Deep/Sweep\.mutants'; }
part_analyzer() { FAILSIM_TIDY_CHECKS='' "$root/.ci/lint"; }

build_for_sanitizers() { build_tests asan-deep; }

# Everything that runs without a cluster of processes. Sanitized code is many times slower, so it gets only the first
# seeds and the scenarios of cancels.
part_sanitizers() {
  local long='^Deep|^Seeds/Chaos.*/[1-9]|^Nodes/ChaosOfSizes.*/[2-9]|^ChaosPlan\.|^ChaosOfOneSeed\.|^Explore\.'
  long+='|^Campaign\.|^Model\.|^MatrixCases\.(AreTheSameTwice|EndAsDocumented)|Planted\.IsFound|WithTheMistake'
  long+='|^NotConverging\.IsSaidIn(ThreeRoundsOfMost|FiveRounds)|^scenario\.([^c]|c[^a])'
  FAILSIM_RAFT_SEEDS=10 run_tests asan-deep --exclude-regex "$long"
}

build_for_sanitized-cluster() { build_tests asan-deep e2e_test failsim-remote; }

# A cluster survives a node that a sanitizer ends, so a test alone would not notice. The reports are checked, too.
part_sanitized-cluster() {
  local reports=$logs/sanitizer-reports folder=$root/build/asan-deep status=0
  local failsim=("$folder/bin/failsim" --dir "$folder/crashed")
  rm -rf "$reports"
  mkdir "$reports"
  export ASAN_OPTIONS="log_path='$reports/report'" UBSAN_OPTIONS="log_path='$reports/report':print_stacktrace=1"

  # A crash on purpose shows that the report of a node gets there.
  "${failsim[@]}" up --detach --exit-with "$BASHPID"
  kill -SEGV "$("${failsim[@]}" node show node-3 --output json | grep -oP '"pid":\K\d+')"
  "${failsim[@]}" wait 'node(node-3).state != Up'
  "${failsim[@]}" down --purge
  grep -lZ 'AddressSanitizer: SEGV' "$reports"/* | xargs -0 rm

  run_tests asan-cluster --label-regex e2e --tests-regex \
    '^(BadInput|BrokenMigration|ClusterTest|Failpoints|Faults|Membership|Migration|PostCopy|Snapshot|StrangerTest)\.' ||
    status=$?
  if grep -rh '' "$reports" >&2; then die "the sanitizers have reported the errors above."; fi
  return "$status"
}

build_for_fuzz() {
  "$root/tools/setup" tests/fuzz
  build fuzz fuzzers
}
part_fuzz() { "$root/tools/fuzz" "$((12 * TEST_REPEAT))s"; }

# The benchmarks still build and run. Their figures are not judged here.
part_bench() {
  local rows
  rows=$("$root/tools/bench" startup writes --short --count 1 --output json)
  grep -q '"value"' <<<"$rows"
}

releases=(1bf982ad 216707d4)
build_for_upgrade() { for release in "${releases[@]}"; do "$root/tests/shipped/build-release" "$release"; done; }
part_upgrade() {
  for release in "${releases[@]}"; do "$root/tests/shipped/upgrade" "$release"; done
  "$root/tests/shipped/upgrade-steps"
}

part_ansible() { "$root/tests/shipped/ansible"; }

# Another CMake project builds failsim with GCC from a Git URL, and the unit tests run on that build.
part_fetch-content() { "$root/tests/shipped/fetch-content"; }

# The README's commands come first. On a new Debian 13, that shows any test that lacks the label `extra` but needs it.
newcomer='tools/demo && tools/test && tools/test --all --label-regex extra'
part_debian13() { "$root/tools/on-debian" trixie bash -c "$newcomer"; }
part_conda-forge() { "$root/tools/on-debian" --user bookworm bash -c "$newcomer"; }
part_archive() { "$root/tests/shipped/archive"; }
part_package() { "$root/tests/shipped/package"; }
part_images() { "$root/tests/shipped/images"; }
part_slurm() { "$root/tests/shipped/slurm"; }
part_kubernetes() { "$root/tests/shipped/kubernetes"; }
