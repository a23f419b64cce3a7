#include "tools/analysis/sweep/judge/topic.h"

#include <boost/algorithm/string/classification.hpp>
#include <boost/algorithm/string/split.hpp>

#include "cluster/base/unicode.h"
#include "cluster/state/resource_view.h"
#include "node/model/records/property_entries.h"
#include "tools/analysis/sweep/judge/differences.h"

namespace failsim::cli::sweep::checks {
namespace {

std::string class_of_role(const std::string& role) {
  return role.substr(0, role.find('/'));
}

// Only the commands that stop and start the whole cluster have no route.
node::RouteAction action_of(const Request& request) {
  if (const node::HttpRoute* route = node::route_named(request.operation)) return route->action;
  return {request.operation == "startCluster" ? Verb::kStart : Verb::kStop, "cluster"};
}

}  // namespace

Topic about(const std::string& object) {
  return {.object = object};
}

Topic about_node(Verb verb, const std::string& node) {
  return {verbs({verb}), "node", node};
}

Topic stop_of_node(const std::string& node) {
  return {verbs({Verb::kStop, Verb::kAnnounceStop}), "node", node};
}

Topic write_of(const std::string& object, const std::string& detail) {
  return {verbs({Verb::kSet}), "", object, detail};
}

Topic power_of(const std::string& role) {
  return {verbs({Verb::kStart, Verb::kStop}), class_of_role(role), bare_name(role)};
}

Topic move_of(const std::string& role) {
  return {verbs({Verb::kMove}), class_of_role(role), bare_name(role)};
}

bool Intent::names(const std::string& object) const {
  return words.contains(failsim::folded(object)) ||
         words.contains(failsim::folded(vm_resource(object)));
}

bool Intent::is_about(const Topic& topic) const {
  return (topic.verbs == 0 || (topic.verbs & verbs({verb})) != 0) &&
         (topic.type.empty() || types.contains(topic.type)) &&
         (topic.object.empty() || names(topic.object)) &&
         (topic.detail.empty() || names(topic.detail));
}

bool Intent::may_restore() const {
  if (verb == Verb::kSet) return name.find('@') != std::string::npos;
  return is_about({verbs({Verb::kStart, Verb::kResume, Verb::kDelete, Verb::kCancel})});
}

Intent intent_of(const Request& request) {
  const node::RouteAction action = action_of(request);
  Intent intent{request.name, action.verb, declared_names(action.classes), request.words};
  for (const std::string& object : request.objects)
    intent.words.insert({failsim::folded(object), failsim::folded(bare_name(object))});
  if (intent.verb == Verb::kStartOrStop)
    intent.verb = intent.names("start") || intent.names("resume") ? Verb::kStart : Verb::kStop;
  // Some node properties are only views of records.
  for (const records::PropertyView& view : records::kPropertyViews) {
    if (intent.names(std::string(view.property))) intent.words.insert(failsim::folded(view.type));
  }
  return intent;
}

std::set<std::string> declared_names(std::string_view list) {
  std::set<std::string> names;
  if (!list.empty()) boost::split(names, list, boost::is_space());
  return names;
}

std::string bare_name(const std::string& object) {
  return object.substr(object.find('/') + 1);
}

std::string role_text(const std::string& role) {
  return term_of(*model::find_class(class_of_role(role))) + " " + bare_name(role);
}

}  // namespace failsim::cli::sweep::checks
