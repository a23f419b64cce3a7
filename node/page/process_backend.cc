#include "node/page/process_backend.h"

#include <algorithm>

#include <boost/json/parse.hpp>
#include <boost/json/serialize.hpp>

#include "node/page/stream_view.h"

namespace failsim::node {
namespace {

namespace json = boost::json;

constexpr std::chrono::seconds kListFaultsEvery{1};
constexpr std::chrono::seconds kListFaultsInCalmEvery{30};  // Each list asks every node.

Error error_in_response(const HttpResponse& response) {
  const json::value error = json::parse(response.body.text()).at("error");
  return {static_cast<Code>(error.at("code").to_number<std::uint32_t>()),
          std::string(error.at("message").as_string()), std::string(error.at("next").as_string())};
}

}  // namespace

boost::json::object ProcessBackend::describe() const {
  return {{"world", is_virtual_ ? "virtual" : "processes"},
          {"may_ask", true},
          {"may_break", may_break_},
          {"note", faults_error_}};
}

// Events tell of faults only once a quorum has heard of them, so their performers are asked.
boost::json::value ProcessBackend::faults() {
  if (!may_break_) return boost::json::array();
  const auto now = Clock::now();
  if (now - std::exchange(asked_at_, now) > kListFaultsEvery) faults_ = nullptr;
  if (has_news_of_faults()) listed_at_ = {};
  const QuorumView quorum = node_.quorum();
  const bool is_calm =
      faults_ == boost::json::array() && node_.has_quorum() && quorum.present == quorum.votes;
  const auto every = is_calm ? kListFaultsInCalmEvery : kListFaultsEvery;
  if (!is_listing_ && now >= listed_at_ + every) list_faults();
  return faults_;
}

bool ProcessBackend::has_news_of_faults() {
  const auto& events = node_.state().events();
  const std::uint64_t seen = std::exchange(seen_event_, last_event_of(node_.state()));
  return std::any_of(events.upper_bound(seen), events.end(),
                     [](const auto& row) { return row.second->kind().starts_with("fault-"); });
}

void ProcessBackend::list_faults() {
  is_listing_ = true;
  listed_at_ = Clock::now();
  control_.forward({"GET", "/v1/faults", "", ""}, [this](const HttpResponse& response) {
    is_listing_ = false;
    const bool is_listed = response.status == 200;
    faults_ = is_listed ? json::parse(response.body.text()) : nullptr;
    faults_error_ =
        is_listed ? ""
                  : "The active faults cannot be listed: " + error_in_response(response).message;
  });
}

void ProcessBackend::run(const Words& words, CommandDone done) {
  const json::object body = {{"words", json::array(words.begin(), words.end())}};
  control_.forward(
      {"POST", "/v1/commands", "", json::serialize(body)},
      [this, done = std::move(done)](const HttpResponse& response) {
        listed_at_ = {};
        if (response.status != 200) return done(printed_of(error_in_response(response)));
        const json::value printed = json::parse(response.body.text());
        done({printed.at("exit").to_number<int>(), std::string(printed.at("output").as_string()),
              std::string(printed.at("messages").as_string())});
      });
}

void ProcessBackend::write_scenario(std::function<void(Result<std::string>)> done) {
  control_.forward({"GET", kForwardedScenario, "", ""},
                   [done = std::move(done)](const HttpResponse& response) {
                     if (response.status != 200) return done(error_in_response(response));
                     done(response.body.text());
                   });
}

}  // namespace failsim::node
