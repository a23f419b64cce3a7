#include "tools/analysis/watch/top.h"

#include <unistd.h>

#include "cluster/base/unicode.h"
#include "cluster/base/units.h"
#include "tools/analysis/watch/event_line.h"
#include "tools/analysis/watch/terminal.h"
#include "tools/analysis/watch/top_screen.h"
#include "tools/backend/command_runner.h"

namespace failsim::watch {
namespace {

using namespace cli;

constexpr std::chrono::milliseconds kDrawEvery{250};
constexpr std::chrono::milliseconds kAskLimit{700};
constexpr std::uint64_t kEventsShown = 6;

bool has_quorum(const json::object& snapshot) {
  return flag_in(object_in(object_in(snapshot, "cluster"), "quorum"), "quorum");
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
  Top(Client& client, json::object snapshot)
      : client_(client),
        snapshot_(std::move(snapshot)),
        commands_(client.directory(),
                  [this](Duration, auto call) { later_.push_back(std::move(call)); }) {}

  void run() {
    const Terminal terminal;
    while (true) {
      look();
      draw();
      for (const char key : Terminal::keys(kDrawEvery)) {
        if (key == Terminal::kQuit) return;
        press(key);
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
    if (snapshot) snapshot_ = *snapshot;
    if (snapshot && has_quorum(snapshot_)) {
      read_events(node);
    } else {
      ++turn_;
    }
    // The mark stays on a VM that moves.
    const TopRow chosen = rows_.empty() ? TopRow() : rows_[chosen_];
    rows_ = top_rows(snapshot_);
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
    const std::size_t height = std::max<std::size_t>(Terminal::height(), 8);
    std::vector<std::string> lines = top_head(snapshot_, height / 3);
    if (is_lost_) lines[0] = "No node is reachable. This is the last known state.";
    lines.emplace_back();
    std::vector<std::string> foot = {""};
    if (height >= 20) foot.insert(foot.end(), events_.begin(), events_.end());
    foot.insert(foot.end(), {command_, outcome_, rows_.empty() ? "" : keys_for(rows_[chosen_])});
    const std::size_t room = height - lines.size() - foot.size();
    const std::size_t first = chosen_ / room * room;
    const std::size_t marked = lines.size() + chosen_ - first;
    for (std::size_t i = first; i < first + room; ++i) {
      lines.push_back(i < rows_.size() ? rows_[i].text : "");
    }
    lines.insert(lines.end(), foot.begin(), foot.end());
    Terminal::draw(lines, marked);
  }

  void press(char key) {
    if (rows_.empty()) return;
    if (key == Terminal::kUp && chosen_ > 0) --chosen_;
    if (key == Terminal::kDown && chosen_ + 1 < rows_.size()) ++chosen_;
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
  std::string outcome_ = "Choose a node or a VM with the arrow keys.";
};

}  // namespace

void top(Client& client, Output& output) {
  const json::object snapshot = whole_snapshot(client);
  if (output.json()) return output.data(snapshot);
  if (::isatty(STDIN_FILENO) != 0 && ::isatty(STDOUT_FILENO) != 0) {
    return Top(client, snapshot).run();
  }
  for (const std::string& line : top_head(snapshot)) output.line(as_one_line(line));
  for (const TopRow& row : top_rows(snapshot)) output.line(as_one_line(row.text));
}

}  // namespace failsim::watch
