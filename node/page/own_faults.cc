#include "node/page/own_faults.h"

#include <algorithm>
#include <memory>
#include <set>

#include <boost/json/parse.hpp>
#include <boost/json/serialize.hpp>

#include "node/api/arguments.h"
#include "node/api/routes.h"

namespace failsim::node {
namespace {

namespace json = boost::json;

std::string id_of_fault(const json::value& row) {
  return json::serialize(row.at("id"));
}

class OwnFaults {
 public:
  OwnFaults(HttpHandler own, HttpHandler cluster)
      : own_(std::move(own)), cluster_(std::move(cluster)) {}

  void handle(const HttpRequest& request, Respond respond) {
    if (!request.target.starts_with("/v1/faults")) return cluster_(request, std::move(respond));
    const HttpRoute* const route = find_route(request.method, request.target);
    if (route == nullptr || request.target.ends_with("?local=true"))
      return own_(request, std::move(respond));
    if (route->operation == "injectFault") return inject(request, respond);
    if (route->operation == "healFault") {
      const bool was_passed_on =
          passed_on_.contains(request.target.substr(request.target.rfind('/') + 1));
      return (was_passed_on ? cluster_ : own_)(request, std::move(respond));
    }
    const HttpResponse own = own_response(request);
    if (own.status != 200 || passed_on_.empty()) return respond(own);
    const json::array rows = json::parse(own.body.text()).as_array();
    route->operation == "listFaults" ? add_passed_on(rows, respond) : heal_passed_on(rows, respond);
  }

 private:
  HttpResponse own_response(const HttpRequest& request) const {
    HttpResponse response;
    own_(request, [&response](HttpResponse made) { response = std::move(made); });
    return response;
  }

  void inject(const HttpRequest& request, const Respond& respond) {
    const HttpResponse own = own_response(request);
    if (own.status == 200 || Arguments::of_body(request.body).has("id")) return respond(own);
    cluster_(request, [this, respond](const HttpResponse& response) {
      if (response.status == 200) passed_on_.insert(id_of_fault(json::parse(response.body.text())));
      respond(response);
    });
  }

  void add_passed_on(const json::array& own_rows, const Respond& respond) {
    cluster_({"GET", "/v1/faults", "", ""}, [this, own_rows, respond](const HttpResponse& all) {
      if (all.status != 200) return respond(all);
      const auto was_passed_on = [this](const json::value& row) {
        return passed_on_.contains(id_of_fault(row));
      };
      const json::array active = json::parse(all.body.text()).as_array();
      json::array rows;
      std::ranges::remove_copy_if(own_rows, std::back_inserter(rows), was_passed_on);
      std::ranges::copy_if(active, std::back_inserter(rows), was_passed_on);
      respond({200, json::serialize(rows)});
    });
  }

  void heal_passed_on(const json::array& healed, const Respond& respond) {
    if (passed_on_.empty()) return respond({200, json::serialize(healed)});
    const std::string id = *passed_on_.begin();
    cluster_({"DELETE", "/v1/faults/" + id, "", ""},
             [this, id, rows = healed, respond](const HttpResponse& one) mutable {
               const bool has_expired = one.status == http_status(Code::kNotFound);
               if (one.status != 200 && !has_expired) return respond(one);
               if (!has_expired) rows.push_back(json::parse(one.body.text()));
               passed_on_.erase(id);
               heal_passed_on(rows, respond);
             });
  }

  const HttpHandler own_;
  const HttpHandler cluster_;
  std::set<std::string> passed_on_;
};

}  // namespace

HttpHandler with_own_faults(HttpHandler own, HttpHandler cluster) {
  return std::bind_front(&OwnFaults::handle,
                         std::make_shared<OwnFaults>(std::move(own), std::move(cluster)));
}

}  // namespace failsim::node
