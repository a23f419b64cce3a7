#include "node/page/stream_view.h"

#include <algorithm>
#include <initializer_list>
#include <string_view>
#include <utility>

#include <boost/json/serialize.hpp>

#include "cluster/diagnosis/reasons.h"
#include "cluster/state/vm_files.h"
#include "cluster/state/volumes.h"
#include "node/api/model_json.h"
#include "node/api/problem_list.h"
#include "node/api/render.h"
#include "node/model/classes.h"

namespace failsim::node {
namespace {

namespace json = boost::json;

constexpr int kGroupsAtOnce = 200;
constexpr std::size_t kRowsInPiece = 250;
constexpr int kEndedMigrationsShown = 3;
// A diagnosis examines every group, so the pause after it is a multiple of the time that it took.
constexpr int kDiagnosisPauseFactor = 20;
constexpr std::chrono::steady_clock::duration kLongestDiagnosisPause = std::chrono::seconds(3);

using RowIterator = std::map<std::string, std::string>::const_iterator;

std::string member_of(const std::string& name, RowIterator row, RowIterator end) {
  std::string text = ",\"" + name + "\":{";
  for (; row != end; ++row) {
    if (text.back() != '{') text += ',';
    text.append(json::serialize(json::string_view(row->first))).append(":").append(row->second);
  }
  return text + "}";
}

// Renders an object without the properties that are too expensive to keep up to date.
json::object row_without(const model::Object& object,
                         std::initializer_list<std::string_view> omitted) {
  json::object row;
  for (const model::Property& property : object.type->properties) {
    const std::string_view name = property.names.json;
    if (name.empty() || std::ranges::find(omitted, name) != omitted.end()) continue;
    row[name] = json_of(property.type, model::read(property, object));
  }
  return row;
}

// Makes `seen` equal to `rows`, and calls `note` with every row that it removes or adds.
template <typename Row, typename Note>
void catch_up(std::map<std::string, RowPtr<Row>>& seen,
              const failsim::Table<std::string, Row>& rows, const Note& note) {
  auto old = seen.begin();
  const auto remove_old = [&] {
    note(*old->second);
    old = seen.erase(old);
  };
  for (const auto& [name, row] : rows) {
    while (old != seen.end() && old->second != row.shared() && old->first <= name) remove_old();
    if (old != seen.end() && old->second == row.shared()) {
      ++old;
    } else {
      seen.emplace_hint(old, name, row.shared());
      note(*row);
    }
  }
  while (old != seen.end()) remove_old();
}

// Returns one sentence for each reason. The diagnosis sorts its problems by reason, worst first.
json::array summary_by_reason(const json::array& problems) {
  json::array summary;
  std::size_t count = 0;
  for (const json::value& problem : problems) {
    const json::string& code = problem.at("reason").as_string();
    if (summary.empty() || summary.back().at("reason").as_string() != code) {
      summary.push_back(json::object{{"reason", code}, {"summary", problem.at("summary")}});
      count = 1;
    } else {
      summary.back().at("summary") = summary_of_many(*diagnosis::find_reason(code), ++count) + ".";
    }
  }
  return summary;
}

}  // namespace

std::uint64_t last_event_of(const ClusterState& state) {
  return state.events().empty() ? 0 : state.events().rbegin()->first;
}

void StreamView::Table::put(const std::string& key, const json::value& row) {
  std::string text = json::serialize(row);
  std::string& kept = rows[key];
  if (kept == text) return;
  bytes = bytes - kept.size() + text.size();
  changed[key] = kept = std::move(text);
}

void StreamView::Table::erase(const std::string& key) {
  const auto row = rows.extract(key);
  if (row.empty()) return;
  bytes -= row.mapped().size();
  changed[key] = "null";
}

void StreamView::Table::replace(const json::object& all) {
  for (auto row = rows.begin(); row != rows.end();) {
    const std::string key = (row++)->first;
    if (!all.contains(key)) erase(key);
  }
  for (const auto& row : all) put(row.key(), row.value());
}

void StreamView::refresh(const LiveByVm& live) {
  refresh_problems();
  refresh_cluster();
  refresh_migrations(live);
  refresh_groups();
}

void StreamView::follow_events(const LiveByVm& live) {
  const auto& events = node_.state().events();
  const auto first = events.upper_bound(seen_event_);
  for (auto row = first; row != events.end(); ++row) {
    const std::string& kind = row->second->kind();
    if (kind != "vm-state" && kind != "task") return refresh(live);
  }
  const bool has_lease_changed = node_.holds_role_lease() != (seen_standing_.first == kNoNode);
  if (first != events.end() || pending() != 0 || has_lease_changed) refresh_groups();
}

void StreamView::refresh_problems() {
  const auto start = std::chrono::steady_clock::now();
  if (start < diagnose_at_) return;
  json::array problems = problems_json(node_, survey_.reports());
  problem_summary_ = summary_by_reason(problems);
  json::object by_id;
  for (json::value& problem : problems) {
    const std::string id(problem.at("id").as_string());
    by_id[id] = std::move(problem);
  }
  tables_["problems"].replace(by_id);
  const auto end = std::chrono::steady_clock::now();
  diagnose_at_ = end + std::min((end - start) * kDiagnosisPauseFactor, kLongestDiagnosisPause);
}

void StreamView::refresh_cluster() {
  const ClusterState& state = node_.state();
  json::object cluster;
  cluster["name"] = state.cluster().name();
  if (node_.leader() != kNoNode) cluster["leader"] = node_.state().names().node(node_.leader());
  cluster["quorum"] = render::quorum(state, node_.quorum(), node_.self(), node_.has_quorum());
  cluster["site_latency_ms"] = state.layout().site_latency / kMillisecond;
  json::array& networks = cluster["networks"].emplace_array();
  const model::Snapshot snapshot{state, nullptr, node_.subnet()};
  for (const model::Object& network : model::kNetwork.list(snapshot)) {
    networks.push_back(json_of(network));
  }
  cluster["problem_summary"] = problem_summary_;
  cluster["stage"] = backend_.describe();
  if (json::value faults = backend_.faults(); !faults.is_null())
    cluster["faults"] = std::move(faults);
  tables_["cluster"].replace(cluster);

  json::object nodes;
  for (const auto& [id, row] : state.nodes()) {
    nodes[row->name()] = row_without(model::node_object(snapshot, *row), {"vms"});
  }
  tables_["nodes"].replace(nodes);

  json::object volumes;
  for (const model::Object& volume : model::kVolume.list(snapshot)) {
    volumes[volume.key] = row_without(volume, {"vms", "nodes", "used_bytes"});
  }
  tables_["volumes"].replace(volumes);
}

void StreamView::refresh_migrations(const LiveByVm& live) {
  const ClusterState& state = node_.state();
  Table& table = tables_["migrations"];
  std::map<TaskId, RowPtr<pb::Task>> jobs;
  int ended = 0;
  for (auto row = state.tasks().rbegin(); row != state.tasks().rend(); ++row) {
    const auto& [id, task] = *row;
    if (!task->has_job() || (task->complete() && ++ended > kEndedMigrationsShown)) continue;
    jobs[id] = task.shared();
    const bool has_changed = seen_jobs_[id] != task.shared();
    if (has_changed) stale_groups_.insert(task->job().vm());
    // The downtime of a migration that has ended can still grow.
    if (!has_changed && state.waiting_jobs().contains(id)) continue;
    table.put(std::to_string(id),
              json_of(model::task_object(
                  model::kMigration, {.state = state, .live = &live, .clock_ns = node_.wall_time()},
                  *task)));
  }
  for (const auto& [id, task] : seen_jobs_) {
    if (!jobs.contains(id)) table.erase(std::to_string(id));
  }
  seen_jobs_ = std::move(jobs);
}

// A VM and a group also depend on their properties, their owner node and their volume. Events
// report when those change.
void StreamView::note_events() {
  const ClusterState& state = node_.state();
  const auto& events = state.events();
  const std::uint64_t seen = std::exchange(seen_event_, last_event_of(state));
  // Events were discarded while nobody was reading, or a recording was rewound.
  const bool has_gap = seen > seen_event_ || (!events.empty() && events.begin()->first > seen + 1);
  std::set<NodeId> nodes;
  std::set<std::string> volumes;
  for (auto row = events.upper_bound(seen); row != events.end(); ++row) {
    const std::string& object = row->second->object();
    const std::string name = object.substr(object.find('/') + 1);
    const pb::Node* const node = object.starts_with("node/") ? state.node_named(name) : nullptr;
    if (node != nullptr && row->second->kind().starts_with("node-")) nodes.insert(node->id());
    if (object.starts_with("volume/")) volumes.insert(name);
    if (state.group(name) != nullptr) stale_groups_.insert(name);
  }
  for (const std::string& volume : volumes) {
    for (const std::string& vm : vms_on_volume(state, volume)) stale_groups_.insert(vm);
  }
  if (!has_gap && nodes.empty()) return;
  for (const pb::Vm* group : state.groups()) {
    if (has_gap || nodes.contains(group->owner())) {
      stale_groups_.insert(group->name());
    }
  }
}

void StreamView::refresh_groups() {
  const ClusterState& state = node_.state();
  note_events();
  const auto note_group = [this](const pb::Vm& group) { stale_groups_.insert(group.name()); };
  catch_up(seen_vms_, state.vms(), note_group);
  catch_up(seen_groups_without_vm_, state.groups_without_vm(), note_group);
  catch_up(seen_resources_, state.resources(),
           [this](const pb::Resource& resource) { stale_groups_.insert(resource.group()); });

  // Unlike a read, the stream is not confirmed by the leader, so its rows may be outdated.
  const NodeId unleased = node_.holds_role_lease() ? kNoNode : node_.self();
  const std::pair standing(unleased, state.cluster().cold_starts());
  if (std::exchange(seen_standing_, standing) != standing) {
    for (const pb::Vm* group : state.groups()) note_group(*group);
  }

  const model::Snapshot snapshot{.state = state, .without_role_lease = unleased};
  Table& vms = tables_["vms"];
  Table& groups = tables_["groups"];
  for (int i = 0; i < kGroupsAtOnce && !stale_groups_.empty(); ++i) {
    const std::string name = stale_groups_.extract(stale_groups_.begin()).value();
    if (const pb::Vm* const vm = state.vm(name)) {
      vms.put(name, json_of(model::vm_object(snapshot, *vm)));
    } else {
      vms.erase(name);
    }
    const pb::Vm* const group = state.group(name);
    if (group != nullptr && !group->is_core() && !group->is_unclustered()) {
      groups.put(name, json_of(model::find_object(model::kGroup, snapshot, name).value()));
    } else {
      groups.erase(name);
    }
  }
}

std::size_t StreamView::bytes() const {
  std::size_t total = 0;
  for (const auto& [name, table] : tables_) total += table.bytes;
  return total;
}

std::string StreamView::rows() const {
  std::string text;
  for (const auto& [name, table] : tables_) {
    text += member_of(name, table.rows.begin(), table.rows.end());
  }
  return text;
}

std::vector<StreamView::Piece> StreamView::pieces() const {
  std::vector<Piece> pieces;
  for (const auto& [name, table] : tables_) {
    auto next = table.rows.begin();
    for (std::size_t i = 0, left = table.rows.size(); i == 0 || left != 0; ++i) {
      if (i == pieces.size()) pieces.push_back({"", pending()});
      const auto first = next;
      for (std::size_t taken = 0; taken < kRowsInPiece && left != 0; ++taken, --left) ++next;
      pieces[i].members += member_of(name, first, next);
      pieces[i].pending = std::max(pieces[i].pending, pending() + left);
    }
  }
  return pieces;
}

std::string StreamView::take_changes() {
  std::string text;
  for (auto& [name, table] : tables_) {
    if (!table.changed.empty()) text += member_of(name, table.changed.begin(), table.changed.end());
    table.changed.clear();
  }
  return text;
}

}  // namespace failsim::node
