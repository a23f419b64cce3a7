// Serves every class of the object model: below /v1/objects, and at the path that a class declares.
#include <utility>

#include <boost/json/serialize.hpp>

#include "cluster/base/units.h"
#include "cluster/request/words.h"
#include "node/api/api.h"
#include "node/api/model_json.h"
#include "node/api/problem_list.h"
#include "node/api/render.h"
#include "node/model/classes.h"
#include "node/model/condition.h"

namespace failsim::node {
namespace {

namespace json = boost::json;

Result<const model::Class*> class_named(const std::string& name) {
  if (const model::Class* type = model::find_class(name)) return type;
  std::vector<std::string_view> known;
  for (const model::Class* type : model::classes()) {
    if (!type->name.empty()) known.push_back(type->name);
  }
  return Error{Code::kNotFound, "There is no class '" + shortened(name) + "'.",
               did_you_mean(name, known, "Give one of: " + list_of(known) + ".")};
}

// Parses the arguments `select` and `where`, which are the two clauses of a WQL query.
Result<model::Query> selection_of(const model::Class& type, const std::string& select,
                                  const std::string& where) {
  Result<model::Query> query = model::parse_query("SELECT " + select + " FROM object" +
                                                  (where.empty() ? "" : " WHERE " + where));
  if (!query) return query;
  std::vector<std::string> names = names_in(query.value().condition);
  names.insert(names.end(), query.value().selected.begin(), query.value().selected.end());
  for (const std::string& name : names) {
    if (model::find_property(type, name) != nullptr) continue;
    std::vector<std::string_view> known;
    for (const model::Property& property : type.properties) {
      if (!property.names.json.empty()) known.push_back(property.names.json);
    }
    return Error{
        Code::kInvalidParameter,
        "The class " + std::string(type.name) + " has no property '" + shortened(name) + "'.",
        did_you_mean(name, known, "Give one of: " + list_of(known) + ".")};
  }
  return query;
}

json::array selected_objects(const model::Class& type, const model::Snapshot& snapshot,
                             const model::Query& query) {
  json::array rows;
  for (const model::Object& object : type.list(snapshot)) {
    const auto read = [&object](std::string_view name) {
      const model::Property& property = *model::find_property(*object.type, name);
      return model::Field{property.names.json, property.type, model::read(property, object)};
    };
    if (!holds(query.condition, read)) continue;
    model::Fields fields = query.selected.empty() ? model::read_all(object) : model::Fields();
    for (const std::string& name : query.selected) fields.push_back(read(name));
    rows.push_back(json_of(fields));
  }
  return rows;
}

}  // namespace

void Api::get_model(const CallPtr& call) {
  answer(call, model_document());
}

void Api::get_objects(const CallPtr& call) {
  const Result<const model::Class*> type = class_named(call->names[0]);
  if (!type) return refuse(call, type.error());
  if (call->names.size() > 1) return get_object(call, *type.value());
  Arguments arguments = Arguments::of_query(call->query);
  const std::string select = arguments.text("select", "*");
  const std::string where = arguments.text("where");
  if (!accepts(call, arguments)) return;
  Result<model::Query> query = selection_of(*type.value(), select, where);
  query ? list_objects(call, *type.value(), query.take()) : refuse(call, query.error());
}

// These lists are older than the core objects, so they include them only on request.
void Api::list_at_own_path(const CallPtr& call, const model::Class& type) {
  Arguments arguments = Arguments::of_query(call->query);
  const bool has_core_objects = model::find_property(type, "is_core") != nullptr;
  const bool lists_all = !has_core_objects || arguments.choice("all", {"false", "true"}, 0) == 1;
  if (!accepts(call, arguments)) return;
  list_objects(call, type,
               lists_all ? model::Query() : selection_of(type, "*", "is_core = FALSE").take());
}

void Api::answer_with_diagnosis(const CallPtr& call,
                                const std::function<HttpResponse(const model::Snapshot&)>& write) {
  coalesce(call, [this, write](const CallPtr& common) {
    observe_cluster(node_, [this, common, write](const diagnosis::NodeView& view, LiveByVm live) {
      answer_aside(common, [write, view, live = std::move(live), now = node_.wall_time(),
                            computers = computer_view()](const ClusterState& state) {
        return write({.state = state,
                      .live = &live,
                      .clock_ns = now,
                      .computers = computers,
                      .view = &view});
      });
    });
  });
}

// A list may be long, so another thread writes it.
void Api::list_objects(const CallPtr& call, const model::Class& type, model::Query query) {
  if (&type == &model::kProblem) {
    return answer_with_diagnosis(call, [&type, query](const model::Snapshot& snapshot) {
      return HttpResponse{200, json::serialize(selected_objects(type, snapshot, query))};
    });
  }
  const auto serve = [this, &type, query = std::move(query)](const CallPtr& common, LiveByVm live) {
    answer_aside(
        common, [&type, query, live = std::move(live), now = node_.wall_time(),
                 subnet = node_.subnet(), view = computer_view()](const ClusterState& state) {
          return checked_response(
              view, selected_objects(type, {state, &live, subnet, kNoNode, now, view}, query));
        });
  };
  type.needs_quorum ? with_live(call, type.live, serve) : serve(call, {});
}

void Api::get_object(const CallPtr& call, const model::Class& type) {
  Arguments none = Arguments::of_query(call->query);
  if (!accepts(call, none)) return;
  if (&type == &model::kProblem) {
    return answer_with_diagnosis(
        call, [&type, key = call->names.back()](const model::Snapshot& snapshot) {
          const Result<model::Object> found = model::find_object(type, snapshot, key);
          return found ? HttpResponse{200, json::serialize(json_of(found.value()))}
                       : response_of(found.error());
        });
  }
  // The object is looked up twice, because it may change while its owner is asked.
  const auto serve = [this, call, &type](const LiveByVm& live) {
    const model::Snapshot snapshot{node_.state(),     &live,          node_.subnet(), kNoNode,
                                   node_.wall_time(), computer_view()};
    const Result<model::Object> found = model::find_object(type, snapshot, call->names.back());
    if (!found) return refuse(call, snapshot.computers->error.value_or(found.error()));
    json::object object = json_of(found.value());
    if (&type == &model::kNode && found.value().node->id() == node_.self()) {
      object["transport"] = render::transport(node_.transport_counters());
    }
    call->respond(checked_response(snapshot.computers, object));
  };
  if (!type.needs_quorum) return serve({});
  after_read(call, [this, call, &type, serve] {
    const model::Snapshot snapshot{node_.state()};
    const Result<model::Object> found = model::find_object(type, snapshot, call->names.back());
    found ? node_.live_all(model::live_vms(found.value()), serve) : refuse(call, found.error());
  });
}

}  // namespace failsim::node
