#include "tools/scenario/processes/process_view.h"

#include <algorithm>

#include "tools/base/errors.h"

namespace failsim::cli {
namespace {

bool asks_for_the_answer(const scenario::Condition& condition) {
  const auto all = scenario::operands_of(condition);
  return std::all_of(all.begin(), all.end(),
                     [](const auto* comparison) { return comparison->subject == "answer"; });
}

}  // namespace

void ProcessView::look() {
  sight_ = watch_.sight();
  sight_.answer = answer_;
  sight_.last_task = last_task_;
  const auto some_node = [this](bool Sight::Node::*has) {
    return std::ranges::any_of(sight_.nodes, [has](const auto& node) { return node.second.*has; });
  };
  quorum_.update(std::chrono::nanoseconds(Clock::now().time_since_epoch()).count(),
                 some_node(&Sight::Node::has_quorum), some_node(&Sight::Node::has_votes));
  if (!counted_through_) return;
  for (const json::object& event : watch_.events_after(*counted_through_)) {
    counted_through_ = number_in(event, "number");
    std::vector<std::uint64_t> ids;
    for (const json::value& id : array_in(event, "windows_event_ids")) {
      ids.push_back(id.to_number<std::uint64_t>());
    }
    events_.add(text_in(event, "kind"), std::move(ids), text_in(event, "object"));
  }
}

// The events that a node wrote before it first joined are older than the first step.
void ProcessView::read_quorum_events() {
  for (const NodeId node : client_.directory().nodes()) {
    json::array log;
    try {
      log = client_.get("/v1/nodes/" + node_name(node) + "/event-log").as_array();
    } catch (const Failure&) {
      return;  // No node answers now, so the next look reads these events.
    }
    std::size_t& counted = quorum_events_[node];
    std::size_t found = 0;
    bool has_joined = false;
    for (const json::value& entry : log) {
      const bool is_local = is_null_in(entry.as_object(), "event");
      has_joined = has_joined || !is_local;
      if (!is_local || !has_joined || ++found <= counted) continue;
      events_.add("", {number_in(entry.as_object(), "event_id")},
                  "node/" + client_.directory().names().node(node));
      counted = found;
    }
  }
}

std::optional<std::string> ProcessView::names_of(const std::string& subject) {
  json::array rows = subject == "vm" ? sight_.vms : sight_.node_rows;
  try {
    if (subject != "vm" && subject != "node") rows = client_.get("/v1/" + subject + "s").as_array();
  } catch (const Failure&) {
    return std::nullopt;  // no node can list them, so the count is unknown
  }
  std::string names;
  for (const json::value& row : rows) names += text_in(row.as_object(), "name") + '\n';
  return names;
}

void ProcessView::note_answer(const Performed& performed) {
  const json::object body =
      performed.body.is_object() ? performed.body.get_object() : json::object{};
  answer_ = {performed.code, enum_value_in(body, "return_value"), word_in(body, "job_state")};
  const std::uint64_t task = number_in(body, "task");
  if (performed.code == Code::kOk && task != 0) last_task_ = task;
}

std::optional<std::string> ProcessView::property(const std::string& path) {
  const std::size_t last = path.rfind('/');
  if (last == std::string::npos) return std::nullopt;
  std::string object = path.substr(0, last);
  if (object != "cluster" && object.find('/') == std::string::npos) object = "vm/" + object;
  try {
    const json::value shown = client_.get("/v1/property?object=" + percent_encoded(object) +
                                          "&name=" + percent_encoded(path.substr(last + 1)));
    return plain_in(shown.as_object(), "value");
  } catch (const Failure&) {
    return std::nullopt;  // no such property, or nobody who can tell
  }
}

// The objects of most classes are requested only when a condition reads them.
std::optional<std::string> ProcessView::row(const scenario::Field& field,
                                            const std::string& object) {
  const std::string key = object.empty() ? client_.description().name : object;
  try {
    const json::value found =
        client_.get("/v1/objects/" + std::string(field.of->name) + "/" + percent_encoded(key));
    return field_in_row(field, &found.as_object());
  } catch (const Failure& failure) {
    // After any other failure, it is unknown whether the object exists.
    return failure.exit == kExitNotFound ? field_in_row(field, nullptr) : std::nullopt;
  }
}

scenario::Look ProcessView::looking(const Announced* announced) {
  return [this, announced](const std::string& subject, const std::string& object,
                           const std::string& field) -> std::optional<std::string> {
    if (announced != nullptr) {
      if (const auto told = announced->look(subject, object, field)) return told;
    }
    if (subject == "fault") return faults_.is_active(object) ? "true" : "false";
    if (subject == "event") {
      if (scenario::is_quorum_event(object)) read_quorum_events();
      return events_.look(object, field);
    }
    if (object == scenario::kEveryObject && field.empty()) return names_of(subject);
    if (subject == "cluster" && field == "quorum" && version_ != scenario::Version::k1) {
      return quorum_.has_quorum() ? "true" : "false";
    }
    if (subject == "property") return property(object);
    const scenario::Field* const known = scenario::find_field(subject, field);
    if (known != nullptr && known->of != nullptr && !is_watched(*known->of)) {
      return row(*known, object);
    }
    return sight_.look(subject, object, field);
  };
}

bool ProcessView::was(const scenario::Condition& condition, bool wanted, Window& window) {
  // An answer is known since it came, however long the cluster has not been seen.
  const bool is_fresh = sight_.as_of >= window.began || asks_for_the_answer(condition);
  // What an event does not tell is taken from the last look, which must not break what has to hold.
  if (!wanted && !is_fresh) return false;
  // What is not known must not decide: the condition is so whatever is assumed. On a busy machine
  // nobody may answer for a while, so what has to hold is broken by a long silence only.
  sight_.stopped_after = std::chrono::seconds(wanted ? 1 : 5);
  const auto is_so = [&](const Announced* announced) {
    const auto holds_if = [&](bool executing) {
      sight_.assumes_execution = executing;
      return holds(condition, looking(announced));
    };
    return holds_if(true) == wanted && holds_if(false) == wanted;
  };
  for (const json::object& event : watch_.events_after(window.cursor)) {
    window.cursor = number_in(event, "number");
    if (window.announced.tell_before(event) && is_so(&window.announced)) return true;
    if (window.announced.tell(event) && is_so(&window.announced)) return true;
  }
  return is_fresh && is_so(nullptr);
}

}  // namespace failsim::cli
