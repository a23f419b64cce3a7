#include "node/page/dashboard.h"

#include <boost/json/serialize.hpp>

#include "cluster/property/value_words.h"
#include "node/api/routes.h"
#include "node/http/web_socket.h"
#include "node/page/control_client.h"
#include "node/page/control_routes.h"
#include "node/page/files.h"

namespace failsim::node {
namespace {

namespace json = boost::json;

// No text can become markup or code. The one thing that is fetched from elsewhere is the icon of
// another node, by which the page sees that it runs.
constexpr std::string_view kPagePolicy =
    "default-src 'none'; script-src 'self'; style-src 'self'; connect-src 'self'; img-src *; "
    "base-uri 'none'; form-action 'none'; frame-ancestors 'none'; "
    "require-trusted-types-for 'script'";

// The page shows a stored property's value with the unit or the word that its declaration gives.
// The declarations are listed by the kind of object and then by name, and contain no cluster data.
const PageFile& stored_properties_file() {
  static const std::string kContent = [] {
    json::object kinds;
    for (const PropertySpec& spec : all_properties()) {
      json::object words;
      for (const auto& [number, word] : words_of_values(spec)) words[std::to_string(number)] = word;
      json::value& kind = kinds[name(spec.kind)];
      if (kind.is_null()) kind.emplace_object();
      kind.as_object()[spec.name] = json::object{
          {"unit", spec.unit}, {"help", spec.description}, {"words", std::move(words)}};
    }
    return json::serialize(kinds);
  }();
  static const PageFile kFile{"stored.json", kContent};
  return kFile;
}

const PageFile* file_at(std::string_view target) {
  target = target.substr(0, target.find('?'));
  if (!target.starts_with('/')) return nullptr;
  const std::string_view name = target == "/" ? "index.html" : target.substr(1);
  for (const PageFile& file : page_files()) {
    if (file.name == name) return &file;
  }
  return name == "stored.json" ? &stored_properties_file() : nullptr;
}

std::string type_of(std::string_view name) {
  if (name.ends_with(".svg")) return "image/svg+xml";
  if (name.ends_with(".json")) return "application/json";
  if (name.ends_with(".js")) return "text/javascript; charset=utf-8";
  return name.ends_with(".css") ? "text/css; charset=utf-8" : "text/html; charset=utf-8";
}

Arguments query_of(std::string_view target) {
  return Arguments::of_query(parse_target(target).value_or(Target()).query);
}

// The same in all processes of a machine, whatever faults do to their clocks.
Time ticket_time() {
  return std::chrono::nanoseconds(std::chrono::steady_clock::now().time_since_epoch()).count();
}

// A reader without a WebSocket: its answer is the first message.
class OneAnswer final : public Outlet {
 public:
  explicit OneAnswer(Respond respond) : respond_(std::move(respond)) {}

  void send(const Body& message) override {
    if (is_open()) std::exchange(respond_, nullptr)({200, message});
  }
  std::size_t unsent_bytes() const override { return 0; }
  bool is_open() const override { return respond_ != nullptr; }
  void close() override { respond_ = nullptr; }

