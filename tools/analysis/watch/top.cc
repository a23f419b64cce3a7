#include "tools/analysis/watch/top.h"

#include <algorithm>
#include <set>

#include <unistd.h>

#include "cluster/base/unicode.h"
#include "cluster/base/units.h"
#include "cluster/diagnosis/diagnosis.h"
#include "node/api/model_json.h"
#include "node/model/classes.h"
#include "tools/analysis/watch/event_line.h"
#include "tools/analysis/watch/terminal.h"
#include "tools/analysis/watch/top_screen.h"
#include "tools/backend/client/cluster_view.h"
#include "tools/backend/command_runner.h"

namespace failsim::watch {
namespace {

using namespace cli;

constexpr std::chrono::milliseconds kDrawEvery{250};
constexpr std::chrono::milliseconds kAskLimit{700};
constexpr std::uint64_t kEventsShown = 6;
constexpr std::size_t kRowsPerPageKey = 10;

bool has_quorum(const json::object& snapshot) {
  return flag_in(object_in(object_in(snapshot, "cluster"), "quorum"), "quorum");
}

void take_vote_away(json::object& quorum, const std::string& node) {
  for (json::value& seat : quorum.at("nodes").as_array()) {
    if (plain(seat.at("name")) != node || !flag_in(seat.as_object(), "is_present")) continue;
    seat.at("is_present") = false;
    quorum.at("votes_present") =
        number_in(quorum, "votes_present") - number_in(seat.as_object(), "votes");
  }
  if (number_in(quorum, "votes_present") < number_in(quorum, "votes_needed"))
    quorum.at("quorum") = false;
}

// The cluster notices a dead node only by its missed heartbeats, but this machine knows at once.
json::object with_dead_nodes(const ClusterDirectory& directory, json::object snapshot) {
  json::object& problems = snapshot.at("problems").as_object();
  for (auto& [key, row] : snapshot.at("nodes").as_object()) {
    const std::string name = plain(row.at("name"));
    const std::string believed = enum_name_in(row.as_object(), "state");
    if (believed != "Up" && believed != "Paused") continue;
    json::value known = json::array(1, row);
    annotate_nodes(directory, true, known);
    if (enum_name_in(known.at(0).as_object(), "state") != "Down") continue;
    row.at("state") = known.at(0).at("state");
    take_vote_away(snapshot.at("cluster").at("quorum").as_object(), name);
    const auto explains = [&name](const json::key_value_pair& one) {
      return plain(one.value().at("object")) == "node/" + name &&
             one.value().at("severity") == "critical";
    };
    if (std::ranges::any_of(problems, explains)) continue;
    const json::value problem = node::json_of(model::problem_object(
        {diagnosis::ReasonId::kNodeDown, name, "Its Cluster service is not running."}));
    problems[plain(problem.at("id"))] = problem;
  }
  return snapshot;
}

// A node asks for the faults only while somebody looks: its first snapshots lack them.
json::object whole_snapshot(Client& client) {
  const auto until = std::chrono::steady_clock::now() + client.limit();
  while (true) {
    json::object snapshot = client.get("/v1/stream").as_object();
    const json::object& cluster = object_in(snapshot, "cluster");
    const bool has_asked =
        cluster.contains("faults") || !text_in(object_in(cluster, "stage"), "note").empty();
    if (has_asked || std::chrono::steady_clock::now() > until) return snapshot;
  }
}

class Top {
 public:
  Top(Client& client, json::object snapshot, std::string filter)
      : client_(client),
        snapshot_(std::move(snapshot)),
        filter_(std::move(filter)),
        commands_(client.directory(),
                  [this](Duration, auto call) { later_.push_back(std::move(call)); }) {}

  void run() {
    const Terminal terminal;
    while (true) {
      look();
      draw();
      for (const char key : Terminal::keys(kDrawEvery)) {
        if (key == Terminal::kQuit || (key == 'q' && !is_typing_)) return;
        is_typing_ ? type(key) : press(key);
      }
      for (const auto& call : std::exchange(later_, {})) call();
    }
  }

 private:
  // Stays with a node for as long as it has a quorum.
  void look() {
    const std::vector<NodeId> nodes = client_.directory().nodes();
    const NodeId node = nodes.empty() ? 1 : nodes[turn_ % nodes.size()];
    const HttpAnswer answer = client_.ask(node, "/v1/stream", kAskLimit);
    const auto snapshot = answer.status == 200 ? cli::parse_object(answer.body) : std::nullopt;
    unanswered_ = snapshot ? 0 : unanswered_ + 1;
    is_lost_ = unanswered_ > nodes.size();
    if (snapshot) snapshot_ = with_dead_nodes(client_.directory(), *snapshot);
    if (snapshot && has_quorum(snapshot_)) {
      read_events(node);
    } else {
      ++turn_;
    }
    update_rows();
  }

  // The selection stays on its node or VM when the order changes.
  void update_rows() {
    const TopRow chosen = rows_.empty() ? TopRow() : rows_[chosen_];
    rows_ = top_rows(snapshot_, filter_);
    chosen_ = 0;
    for (std::size_t i = 0; i < rows_.size(); ++i) {
      if (rows_[i].name == chosen.name && rows_[i].is_vm == chosen.is_vm) chosen_ = i;
    }
  }

