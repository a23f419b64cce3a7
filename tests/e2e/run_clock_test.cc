// The clock of a sweep's runs, and the interception of machine commands. Each test plays the sweep.
#include "tools/analysis/sweep/run_clock.h"

#include <csignal>
#include <future>
#include <list>
#include <mutex>
#include <thread>

#include <boost/json/parse.hpp>
#include <boost/json/serialize.hpp>

#include "node/api/interception.h"
#include "tests/e2e/running_cluster.h"
#include "tools/analysis/sweep/faults/interceptor.h"
#include "tools/analysis/sweep/program/command_program.h"
#include "tools/analysis/sweep/secrets.h"
#include "tools/backend/client/lockstep_client.h"
#include "tools/backend/client/nodes.h"
#include "tools/backend/launcher.h"
#include "tools/backend/operations/rest.h"
#include "tools/backend/operations/snapshot.h"
#include "tools/backend/operations/supervised_cluster.h"
#include "tools/backend/virtual/virtual_backend.h"
#include "tools/control/computers.h"
#include "tools/scenario/processes/wait_command.h"

namespace failsim::test {
namespace {

using namespace std::chrono_literals;

class RunClockTest : public ClusterTest {
 protected:
  using Log = std::vector<std::string>;
  using Decide = std::function<json::object(const json::object& request)>;

  RunClockTest() { cli::set_user_agent(node::kSweepUserAgent); }
  ~RunClockTest() override { cli::set_user_agent("failsim-test"); }

  void launch(bool is_virtual, const std::string& setup = "true") {
    cli::LaunchOptions options{cluster(), {}};
    options.serve_wait = cli::serve_wait;
    options.birth.name = "clock";
    options.birth.seed = 1;
    options.birth.is_virtual = is_virtual;
    options.intercepts = options.fresh = true;
    if (is_virtual) {
      options.birth.start_time_ns = start_time_ns_;
      options.make_backend = cli::virtual_backend_factory();
    }
    cli::launch_in_background(options, cli::Life::kUntilDown);
    sweep_.emplace(cluster(), description(), 60s);
    clock_.emplace(cluster());
    EXPECT_EQ(play(setup).exit, 0);
  }

  // `decide` replies to the first message of each request.
  cli::sweep::ProgramEnd play(const std::string& script, const Decide& decide = nullptr) {
    log_.clear();
    cli::sweep::Interceptor interceptor(cluster(), [&](const cli::sweep::Interception& one) {
      while (const std::optional<json::object> message = one.receive()) {
        note(*message);
        one.reply(decide && message->contains("target") ? decide(*message) : json::object());
      }
    });
    const std::string alias = "failsim() { '" FAILSIM_PROGRAM "' --dir \"$DIR\" \"$@\"; }; ";
    cli::sweep::ProgramEnd end =
        cli::sweep::run_command({"sh", "-ec", alias + script}, {{"DIR", directory_.string()}}, 1h,
                                *clock_, base_, secrets_);
    interceptor.stop();
    return end;
  }

  void note(json::object message) {
    for (const char* random : {"id", "agent"}) message.erase(random);
    const std::lock_guard lock(mutex_);
    log_.push_back(json::serialize(message));
  }

  // The leader dies while the script drains and restarts another node.
  Log replay() {
    cli::reset_to_snapshot(*sweep_, "start");
    clock_.emplace(cluster());
    clock_->after(2500ms, [this] {
      cli::perform(*sweep_, control::cut_power, NodeId{1});
      cli::wait_for_rest(*sweep_);
      cli::perform(*sweep_, control::start_at_once, NodeId{1}, control::Start::kAsUsual);
    });
    const cli::sweep::ProgramEnd end = play(
        "failsim node pause node-2 --drain; sleep 30; failsim node restart node-2; "
        "failsim node resume node-2; failsim wait 'vm(web).state == Running'; "
        "failsim migrate web --to node-2; failsim events | tail -n 20");
    clock_->stop();
    EXPECT_EQ(end.exit, 0) << end.output;
    EXPECT_TRUE(end.is_time_exact);
    EXPECT_EQ(json::parse(log_.at(0)).at("leader"), "node-1");
    return log_;
  }

  void expect_identical_replays(int clusters, int replays_in_each) {
    std::optional<Log> first;
    for (int i = 0; i < clusters; ++i) {
      launch(true, "failsim vm create web --modelled --owner node-2 --start");
      cli::save_snapshot(*sweep_, "start");
      for (int j = 0; j < replays_in_each; ++j) {
        const Log log = replay();
        if (!first) first = log;
        for (std::size_t k = 0; k < std::max(log.size(), first->size()); ++k)
          ASSERT_EQ(log.at(k), first->at(k)) << "cluster " << i << ", replay " << j << ", " << k;
      }
      cli::take_down(cluster());
    }
    EXPECT_GT(first->size(), 40U);
  }

  void expect_machine_commands(bool is_virtual) {
    launch(is_virtual);
    Log seen;
    const auto end = play(
        "failsim node kill node-2 || echo refused; failsim node kill node-3; "
        "failsim node start node-3 --no-wait",
        [&](const json::object& request) -> json::object {
          if (request.at("is_machine_command") == false) return {};
          const bool runs = cli::process_of_node(cluster(), text_in(request, "node")).has_value();
          seen.push_back(text_in(request, "target") + text_in(request, "body") +
                         (runs ? " on" : " off"));
          return seen.size() == 1 ? json::object{{"close", true}} : json::object();
        });
    EXPECT_EQ(end.exit, 0) << end.output;
    EXPECT_NE(end.output.find("refused"), std::string::npos);
    EXPECT_TRUE(cli::process_of_node(cluster(), "node-2"));
    EXPECT_EQ(seen, (Log{"/v1/nodes/node-2/kill{} on", "/v1/nodes/node-3/kill{} on",
                         R"(/v1/nodes/node-3/start{"no_wait":true} off)"}));
  }

