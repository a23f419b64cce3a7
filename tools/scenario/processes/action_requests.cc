#include "tools/scenario/processes/action_requests.h"

#include "cluster/base/units.h"
#include "cluster/migration/job.h"
#include "tools/backend/client/directory.h"
#include "tools/backend/client/http.h"
#include "tools/scenario/requests.h"

namespace failsim::cli {
namespace {

using scenario::Action;
using NewestJob = std::function<std::uint64_t(const std::string&)>;

std::string vm_target(const std::string& vm) {
  return "/v1/vms/" + percent_encoded(vm);
}

ApiCall set_property(const Action& action) {
  std::string object = action.words[0];
  if (object != "cluster" && object.find('/') == std::string::npos) object = "vm/" + object;
  return {"PUT",
          "/v1/property?object=" + percent_encoded(object) +
              "&name=" + percent_encoded(action.words[1]),
          {{"value", action.words[2]}}};
}

std::string task_of(const std::string& word, const NewestJob& newest_job) {
  if (!word.starts_with("job(")) return word;
  return std::to_string(newest_job(word.substr(4, word.size() - 5)));
}

// The interface wants the name as it is written in the documents, or a number.
std::string requested_state(const std::string& typed) {
  const auto number = scenario::requested_state_named(typed);
  return number ? std::string(requested_state_name(*number)) : typed;
}

ApiCall control(const Action& action) {
  return {"POST", vm_target(action.words[0]) + "/control",
          json::object{{"code", action.words[1]},
                       {"to", action.option("--to")},
                       {"action", action.option("--action")}}};
}

Result<ApiCall> request_state_change(const Action& action, const NewestJob& newest_job) {
  json::object body = {{"requested_state", requested_state(action.words[1])}, {"timeout", nullptr}};
  if (action.has("--timeout")) {
    const std::string text = action.option("--timeout");
    if (scenario::is_interval(text)) {
      body["timeout"] = text;
    } else {
      const auto period = parse_duration(text);
      if (!period) return period.error();
      body["timeout"] = format_interval(period.value());
    }
  }
  const Result<Duration> limit = parse_interval(text_in(body, "timeout"));
  if (limit && limit.value() == 0) body["no_wait"] = true;
  return ApiCall{"POST",
                 "/v1/jobs/" + task_of(action.words[0], newest_job) + "/request-state-change",
                 std::move(body)};
}

}  // namespace

Result<ApiCall> api_call_of(const Action& action, const NewestJob& newest_job,
                            const ClusterNames& names) {
  if (request::find_form(action.verb) != nullptr) {
    const auto request = scenario::request_of(action, kMaximumNodes, newest_job, names);
    if (!request) return request.error();
    return call_of(request.value());
  }
  if (action.verb == "vm control") return control(action);
  if (action.verb == "property set") return set_property(action);
  if (action.verb == "job request-state-change") return request_state_change(action, newest_job);
  return ApiCall{"POST", vm_target(action.words[0]) + "/" + action.verb.substr(3), {}};
}

}  // namespace failsim::cli
