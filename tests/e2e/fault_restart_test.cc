// A fault outlives the process and the Cluster service of its node, on both backends alike.
#include <algorithm>

#include <sys/resource.h>

#include "cluster/fault/effect_traits.h"
#include "cluster/fault/value.h"
#include "tests/e2e/running_cluster.h"
#include "tools/backend/client/node_process.h"

namespace failsim::test {
namespace {

// Leaves out the faults that end the process themselves, and those without a target node.
std::vector<std::tuple<std::string, std::string>> backends_and_kinds() {
  std::vector<std::tuple<std::string, std::string>> cases;
  for (const fault::Kind& kind : fault::kinds()) {
    const bool ends_process = kind.costs == fault::Costs::kProcess ||
                              kind.effect == fault::Effect::kKill || fault::cuts_power(kind.effect);
    if (!kind.lasts || !kind.in_processes.is_performed || ends_process ||
        kind.place == fault::Place::kPoint)
      continue;
    cases.emplace_back("processes", kind.name);
    const bool needs_guest_program = kind.effect == fault::Effect::kCrashAtSync;
    if (!needs_guest_program) cases.emplace_back("virtual", kind.name);
  }
  return cases;
}

std::string line_on_node_3(const fault::Kind& kind) {
  std::string line(kind.name);
  if (kind.place == fault::Place::kNode) line += " node-3";
  if (kind.place == fault::Place::kLink) line += " node-3->node-1";
  if (kind.place == fault::Place::kGuest) line += " web";
  for (const fault::Parameter& parameter : kind.parameters) {
    if (parameter.fallback) continue;
    line += " " + std::string(parameter.name) + "=" +
            fault::value_text(parameter, std::max<std::int64_t>(parameter.minimum, 0));
  }
  return line;
}

class FaultRestartTest : public QuickDetectionTest {
 protected:
  std::uint64_t inject(const std::string& line, const std::string& duration = "1h") {
    return number_in(object("fault inject " + line + " --for " + duration), "id");
  }
  void heal(std::uint64_t id) { EXPECT_FALSE(array("fault heal " + std::to_string(id)).empty()); }
  static bool has(const json::array& rows, std::uint64_t id) {
    return std::ranges::any_of(rows, [id](const json::value& row) { return row.at("id") == id; });
  }
  bool is_listed(std::uint64_t id) { return has(array("fault list"), id); }
  std::optional<cli::NodeProcess> process() { return cli::process_of_node(cluster(), "node-3"); }
  // Healing the returned fault restarts node-3, and does not wait for an answer from it.
  std::uint64_t kill_node() {
    const std::uint64_t id = inject("kill node-3");
    EXPECT_TRUE(poll_until_true([this] { return !process(); }));
    return id;
  }
  void await(const std::string& condition) { object("wait --timeout 60s " + condition); }
  bool joins() { return run("wait --timeout 2s node(node-3).state == Up").exit == 0; }
  void wait_for_fault_event(const std::string& kind, std::uint64_t id) {
    wait_for_event(0, [&](const json::object& event) {
      return text_in(event, "kind") == kind && event.at("fault") == id;
    });
  }
  // Returns the first answer of the process of node-3 on the faults that it performs.
  json::array first_own_faults() {
    cli::HttpAnswer answer;
    EXPECT_TRUE(poll_until_true([&] {
      answer = client().ask(3, "/v1/faults?local=true", std::chrono::seconds(10));
      return answer.status == 200;
    }));
    return cli::parse_json(answer.body).value_or(json::array()).as_array();
  }
};

class FaultOfEachKind : public FaultRestartTest,
                        public testing::WithParamInterface<std::tuple<std::string, std::string>> {
 protected:
  const fault::Kind& kind_ = *fault::find_kind(std::get<1>(GetParam()));
  const bool is_on_processes_ = std::get<0>(GetParam()) == "processes";

  void expect_active(std::uint64_t id) {
    EXPECT_TRUE(is_listed(id));
    if (!is_on_processes_) return;
    if (kind_.effect == fault::Effect::kOpenNothing) {
      rlimit limit = {};
      ASSERT_EQ(::prlimit(process().value().pid, RLIMIT_NOFILE, nullptr, &limit), 0);
      EXPECT_EQ(limit.rlim_cur, 3U);
    } else if (kind_.in_processes.by_node && kind_.name != "disk-fail") {
      EXPECT_TRUE(has(first_own_faults(), id));
    }
  }
};

TEST_P(FaultOfEachKind, LastsUntilItIsHealed) {
  up("--on " + std::get<0>(GetParam()));
  object("vm create web --modelled --memory 16MiB --owner node-1 --start");
  const std::uint64_t id = inject(line_on_node_3(kind_));
  if (kind_.name == "disk-fail") {  // The node exits at its next write, and so does its successor.
    object("vm create other --modelled --memory 16MiB --owner node-1");
    await("node(node-3).computer == Off");
    EXPECT_LE(run("node start node-3 --no-wait").exit, 1)
        << "The node either answers first, or exits first.";
    await("node(node-3).computer == Off");
    expect_active(id);
    heal(id);
    return wait_for_node("node-3", "Up");
  }
  heal(inject("service-crash node-3"));
  expect_active(id);
  std::uint64_t killed = kill_node();
  EXPECT_TRUE(is_listed(id));
  heal(killed);
  expect_active(id);

  const bool is_on = kind_.effect != fault::Effect::kHangBoot;
  if (is_on) await("node(node-3).computer == On");
  killed = is_on ? kill_node() : 0;
  heal(id);
  EXPECT_FALSE(is_listed(id));
  if (is_on) heal(killed);
  if (is_on_processes_) {
    EXPECT_TRUE(first_own_faults().empty());
  }
  wait_for_node("node-3", "Up");
  wait_for_fault_event("fault-healed", id);
}

std::string backend_and_kind(const testing::TestParamInfo<FaultOfEachKind::ParamType>& info) {
  std::string name = std::get<0>(info.param) + "_" + std::get<1>(info.param);
  std::ranges::replace(name, '-', '_');
  return name;
}

INSTANTIATE_TEST_SUITE_P(SomeKinds, FaultOfEachKind,
                         testing::Combine(testing::Values("processes", "virtual"),
                                          testing::Values("link-delay", "api-cut", "disk-fail")),
                         backend_and_kind);
INSTANTIATE_TEST_SUITE_P(DeepAllKinds, FaultOfEachKind, testing::ValuesIn(backends_and_kinds()),
                         backend_and_kind);

class FaultRestarts : public FaultRestartTest, public testing::WithParamInterface<std::string> {
 protected:
  void SetUp() override {
    FaultRestartTest::SetUp();
    up("--on " + GetParam());
  }
};

TEST_P(FaultRestarts, AnIsolatedNodeDoesNotJoin) {
  const std::uint64_t id = inject("isolate node-3");
  wait_for_node("node-3", "Down");
  heal(kill_node());
  EXPECT_FALSE(joins());
  const Outcome account = run_text("explain incident");
  EXPECT_EQ(account.exit, 0) << account.err;
  EXPECT_NE(account.out.find("(fault 1)"), std::string::npos) << account.out;
  EXPECT_EQ(account.out.find("In addition: Traffic"), std::string::npos) << account.out;
  heal(id);
  wait_for_node("node-3", "Up");
}

TEST_P(FaultRestarts, AFaultOnLinksIncludesANodeThatIsDown) {
  const std::uint64_t killed = kill_node();
  wait_for_node("node-3", "Down");
  const std::uint64_t id = inject("link-cut node-3->all");
  heal(killed);
  EXPECT_FALSE(joins());
  heal(id);
  wait_for_node("node-3", "Up");
}

TEST_P(FaultRestarts, AFaultExpiresWhileItsNodeIsDown) {
  kill_node();
  const std::uint64_t id = inject("link-cut node-3->all", "200ms");
  wait_for_fault_event("fault-expired", id);
  EXPECT_FALSE(is_listed(id));
}

TEST_P(FaultRestarts, TheServiceStartsOnAFailingDiskAndReturnsWhenItIsHealed) {
  const std::uint64_t crashed = inject("service-crash node-3");
  wait_for_node("node-3", "Down");
  const std::uint64_t id = inject("disk-fail node-3");
  heal(crashed);
  await("node(node-3).computer == Off");
  heal(id);
  wait_for_node("node-3", "Up");
}

INSTANTIATE_TEST_SUITE_P(On, FaultRestarts, testing::Values("processes", "virtual"),
                         [](const auto& backend) { return backend.param; });

}  // namespace
}  // namespace failsim::test
