#include "tools/remote/wsman/objects.h"

#include <algorithm>

#include "cluster/base/unicode.h"
#include "cluster/base/units.h"
#include "tools/remote/coverage.h"
#include "tools/remote/text.h"

namespace failsim::remote {
namespace {

constexpr std::size_t kMostCursors = 32;  // the oldest gives way
constexpr std::size_t kAroundItemsBytes = 2048;
constexpr std::string_view kWql = "http://schemas.microsoft.com/wbem/wsman/1/WQL";
constexpr std::string_view kCql = "http://schemas.dmtf.org/wbem/cql/1/dsp0202.pdf";
constexpr std::string_view kSelectorFilter =
    "http://schemas.dmtf.org/wbem/wsman/1/wsman/SelectorFilter";
constexpr std::string_view kDmtfClasses = "http://schemas.dmtf.org/wbem/wscim/1/cim-schema/2/";
constexpr std::string_view kNamespaceSelector = "__cimnamespace";

[[noreturn]] void miss(const Access& access, const Asked& asked, const Fault::Kind& kind) {
  note_asked(access.directory(), {asked});
  throw Fault{kind, "failsim does not simulate the " + asked.kind + " " +
                        std::string(cut_to_bytes(asked.name, 200)) + "."};
}

struct Resource {
  const WmiClass& of;
  std::string uri;
};

// `queried`: the class of a query, which stands for the "*" of the URI.
Resource resource_of(const Access& access, const Request& request, const std::string& queried) {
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
  const bool is_any = path.substr(last) == "*";
  const std::string name = is_any ? queried : path.substr(last);
  if (name.empty() || (!queried.empty() && !is_same_word(queried, name))) {
    throw Fault{
        Fault::kInvalidFilter,
        "The resource URI has to end in the class name, or in * if the request has a query."};
  }
  const WmiClass* const found = find_class(space, name);
  if (found == nullptr) miss(access, {"class", space + "/" + name, false}, Fault::kNotFound);
  return {*found, is_any ? path.substr(0, last) + std::string(found->name) : path};
}

// A key that is a reference is told by the keys of that.
Condition condition_of(const Properties& selectors, const std::string& prefix = "") {
  Condition all;
  for (const Property& key : selectors) {
    if (key.name == kNamespaceSelector) continue;
    all.parts.push_back(key.kind == Property::Kind::kReference
                            ? condition_of(key.parts, prefix + key.name + ".")
                            : Condition{Condition::Kind::kEqual, prefix + key.name, key.text});
  }
  return all;
}

Instance selected_instance(Access& access, const Request& request, const WmiClass& of) {
  std::vector<Instance> found = select(access, of, {"", {}, condition_of(request.selectors)});
  if (found.size() > 1) {
    throw Fault{Fault::kInvalidSelectors, "Several instances of " + std::string(of.name) +
                                              " match: specify " + std::string(of.keys) + "."};
  }
  if (found.empty() || !complete(access, found.front())) {
    throw Fault{Fault::kNotFound,
                "No instance of " + std::string(of.name) + " matches the selectors."};
  }
  return std::move(found.front());
}

std::string in_namespace(std::string_view name, const std::string& uri, std::string_view xml) {
  return around("p:" + std::string(name) + " xmlns:p=\"" + escaped(uri) + "\"", xml);
}

// A query that names properties gets a fragment, as from Windows.
std::string fragment_of(const Instance& instance, const std::vector<std::string>& selected,
                        const std::string& uri) {
  Properties shown;
  for (const std::string& name : selected) {
    const Property* const found = find_property(instance.properties, name);
    if (found != nullptr) shown.push_back(*found);
  }
  return around("w:XmlFragment xmlns:p=\"" + escaped(uri) + "\"", xml_of(shown));
}

Query query_of(const Access& access, const Request& request) {
  if (!request.content().has("Filter")) return {};
  const Element& filter = request.content()["Filter"];
  const std::string dialect = filter.attribute("Dialect");
  if (is_same_word(dialect, kSelectorFilter)) {
    return {"", {}, condition_of(selectors_in(filter["SelectorSet"]))};
  }
  if (!is_same_word(dialect, kWql) && !is_same_word(dialect, kCql)) {
    miss(access, {"action", "filter " + dialect, false}, Fault::kUnknownDialect);
  }
  Result<Query> query = parse_query(filter.text);
  if (!query) throw Fault{Fault::kInvalidFilter, fault_of(query.error()).reason};
  return query.take();
}

std::string invoke(Access& access, const Request& request, const Resource& resource) {
  const std::string name = request.action.substr(request.action.rfind('/') + 1);
  if (!request.asks(request.resource, name)) {
    miss(access, {"action", request.action, false}, Fault::kActionNotSupported);
  }
  const Method* const method = find_method(resource.of, name);
  if (method == nullptr) {
    miss(access, {"method", std::string(resource.of.name) + "." + name, false},
         Fault::kActionNotSupported);
  }
  const Properties output =
      call_method(access, resource.of, *method, selected_instance(access, request, resource.of),
                  properties_in(request.content()));
  return in_namespace(std::string(method->name) + "_OUTPUT", resource.uri, xml_of(output));
}

}  // namespace

std::string Objects::serve(Access& access, const Request& request) {
  if (request.asks(kEnumeration, "Enumerate")) return enumerate(access, request);
  if (request.asks(kEnumeration, "Pull")) {
    return around("n:PullResponse", next_items(access, request, take(access, request), "n:"));
  }
  if (request.asks(kEnumeration, "Release")) {
    take(access, request);
    return "";
  }
  const Resource resource = resource_of(access, request, "");
  if (request.asks(kTransfer, "Put")) {
    change(access, selected_instance(access, request, resource.of).properties,
           properties_in(request.content()));
  } else if (!request.asks(kTransfer, "Get")) {
    return invoke(access, request, resource);
  }
  return in_namespace(resource.of.name, resource.uri,
                      xml_of(selected_instance(access, request, resource.of).properties));
}

std::string Objects::enumerate(Access& access, const Request& request) {
  const Query query = query_of(access, request);
  const Resource resource = resource_of(access, request, query.class_name);
  std::vector<Instance> found = select(access, resource.of, query);
  Cursor cursor{access.account().user,
                &resource.of,
                resource.uri,
                query.selected,
                std::string(trimmed(request.content()["EnumerationMode"].text)),
                {std::make_move_iterator(found.begin()), std::make_move_iterator(found.end())}};
  return around("n:EnumerateResponse", request.content().has("OptimizeEnumeration")
                                           ? next_items(access, request, std::move(cursor), "w:")
                                           : keep(std::move(cursor)));
}

// Items and their end are of WS-Management in the first answer, and of WS-Enumeration in a Pull's.
std::string Objects::next_items(Access& access, const Request& request, Cursor cursor,
                                const std::string& prefix) {
  const Element& asked = request.content()["MaxElements"];
  const auto most = parse_count(asked.name.empty() ? "1" : trimmed(asked.text), 1, kMaximumSize);
  if (!most) throw Fault{Fault::kInvalidXml, "MaxElements is not a positive number."};
  std::string items;
  for (std::uint64_t count = 0; count < most.value() && !cursor.left.empty();
       cursor.left.pop_front()) {
    Instance& instance = cursor.left.front();
    std::string item;
    if (cursor.mode != "EnumerateEPR") {
      if (cursor.selected.empty() && !complete(access, instance)) continue;
      item = cursor.selected.empty()
                 ? in_namespace(cursor.of->name, cursor.resource, xml_of(instance.properties))
                 : fragment_of(instance, cursor.selected, cursor.resource);
    }
    if (!cursor.mode.empty()) {
      item += around("a:EndpointReference",
                     reference_xml(cursor.resource, reference_to("", *cursor.of, instance).parts));
    }
    if (cursor.mode == "EnumerateObjectAndEPR") item = around("w:Item", item);
    if (count++ > 0 && items.size() + item.size() + kAroundItemsBytes > request.most_answer_bytes) {
      break;
    }
    items += item;
  }
  items = around(prefix + "Items", items);
  if (!cursor.left.empty()) return keep(std::move(cursor)) + items;
  return (prefix == "w:" ? "<n:EnumerationContext/>" : "") + items + "<" + prefix +
         "EndOfSequence/>";
}

// Returns the element that names it.
std::string Objects::keep(Cursor cursor) {
  const std::string context = "uuid:" + random_guid();
  cursor.used = std::chrono::steady_clock::now();
  const std::lock_guard lock(mutex_);
  if (cursors_.size() >= kMostCursors) {
    cursors_.erase(std::min_element(cursors_.begin(), cursors_.end(), [](auto& a, auto& b) {
      return a.second.used < b.second.used;
    }));
  }
  cursors_.emplace(context, std::move(cursor));
  return leaf("n:EnumerationContext", context);
}

Objects::Cursor Objects::take(const Access& access, const Request& request) {
  const std::lock_guard lock(mutex_);
  const auto found =
      cursors_.find(std::string(trimmed(request.content()["EnumerationContext"].text)));
  if (found == cursors_.end() || found->second.user != access.account().user) {
    throw Fault{Fault::kInvalidContext, "The enumeration has ended. Start a new one."};
  }
  return std::move(cursors_.extract(found).mapped());
}

}  // namespace failsim::remote