  // Those that cannot be had now are asked for again with the next picture.
  void read_events(NodeId node) {
    const std::uint64_t last = number_in(snapshot_, "number");
    if (last == last_event_) return;
    const std::string target = "/v1/events?limit=" + std::to_string(kEventsShown) +
                               "&since=" + std::to_string(last - std::min(last, kEventsShown));
    const auto events = parse_json(client_.ask(node, target, kAskLimit).body);
    if (!events || !events->is_array()) return;
    last_event_ = last;
    events_.clear();
    for (const auto& event : events->get_array())
      events_.push_back(short_event_line(event.as_object()));
  }

  void draw() const {
    TopView view{rows_, chosen_, events_};
    if (!command_.empty()) view.foot = {command_, outcome_};
    if (is_typing_) {
      view.foot = {"Filter: " + filter_ + "_", "Enter keeps the filter, and Escape clears it."};
    } else {
      if (!filter_.empty()) {
        view.foot.push_back("Filter: " + filter_ + "  (Escape clears it)");
      } else if (command_.empty()) {
        view.foot.emplace_back("The arrow keys select a row. Tab switches between nodes and VMs.");
      }
      view.foot.push_back(rows_.empty() ? "/ filter  q quit" : keys_for(rows_[chosen_]));
    }
    Frame frame = top_frame(snapshot_, view, Terminal::width(), Terminal::height());
    if (is_lost_) frame.lines[0] = "No node is reachable. This is the last known state.";
    Terminal::draw(frame);
  }

  void type(char key) {
    if (key == '\x7f' || key == '\b') {
      if (!filter_.empty()) filter_.resize(cut_to_bytes(filter_, filter_.size() - 1).size());
    } else if (static_cast<unsigned char>(key) >= ' ') {
      filter_ += key;
    } else {
      is_typing_ = false;
      return press(key);
    }
    update_rows();
  }

  void move_selection(char key) {
    if (key == Terminal::kUp || key == Terminal::kPageUp)
      chosen_ -= std::min(chosen_, key == Terminal::kUp ? 1 : kRowsPerPageKey);
    if (key == Terminal::kDown || key == Terminal::kPageDown)
      chosen_ =
          std::min(rows_.size() - 1, chosen_ + (key == Terminal::kDown ? 1 : kRowsPerPageKey));
    if (key != '\t') return;
    const auto other = std::ranges::find(rows_, !rows_[chosen_].is_vm, &TopRow::is_vm);
    if (other != rows_.end()) chosen_ = static_cast<std::size_t>(other - rows_.begin());
  }

  void press(char key) {
    if (key == '/') is_typing_ = true;
    if (key == Terminal::kEscape) {
      filter_.clear();
      update_rows();
    }
    if (rows_.empty()) return;
    move_selection(key);
    const node::Words words = command_for(rows_[chosen_], key);
    if (words.empty()) return;
    command_ = "$ failsim";
    for (const std::string& word : words) command_ += " " + shell_word(word);
    outcome_ = "...";
    commands_.run(words, [this](const node::Printed& printed) {
      outcome_ = printed.exit == 0 ? "Done." : printed.messages;
      std::ranges::replace(outcome_, '\n', ' ');
    });
  }

  Client& client_;
  json::object snapshot_;
  std::string filter_;
  bool is_typing_ = false;  // Keys edit the filter.
  CommandRunner commands_;
  std::vector<std::function<void()>> later_;  // with the next picture
  std::size_t turn_ = 0;
  std::size_t unanswered_ = 0;
  bool is_lost_ = false;
  std::vector<TopRow> rows_;
  std::size_t chosen_ = 0;
  std::vector<std::string> events_;
  std::uint64_t last_event_ = 0;
  std::string command_;
  std::string outcome_;
};

// Removes the nodes and VMs that are not among `rows` from the snapshot.
json::object with_only(json::object snapshot, const std::vector<TopRow>& rows) {
  std::set<std::pair<bool, std::string>> shown;
  for (const TopRow& row : rows) shown.emplace(row.is_vm, row.name);
  for (const bool is_vm : {false, true}) {
    json::value& table = snapshot.at(is_vm ? "vms" : "nodes");
    json::object kept;
    for (const auto& row : table.as_object()) {
      if (shown.contains({is_vm, plain(row.value().at("name"))})) kept.insert(row);
    }
    table = std::move(kept);
  }
  return snapshot;
}

}  // namespace

void top(Client& client, Output& output, const std::string& filter) {
  const json::object snapshot = with_dead_nodes(client.directory(), whole_snapshot(client));
  if (output.json())
    return output.data(filter.empty() ? snapshot : with_only(snapshot, top_rows(snapshot, filter)));
  if (::isatty(STDIN_FILENO) != 0 && ::isatty(STDOUT_FILENO) != 0) {
    return Top(client, snapshot, filter).run();
  }
  for (const std::string& line : top_listing(snapshot, top_rows(snapshot, filter)))
    output.line(as_one_line(line));
}

}  // namespace failsim::watch