  const std::int64_t start_time_ns_ = cli::default_start_time_ns();
  std::optional<cli::Client> sweep_;
  std::optional<cli::sweep::RunClock> clock_;
  cli::sweep::Secrets secrets_;
  std::mutex mutex_;
  Log log_;
};

TEST_F(RunClockTest, RepeatsARunAfterAResetAndInANewCluster) {
  expect_identical_replays(2, 2);
}

TEST_F(RunClockTest, ShowsMachineCommandsInVirtualTime) {
  expect_machine_commands(true);
}

TEST_F(RunClockTest, ShowsMachineCommandsOnProcesses) {
  expect_machine_commands(false);
}

TEST_F(RunClockTest, RingsRealAlarmsInOrderAndKeepsTheirException) {
  cli::sweep::RunClock clock(cluster());
  std::promise<std::chrono::nanoseconds> rung;
  clock.cancel(clock.after(1h, [] { ADD_FAILURE(); }));
  clock.after(1ms, [] { throw std::runtime_error("broken"); });
  clock.after(20ms, [&] { rung.set_value(clock.now() - clock.started_at()); });
  EXPECT_GE(rung.get_future().get(), 19ms);
  EXPECT_THROW(clock.stop(), std::runtime_error);
}

TEST_F(RunClockTest, RingsOnTimeOrRightAfterTheTurnThatIsInTheWay) {
  launch(true);
  std::vector<std::chrono::nanoseconds> times;
  const auto ring = [&] { times.push_back(clock_->now() - clock_->started_at()); };
  clock_->after(1234us, ring);
  clock_->after(5s, [&] { sweep_->clock().sleep(10s); });
  clock_->after(7s, ring);
  clock_->cancel(clock_->after(20s, ring));
  clock_->after(61s, ring);
  EXPECT_EQ(play("sleep 40 & sleep 60; wait").duration, 60s);
  clock_->stop();
  EXPECT_EQ(times, (std::vector<std::chrono::nanoseconds>{1234us, 15s}));
}

TEST_F(RunClockTest, CountsTheCostOfARequestAndTheSleepOfItsHandlerOnce) {
  launch(true);
  const auto end = play("failsim time run 1m; failsim node kill node-3", [&](const auto& request) {
    if (request.at("operation") == "killNode") clock_->sleep(3s);
    return json::object();
  });
  EXPECT_EQ(end.duration, 63s + 10ms) << testing::PrintToString(log_);
}

TEST_F(RunClockTest, LetsARequestToAFrozenNodeTimeOutInVirtualTime) {
  launch(true, "failsim fault inject freeze node-2 --for 1h");
  const auto began = clock_->now();
  EXPECT_EQ(sweep_->ask(2, "/v1/status", 3min).transport, cli::Transport::kTimeout);
  EXPECT_EQ(clock_->now() - began, 3min);
}

TEST_F(RunClockTest, WaitsForACommandThatANodeRuns) {
  launch(true);
  const auto began = clock_->now();
  const std::string body = R"({"condition": "not cluster.quorum", "timeout_ms": 20000})";
  EXPECT_EQ(sweep_->ask(1, "POST", "/v1/wait", body, 1h).status, http_status(Code::kTimeout));
  EXPECT_GE(clock_->now() - began, 20s);
  EXPECT_LT(clock_->now() - began, 21s);
}

TEST_F(RunClockTest, FollowsRealTimeForAProgramThatDoesNotShareTheClock) {
  launch(true);
  const std::string fifo = shell_word((base_ / "fifo").string());
  const auto end = cli::sweep::run_command({"sh", "-c", "mkfifo " + fifo + "; read line < " + fifo},
                                           {}, 100ms, *clock_, base_, secrets_);
  EXPECT_EQ(end.stopped, cli::sweep::StopReason::kTimeLimit);
  EXPECT_FALSE(end.is_time_exact);
}

TEST_F(RunClockTest, NamesOnlyTheWaitsOfItsOwnRunThatTookRealTime) {
  launch(true);
  for (int run = 0; run < 2; ++run) {
    const auto waits = play("env -u LD_PRELOAD sleep 0.2").real_time_waits;
    ASSERT_EQ(waits.size(), 1U);
    EXPECT_EQ(waits.front().program, "sleep");
    EXPECT_TRUE(waits.front().wait.ends_with("nanosleep")) << waits.front().wait;
    clock_.emplace(cluster());
    EXPECT_TRUE(play("sleep 1").real_time_waits.empty());
  }
}

TEST_F(RunClockTest, ClosesAConnectionAfterAnUnknownVerb) {
  launch(true);
  const cli::LockstepConnection connection(cluster());
  connection.send({.verb = static_cast<lockstep::Verb>(200)});
  EXPECT_FALSE(connection.receive());
  EXPECT_EQ(play("sleep 2").duration, 2s);
}

using DeepRunClock = RunClockTest;

TEST_F(DeepRunClock, RepeatsARunAHundredTimesBesideBusyProcesses) {
  std::list<Program> busy;
  for (unsigned i = 0; i < std::thread::hardware_concurrency(); ++i)
    busy.emplace_back(std::vector<std::string>{"/bin/sh", "-c", "while :; do :; done"});
  expect_identical_replays(10, 10);
}

}  // namespace
}  // namespace failsim::test
