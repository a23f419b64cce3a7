// The commands `export`, which writes a cluster file, and `whatif`, which predicts the effect of
// failures on that cluster.
#include <algorithm>
#include <fstream>
#include <iostream>

#include <unistd.h>

#include "cluster/base/unicode.h"
#include "cluster/member/replica.h"
#include "cluster/request/words.h"
#include "tools/failsim/import_option.h"
#include "tools/failsim/store_content.h"
#include "tools/failsim/verb.h"
#include "tools/whatif/alteration.h"
#include "tools/whatif/answer.h"
#include "tools/whatif/import.h"

namespace failsim::cli {
namespace {

struct NamedCluster {
  ClusterState state;
  whatif::Names names;
};

// With the whole of the longest log: its rows may lack what was acknowledged last.
NamedCluster stored_cluster(const Context& context) {
  context.description();  // or there is no cluster
  const Recording content = newest_store_content(context.directory());
  Replica replica(content.config(), content.recovered(), 0);
  for (const EntryPtr& entry : content.recovered().entries) {
    if (entry->index() > replica.applied()) replica.apply(entry, 0);
  }
  return {replica.state(),
          whatif::names_of(replica.state(), whatif::imported_names(context.directory()))};
}

int export_cluster(Context& context, const Arguments&) {
  const NamedCluster cluster = stored_cluster(context);
  const std::string text = whatif::to_cluster_file(cluster.state, cluster.names);
  if (context.json()) {
    context.output().data(
        json::object{{"cluster", cluster.state.cluster().name()}, {"yaml", text}});
  } else {
    std::cout << text << std::flush;
  }
  return 0;
}

NamedCluster cluster_asked_about(const Context& context, const Arguments& arguments) {
  if (arguments.given("FILE")) {
    whatif::ClusterFile file = cluster_in_file(arguments.text("FILE"));
    return {std::move(file.state), std::move(file.names)};
  }
  if (context.directory().supervised()) return stored_cluster(context);
  fail(Code::kConnectionRefused, "Cluster " + context.description().name + " is not running.",
       "Start it, or analyze its export: failsim export | failsim whatif -");
}

// Nodes, a site or a network by their names; or a node that is drained.
whatif::Case named_case(const NamedCluster& cluster, const std::vector<std::string>& typed,
                        const std::vector<whatif::CaseKind>& kinds) {
  const auto is_same = [](const std::string& one, const std::string& other) {
    return failsim::folded(one) == failsim::folded(other);
  };
  std::set<std::string> known;
  for (const whatif::CaseKind kind : kinds) {
    for (whatif::Case& one : whatif::cases_of(cluster.state, cluster.names, kind)) {
      if (std::is_permutation(typed.begin(), typed.end(), one.of.begin(), one.of.end(), is_same)) {
        return std::move(one);
      }
      known.insert(one.of.begin(), one.of.end());
    }
  }
  const std::vector<std::string_view> words(known.begin(), known.end());
  for (const std::string& name : typed) {
    const auto is_it = [&](const std::string& one) { return is_same(one, name); };
    if (std::any_of(known.begin(), known.end(), is_it)) continue;
    fail(Code::kNotFound,
         "No node, site or network that is Up is called \"" + shortened(name) + "\".",
         did_you_mean(name, words, "There are " + list_of(words) + "."));
  }
  fail_usage("--lose takes a node, two different nodes, a site or a network.",
             "Name one of these.");
}

std::vector<whatif::Case> cases_asked_for(const NamedCluster& cluster, const Arguments& arguments) {
  using whatif::CaseKind;
  const auto given = {arguments.given("--lose"), arguments.given("--drain"),
                      arguments.given("--only")};
  if (std::count(given.begin(), given.end(), true) > 1) {
    fail_usage("--lose, --drain and --only exclude each other.", "Give one of them.");
  }
  if (arguments.given("--drain")) {
    return {named_case(cluster, {arguments.text("--drain")}, {CaseKind::kDrain})};
  }
  if (arguments.given("--lose")) {
    return {named_case(cluster, arguments.all("--lose"),
                       {CaseKind::kNode, CaseKind::kPair, CaseKind::kSite, CaseKind::kNetwork})};
  }
  std::vector<std::string> only = arguments.all("--only");
  std::vector<std::string_view> known;
  std::vector<whatif::Case> cases;
  for (const CaseKind kind : whatif::kCaseKinds) {
    known.push_back(name(kind));
    if (std::erase(only, name(kind)) == 0 && arguments.given("--only")) continue;
    const std::vector<whatif::Case> more = whatif::cases_of(cluster.state, cluster.names, kind);
    cases.insert(cases.end(), more.begin(), more.end());
  }
  if (!only.empty()) {
    fail_usage("--only: there are no cases of \"" + shortened(only.front()) + "\".",
               did_you_mean(only.front(), known, "Choose " + list_of(known) + "."));
  }
  if (cases.empty()) fail_usage("--only: this cluster has no such case.", "Leave it out.");
  return cases;
}

int what_if(Context& context, const Arguments& arguments) {
  const std::uint64_t rate = arguments.rate("--bandwidth");
  if (rate == 0) fail_usage("--bandwidth must be greater than 0.", "Give a larger rate.");
  const NamedCluster cluster = cluster_asked_about(context, arguments);
  const std::vector<whatif::Case> cases = cases_asked_for(cluster, arguments);
  whatif::Answer answer{{}, arguments.all("--change"), std::nullopt};
  ClusterState changed = cluster.state;
  for (const std::string& change : answer.changes) {
    Result<ClusterState> next = whatif::altered(changed, cluster.names, change);
    if (!next) {
      fail_usage("--change \"" + shortened(change) + "\": " + next.error().message,
                 next.error().next);
    }
    changed = next.take();
  }
  answer.as_it_is = whatif::look_ahead(cluster.state, cluster.names, cases, rate);
  if (!answer.changes.empty()) {
    answer.changed = whatif::look_ahead(changed, cluster.names, cases, rate);
  }
  if (arguments.given("--page")) {
    const std::string page = arguments.text("--page");
    if (!(std::ofstream(page) << whatif::as_page(answer) << std::flush)) {
      fail_errno("Writing " + page + " failed", "Choose a writable file.");
    }
  }
  if (context.json()) {
    whatif::write_json(answer, std::cout);
  } else {
    std::cout << whatif::as_text(answer, screen_of(STDOUT_FILENO)) << std::flush;
  }
  return 0;
}

}  // namespace

std::vector<Verb> whatif_verbs() {
  return {
      {"export",
       "Print a description of a running or stopped cluster, as input for `failsim up --import` or "
       "`failsim whatif`",
       {},
       "  failsim export > cluster.yaml\n",
       export_cluster},
      {"whatif",
       "Predict what happens to the VMs if a node, two nodes, a site or a network fails",
       {optional_positional(
            "FILE", "A cluster file, or - for standard input (default: the running cluster)"),
        repeated_option("--lose", "NAME",
                        "Analyze only the loss of this node, site or network, and list every VM. "
                        "Repeat the option to analyze the loss of two nodes"),
        option("--drain", "NODE", "Analyze only the drain of this node, and list every VM"),
        repeated_option("--only", "KIND",
                        "Analyze only this kind of case: node, pair, site, network or drain"),
        repeated_option("--change", "\"OBJECT NAME VALUE\"",
                        "Show how the predictions would differ if you changed a property, the "
                        "witness or a node's memory; may be repeated"),
        option("--bandwidth", "RATE", "The migration bandwidth used to estimate drain times",
               exact_rate(whatif::kUsualLinkBytesPerSecond)),
        option("--page", "FILE", "Also write the results to this HTML file")},
       "  failsim whatif\n"
       "  failsim whatif cluster.yaml --page whatif.html\n"
       "  failsim whatif cluster.yaml --lose HV01 --lose HV02\n"
       "  failsim whatif cluster.yaml --change \"group/web Priority 3000\"\n"
       "  failsim whatif cluster.yaml --change \"cluster witness share\"\n",
       what_if},
  };
}

}  // namespace failsim::cli
