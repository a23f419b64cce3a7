#include "tools/analysis/watch/top_screen.h"

#include <algorithm>
#include <map>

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

std::string migration_text(const json::object& migration) {
  constexpr std::size_t kBar = 10;
  const std::size_t done = std::min(kBar, number_in(migration, "migration_progress") / 10);
  return "[" + std::string(done, '#') + std::string(kBar - done, '.') + "] to " +
         plain_in(migration, "to") + ", " + text_in(migration, "status"_opt) + ", " +
         show_size(number_in(migration, "bytes_sent")) + " sent " +
         text_in(migration, "not_converging");
}

ProblemList problems_in(const json::object& snapshot) {
  json::array rows;
  for (const auto& row : object_in(snapshot, "problems"_opt)) rows.push_back(row.value());
  return ProblemList(std::move(rows));
}

TopRow vm_row(const json::object& vm, const json::object& migrations, const ProblemList& problems) {
  const json::object& migration = object_in(migrations, optional_key(plain_in(vm, "job_id")));
  const std::string name = text_in(vm, "name");
  const std::string state = problems.with_labels(enum_name_in(vm, "state"), "vm", name);
  return {true, name,
          padded("  " + name + " ", 18) + padded(state + " ", 11) +
              (migration.empty() ? show_size(number_in(vm, "memory_bytes"))
                                 : migration_text(migration))};
}

}  // namespace

std::vector<std::string> top_head(const json::object& snapshot, std::size_t most_lines) {
  const json::object& cluster = object_in(snapshot, "cluster");
  const json::object& quorum = object_in(cluster, "quorum");
  std::vector<std::string> lines = {
      text_in(cluster, "name") + (flag_in(quorum, "quorum") ? ": quorum, " : ": NO QUORUM, ") +
      plain_in(quorum, "votes_present") + " of " + plain_in(quorum, "votes") + " votes, leader " +
      plain_in(cluster, "leader"_opt) + ", seen by " + text_in(quorum, "seen_by")};
  const ProblemList problems = problems_in(snapshot);
  if (!problems.rows().empty()) lines.front() += ", " + counted(problems.rows().size(), "problem");
  if (!snapshot.contains("problems"))
    lines.emplace_back("This node runs an older release. For problems, see: failsim status");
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

std::vector<TopRow> top_rows(const json::object& snapshot) {
  const ProblemList problems = problems_in(snapshot);
  std::map<std::string, std::vector<TopRow>> vms;
  for (const auto& row : object_in(snapshot, "vms")) {
    const json::object& vm = row.value().as_object();
    vms[text_in(vm, "owner_node")].push_back(
        vm_row(vm, object_in(snapshot, "migrations"), problems));
  }
  std::vector<TopRow> rows;
  for (const auto& seat : array_in(object_in(object_in(snapshot, "cluster"), "quorum"), "nodes")) {
    const std::string name = text_in(seat.as_object(), "name");
    const json::object& node = object_in(object_in(snapshot, "nodes"), optional_key(name));
    const std::string state = problems.with_labels(displayed_node_state(node), "node", name);
    rows.push_back({false, name,
                    padded(name, 18) + padded(state + " ", 11) +
                        show_size(number_in(node, "memory_in_use_bytes")) + " of " +
                        show_size(number_in(node, "memory_bytes"))});
    rows.insert(rows.end(), vms[name].begin(), vms[name].end());
  }
  return rows;
}

std::string keys_for(const TopRow& row) {
  std::string text;
  for (const TopKey& one : kTopKeys) {
    if (one.fits(row)) text.append(1, one.key).append(" ").append(one.label).append("  ");
  }
  return text + "q quit";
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
