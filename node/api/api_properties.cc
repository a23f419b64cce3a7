// The properties of VMs, groups, nodes and the cluster.
#include <utility>

#include <boost/json/array.hpp>
#include <boost/json/object.hpp>
#include <boost/json/value.hpp>

#include "cluster/apply/apply.h"
#include "cluster/base/unicode.h"
#include "cluster/property/clusprop.h"
#include "cluster/state/networks.h"
#include "cluster/state/object_name.h"
#include "cluster/state/property_views.h"
#include "cluster/state/resource_view.h"
#include "node/api/api.h"
#include "node/api/render.h"
#include "node/model/method.h"
#include "node/model/records/property_views.h"

namespace failsim::node {
namespace {

// The one property that is not agreed: it is read from the owner when asked for.
constexpr std::string_view kVolatile = "MigrationProgress";

Error unknown_kind() {
  return {
      Code::kInvalidParameter,
      "The argument 'object' has to be vm/NAME, group/NAME, resource/NAME, node/NAME, "
      "volume/NAME, network/NAME, cluster, or another KIND/NAME of docs/reference/properties.md.",
      "Correct the request."};
}

ObjectName known(const ClusterState& state, const ObjectName& object) {
  return {object.kind, known_name(state, object)};
}

std::optional<Error> missing(const ClusterState& state, const ObjectName& object) {
  if (state.has(object.kind, object.name)) return std::nullopt;
  return no_such_object(object);
}

bool is_volatile(const ObjectName& object, const PropertySpec& spec) {
  return object.kind == ObjectKind::kVm && spec.name == kVolatile;
}

boost::json::object rendered(const model::Snapshot& snapshot, const ObjectName& object,
                             const PropertySpec& spec) {
  return render::property(spec, model::read_stored(snapshot, object, spec),
                          default_in_profile(snapshot.state, object.name, spec));
}

// Returns true if the property describes a computer, and so can be read without quorum.
bool describes_computer(const PropertySpec& spec) {
  return spec.kind == ObjectKind::kNode
             ? records::view_named(spec.name) != nullptr
             : spec.kind == ObjectKind::kSwitch && spec.name == "Adapters";
}

std::vector<std::string> asked_live(const ClusterState& state, const ObjectName& object) {
  if (object.kind != ObjectKind::kVm || state.vm(object.name)->job() == 0) return {};
  return {object.name};
}

}  // namespace

void Api::get_properties(const CallPtr& call) {
  Arguments arguments = Arguments::of_query(call->query);
  const auto asked = parse_object(arguments.required_text("object"));
  if (!accepts(call, arguments)) return;
  if (!asked) return refuse(call, unknown_kind());
  after_read(call, [this, call, named = *asked] {
    const ObjectName object = known(node_.state(), named);
    if (auto error = missing(node_.state(), object)) return refuse(call, *error);
    node_.live_all(asked_live(node_.state(), object), [this, call, object](const LiveByVm& live) {
      if (auto error = missing(node_.state(), object)) return refuse(call, *error);
      const model::Snapshot snapshot{
          .state = node_.state(), .live = &live, .computers = computer_view()};
      boost::json::array properties;
      for (const PropertySpec& spec : properties_of(object.kind)) {
        if (missing_property(node_.state(), object.name, spec)) continue;
        properties.push_back(rendered(snapshot, object, spec));
      }
      call->respond(checked_response(snapshot.computers, properties));
    });
  });
}

void Api::get_property(const CallPtr& call) {
  Arguments arguments = Arguments::of_query(call->query);
  const auto asked = parse_object(arguments.required_text("object"));
  const std::string property_name = arguments.required_text("name");
  if (!accepts(call, arguments)) return;
  if (!asked) return refuse(call, unknown_kind());
  const auto spec = lookup(asked->kind, property_name);
  if (!spec) return refuse(call, spec.error());
  const auto serve = [this, call, named = *asked, spec = spec.value()](const LiveByVm& live) {
    const ObjectName object = known(node_.state(), named);
    if (auto error = missing(node_.state(), object)) return refuse(call, *error);
    if (auto error = missing_property(node_.state(), object.name, *spec))
      return refuse(call, *error);
    const model::Snapshot snapshot{
        .state = node_.state(), .live = &live, .computers = computer_view()};
    call->respond(checked_response(snapshot.computers, rendered(snapshot, object, *spec)));
  };
  if (describes_computer(*spec.value())) {
    return after_computer_read(call, asked->name.substr(0, asked->name.find('/')), true,
                               [serve](const pb::Node&, const ViewPtr&) { serve({}); });
  }
  after_read(call, [this, serve, named = *asked, spec = spec.value()] {
    const ObjectName object = known(node_.state(), named);
    if (!is_volatile(object, *spec) || missing(node_.state(), object)) return serve({});
    node_.live_all(asked_live(node_.state(), object), serve);
  });
}

void Api::put_property(const CallPtr& call) {
  Arguments query = Arguments::of_query(call->query);
  const auto object = parse_object(query.required_text("object"));
  const std::string property_name = query.required_text("name");
  if (!accepts(call, query)) return;
  Arguments body = Arguments::of_body(call->request.body);
  const std::string text = body.required_scalar("value");
  const auto expected =
      body.has("expected") ? std::optional(body.required_scalar("expected")) : std::nullopt;
  if (!accepts(call, body)) return;
  if (!object) return refuse(call, unknown_kind());
  const auto spec = lookup(object->kind, property_name);
  if (!spec) return refuse(call, spec.error());
  Result<pb::Request> request = model::set_property_request(*object, *spec.value(), text, expected);
  if (!request) return refuse(call, request.error());
  const auto value = decode_value(request.value().set_property().value());
  const Value by_default =
      default_in_profile(node_.state(), known(node_.state(), *object).name, *spec.value());
  ask(call, request.take(),
      [call, spec = spec.value(), value = value.value(), by_default](const pb::Reply&) {
        answer(call, render::property(*spec, value, by_default));
      });
}

}  // namespace failsim::node
