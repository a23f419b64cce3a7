#include "tools/analysis/watch/top_screen.h"

#include <algorithm>
#include <map>
#include <set>
#include <span>
#include <sstream>
#include <tuple>

#include "cluster/base/unicode.h"
#include "cluster/base/units.h"
#include "cluster/request/words.h"
#include "tools/backend/client/cluster_view.h"
#include "tools/backend/client/output.h"
#include "tools/backend/client/problem_list.h"
#include "tools/base/table.h"

namespace failsim::watch {
namespace {

using namespace cli;

struct TopKey {
  enum class On { kNode, kVm, kBoth } on;
  char key;
  const char* label;
  const char* command;  // NAME is that of the row

  bool fits(const TopRow& row) const { return on != (row.is_vm ? On::kNode : On::kVm); }
};

constexpr TopKey kTopKeys[] = {
    {TopKey::On::kVm, 'm', "migrate", "migrate NAME --no-wait"},
    {TopKey::On::kVm, 'c', "cancel", "migrate cancel NAME"},
    {TopKey::On::kVm, 's', "start", "vm start NAME --no-wait"},
    {TopKey::On::kNode, 'd', "drain", "node pause NAME --drain --no-wait"},
    {TopKey::On::kNode, 'r', "resume", "node resume NAME"},
    {TopKey::On::kNode, 'f', "freeze", "fault inject freeze NAME"},
    {TopKey::On::kNode, 'i', "isolate", "fault inject isolate NAME"},
    {TopKey::On::kNode, 'k', "kill", "fault inject kill NAME"},
    {TopKey::On::kBoth, 'h', "heal all", "fault heal --all"}};

using TopRows = std::span<const TopRow>;

std::string migration_text(const json::object& migration) {
  const std::string trouble = text_in(migration, "not_converging");
  return "migrating to " + plain_in(migration, "to") + ", " +
         plain_in(migration, "migration_progress") + " %, " +
         (trouble.empty() ? text_in(migration, "status") : "not converging");
}

const json::object& quorum_in(const json::object& snapshot) {
  return object_in(object_in(snapshot, "cluster"), "quorum");
}

ProblemList problems_in(const json::object& snapshot) {
  json::array rows;
  for (const auto& row : object_in(snapshot, "problems")) rows.push_back(row.value());
  return ProblemList(std::move(rows));
}

TopRow row_of(const std::string& kind, const std::string& name, const std::string& state,
              const ProblemList& problems) {
  return {kind == "vm",
          name,
          {name, problems.with_labels(state, kind, name)},
          problems.label_or(state, kind, name),
          problems.rank_of(kind, name)};
}

TopRow vm_row(const json::object& vm, const json::object& migrations, const ProblemList& problems) {
  const json::object& migration = object_in(migrations, optional_key(plain_in(vm, "job_id")));
  TopRow row = row_of("vm", text_in(vm, "name"), enum_name_in(vm, "state"), problems);
  row.is_migrating = !migration.empty();
  if (row.is_migrating && row.problem_rank == SIZE_MAX) row.counted_as = "migrating";
  row.cells.push_back(plain_in(vm, "owner_node"));
  row.cells.push_back(row.is_migrating ? migration_text(migration)
                                       : show_size(number_in(vm, "memory_bytes")));
  return row;
}

void keep_matching(std::vector<TopRow>& rows, const std::string& filter) {
  std::set<std::string> nodes;
  for (const TopRow& row : rows) {
    if (!row.is_vm) nodes.insert(failsim::folded(row.name));
  }
  std::istringstream words(failsim::folded(filter));
  for (std::string word; words >> word;) {
    const auto has_word = [&word](const std::string& text) {
      return failsim::folded(text).find(word) != std::string::npos;
    };
    std::erase_if(rows, [&](const TopRow& row) {
      const std::string& node = row.is_vm ? row.cells[2] : row.name;
      if (nodes.contains(word)) return failsim::folded(node) != word;
      return !has_word(row.name) && !has_word(row.cells[1]) && !has_word(node) &&
             !(row.is_migrating && has_word("migrating"));
    });
  }
}

std::pair<TopRows, TopRows> nodes_and_vms(TopRows rows) {
  const auto nodes = static_cast<std::size_t>(std::ranges::count(rows, false, &TopRow::is_vm));
  return {rows.first(nodes), rows.subspan(nodes)};
}

std::string counts_of(const std::string& noun, TopRows rows, const json::object& snapshot) {
  std::vector<std::string> states;
  for (const TopRow& row : rows) states.push_back(row.counted_as);
  const bool is_stale = !rows.empty() && !flag_in(quorum_in(snapshot), "quorum");
  return (is_stale ? "Last known: " : "") + state_counts(noun, states);
}

std::string mark_of(const TopRow& row) {
  return row.problem_rank == SIZE_MAX ? "  " : "! ";
}

// Returns one line for each row, with aligned columns. A width of 0 is unlimited. The last cell is
// added afterwards, because a table would wrap it, whereas the terminal cuts it off.
std::vector<std::string> aligned(TopRows rows, std::size_t width) {
  constexpr std::size_t kForLastCell = 16;
  if (rows.empty()) return {};
  std::vector<Row> cells;
  for (const TopRow& row : rows) cells.emplace_back(row.cells.begin(), row.cells.end() - 1);
  std::istringstream table(format_table(Row(cells.front().size()), cells,
                                        width > 2 * kForLastCell ? width - kForLastCell : 0));
  std::string headings;  // They are empty.
  std::getline(table, headings);
  std::vector<std::string> lines(rows.size());
  std::size_t longest = 0;
  for (std::string& line : lines) {
    std::getline(table, line);
    longest = std::max(longest, columns_of(line));
  }
  for (std::size_t i = 0; i < rows.size(); ++i)
    lines[i] = mark_of(rows[i]) + padded(lines[i], longest + 2) + rows[i].cells.back();
  return lines;
}

// Adds the page of `rows` that contains `chosen`, or else the first page.
void add_page(Frame& frame, TopRows rows, std::size_t chosen, std::size_t width,
              std::size_t height) {
  if (height == 0) return;
  const std::size_t first = chosen < rows.size() ? chosen / height * height : 0;
  const TopRows page = rows.subspan(first, std::min(height, rows.size() - first));
  if (page.size() < rows.size()) {
    frame.lines.back() +=
        " (" + std::to_string(first + 1) + "-" + std::to_string(first + page.size()) + " shown)";
  }
  if (chosen < rows.size()) frame.marked_line = frame.lines.size() + chosen - first;
  for (std::string& line : aligned(page, width)) frame.lines.push_back(std::move(line));
}

// Adds at most `height` lines.
void add_nodes(Frame& frame, TopRows nodes, std::size_t chosen, std::size_t width,
               std::size_t height) {
  if (nodes.size() <= height) return add_page(frame, nodes, chosen, width, height);
  std::size_t cell = 1;
  for (const TopRow& node : nodes) cell = std::max(cell, columns_of(node.name) + 2);
  const std::size_t columns = std::max<std::size_t>(1, width / cell);
  const auto lines_for = [&](std::size_t own) {
    return own + (nodes.size() - own + columns - 1) / columns;
  };
  // As many of the nodes with problems as possible keep a line of their own.
  std::size_t own = 0;
  while (nodes[own].problem_rank != SIZE_MAX && lines_for(own + 1) <= height) ++own;
  add_page(frame, nodes.first(own), chosen, width, own);
  const std::size_t page = (height - own) * columns;
  const TopRows rest = nodes.subspan(own);
  const bool is_chosen = chosen >= own && chosen < nodes.size();
  const std::size_t first = is_chosen ? (chosen - own) / page * page : 0;
  const std::size_t end = std::min(first + page, rest.size());
  if (end - first < rest.size())
    frame.lines.back() += " (" + std::to_string(end - first) + " shown)";
  for (std::size_t i = first; i < end; ++i) {
    if (i % columns == 0) frame.lines.emplace_back();
    const std::string text = (rest[i].problem_rank == SIZE_MAX ? "  " : " !") + rest[i].name;
    if (own + i == chosen) {
      frame.marked_line = frame.lines.size() - 1;
      frame.marked_from = frame.lines.back().size() + 1;
      frame.marked_bytes = text.size() - 1;
    }
    frame.lines.back() += padded(text, cell);
  }
}

std::string quorum_sentence(const json::object& snapshot) {
  const json::object& cluster = object_in(snapshot, "cluster");
  const json::object& quorum = quorum_in(snapshot);
  const std::string votes =
      plain_in(quorum, "votes_present") + " of " + counted(number_in(quorum, "votes"), "vote");
  const std::string subject = "Cluster " + text_in(cluster, "name");
  if (!flag_in(quorum, "quorum"))
    return subject + " has NO QUORUM: " + text_in(quorum, "seen_by") + " reaches " + votes + ".";
  const std::string leader = text_in(cluster, "leader"_opt);
  return subject + " has quorum (" + votes + ")" +
         (leader.empty() ? ", but no leader." : ", led by " + leader + ".");
}

}  // namespace

std::vector<std::string> top_head(const json::object& snapshot, std::size_t most_lines) {
  const json::object& cluster = object_in(snapshot, "cluster");
  std::vector<std::string> lines = {quorum_sentence(snapshot)};
  const ProblemList problems = problems_in(snapshot);
  if (!problems.rows().empty())
    lines.front() += " " + counted(problems.rows().size(), "problem") + ".";
  for (const std::string& line : problems.lines(1)) lines.push_back("! " + line);
  const std::string note = text_in(object_in(cluster, "stage"), "note");
  if (!note.empty()) lines.push_back(note);
  for (const json::value& fault : array_in(cluster, "faults"_opt)) {
    lines.push_back("fault " + plain_in(fault.as_object(), "id") + ": " +
                    text_in(fault.as_object(), "order"));
  }
  if (lines.size() > most_lines) {
    lines.resize(most_lines);
    if (most_lines > 2) lines.back() = "For all problems and faults, see: failsim status";
  }
  return lines;
}

std::vector<TopRow> top_rows(const json::object& snapshot, const std::string& filter) {
  const ProblemList problems = problems_in(snapshot);
  std::vector<TopRow> rows;
  std::map<std::string, std::size_t> vms_on;
  for (const auto& row : object_in(snapshot, "vms")) {
    const json::object& vm = row.value().as_object();
    ++vms_on[text_in(vm, "owner_node")];
    TopRow& added = rows.emplace_back(vm_row(vm, object_in(snapshot, "migrations"), problems));
    if (!flag_in(quorum_in(snapshot), "quorum"))
      added.cells[1] = "Unknown (was " + added.cells[1] + ")";
  }
  std::ranges::sort(rows, {}, &TopRow::name);
  for (const auto& voter : array_in(quorum_in(snapshot), "nodes")) {
    const std::string name = text_in(voter.as_object(), "name");
    const json::object& node = object_in(object_in(snapshot, "nodes"), optional_key(name));
    Row& cells =
        rows.emplace_back(row_of("node", name, displayed_node_state(node), problems)).cells;
    cells.push_back(counted(vms_on[name], "VM"));
    cells.push_back(show_size(number_in(node, "memory_in_use_bytes")) + " of " +
                    show_size(number_in(node, "memory_bytes")) + " in use");
  }
  keep_matching(rows, filter);
  std::ranges::stable_sort(rows, {}, [](const TopRow& row) {
    return std::tuple(row.is_vm, row.problem_rank, !row.is_migrating);
  });
  return rows;
}

std::vector<std::string> top_listing(const json::object& snapshot,
                                     const std::vector<TopRow>& rows) {
  const auto [nodes, vms] = nodes_and_vms(rows);
  std::vector<std::string> lines = top_head(snapshot);
  for (const auto& [noun, part] : {std::pair("node", nodes), std::pair("VM", vms)}) {
    lines.push_back(counts_of(noun, part, snapshot));
    for (std::string& line : aligned(part, 0)) lines.push_back(std::move(line));
  }
  return lines;
}

Frame top_frame(const json::object& snapshot, const TopView& view, std::size_t width,
                std::size_t height) {
  constexpr std::size_t kLeastHeight = 10;
  constexpr std::size_t kLeastVmLines = 3;
  constexpr std::size_t kVmLinesBeforeEvents = 8;
  height = std::max(height, kLeastHeight);
  const auto [nodes, vms] = nodes_and_vms(view.rows);
  Frame frame{top_head(snapshot, height / 5 + 1)};
  const std::size_t bottom = height - view.foot.size();
  const std::size_t for_rows = bottom - frame.lines.size() - 2;
  frame.lines.push_back(counts_of("node", nodes, snapshot));
  add_nodes(frame, nodes, view.chosen, width,
            for_rows - std::min({vms.size(), kLeastVmLines, for_rows / 2}));
  frame.lines.push_back(counts_of("VM", vms, snapshot));

  // A blank line precedes the events, and the newest event is the last to be left out.
  const std::size_t left = bottom - frame.lines.size();
  const std::size_t spare = left - std::min({left, vms.size(), kVmLinesBeforeEvents});
  const std::size_t events = std::min(view.events.size(), spare - std::min<std::size_t>(spare, 1));
  add_page(frame, vms, view.chosen < nodes.size() ? SIZE_MAX : view.chosen - nodes.size(), width,
           events == 0 ? left : left - events - 1);
  frame.lines.resize(bottom - events);
  for (const std::string& event : std::span(view.events).last(events)) frame.lines.push_back(event);
  frame.lines.insert(frame.lines.end(), view.foot.begin(), view.foot.end());
  return frame;
}

std::string keys_for(const TopRow& row) {
  std::string text;
  for (const TopKey& one : kTopKeys) {
    if (one.fits(row)) text.append(1, one.key).append(" ").append(one.label).append("  ");
  }
  return text + "/ filter  q quit";
}

std::vector<std::string> command_for(const TopRow& row, char key) {
  for (const TopKey& one : kTopKeys) {
    if (one.key != key || !one.fits(row)) continue;
    std::vector<std::string> words = split_words(one.command).take();
    std::ranges::replace(words, std::string("NAME"), row.name);
    return words;
  }
  return {};
}

}  // namespace failsim::watch
