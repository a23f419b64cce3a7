#include "tools/windows/gateway/wsman/objects.h"

#include <algorithm>

#include "cluster/base/unicode.h"
#include "node/model/wmi.h"
#include "tools/windows/gateway/coverage.h"
#include "tools/windows/gateway/text.h"
#include "tools/windows/gateway/wsman/filter.h"
#include "tools/windows/gateway/wsman/wmi_client.h"

namespace failsim::remote {
namespace {

constexpr std::string_view kDmtfClasses = "http://schemas.dmtf.org/wbem/wscim/1/cim-schema/2/";

[[noreturn]] void miss(const Access& access, const Asked& asked, const Fault::Kind& kind) {
  note_missing_command(access.directory(), asked.kind + " " + asked.name);
  note_asked(access.directory(), {asked});
  throw Fault{kind, "failsim does not simulate the " + asked.kind + " " +
                        std::string(cut_to_bytes(asked.name, 200)) + "."};
}

// The parts of a resource URI.
struct Resource {
  // Clients look for the XML namespace that they have sent, so their spelling is kept.
  std::string uri_of(const std::string& class_name) const {
    return base + (is_same_word(name, class_name) ? name : class_name);
  }

  std::string base;
  std::string space;  // If it is empty, every namespace is meant.
  std::string name;   // It is the name of the class, or "*".
};

Resource resource_of(const Access& access, const Request& request) {
  std::string path = request.resource;
  std::replace(path.begin(), path.end(), '\\', '/');
  const std::size_t last = path.rfind('/') + 1;
  std::string space = text_of(request.selectors, kNamespaceSelector);
  std::replace(space.begin(), space.end(), '\\', '/');
  if (begins_with_word(path, std::string(kWmi) + "/") && last > kWmi.size() + 1) {
    space = path.substr(kWmi.size() + 1, last - kWmi.size() - 2);
  } else if (!begins_with_word(path, kDmtfClasses)) {
    miss(access, {"resource", request.resource, false}, Fault::kNotFound);
  }
  return {path.substr(0, last), space, path.substr(last)};
}

// Returns the name as the class spells it.
std::string known_class(const Access& access, const Resource& resource, const std::string& name) {
  const std::string_view known = model::wmi_class_name(resource.space, name);
  if (known.empty()) miss(access, {"class", resource.space + "/" + name, false}, Fault::kNotFound);
  return std::string(known);
}

Instance selected_instance(Access& access, const Request& request, const Resource& resource) {
  const std::string wql = query_of_selectors(resource.name, request.selectors);
  const std::string name = known_class(access, resource, resource.name);
  std::vector<Instance> found = query_instances(access, resource.space, name, wql);
  if (found.empty()) {
    throw Fault{Fault::kNotFound, "No instance of " + name + " matches the selectors."};
  }
  if (found.size() > 1) {
    std::string keys;
    for (const Property& key : found.front().keys) keys += (keys.empty() ? "" : ", ") + key.name;
    throw Fault{Fault::kInvalidSelectors,
                "Several instances of " + name + " match: specify " + keys + "."};
  }
  return std::move(found.front());
}

std::string in_namespace(const std::string& tag, const std::string& uri, const Properties& values) {
  return around(tag + " xmlns:p=\"" + escaped(uri) + "\"", xml_of(values));
}

std::string instance_xml(const Resource& resource, const Instance& instance) {
  return in_namespace("p:" + instance.class_name, resource.uri_of(instance.class_name),
                      instance.properties);
}

std::string query_of(const Access& access, const Request& request, const Resource& resource) {
  if (resource.name != "*") known_class(access, resource, resource.name);
  if (!request.content().has("Filter")) return query_of_selectors(resource.name, {});
  const Element& filter = request.content()["Filter"];
  std::optional<std::string> wql = query_of_filter(resource.name, filter);
  if (!wql) {
    miss(access, {"action", "filter " + filter.attribute("Dialect"), false},
         Fault::kUnknownDialect);
  }
  return std::move(*wql);
}

std::string invoke(Access& access, const Request& request, const Resource& resource) {
  const std::string class_name = known_class(access, resource, resource.name);
  const std::string name = request.action.substr(request.action.rfind('/') + 1);
  if (!request.asks(request.resource, name)) {
    miss(access, {"action", request.action, false}, Fault::kActionNotSupported);
  }
  const model::Method* const method = model::find_method(class_name, name);
  if (method == nullptr) {
    miss(access, {"method", class_name + "." + name, false}, Fault::kActionNotSupported);
  }
  const Properties output = call_method(access, selected_instance(access, request, resource),
                                        *method, properties_in(request.content()));
  return in_namespace("p:" + std::string(method->name) + "_OUTPUT", resource.uri_of(class_name),
                      output);
}

}  // namespace

std::string serve_object(Access& access, const Request& request) {
  const Resource resource = resource_of(access, request);
  if (request.asks(kTransfer, "Put")) {
    put_instance(access, selected_instance(access, request, resource),
                 properties_in(request.content()));
  } else if (!request.asks(kTransfer, "Get")) {
    return invoke(access, request, resource);
  }
  return instance_xml(resource, selected_instance(access, request, resource));
}

Enumerations::Items list_objects(Access& access, const Request& request) {
  const Resource resource = resource_of(access, request);
  const std::string wql = query_of(access, request, resource);
  const Result<model::Query> parsed = model::parse_query(wql);
  if (!parsed) throw Fault{Fault::kInvalidFilter, fault_of(parsed.error()).reason};
  const model::Query& query = parsed.value();
  const bool is_select = query.form == model::Query::Form::kSelect;
  if (is_select && resource.name != "*" && !is_same_word(resource.name, query.class_name)) {
    throw Fault{Fault::kInvalidFilter,
                "The resource URI has to end in the class of the query, or in *."};
  }
  for (const std::string& name : {query.association, query.result_class}) {
    if (!name.empty()) known_class(access, resource, name);
  }
  const std::string class_name =
      known_class(access, resource, is_select ? query.class_name : query.source.class_name);

  Enumerations::Items items;
  for (const Instance& instance : query_instances(access, resource.space, class_name, wql)) {
    const std::string uri = resource.uri_of(instance.class_name);
    // A query that names properties gets fragments, as it does from Windows.
    const std::string xml = query.selected.empty()
                                ? instance_xml(resource, instance)
                                : in_namespace("w:XmlFragment", uri, instance.properties);
    items.push_back(enumeration_item(request, xml, uri, instance.keys));
  }
  return items;
}

}  // namespace failsim::remote
