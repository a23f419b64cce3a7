// Writes the JSON of an account as text. The text is short: the JSON has every VM and every
// incident.
#include <algorithm>
#include <vector>

#include <boost/json/array.hpp>

#include "cluster/base/units.h"
#include "node/base/time_text.h"
#include "node/incident/phrases.h"
#include "node/incident/render.h"

namespace failsim::incident {
namespace {

using Json = boost::json::value;

std::string text_at(const Json& row, std::string_view key) {
  return std::string(row.at(key).as_string());
}

Duration span_at(const Json& row, std::string_view key) {
  return row.at(key).to_number<std::int64_t>() * kMillisecond;
}

std::string padded(std::string text, std::size_t width) {
  text.resize(std::max(width, text.size() + 2), ' ');
  return text;
}

// Returns a time such as "14:02:10.0", with the date unless it is that of `today`.
std::string time_of_day(std::int64_t time, std::int64_t today) {
  constexpr std::size_t kDate = 10;
  const std::string text = node::rfc3339_utc(time);
  const std::string date = text.substr(0, kDate);
  return (node::rfc3339_utc(today).starts_with(date) ? "" : date + " ") +
         text.substr(kDate + 1, 10);
}

std::string lines_of(const Json& sentences, const std::string& prefix) {
  std::string text;
  for (const Json& sentence : sentences.as_array())
    text.append(prefix).append(sentence.as_string()).append("\n");
  return text;
}

std::string steps_text(const Json& steps) {
  std::size_t width = 10;
  for (const Json& step : steps.as_array())
    width = std::max(width, text_at(step, "offset").size() + 2);
  std::string text;
  for (const Json& step : steps.as_array()) {
    std::string line = text_at(step, "text");
    std::string settings;
    for (const Json& setting : step.at("settings").as_array()) {
      settings += (settings.empty() ? "" : ", ") + text_at(setting, "name");
      if (!setting.at("value").is_null()) settings += " = " + text_at(setting, "value");
    }
    if (!settings.empty()) line += " [" + settings + "]";
    const Duration last = span_at(step, "last_offset_ms");
    if (last - span_at(step, "offset_ms") >= kSecond) line += " (until +" + span_text(last) + ")";
    text += "  " + padded(text_at(step, "offset"), width) + line + "\n";
  }
  return text;
}

// Chooses the incidents to print: first the ongoing ones, then the harmful ones, each latest first.
std::vector<const Json*> most_important(const boost::json::array& incidents, std::size_t most) {
  std::vector<const Json*> shown;
  for (const std::string_view impact : {"ongoing", "outage", "degraded", "none", "planned"}) {
    for (auto one = incidents.rbegin(); one != incidents.rend() && shown.size() < most; ++one) {
      if (one->at("impact").as_string() == impact) shown.push_back(&*one);
    }
  }
  std::ranges::sort(shown, {}, [](const Json* incident) {
    return incident->at("id").to_number<std::uint64_t>();
  });
  return shown;
}

std::string problems_text(const boost::json::array& problems) {
  constexpr std::size_t kProblemsShown = 6;
  std::string text;
  for (std::size_t i = 0; i < std::min(problems.size(), kProblemsShown); ++i) {
    text += "  " + text_at(problems[i], "summary") + " " +
            said_of(problems[i].at("names").as_array().size(), text_at(problems[i], "cause")) +
            "\n";
  }
  if (problems.size() > kProblemsShown)
    text +=
        "  The JSON output has " + std::to_string(problems.size() - kProblemsShown) + " more.\n";
  return text;
}

std::string rounds_text(const boost::json::array& rounds) {
  constexpr std::size_t kAtEachEnd = 4;
  constexpr std::size_t kColumn = 12;
  if (rounds.empty()) return "";
  std::string text = "\n  ROUND  SENT        TIME        DIRTY       THROTTLE\n";
  for (std::size_t i = 0; i < rounds.size(); ++i) {
    const auto number = [&](std::string_view key) {
      return rounds[i].at(key).to_number<std::uint64_t>();
    };
    if (i >= kAtEachEnd && i + kAtEachEnd < rounds.size()) {
      if (i == kAtEachEnd) text += "  ...\n";
      continue;
    }
    text += "  " + padded(std::to_string(number("number") + 1), 7) +
            padded(show_size(number("sent_bytes")), kColumn) +
            padded(span_text(span_at(rounds[i], "duration_ms")), kColumn) +
            padded(show_size(number("dirty_bytes")), kColumn) +
            std::to_string(number("throttle_percent")) + " %\n";
  }
  return text;
}

std::string notes_text(const Json& notes) {
  return notes.as_array().empty() ? "" : "\n" + lines_of(notes, "Note: ");
}

}  // namespace

std::string account_text(const boost::json::object& account, Duration utc_offset,
                         std::size_t most_incidents) {
  const boost::json::array& incidents = account.at("incidents").as_array();
  const std::int64_t today =
      account.at("now_ms").to_number<std::int64_t>() * kMillisecond + utc_offset;
  const std::vector<const Json*> shown = most_important(incidents, most_incidents);
  std::string text = std::string(account.at("headline").as_string()) + "\n";
  for (const Json* incident : shown) {
    text += "\n" + time_of_day(span_at(*incident, "start_ms") + utc_offset, today) + "  " +
            text_at(incident->at("cause"), "text") +
            (incident->at("impact") == "planned" ? " (planned)\n" : "\n") +
            steps_text(incident->at("steps")) + lines_of(incident->at("summary"), "  ");
  }
  if (shown.size() < incidents.size()) {
    text += "\nThe JSON output has " + counted(incidents.size() - shown.size(), "more incident") +
            ". Use --since to choose a shorter period.\n";
  }
  if (const boost::json::array& problems = account.at("problems").as_array(); !problems.empty()) {
    text += account.at("condition") == "stopped" ? "\nProblems when the cluster stopped:\n"
                                                 : "\nProblems now:\n";
    text += problems_text(problems);
  }
  return text + notes_text(account.at("notes"));
}

std::string migration_text(const boost::json::object& account, Duration utc_offset) {
  const std::int64_t start =
      account.at("start_ms").to_number<std::int64_t>() * kMillisecond + utc_offset;
  std::string text = time_of_day(start, start) + "  " +
                     std::string(account.at("headline").as_string()) + "\n" +
                     steps_text(account.at("steps"));
  if (!account.at("cause").is_null())
    text += "Cause: " + text_at(account.at("cause"), "text") + "\n";
  return text + lines_of(account.at("summary"), "") + rounds_text(account.at("rounds").as_array()) +
         notes_text(account.at("notes"));
}

}  // namespace failsim::incident
