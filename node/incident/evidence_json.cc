#include "node/incident/evidence_json.h"

#include <algorithm>
#include <array>
#include <stdexcept>

#include <boost/json/parse.hpp>
#include <boost/json/serialize.hpp>
#include <boost/json/value_from.hpp>
#include <boost/json/value_to.hpp>
#include <google/protobuf/util/json_util.h>

#include "cluster/raft/checksum.h"
#include "storage/conversion/rows.h"

namespace failsim::incident {
namespace {

namespace json = boost::json;

// The file stores its format under the key "apply_version".
constexpr int kEvidenceFormat = 14;

// The names are in the order of their enumerations.
constexpr std::array kNoteNames = {"began",  "described", "fired",     "healed",
                                   "thawed", "started",   "truncated", "asked-to-start"};
constexpr std::array kActionNames = {"fault", "kill",         "power-off",    "freeze",
                                     "stop",  "restart",      "stop-service", "stop-cluster",
                                     "exit",  "cluster-lost", "restore"};

template <typename Enumeration>
Enumeration enumerator_named(const auto& names, const json::value& name) {
  const auto found = std::find(names.begin(), names.end(), name.as_string());
  if (found == names.end()) throw std::invalid_argument("unknown name");
  return static_cast<Enumeration>(found - names.begin());
}

template <typename Field>
void read_field(const json::value& object, const char* key, Field& field) {
  field = json::value_to<Field>(object.at(key));
}

// The limit leaves room for sums of times and durations.
std::int64_t time_field(const json::value& object, const char* key) {
  const auto time = object.at(key).to_number<std::int64_t>();
  if (time < 0 || time > INT64_MAX / 4 * 3) throw std::out_of_range(key);
  return time;
}

json::object encoded_action(const Action& action) {
  return {{"start_ns", action.start_ns},
          {"end_ns", action.end_ns},
          {"kind", kActionNames.at(static_cast<std::size_t>(action.kind))},
          {"fault", action.fault},
          {"line", action.line},
          {"nodes", json::value_from(action.nodes)},
          {"links", json::value_from(action.links)}};
}

Action decoded_action(const json::value& object) {
  Action action{.kind = enumerator_named<Action::Kind>(kActionNames, object.at("kind")),
                .start_ns = time_field(object, "start_ns"),
                .end_ns = time_field(object, "end_ns")};
  read_field(object, "fault", action.fault);
  read_field(object, "line", action.line);
  read_field(object, "nodes", action.nodes);
  read_field(object, "links", action.links);
  return action;
}

json::value encoded_loss(const std::optional<DiskLoss>& loss) {
  if (!loss) return nullptr;
  json::array files;
  for (const LostFile& file : loss->files)
    files.push_back(
        {{"path", file.path}, {"bytes", file.bytes}, {"name_change", file.name_change}});
  return {{"files", std::move(files)},
          {"file_count", loss->file_count},
          {"bytes", loss->bytes},
          {"kept", json::value_from(loss->kept)},
          {"kept_count", loss->kept_count}};
}

std::optional<DiskLoss> decoded_loss(const json::value* object) {
  if (object == nullptr || object->is_null()) return std::nullopt;
  DiskLoss loss;
  for (const json::value& one : object->at("files").as_array()) {
    LostFile& file = loss.files.emplace_back();
    read_field(one, "path", file.path);
    read_field(one, "bytes", file.bytes);
    read_field(one, "name_change", file.name_change);
  }
  read_field(*object, "file_count", loss.file_count);
  read_field(*object, "bytes", loss.bytes);
  read_field(*object, "kept", loss.kept);
  read_field(*object, "kept_count", loss.kept_count);
  return loss;
}

json::object encoded_program(const ProgramStatus& program) {
  json::array runs;
  for (const ProgramRun& run : program.runs) {
    runs.push_back({{"start_ns", run.start_ns},
                    {"end_ns", run.end_ns},
                    {"ending", ProgramRun::kEndingNames.at(static_cast<std::size_t>(run.ending))},
                    {"exit_code", run.exit_code},
                    {"crashed_at_sync", run.crashed_at_sync},
                    {"loss", encoded_loss(run.loss)}});
  }
  json::array cut_offs;
  for (const CutOff& cut : program.cut_offs) {
    cut_offs.push_back(
        {{"time_ns", cut.time_ns}, {"fault", cut.fault}, {"from", cut.from}, {"to", cut.to}});
  }
  return {{"vm_id", program.vm_id},
          {"vm", program.vm},
          {"name", program.name},
          {"address", program.address},
          {"state", ProgramStatus::kStateNames.at(static_cast<std::size_t>(program.state))},
          {"starts", program.starts},
          {"pauses", program.pauses},
          {"runs", std::move(runs)},
          {"cut_offs", std::move(cut_offs)},
          {"has_healthcheck", program.has_healthcheck},
          {"is_healthy", program.is_healthy},
          {"restarts", program.restarts},
          {"syncs", program.syncs},
          {"is_detached", program.is_detached},
          {"doubt", program.doubt},
          {"is_abandoned", program.is_abandoned}};
}

ProgramStatus decoded_program(const json::value& object) {
  ProgramStatus program;
  read_field(object, "vm_id", program.vm_id);
  read_field(object, "vm", program.vm);
  read_field(object, "name", program.name);
  read_field(object, "address", program.address);
  program.state =
      enumerator_named<ProgramStatus::State>(ProgramStatus::kStateNames, object.at("state"));
  read_field(object, "starts", program.starts);
  read_field(object, "pauses", program.pauses);
  for (const json::value& run : object.at("runs").as_array()) {
    program.runs.push_back(
        {time_field(run, "start_ns"), time_field(run, "end_ns"),
         enumerator_named<ProgramRun::Ending>(ProgramRun::kEndingNames, run.at("ending")),
         run.at("exit_code").to_number<int>(), 0,
         decoded_loss(run.as_object().if_contains("loss"))});
    if (run.as_object().contains("crashed_at_sync"))
      read_field(run, "crashed_at_sync", program.runs.back().crashed_at_sync);
  }
  program.is_healthy = true;
  if (!object.as_object().contains("is_detached")) return program;  // It is of format 14.
  for (const json::value& one : object.at("cut_offs").as_array()) {
    CutOff& cut = program.cut_offs.emplace_back(CutOff{time_field(one, "time_ns")});
    read_field(one, "fault", cut.fault);
    read_field(one, "from", cut.from);
    read_field(one, "to", cut.to);
  }
  read_field(object, "has_healthcheck", program.has_healthcheck);
  read_field(object, "is_healthy", program.is_healthy);
  read_field(object, "restarts", program.restarts);
  read_field(object, "syncs", program.syncs);
  read_field(object, "is_detached", program.is_detached);
  read_field(object, "doubt", program.doubt);
  read_field(object, "is_abandoned", program.is_abandoned);
  return program;
}

std::string encoded_state(const ClusterState& state) {
  pb::RowBatch batch;
  for (RowChange& row : state.rows()) {
    if (row.key.starts_with("reply/")) continue;
    pb::RowBatch::Row& added = *batch.add_rows();
    added.set_key(std::move(row.key));
    added.set_value(std::move(*row.value));
  }
  std::string text;
  if (!google::protobuf::util::MessageToJsonString(batch, &text).ok())
    throw std::logic_error("The state cannot be written as JSON.");
  return text;
}

// The checksum keeps damaged rows from ClusterState::from_rows(), which trusts its input.
ClusterState decoded_state(const json::value& object) {
  const std::string text(object.at("state").as_string());
  pb::RowBatch batch;
  if (object.at("checksum") != raft::crc32c(0, text) ||
      !google::protobuf::util::JsonStringToMessage(text, &batch).ok())
    throw std::invalid_argument("damaged state");
  std::vector<RowChange> rows;
  for (const pb::RowBatch::Row& row : batch.rows()) rows.push_back({row.key(), row.value()});
  const bool is_older = object.at("apply_version").to_number<int>() < kEvidenceFormat;
  return is_older ? conversion::converted_state({}, rows) : ClusterState::from_rows(rows);
}

json::value encoded_view(const diagnosis::NodeView& view) {
  json::array present;
  for (const QuorumView::Seat& seat : view.votes.seats) {
    if (seat.is_present) present.emplace_back(seat.id);
  }
  return {{"self", view.self},
          {"present", present},
          {"has_quorum", view.has_quorum},
          {"is_current", view.is_current},
          {"is_prevented", view.votes.is_prevented},
          {"lacks_term", view.votes.lacks_term},
          {"lacks_index", view.votes.lacks_index}};
}

diagnosis::NodeView decoded_view(const json::value& object, const ClusterState& state) {
  std::vector<NodeId> present;
  read_field(object, "present", present);
  diagnosis::NodeView view;
  view.votes = quorum_view(
      state, [&present](NodeId node) { return std::ranges::count(present, node) != 0; });
  read_field(object, "self", view.self);
  read_field(object, "has_quorum", view.has_quorum);
  read_field(object, "is_current", view.is_current);
  read_field(object, "is_prevented", view.votes.is_prevented);
  read_field(object, "lacks_term", view.votes.lacks_term);
  read_field(object, "lacks_index", view.votes.lacks_index);
  return view;
}

Evidence decoded_evidence(const json::value& object) {
  Evidence evidence{
      .state = decoded_state(object),
      .condition = enumerator_named<Condition>(kConditionNames, object.at("condition")),
      .now_ns = time_field(object, "now_ns")};
  read_field(object, "may_be_stale", evidence.may_be_stale);
  read_field(object, "dead_nodes", evidence.dead_nodes);
  read_field(object, "gaps", evidence.gaps);
  for (const json::value& action : object.at("actions").as_array())
    evidence.actions.push_back(decoded_action(action));
  for (const json::value& event : object.at("local_events").as_array()) {
    evidence.local_events[event.at("node").to_number<NodeId>()].push_back(
        parse_local_event(event.at("line").as_string()).value());
  }
  // Older releases have no programs.
  if (const json::value* programs = object.as_object().if_contains("programs")) {
    for (const json::value& program : programs->as_array())
      evidence.programs.push_back(decoded_program(program));
  }
  if (!object.at("view").is_null()) evidence.view = decoded_view(object.at("view"), evidence.state);
  return evidence;
}

}  // namespace

std::string encode_evidence(const Evidence& evidence) {
  json::array actions;
  for (const Action& action : evidence.actions) actions.push_back(encoded_action(action));
  json::array local_events;
  for (const auto& [node, events] : evidence.local_events) {
    for (const LocalEvent& event : events)
      local_events.push_back({{"node", node}, {"line", local_event_line(event)}});
  }
  json::array programs;
  for (const ProgramStatus& program : evidence.programs)
    programs.push_back(encoded_program(program));
  const std::string state = encoded_state(evidence.state);
  return json::serialize(
      json::object{{"apply_version", kEvidenceFormat},
                   {"condition", kConditionNames.at(static_cast<std::size_t>(evidence.condition))},
                   {"now_ns", evidence.now_ns},
                   {"may_be_stale", evidence.may_be_stale},
                   {"dead_nodes", json::value_from(evidence.dead_nodes)},
                   {"gaps", json::value_from(evidence.gaps)},
                   {"actions", std::move(actions)},
                   {"local_events", std::move(local_events)},
                   {"programs", std::move(programs)},
                   {"view", evidence.view ? encoded_view(*evidence.view) : json::value()},
                   {"checksum", raft::crc32c(0, state)},
                   {"state", state}});
}

Result<Evidence> decode_evidence(std::string_view text) {
  try {
    const json::value object = json::parse(text);
    if (object.at("apply_version").to_number<int>() <= kEvidenceFormat)
      return decoded_evidence(object);
    return Error{Code::kInvalidData, "A newer release of failsim wrote this evidence.",
                 "Read it with that release."};
  } catch (const std::exception&) {
    return Error{Code::kInvalidData,
                 "This is not the evidence of a cluster or a run, or it is damaged.",
                 "Give the directory of a cluster or a run."};
  }
}

std::string encode_note(const ActionNote& note) {
  json::object object = encoded_action(note.action);
  object["what"] = kNoteNames.at(static_cast<std::size_t>(note.what));
  object["node"] = note.node;
  if (note.is_kept) object["is_kept"] = true;
  if (note.is_by_failpoint) object["is_by_failpoint"] = true;
  return json::serialize(object);
}

std::optional<ActionNote> decode_note(std::string_view line) {
  try {
    const json::value object = json::parse(line);
    return ActionNote{enumerator_named<ActionNote::What>(kNoteNames, object.at("what")),
                      object.at("node").to_number<NodeId>(), decoded_action(object),
                      object.as_object().contains("is_kept"),
                      object.as_object().contains("is_by_failpoint")};
  } catch (const std::exception&) {
    return std::nullopt;
  }
}

std::string encode_program(const ProgramStatus& program) {
  return json::serialize(encoded_program(program));
}

std::optional<ProgramStatus> decode_program(std::string_view text) {
  try {
    return decoded_program(json::parse(text));
  } catch (const std::exception&) {
    return std::nullopt;
  }
}

}  // namespace failsim::incident
