#include <ostream>

#include <boost/json/serialize.hpp>
#include <boost/json/value_from.hpp>

#include "tools/analysis/whatif/rolling/night_answer.h"
#include "tools/analysis/whatif/rolling/night_phrases.h"
#include "tools/base/json.h"

namespace failsim::whatif {
namespace {

boost::json::object blocked_group_json(const GroupOutcome& one) {
  return {{"name", one.group}, {"rule", one.rule}, {"reason", one.reason}};
}

boost::json::object phase_json(const NightPhase& one) {
  return {{"name", name(one.kind)},
          {"start_ms", one.start / kMillisecond},
          {"end_ms", one.end / kMillisecond}};
}

boost::json::object patch_json(const NodePatch& one) {
  return {{"name", one.node},
          {"start_ms", one.start / kMillisecond},
          {"end_ms", one.end / kMillisecond},
          {"groups", one.groups},
          {"phases", array_of(one.phases, phase_json)}};
}

boost::json::object interruption_json(const Interruption& one) {
  return {{"name", one.group},
          {"start_ms", one.start / kMillisecond},
          {"end_ms", one.end ? boost::json::value(*one.end / kMillisecond) : nullptr},
          {"restarted", one.has_restarted},
          {"rule", one.rule},
          {"reason", one.reason}};
}

boost::json::value failure_json(const Night& night) {
  if (!night.failure) return nullptr;
  return {{"cause", night.failure->cause},
          {"node", night.patches.back().node},
          {"text", night.failure->sentence},
          {"groups", array_of(night.failure->groups, blocked_group_json)}};
}

boost::json::object night_json(const Night& night) {
  const auto exposure_json = [&night](const Exposure& one) {
    boost::json::object all = loss_json(one.failure);
    all.insert({{"patching", night.patches.at(one.patch).node},
                {"start_ms", one.start / kMillisecond},
                {"end_ms", one.end / kMillisecond},
                {"new", one.is_new},
                {"quorum", one.has_quorum},
                {"down", array_of(one.down, blocked_group_json)}});
    return all;
  };
  return {{"total_ms", night.total / kMillisecond},
          {"failure", failure_json(night)},
          {"live_migrations", night.live_migrations},
          {"at_risk_ms", time_at_risk(night) / kMillisecond},
          {"nodes", array_of(night.patches, patch_json)},
          {"interruptions", array_of(night.interruptions, interruption_json)},
          {"exposures", array_of(night.exposures, exposure_json)},
          {"displaced", boost::json::value_from(night.displaced)},
          {"crowded", boost::json::value_from(night.crowded)}};
}

}  // namespace

void write_json(const NightAnswer& answer, std::ostream& out) {
  boost::json::object all = {{"cluster", answer.night.end_state.cluster().name()},
                             {"passed", answer.has_passed()},
                             {"changes", boost::json::value_from(answer.changes)},
                             {"warnings", boost::json::value_from(answer.warnings)},
                             {"kinds", kinds_json(answer.kinds)}};
  add_assumptions(answer.assumptions, all);
  if (answer.requirement)
    all["requirement"] = requirement_json(*answer.requirement, answer.has_passed());
  all["rolling"] = night_json(answer.night);
  if (answer.without_changes) all["rolling_without_changes"] = night_json(*answer.without_changes);
  out << boost::json::serialize(all) << "\n" << std::flush;
}

}  // namespace failsim::whatif
