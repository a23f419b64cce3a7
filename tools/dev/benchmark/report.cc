#include "tools/dev/benchmark/report.h"

#include <cmath>
#include <cstdio>
#include <iostream>

#include <boost/json/array.hpp>
#include <boost/json/object.hpp>
#include <boost/json/serialize.hpp>

#include "tools/backend/client/output.h"
#include "tools/dev/benchmark/statistics.h"

namespace failsim::bench {
namespace {

namespace json = boost::json;

std::optional<double> ratio_of(const Row& row) {
  if (!row.peer || row.peer->value == 0) return std::nullopt;
  return row.value / row.peer->value;
}

std::optional<double> spread_of(const Row& row) {
  if (row.runs.size() < 2) return std::nullopt;
  return spread(row.runs);
}

json::value number_or_null(const std::optional<double>& number) {
  if (!number) return nullptr;
  return *number;
}

}  // namespace

std::string shown(double value) {
  char text[64];
  const bool whole = value == std::floor(value) && std::abs(value) < 1e15;
  std::snprintf(text, sizeof text, whole ? "%.0f" : "%.4g", value);
  return text;
}

Peer peer_of(const std::string& name, const std::vector<double>& runs) {
  return {name, median(runs), runs};
}

void Report::begin(const std::string& bench) {
  bench_ = bench;
}

void Report::add(const std::string& of, const std::string& metric, double value,
                 const std::string& unit, std::optional<Peer> peer) {
  rows_.push_back({bench_, of, metric, value, unit, std::move(peer)});
}

void Report::add(const std::string& of, const std::string& metric, const std::vector<double>& runs,
                 const std::string& unit, std::optional<Peer> peer) {
  rows_.push_back({bench_, of, metric, median(runs), unit, std::move(peer), runs});
}

void Report::expect(bool met, const std::string& claim) {
  if (met) return;
  missed_.push_back(bench_ + ": " + claim);
  say("NOT MET: " + claim);
}

void Report::say(const std::string& text) const {
  std::cerr << bench_ << ": " << text << "\n" << std::flush;
}

std::string to_json(const std::vector<Row>& rows) {
  json::array array;
  for (const Row& row : rows) {
    json::object object = {{"bench", row.bench},    {"case", row.of},
                           {"metric", row.metric},  {"value", row.value},
                           {"unit", row.unit},      {"peer", nullptr},
                           {"peer_value", nullptr}, {"ratio", number_or_null(ratio_of(row))}};
    object["spread"] = number_or_null(spread_of(row));
    object["runs"] = json::array(row.runs.begin(), row.runs.end());
    object["peer_runs"] = json::array();
    if (row.peer) {
      object["peer_runs"] = json::array(row.peer->runs.begin(), row.peer->runs.end());
      object["peer"] = row.peer->name;
      object["peer_value"] = row.peer->value;
    }
    array.push_back(std::move(object));
  }
  return json::serialize(array);
}

std::string to_table(const std::vector<Row>& rows) {
  std::vector<std::vector<std::string>> lines;
  for (const Row& row : rows) {
    const std::optional<double> ratio = ratio_of(row);
    const std::optional<double> apart = spread_of(row);
    lines.push_back({row.bench, row.of, row.metric, shown(row.value), row.unit,
                     row.peer ? row.peer->name : "-", row.peer ? shown(row.peer->value) : "-",
                     ratio ? shown(*ratio) : "-",
                     apart ? shown(std::round(*apart * 100)) + " %" : "-"});
  }
  return cli::format_table(
      {"BENCH", "CASE", "METRIC", "VALUE", "UNIT", "PEER", "PEER VALUE", "RATIO", "SPREAD"}, lines);
}

}  // namespace failsim::bench
