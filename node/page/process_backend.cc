#include "node/page/process_backend.h"

#include <algorithm>
#include <cstdlib>
#include <filesystem>
#include <sstream>

#include <boost/json/parse.hpp>

#include "node/base/log.h"
#include "node/page/stream_view.h"
#include "storage/posix_file.h"

namespace failsim::node {
namespace {

namespace fs = std::filesystem;

constexpr std::chrono::seconds kListFaultsEvery{1};
constexpr std::chrono::seconds kListFaultsInCalmEvery{30};  // each list costs a process

// What `scenario record` had to leave out, or found in its trial run, as comments of YAML.
std::string remarks_in(const std::string& messages) {
  std::string comments;
  std::istringstream lines(messages);
  for (std::string line; std::getline(lines, line);) {
    if (line.starts_with("failsim: ")) comments += "# " + line + "\n";
  }
  return comments;
}

}  // namespace

ProcessBackend::ProcessBackend(NodeService& node, const ControlConfig& config)
    : node_(node),
      node_directory_(config.commands.directory + "/" + node_name(node.self())),
      may_break_(config.may_break),
      is_virtual_(config.is_virtual),
      commands_(config.commands) {}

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
  commands_.run({"fault", "list", "--output", "json"}, [this](const Printed& printed) {
    is_listing_ = false;
    boost::system::error_code failure;
    faults_ = boost::json::parse(printed.output, failure);
    faults_error_ = failure ? "The active faults cannot be listed: " + printed.messages : "";
  });
}

void ProcessBackend::run(const Words& words, Commands::Done done) {
  commands_.run(words, [this, done = std::move(done)](const Printed& printed) {
    listed_at_ = {};
    done(printed);
  });
}

void ProcessBackend::write_scenario(std::function<void(Result<std::string>)> done) {
  std::string folder = node_directory_ + "/scenario-XXXXXX";
  if (::mkdtemp(folder.data()) == nullptr) return done(system_error("create", folder));
  commands_.run({"scenario", "record", folder + "/saved"}, [folder, done](const Printed& printed) {
    const auto text = read_file(folder + "/saved/scenario.yaml");
    std::error_code failure;
    fs::remove_all(folder, failure);
    if (failure)
      log(Level::kWarning, "page: " + folder + " could not be removed: " + failure.message());
    if (!text) return done(text.error());
    if (!text.value()) return done(Error{Code::kInvalidState, printed.messages, ""});
    done(remarks_in(printed.messages) + *text.value());
  });
}

}  // namespace failsim::node
