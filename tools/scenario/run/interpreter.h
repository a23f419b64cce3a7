// Runs a scenario on a backend: it prepares the cluster, performs the steps and reactions, and
// checks the recovery. Every result goes to Machines::record(). The steps end with the first one
// that fails, and the recovery is checked only if all of them passed.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "tools/scenario/judge.h"
#include "tools/scenario/lead_up.h"
#include "tools/scenario/outcome.h"
#include "tools/scenario/run/backend.h"
#include "tools/scenario/run/recovery.h"
#include "tools/scenario/run/view.h"

namespace failsim::scenario {

struct InterpreterOptions {
  // Continues after a fault that is refused or hits nothing, because a generated fault may find its
  // node dead.
  bool skips_refused_faults = false;
  FaultCourse* faults = nullptr;  // It is filled in, unless it is null.
  // From the first step on, this is called whenever the cluster may have changed.
  std::function<void()> on_change = {};
};

// What the interpreter knows about a run, apart from the recorded results.
struct Transcript {
  Time ready_at = 0;  // The time of the first step, or of the start if there was none.
  bool has_recovered = false;
  std::vector<std::string> events;  // They have the format of events.expected.
  std::set<std::string> event_objects;
  LeadUp lead_up;
  std::map<std::string, std::uint64_t> coverage;
};

class Interpreter {
 public:
  // The scenario has passed lint. The backend must not wait after the interpreter has been
  // destroyed.
  Interpreter(const Scenario& scenario, Backend& backend, InterpreterOptions options = {});

  Transcript run();

 private:
  struct Trigger {
    const Reaction* reaction = nullptr;
    std::unique_ptr<ConditionWatch> watch;
    std::uint32_t remaining = 0;
    bool holds = false;
    bool has_run = false;
  };
  // A hold that lasts during later steps.
  struct Span {
    const Hold* hold = nullptr;
    std::unique_ptr<ConditionWatch> watch;
    Position position;
    std::size_t last_step = 0;
  };

  // These functions return false if the run ends there.
  bool prepare();
  bool perform_steps();
  bool perform(const Step& step);
  bool perform(const Do& done, const Position& position);
  bool perform(const Inject& inject, const Position& position);
  bool perform(const Heal& heal, const Position& position);
  bool perform(const Expect& expect, const Position& position);
  bool perform(const Hold& hold, const Position& position);
  bool perform(const Pause& pause, const Position& position);
  bool check_reply(const Do& done, const pb::Reply& reply, const Position& position);
  bool report(const Position& position, const std::optional<Complaint>& complaint);

  void start_writers();
  void react(const Reaction& reaction);
  void report_unused_faults();
  void recover();

  // Lets time pass while the reactions and holds are watched. Returns false if the time runs out or
  // the run is over.
  bool wait(const std::function<bool()>& condition, Duration at_most);
  bool wait_until_true(const Condition& condition, Duration at_most);
  // Waits until the observations include everything that has happened so far.
  void catch_up();
  void notice_changes();
  void update_view();
  void notice_events();
  void check_spans();
  void check_triggers();
  void sample_status();

  bool is_over() const { return is_span_broken_ || backend_.is_aborted(); }
  Duration elapsed() const { return machines_.now() - transcript_.ready_at; }
  std::string now_text() const;

  const Scenario& scenario_;
  const InterpreterOptions options_;
  Backend& backend_;
  Machines& machines_;
  Observer& cluster_;
  Faults& faults_;
  View view_;
  std::vector<std::unique_ptr<BackgroundWriter>> writers_;
  std::optional<Recovery> recovery_;
  std::vector<Trigger> triggers_;
  std::vector<Span> spans_;
  bool is_ready_ = false;
  bool is_span_broken_ = false;
  bool counts_quorum_events_ = false;
  std::size_t step_ = 0;
  std::size_t events_seen_ = 0;
  std::uint64_t since_event_ = 0;  // The next condition may be met at any moment after this event.
  Time next_status_at_ = 0;
  NodeId last_leader_ = kNoNode;
  Transcript transcript_;
};

}  // namespace failsim::scenario
