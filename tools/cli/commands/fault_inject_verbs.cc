// fault: inject, list and heal.
#include <algorithm>
#include <chrono>
#include <ctime>
#include <random>
#include <set>

#include "cluster/base/units.h"
#include "cluster/fault/describe.h"
#include "cluster/fault/order.h"
#include "cluster/request/words.h"
#include "tools/backend/operations/fault_injector.h"
#include "tools/cli/listing.h"
#include "tools/cli/verb.h"

namespace failsim::cli {
namespace {

using std::chrono::milliseconds;

// While an injector holds a fault it renews a short lease, so that the fault outlives it by little.
constexpr Duration kHeldLease = 3 * kSecond;
constexpr Duration kRenewal = kSecond;

// A target contains '>', so users often put several words of a fault, or all, in one pair of
// quotes. A word such as "owner(SQL Server)" stays whole.
std::vector<std::string> fault_words(const Arguments& arguments) {
  std::vector<std::string> words;
  const auto add_split = [&words](const std::string& text) {
    const Result<std::vector<std::string>> parts = split_words(text);
    if (!parts) fail_usage(parts.error().message, parts.error().next);
    words.insert(words.end(), parts.value().begin(), parts.value().end());
  };
  add_split(arguments.text("KIND"));
  if (words.empty())
    fail_usage("No fault was given.", "List the kinds with 'failsim fault kinds'.");
  for (const std::string& text : arguments.all("ON")) {
    const bool has_more_parameters = text.find('=', text.find(' ')) != std::string::npos;
    has_more_parameters ? add_split(text) : words.push_back(text);
  }
  return words;
}

fault::Order order_of(Context& context, const Arguments& arguments) {
  std::vector<std::string> words = fault_words(arguments);
  const std::string kind = words.front();
  words.erase(words.begin());
  const ClusterNames names =
      needs_network_names(words) ? names_with_networks(context.client()) : context.names();
  std::string on;
  if (!words.empty() && words.front().find('=') == std::string::npos) {
    on = words.front();
    words.erase(words.begin());
  }
  if (arguments.given("--for")) words.push_back("for=" + arguments.text("--for"));
  if (arguments.flag("--survivable")) words.push_back("survivable");
  Result<fault::Order> order = fault::parse_order(kind, on, words, names);
  if (!order) fail_usage(order.error().message, order.error().next);
  return order.take();
}

std::string time_text(std::time_t at) {
  std::tm local = {};
  ::localtime_r(&at, &local);
  char text[16];
  std::strftime(text, sizeof text, "%H:%M:%S", &local);
  return text;
}

// The JSON calls the supervisor "launcher".
Column performer_column() {
  return {"node", "performed by", [](const json::object& row) {
            const std::string node = text_in(row, "node");
            return node == "launcher" ? "supervisor" : node;
          }};
}

void show_fault(Context& context, const control::InjectedFault& fault, const std::string& by) {
  const json::object row = injection_row(fault, by, context.names());
  if (context.json()) return context.output().data(row);
  const bool is_over = fault::is_over_at_once(*fault.order.kind);
  const std::time_t until = std::time(nullptr) + fault.order.lease / kSecond;
  const auto lease_ms = static_cast<std::uint64_t>(fault.order.lease / kMillisecond);
  const std::string end = context.description().is_virtual
                              ? ", for " + show_duration_ms(lease_ms) + " of virtual time"
                              : ", until " + time_text(until);
  context.output().line("fault " + std::to_string(fault.id) + ": " + fault::to_text(fault.order) +
                        (is_over ? ", done" : end));
  // A target such as owner(web) does not say which nodes are affected.
  std::set<std::string> resolved;
  for (const json::value& hit : array_in(row, "hits"))
    resolved.insert(text_in(hit.as_object(), "order"));
  resolved.erase(text_in(row, "order"));
  for (const std::string& order : resolved) context.output().line("  applied as: " + order);
  if (!fault.weakened.empty()) context.output().message(fault.weakened);
  if (is_over)
    return context.output().message("This was a one-time fault; there is nothing to heal.");
  context.output().message("Heal it with: failsim fault heal " + std::to_string(fault.id));
}

// Until the whole time is over, or the fault is healed, or this process ends.
void hold(ClusterClock& clock, control::Faults& faults, const control::InjectedFault& fault,
          Duration whole) {
  Duration rest = whole;
  while (rest > kHeldLease) {
    clock.sleep(std::chrono::nanoseconds(kRenewal));
    rest -= kRenewal;
    if (!faults.renew(fault, std::min(rest, kHeldLease))) return;
  }
  clock.sleep(std::chrono::nanoseconds(rest));
}

int inject(Context& context, const Arguments& arguments) {
  fault::Order order = order_of(context, arguments);
  const Duration whole = order.lease;
  const bool is_held = arguments.flag("--hold");
  if (is_held) order.lease = std::min(whole, kHeldLease);
  const auto faults = faults_of(context.client(), arguments.text("--by"), std::random_device()());
  control::InjectedFault fault = faults->inject(order);
  fault.order.lease = whole;
  show_fault(context, fault, arguments.text("--by"));
  if (is_held && !fault::is_over_at_once(*order.kind)) {
    hold(context.client().clock(), *faults, fault, whole);
  }
  return 0;
}

// Only failpoints and scripted answers count how often they were reached.
Listing fault_listing(const json::array& rows, const std::string& if_none) {
  Columns columns = {"id", performer_column(), {"order", "fault"}, {"remaining_ms", "left"},
                     {"by", "injected by"}};
  const auto has_hits = [](const json::value& row) { return row.as_object().contains("hits"); };
  if (std::ranges::any_of(rows, has_hits))
    columns.insert(columns.end(), {Column("hits"), Column("performed")});
  return {.columns = columns, .if_none = if_none, .name_key = "kind", .node_keys = {"node"}};
}

Verb fault_list_verb() {
  Verb verb = list_verb("fault list", "List the active faults", fault_listing({}, ""), nullptr);
  verb.run = [](Context& context, const Arguments& arguments) {
    const json::array rows = fault_rows(faults_of(context.client())->list(), context.names());
    print_list(context, arguments, fault_listing(rows, "No fault is active."), rows);
    return 0;
  };
  return verb;
}

int heal(Context& context, const Arguments& arguments) {
  const bool all = arguments.flag("--all");
  if (all == arguments.given("ID")) {
    fail_usage("Give the ID of the fault to heal, or --all.",
               "List active faults: failsim fault list");
  }
  std::optional<std::uint64_t> id;
  if (!all) id = arguments.count("ID", 1, std::uint64_t{1} << 32);
  const json::array healed = fault_rows(faults_of(context.client())->heal(id), context.names());
  if (!context.json() && !healed.empty()) context.output().message("Healed:");
  print_list(context, {}, fault_listing(healed, "No fault was active."), healed);
  return 0;
}

int clear_faults(Context& context, const Arguments& arguments) {
  return heal(context, arguments.given("ID") ? arguments : arguments.with("--all", ""));
}

}  // namespace

std::vector<Verb> fault_inject_verbs() {
  const std::vector<Argument> to_heal = {optional_positional("ID", "The ID of the fault"),
                                         flag("--all", "Heal every active fault")};
  return {
      {"fault inject",
       "Inject a fault for a limited time",
       {positional("KIND", "The kind of fault, for example link-cut; see 'failsim fault kinds'"),
        repeated_positional("ON",
                            "The target of the fault, followed by its parameters as NAME=VALUE"),
        option("--for", "DURATION", "The duration of the fault, after which it heals automatically",
               "60s"),
        flag("--survivable",
             "Affect only as many nodes as the cluster can lose without losing quorum"),
        option("--by", "TEXT", "Who injects the fault, for lists and events",
               "failsim fault inject"),
        flag("--hold",
             "Wait until the fault ends. If the command is interrupted, the fault ends shortly "
             "afterwards")},
       "  failsim fault inject freeze leader --for 5s\n"
       "  failsim fault inject link-cut 'node-1->node-2' class=heartbeat\n"
       "  failsim fault inject link-delay 'all<->all' min=20ms max=80ms --for 5m\n"
       "  failsim fault inject disk-fail 'owner(web)' error=ENOSPC\n"
       "  failsim fault inject answer migrate error=21502 skip=2 count=1\n"
       "  failsim fault inject isolate minority --survivable\n",
       inject},
      fault_list_verb(),
      {"fault heal", "Heal one fault, or all faults, before they expire", to_heal,
       "  failsim fault heal 3\n  failsim fault heal --all\n", heal},
      {"fault clear", "Heal all faults, or the fault with the given ID", to_heal,
       "  failsim fault clear\n", clear_faults},
  };
}

}  // namespace failsim::cli
