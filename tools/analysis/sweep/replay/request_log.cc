#include "tools/analysis/sweep/replay/request_log.h"

#include <algorithm>
#include <map>

#include "cluster/base/unicode.h"

namespace failsim::cli::sweep {
namespace {

// Returns "+12.340000 s".
std::string logged_time(Duration time) {
  const Duration length = std::abs(time);
  const std::string fraction = std::to_string((kSecond + length % kSecond) / kMicrosecond);
  return (time < 0 ? "-" : "+") + std::to_string(length / kSecond) + "." + fraction.substr(1) +
         " s";
}

std::string logged_entry(const Entry& entry, std::int64_t began_ns) {
  std::string line = logged_time(entry.time_ns - began_ns) + " " + entry.kind + " " + entry.text;
  if (entry.repeats > 1)
    line += " (" + std::to_string(entry.repeats) + " times until " +
            logged_time(entry.last_ns - began_ns) + ")";
  return as_one_line(line);
}

}  // namespace

json::object request_log_of(const std::vector<const Run*>& runs) {
  bool is_exact = true;
  json::array actions;
  json::array lines;
  for (const Run* run : runs) {
    const std::int64_t began_ns = runs.front()->began_ns;
    is_exact = is_exact && run->program.is_time_exact &&
               (!run->other_copy || run->other_copy->is_time_exact);
    std::multimap<std::size_t, std::string> names;
    for (const auto* requests : {&run->changes, &run->power_actions}) {
      for (const Request& request : *requests) names.emplace(request.position, request.name);
    }
    for (const auto& [position, name] : names) actions.emplace_back(name);
    for (const Entry& entry : run->timeline) lines.emplace_back(logged_entry(entry, began_ns));
    lines.emplace_back(logged_time(run->ended_ns - began_ns) + " end after request " +
                       std::to_string(run->requests));
  }
  return {
      {"exact_time", is_exact}, {"actions", std::move(actions)}, {"requests", std::move(lines)}};
}

std::optional<std::string> first_difference(const json::object& recorded, const json::object& now) {
  const bool is_exact = recorded.at("exact_time").as_bool() && now.at("exact_time").as_bool();
  const char* const key = is_exact ? "requests" : "actions";
  const json::array& before = recorded.at(key).as_array();
  const json::array& after = now.at(key).as_array();
  const auto [was, is] = std::ranges::mismatch(before, after);
  if (was == before.end() && is == after.end()) return std::nullopt;
  const auto shown = [](const json::array& list, const json::value* entry) {
    return entry == list.end() ? "missing" : "`" + plain(*entry) + "`";
  };
  return "entry " + std::to_string(was - before.begin() + 1) + " was " + shown(before, was) +
         ", and is now " + shown(after, is);
}

}  // namespace failsim::cli::sweep
