#include "tools/analysis/watch/simulation_commands.h"

#include <algorithm>
#include <limits>
#include <span>

#include "cluster/base/units.h"
#include "cluster/request/words.h"
#include "tools/scenario/fault_text.h"

namespace failsim::watch {
namespace {

std::string line_of(std::span<const std::string> words) {
  std::string line;
  for (const std::string& word : words) line += (line.empty() ? "" : " ") + quoted_word(word);
  return line;
}

std::string label_of(sim::FaultId id) {
  return "fault-" + std::to_string(id);
}

}  // namespace

void SimulationCommands::run(node::Words words, Time at, const node::CommandDone& done) {
  if (words[0] == "fault") {
    const std::string rest = line_of(std::span(words).subspan(2));
    auto effect = words[1] == "inject" ? inject(rest) : heal(rest);
    if (!effect) return done(node::printed_of(effect.error()));
    keep(effect.take(), at);
    return done({});
  }
  // Steps run one after another, and a node may need the later ones to come Up.
  const bool starts_node = words.size() > 1 && words[0] == "node" && words[1] == "start";
  if (starts_node && std::ranges::count(words, "--no-wait") == 0) words.emplace_back("--no-wait");
  const auto action = scenario::parse_action(join_shell_words(words));
  if (!action) return done(node::printed_of(action.error()));
  actions_.start(action.value(), [this, action, at, done](const pb::Reply& reply) {
    const auto code = static_cast<Code>(reply.code());
    if (code != Code::kOk) return done(node::printed_of({code, reply.message(), reply.next()}));
    keep(scenario::Do{action.value(), scenario::Do::Answer::kAccepted, ""}, at);
    done({});
  });
}

Result<scenario::Effect> SimulationCommands::inject(const std::string& line) {
  const auto order = fault::parse_order(line, faults_.names());
  if (!order) return order.error();
  const auto id = faults_.inject(scenario::fault_to_inject(order.value()));
  if (!id) return id.error();
  return scenario::Effect(scenario::Inject{order.value(), label_of(id.value())});
}

Result<scenario::Effect> SimulationCommands::heal(const std::string& which) {
  if (which == "--all") {
    faults_.heal_all();
    return scenario::Effect(scenario::Heal{});
  }
  const auto id = parse_count(which, 1, std::numeric_limits<sim::FaultId>::max());
  if (!id) return id.error();
  if (const auto error = faults_.heal(id.value())) return *error;
  return scenario::Effect(scenario::Heal{label_of(id.value())});
}

// An answer may come after a later step; the times of steps never fall.
void SimulationCommands::keep(scenario::Effect effect, Time at) {
  const Time before = steps_.empty() ? 0 : steps_.back().at.value_or(0);
  scenario::Step& step = steps_.emplace_back();
  step.at = std::max(before, at / kMillisecond * kMillisecond);
  step.effect = std::move(effect);
}

}  // namespace failsim::watch