 private:
  Respond respond_;
};

}  // namespace

Dashboard::Dashboard(Api& api, NodeService& node, DashboardBackend& backend, const Secret& secret)
    : api_(api),
      node_(node),
      backend_(backend),
      self_(node.self()),
      tickets_(secret, self_, node.incarnation()),
      feed_(node, backend) {
  api.delegate("getStream", std::bind_front(&Dashboard::get_stream, this));
  api.delegate("createTickets", std::bind_front(&Dashboard::create_tickets, this));
  api.delegate("redeemTicket", std::bind_front(&Dashboard::redeem_ticket, this));
  api.delegate("runCommand", std::bind_front(&Dashboard::run_command, this));
  api.delegate("getScenario", std::bind_front(&Dashboard::get_scenario, this));
}

void Dashboard::handle(const HttpRequest& request, Respond respond) {
  const PageFile* const file = request.method == "GET" ? file_at(request.target) : nullptr;
  if (file == nullptr) return api_.handle(request, std::move(respond));
  respond({200, std::string(file->content), type_of(file->name), "", kPagePolicy});
}

bool Dashboard::admits(std::string_view target, std::string_view authorization) const {
  const auto is = [target](std::string_view method, std::string_view operation) {
    const HttpRoute* const route = find_route(method, target);
    return route != nullptr && route->operation == operation;
  };
  if (file_at(target) != nullptr || is("POST", "redeemTicket")) return true;
  // A browser cannot give a WebSocket a header.
  return tickets_.admits(authorization) ||
         (is("GET", "getStream") && tickets_.admits("Bearer " + query_of(target).text("key")));
}

void Dashboard::get_stream(const HttpRequest& request, const Respond& respond) {
  Arguments arguments = query_of(request.target);
  arguments.text("key");
  std::optional<std::uint64_t> since;
  if (arguments.has("since")) since = arguments.number("since", 0, kNoLimit);
  const bool accepts_partial = arguments.choice("partial", {"false", "true"}, 0) == 1;
  if (const auto error = arguments.finish()) return respond(response_of(*error));
  if (feed_.readers() >= kMostReaders) {
    return respond(
        response_of({Code::kClusterBusy, "This node has reached its limit of stream clients.",
                     "Connect to another node."}));
  }
  if (request.upgrade.empty()) return feed_.add(std::make_shared<OneAnswer>(respond), {});
  HttpResponse response;
  response.take_over = [this, since, accepts_partial, headers = request.upgrade](auto connection) {
    feed_.add(accept_web_socket(std::move(connection), headers), since, accepts_partial);
  };
  respond(std::move(response));
}

std::string Dashboard::own_ticket() const {
  return tickets_.issue(self_, node_.incarnation(), ticket_time());
}

void Dashboard::create_tickets(const HttpRequest& request, const Respond& respond) {
  const auto error = Arguments::of_body(request.body).finish();
  if (error) return respond(response_of(*error));
  json::array tickets;
  const auto add = [this, &tickets](NodeId id, const std::string& ticket) {
    tickets.push_back(json::object{{"node", node_.state().names().node(id)}, {"ticket", ticket}});
  };
  add(self_, own_ticket());
  for (const auto& [id, row] : node_.state().nodes()) {
    if (id != self_) add(id, tickets_.issue(id, row->incarnation(), ticket_time()));
  }
  respond({200, json::serialize(tickets)});
}

void Dashboard::redeem_ticket(const HttpRequest& request, const Respond& respond) {
  Arguments arguments = Arguments::of_body(request.body);
  const std::string ticket = arguments.required_text("ticket");
  if (const auto error = arguments.finish()) return respond(response_of(*error));
  const auto key = tickets_.redeem(ticket, ticket_time());
  if (key) return respond({200, json::serialize(json::object{{"key", *key}})});
  respond(response_of({Code::kAccessDenied, "This link has expired or was already used.",
                       "Get a new one with: failsim ui"}));
}

void Dashboard::run_command(const HttpRequest& request, const Respond& respond) {
  const json::object stage = backend_.describe();
  const CommandEffect most = stage.at("may_break") == true ? CommandEffect::kBreaks
                             : stage.at("may_ask") == true ? CommandEffect::kAsks
                                                           : CommandEffect::kReads;
  serve_command(request, respond, most, std::bind_front(&DashboardBackend::run, &backend_));
}

void Dashboard::get_scenario(const HttpRequest& request, const Respond& respond) {
  if (const auto error = query_of(request.target).finish()) return respond(response_of(*error));
  backend_.write_scenario([respond](const Result<std::string>& text) {
    if (!text) return respond(response_of(text.error()));
    respond({200, text.value(), "text/plain; charset=utf-8"});
  });
}

}  // namespace failsim::node
