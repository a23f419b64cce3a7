// fault kinds and points: what can be broken, and where.
#include <iostream>

#include <unistd.h>

#include "cluster/fault/alias.h"
#include "cluster/fault/describe.h"
#include "cluster/fault/failpoint.h"
#include "cluster/fault/kind.h"
#include "cluster/fault/value.h"
#include "tools/cli/verb.h"

namespace failsim::cli {
namespace {

json::object support(const fault::Support& support) {
  return {{"performed", support.is_performed}, {"reason", std::string(support.reason)}};
}

json::value parameters(const fault::Kind& kind) {
  json::array all;
  for (const fault::Parameter& parameter : kind.parameters) {
    json::value fallback = nullptr;
    if (parameter.fallback) fallback = fault::value_text(parameter, *parameter.fallback);
    all.push_back({{"name", std::string(parameter.name)},
                   {"range", fault::range_text(parameter)},
                   {"default", fallback},
                   {"help", std::string(parameter.help)}});
  }
  return all;
}

json::array kind_aliases(const fault::Kind& kind) {
  json::array names;
  for (const fault::KindAlias& alias : fault::kKindAliases) {
    const json::value name(std::string(alias.name));
    if (alias.kind == kind.name && (names.empty() || names.back() != name)) names.push_back(name);
  }
  return names;
}

int kinds(Context& context, const Arguments& arguments) {
  if (arguments.flag("--markdown")) {
    if (context.json()) {
      fail_usage("--markdown cannot be combined with --output json.", "Give one of them.");
    }
    std::cout << fault::markdown();
    return 0;
  }
  json::array all;
  for (const fault::Kind& kind : fault::kinds()) {
    all.push_back({{"kind", std::string(kind.name)},
                   {"aliases", kind_aliases(kind)},
                   {"group", std::string(kind.group)},
                   {"usage", fault::usage(kind)},
                   {"help", std::string(kind.help)},
                   {"undo", std::string(kind.undo)},
                   {"virtual", support({true, {}})},
                   {"processes", support(kind.in_processes)},
                   {"parameters", parameters(kind)}});
  }
  if (context.json()) {
    context.output().data(all);
  } else {
    context.output().table_of(all, {"group", "usage", "help"});
  }
  return 0;
}

int points(Context& context, const Arguments& arguments) {
  constexpr std::size_t kNameWidth = 32;
  // Scripts loop over the plain list of names.
  const bool describes =
      arguments.flag("--describe") || (!context.json() && ::isatty(STDOUT_FILENO) == 1);
  json::array all;
  for (fault::PointId point = 0; point < fault::point_names().size(); ++point) {
    std::string name = fault::point_names()[point];
    const std::string& sentence = fault::point_sentence(point);
    if (!context.json()) {
      if (describes) name.resize(kNameWidth, ' ');
      context.output().line(describes ? name + sentence : name);
    } else if (describes) {
      all.push_back(json::object{{"name", name}, {"help", sentence}});
    } else {
      all.push_back(json::value(name));
    }
  }
  if (context.json()) context.output().data(all);
  return 0;
}

}  // namespace

std::vector<Verb> fault_verbs() {
  return {{"fault", "Inject, list and heal faults", {}, "  failsim fault kinds\n", nullptr},
          {"fault kinds",
           "List the kinds of faults with their parameters",
           {flag("--markdown", "Print the page docs/reference/faults.md")},
           "  failsim fault kinds --output json\n",
           kinds},
          {"fault points",
           "List the named points of a migration at which a failpoint can be set",
           {flag("--describe", "Add a sentence to each point, which is the default on a terminal")},
           "  failsim fault points --describe\n  failsim fault inject failpoint owner.flip "
           "terms=1*kill\n",
           points}};
}

}  // namespace failsim::cli
