#include "tools/windows/gateway/wsman/enumerations.h"

#include <algorithm>

#include "cluster/base/units.h"
#include "tools/windows/gateway/text.h"

namespace failsim::remote {
namespace {

// Each account may have this many enumerations open. Beyond that, its oldest one is dropped.
constexpr std::size_t kMostCursors = 32;
constexpr std::size_t kAroundItemsBytes = 2048;

}  // namespace

std::string enumeration_item(const Request& request, const std::string& object_xml,
                             std::string_view resource, const Properties& keys) {
  const std::string_view mode = trimmed(request.content()["EnumerationMode"].text);
  std::string item = mode == "EnumerateEPR" ? "" : object_xml;
  if (!mode.empty()) item += around("a:EndpointReference", reference_xml(resource, keys));
  return mode == "EnumerateObjectAndEPR" ? around("w:Item", item) : item;
}

std::string Enumerations::begin(const std::string& user, const Request& request, Items items) {
  return around("n:EnumerateResponse", request.content().has("OptimizeEnumeration")
                                           ? next_items(user, request, std::move(items), "w:")
                                           : keep(user, std::move(items)));
}

std::optional<std::string> Enumerations::serve(const std::string& user, const Request& request) {
  if (request.asks(kEnumeration, "Pull")) {
    return around("n:PullResponse", next_items(user, request, take(user, request), "n:"));
  }
  if (!request.asks(kEnumeration, "Release")) return std::nullopt;
  take(user, request);
  return "";
}

// Items and EndOfSequence belong to WS-Management in the first response, and to WS-Enumeration in
// the response to a Pull. `prefix` selects the namespace.
std::string Enumerations::next_items(const std::string& user, const Request& request, Items items,
                                     const std::string& prefix) {
  const Element& asked = request.content()["MaxElements"];
  const auto most = parse_count(asked.name.empty() ? "1" : trimmed(asked.text), 1, kMaximumSize);
  if (!most) throw Fault{Fault::kInvalidXml, "MaxElements is not a positive number."};
  std::string xml;
  for (std::uint64_t count = 0; count < most.value() && !items.empty(); ++count) {
    const std::size_t size = xml.size() + items.front().size() + kAroundItemsBytes;
    if (count > 0 && size > request.most_answer_bytes) break;
    xml += items.front();
    items.pop_front();
  }
  xml = around(prefix + "Items", xml);
  if (!items.empty()) return keep(user, std::move(items)) + xml;
  return (prefix == "w:" ? "<n:EnumerationContext/>" : "") + xml + "<" + prefix + "EndOfSequence/>";
}

// Returns the element that names the cursor.
std::string Enumerations::keep(const std::string& user, Items items) {
  const std::string context = "uuid:" + random_guid();
  const std::lock_guard lock(mutex_);
  std::map<std::string, Cursor>& open = cursors_[user];
  if (open.size() >= kMostCursors) {
    open.erase(std::ranges::min_element(open, {}, [](auto& one) { return one.second.used; }));
  }
  open.emplace(context, Cursor{std::move(items), std::chrono::steady_clock::now()});
  return leaf("n:EnumerationContext", context);
}

Enumerations::Items Enumerations::take(const std::string& user, const Request& request) {
  const std::lock_guard lock(mutex_);
  auto found =
      cursors_[user].extract(std::string(trimmed(request.content()["EnumerationContext"].text)));
  if (!found) throw Fault{Fault::kInvalidContext, "The enumeration has ended. Start a new one."};
  return std::move(found.mapped().undelivered);
}

}  // namespace failsim::remote
