// A cluster whose disk is full. Each test is a shell script with a small tmpfs of its own.
#include "tests/e2e/running_cluster.h"

namespace failsim::test {
namespace {

constexpr const char* kFullDiskPrelude = R"sh(
  set -ex
  mkdir -p disk
  mount -t tmpfs -o size=48m tmpfs disk
  export TMPDIR=$PWD/disk XDG_STATE_HOME=$PWD/disk/state
  backend=$1
  f() { "$0" --dir disk/cluster "$@"; }
  up() { f up --detach --on "$backend" "$@"; }
  fails() { ! "$@"; }
  fill() { fails cat /dev/zero >>"${1:-disk}/other"; }
  eventually() { local end=$((SECONDS + 60)); until "$@"; do ((SECONDS < end)) || return; done; }
  trap 'f down --purge' EXIT
)sh";

class FullDisk : public ClusterTest {
 protected:
  void SetUp() override {
    ClusterTest::SetUp();
    if (run_program({"/usr/bin/env", "unshare", "-rm", "true"}).exit != 0)
      GTEST_SKIP() << "User namespaces cannot be created here.";
  }

  // Expects that every command of the script succeeds, and returns its standard error.
  std::string expect_success(const std::string& backend, const std::string& script) const {
    const Outcome outcome =
        run_program({"/usr/bin/env", "-C", base_, "unshare", "-rm", "bash", "-c",
                     kFullDiskPrelude + script, FAILSIM_PROGRAM, backend});
    EXPECT_EQ(outcome.exit, 0) << backend << "\n" << outcome.out << outcome.err;
    return outcome.err;
  }
};

TEST_F(FullDisk, DoesNotPreventReadingOrStopping) {
  for (const char* backend : {"processes", "virtual"}) {
    expect_success(backend, R"sh(
      read_all() {
        rm -f elsewhere.backup
        f backup elsewhere.backup
        grep -q ledger elsewhere.backup
        f export | grep ledger
        f snapshot list
        f explain incident
      }
      up
      f vm create ledger --modelled --memory 64MiB
      fill
      f status | grep ledger
      f whatif -o json | grep ledger
      read_all
      f down
      fill
      if [[ $backend == processes ]]; then read_all; fi)sh");
  }
}

TEST_F(FullDisk, DoesNotHideAProcessFromClients) {
  expect_success("processes", R"sh(
    volume() { grep -o '"volume":{[^}]*"pid":[0-9]\+' disk/cluster/endpoints.json; }
    has_new_volume() { volume && [[ $(volume) != "$before" ]]; }
    up
    before=$(volume)
    f node kill node-3
    fill
    f fault inject failpoint owner.flip 'terms=1*kill'
    f fault inject volume-restart
    eventually has_new_volume
    f node start node-3 --no-wait || true  # The node may find enough space, or not.
    rm disk/other
    eventually f reset
    f node kill node-2
    eventually grep 'node-2 .* was killed' disk/cluster/supervisor.log)sh");
}

TEST_F(FullDisk, OnlyDelaysTheReadyFile) {
  for (const char* backend : {"processes", "virtual"}) {
    expect_success(backend, R"sh(
      mkdir -p small
      mount -t tmpfs -o size=64k tmpfs small
      up --ready-file small/ready.json
      f snapshot save start
      fill small
      f node kill node-3
      fails grep '"pid":null' small/ready.json
      rm small/other
      eventually grep '"pid":null' small/ready.json
      fill small
      f reset --to start
      rm small/other
      eventually test -s small/ready.json)sh");
  }
}

TEST_F(FullDisk, OnlyDelaysTheStopOfTheClusterService) {
  expect_success("processes", R"sh(
    has_stopped() { grep 'Cluster service of node-1 has ended' disk/cluster/supervisor.log; }
    up -n 1 --set DrainOnShutdown=0
    f node stop node-1 --service --force
    f node start node-1 --service
    : >disk/cluster/supervisor.log
    mkdir disk/cluster/node-1/service-orders.new  # This fails only the supervisor's write.
    fails f --time-limit 1s node stop node-1 --service --force
    rmdir disk/cluster/node-1/service-orders.new
    eventually has_stopped)sh");
}

TEST_F(FullDisk, RefusesSnapshotsWhileTheClusterKeepsRunning) {
  const std::string messages = expect_success("processes", R"sh(
    up -n 1
    f snapshot save start
    f vm create newer --modelled
    head -c $((($(df -k --output=avail disk | tail -1) - 300) * 1024)) /dev/zero >disk/other
    fails f snapshot save second
    fails f reset --to start
    f vm show newer
    rm disk/other
    f reset --to start
    fails f vm show newer)sh");
  for (const char* refusal : {"not saved, because that needs", "not restored, because that needs"})
    EXPECT_NE(messages.find(refusal), std::string::npos) << messages;
}

}  // namespace
}  // namespace failsim::test
