// Serves the records of computers, and decides which node may answer for a computer.
#include <boost/json/serialize.hpp>

#include "cluster/state/object_name.h"
#include "node/api/api.h"
#include "node/journal/record_journal.h"
#include "node/model/classes.h"
#include "node/model/records/property_views.h"

namespace failsim::node {
namespace {

namespace json = boost::json;

json::object record_json(records::Record record) {
  return {{"key", record.key}, {"revision", record.revision}, {"fields", std::move(record.fields)}};
}

Result<records::Change> record_change_in(Arguments& arguments) {
  const std::string name = arguments.required_text("class");
  records::Change change{nullptr, arguments.required_text("key"), arguments.object("fields")};
  if (arguments.has("revision")) change.revision = arguments.number("revision", 0, kNoLimit);
  change.removes = arguments.flag("remove", false);
  if (change.removes && !change.fields.empty())
    arguments.refuse("A change that removes a record cannot have fields.");
  if (auto error = arguments.finish()) return *error;
  const Result<const records::RecordClass*> type = records::record_class_named(name);
  if (!type) return type.error();
  change.type = type.value();
  return change;
}

Result<const pb::Node*> computer_named(const ClusterState& state, const std::string& name) {
  const model::Snapshot snapshot{state};
  const Result<model::Object> found = find_object(model::kNode, snapshot, name);
  if (!found) return found.error();
  return found.value().node;
}

// Without quorum, a read would wait for seconds before it fails. During an election the votes are
// present, so the read waits for the new leader.
void read_if_quorum(NodeService& node, const std::function<void(Code)>& then) {
  const bool can_succeed =
      node.has_quorum() || (node.is_service_running() && node.quorum().has_votes());
  can_succeed ? node.read(then) : then(Code::kNoQuorum);
}

Error computer_is_off(const pb::Node& node) {
  return {Code::kNodeDown, "The computer " + node.name() + " is not running.",
          "Start it with: failsim node start " + node.name()};
}

}  // namespace

Api::ViewPtr Api::computer_view() {
  auto view = std::make_shared<model::ComputerView>();
  if (RecordJournal* journal = node_.record_journal())
    view->load = std::bind_front(&RecordJournal::read, journal);
  view->load_programs = node_.program_reader();
  return view;
}

HttpResponse Api::checked_response(const ViewPtr& view, const json::value& body) {
  if (view->error) return response_of(*view->error);
  return {200, json::serialize(body)};
}

// For an answer that also depends on the replicated state. Without quorum, a node answers only for
// its own computer, so the client goes on to a node that has quorum, or to the computer itself.
void Api::after_computer_read(const CallPtr& call, const std::string& name, bool may_be_off,
                              std::function<void(const pb::Node&, const ViewPtr&)> serve) {
  read_if_quorum(node_, [this, call, name, may_be_off, serve = std::move(serve)](Code code) {
    const ClusterState& state = node_.state();
    const ViewPtr view = computer_view();
    view->has_quorum = code == Code::kOk;
    if (code == Code::kNotReady && node_.has_quorum()) return refuse_read(call, code);
    const Result<const pb::Node*> found =
        name.empty() && view->has_quorum
            ? &model::host_of({state})
            : computer_named(state, name.empty() ? node_name(node_.self()) : name);
    if (!found) return view->has_quorum ? refuse(call, found.error()) : refuse_read(call, code);
    const pb::Node& node = *found.value();
    const ComputerStatus status = node_.computers()[node.id()];
    const bool is_own = node.id() == node_.self();
    if (!is_own && !status.is_on() && !may_be_off && !name.empty())
      return refuse(call, computer_is_off(node));
    if (!is_own && status.is_on() && !view->has_quorum) return refuse_read(call, code);
    view->power[node.id()] = {is_own || status.is_on(),
                              is_own ? node_.is_service_running() : status.service.has_value(),
                              status.booted_ns};
    serve(node, view);
  });
}

// For an answer that depends only on the records of the computer in the path. The replicated state
// matters only if the computer is new to this node, or if its properties are still to be converted.
void Api::with_records_of(const CallPtr& call, const std::function<void(const pb::Node&)>& serve) {
  const auto proceed = [this, call, serve](Code code) {
    const Result<const pb::Node*> node = computer_named(node_.state(), call->names[0]);
    if (!node) return code == Code::kOk ? refuse(call, node.error()) : refuse_read(call, code);
    if (!node_.is_computer_on(node.value()->id()))
      return refuse(call, computer_is_off(*node.value()));
    serve(*node.value());
  };
  const pb::Node* known = node_.state().find_node(call->names[0]);
  if (known != nullptr && node_.record_journal() != nullptr) {
    const Result<records::RecordSet> stored = node_.record_journal()->read(known->id());
    if (!stored) return refuse(call, stored.error());
    if (is_converted(stored.value())) return proceed(Code::kOk);
  }
  read_if_quorum(node_, proceed);
}

void Api::get_records(const CallPtr& call) {
  Arguments arguments = Arguments::of_query(call->query);
  const auto key = arguments.has("key") ? std::optional(arguments.text("key")) : std::nullopt;
  const std::string prefix = arguments.text("prefix");
  if (key && !prefix.empty()) arguments.refuse("Give 'key' or 'prefix', not both.");
  if (!accepts(call, arguments)) return;
  const Result<const records::RecordClass*> type = records::record_class_named(call->names[1]);
  if (!type) return refuse(call, type.error());
  with_records_of(call, [=, this, name = type.value()->name](const pb::Node& node) {
    answer_aside(call, [=, id = node.id(), view = computer_view()](const ClusterState& state) {
      const records::RecordSet set =
          model::records_of({.state = state, .computers = view}, *state.node(id));
      json::array rows;
      if (!key) {
        for (records::Record& record : set.list(name, prefix))
          rows.push_back(record_json(std::move(record)));
      } else if (std::optional<records::Record> record = set.find(name, *key)) {
        rows.push_back(record_json(std::move(*record)));
      }
      return checked_response(view, std::move(rows));
    });
  });
}

void Api::change_records(const CallPtr& call) {
  Arguments arguments = Arguments::of_body(call->request.body);
  const std::vector<std::string_view> roles = {records::kAdministratorRole, records::kOperatorRole};
  const std::string_view role = roles[arguments.choice("writer", roles, 0)];
  std::vector<records::Change> changes;
  for (Arguments& one : arguments.required_objects("changes")) {
    Result<records::Change> change = record_change_in(one);
    if (!change) return refuse(call, change.error());
    changes.push_back(change.take());
  }
  if (!accepts(call, arguments)) return;
  const auto apply = [changes, role](records::RecordSet& set) {
    return apply_batch(set, changes, role);
  };
  const auto report = [call, changes](const Result<records::RecordSet>& set) {
    if (!set) return refuse(call, set.error());
    json::array written;
    for (const records::Change& change : changes) {
      std::optional<records::Record> record = set.value().find(change.type->name, change.key);
      if (record && !change.removes) written.push_back(record_json(std::move(*record)));
    }
    answer(call, json::object{{"records", std::move(written)}});
  };
  with_records_of(
      call, [=, this](const pb::Node& node) { write_records(call, node.id(), apply, report); });
}

// The wait for the disk is on another thread. A repeated request succeeds without a second edit.
void Api::write_records(const CallPtr& call, NodeId node, RecordEdit edit,
                        std::function<void(const Result<records::RecordSet>&)> written) {
  RecordJournal* const journal = node_.record_journal();
  if (journal == nullptr)
    return written(Error{Code::kAccessDenied, "This cluster can only be read.", ""});
  if (!parse_request_id(call->request.request_id)) return written(malformed_request_id());
  const auto edit_once = [call, node, state = node_.snapshot(),
                          edit = std::move(edit)](records::RecordSet& set) {
    convert_properties(set, *state, *state->node(node));
    const std::string& id = call->request.request_id;
    return id.empty() || note_request(set, id + call->part) ? edit(set) : std::nullopt;
  };
  node_.work_aside([journal, node, edit_once, written = std::move(written)] {
    return [written, result = journal->write(node, edit_once)] { written(result); };
  });
}

// The records decide. The request then also goes to the Raft log, because a write of a property is
// an event that scenarios and other clients wait for.
void Api::set_viewed_property(const CallPtr& call, const pb::Request& request,
                              const std::function<void(const pb::Reply&)>& replied) {
  const pb::Request::SetProperty& wanted = request.set_property();
  const records::PropertyView* view = records::view_named(wanted.name());
  const pb::Node* node = node_.state().find_node(wanted.object());
  if (view == nullptr || node == nullptr) return node_.ask(request, replied);
  const auto edit = [view, wanted](records::RecordSet& set) -> std::optional<Error> {
    if (wanted.has_expected() &&
        wanted.expected() != to_text(Value::multi_sz(read_view(set, *view)))) {
      return Error{Code::kRevisionMismatch, wanted.name() + " has changed since it was read.",
                   "Read the property again, and repeat the change."};
    }
    write_view(set, *view, decode_value(wanted.value()).value().texts());
    return std::nullopt;
  };
  write_records(call, node->id(), edit,
                [this, call, request, replied](const Result<records::RecordSet>& set) {
                  if (!set) return refuse(call, set.error());
                  pb::Request unconditional = request;
                  unconditional.mutable_set_property()->clear_expected();
                  node_.ask(std::move(unconditional), replied);
                });
}

}  // namespace failsim::node
