// What the node's interface offers, as data: the interface serves it, the OpenAPI document and the
// page of the interface are made from it. Nothing else lists a path.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace failsim::node {

// What an account of a remote client may do. Each role includes the roles before it.
enum class Role { kRead, kOperate, kBreak };

// The most that a request can do to a cluster. The role that a remote client needs, and the
// requests that `up --no-faults` refuses, both follow from it.
enum class RouteEffect : std::uint8_t {
  kUndeclared,   // The table of routes does not compile with such a route.
  kReads,        // It changes nothing.
  kOperates,     // It manages VMs, groups, storage or settings, or drains a node.
  kAdministers,  // It changes the members of the cluster, its clock or its whole state.
  kBreaks,       // It injects or heals a fault, or stops or starts a node.
  kInternal,     // The cluster trusts it without a check, so a forged request is a fault.
};

// What a request does to the objects that it names.
enum class Verb : std::uint8_t {
  kNone,
  kCreate,
  kDelete,
  kSet,
  kRename,
  kRevert,  // It returns a VM to a checkpoint.
  kMove,
  kStart,
  kStop,         // This includes a restart and a provoked failure.
  kStartOrStop,  // The name of a method or a command decides.
  kAnnounceStop,
  kPause,
  kResume,
  kCancel,
};

struct RouteAction {
  Verb verb = Verb::kNone;
  std::string_view classes = {};  // These classes of the model are separated by spaces.
};

// The gateway does not pass a local route on, whatever the role of the account.
enum class RouteReach : std::uint8_t { kRemote, kLocal };

// NOLINTNEXTLINE(clang-analyzer-optin.performance.Padding): the table omits the last fields.
struct HttpRoute {
  std::string_view operation;  // its name in the OpenAPI document: "getStatus"
  std::string_view method;
  std::string_view path;     // "/v1/vms/{vm}"
  std::string_view purpose;  // "one VM"
  std::string_view query;   // fields (below), those that are required with a "!": "object!: string"
  std::string_view body;    // the same, or "as migrate": what that verb of the command line takes
  std::string_view answer;  // a shape, "Vm[]" for a list of them, or "text"
  std::string_view example;  // what stands for it on the page: target and body; empty: nothing
  RouteEffect effect = RouteEffect::kUndeclared;
  RouteAction action = {};
  RouteReach reach = RouteReach::kRemote;

  // Returns the role that a remote client needs, whether it sends this request or runs the command
  // that sends it. Without a role, no remote client may send it.
  std::optional<Role> role() const;
  // Returns the segments of `segments` that stand for the placeholders of `path`, or nothing if the
  // two do not match.
  std::optional<std::vector<std::string>> match(const std::vector<std::string>& segments) const;
};
std::span<const HttpRoute> http_routes();
// The first that serves this path, which may have a query; null if none does.
const HttpRoute* find_route(std::string_view method, std::string_view target);
// Returns null if no route has this `operation`.
const HttpRoute* route_named(std::string_view operation);
// Those whose answers a fault may script: all that concern the cluster itself, and none by which a
// fault is healed. The number of one is its position; nothing for the others.
std::span<const HttpRoute> scriptable_routes();
std::optional<std::size_t> scriptable_number(std::string_view operation);

// Fields are declared as "name: string, guest: Guest?". A type is string, integer, boolean, scalar
// (a string or an integer), enumeration ({value, name}), any, or a shape of shapes.h. After a type,
// "?" allows null and "[]" makes a list. The field "error?: Error" may be missing.
struct HttpField {
  std::string_view name;
  std::string_view type;  // without its marks
  bool is_required = false;
  bool is_list = false;
  bool may_be_null = false;
  bool may_be_missing = false;
};
std::vector<HttpField> fields_of(std::string_view text);

}  // namespace failsim::node
