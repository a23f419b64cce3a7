// The commands `export`, which writes a cluster file, and `whatif`, which predicts the effect of
// failures on that cluster.
#include <cerrno>
#include <fstream>
#include <iostream>

#include <unistd.h>

#include "cluster/member/replica.h"
#include "tools/analysis/whatif/answer.h"
#include "tools/analysis/whatif/question.h"
#include "tools/backend/cluster_file/import.h"
#include "tools/backend/cluster_file/keys.h"
#include "tools/backend/cluster_file/record_section.h"
#include "tools/cli/import_option.h"
#include "tools/cli/launch_options.h"
#include "tools/cli/store_content.h"
#include "tools/cli/verb.h"

namespace failsim::cli {
namespace {

// With the whole of the longest log: its rows may lack what was acknowledged last.
whatif::Subject stored_cluster(const Context& context) {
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
  const whatif::Subject cluster = stored_cluster(context);
  const std::string text = whatif::to_cluster_file(cluster.state, cluster.names,
                                                   read_computer_records(context.directory()));
  if (context.json()) {
    context.output().data(
        json::object{{"cluster", cluster.state.cluster().name()}, {"yaml", text}});
  } else {
    std::cout << text << std::flush;
  }
  if (const auto problems = whatif::read_cluster_file(text).problems; !problems.empty()) {
    context.output().message("Warning: This file cannot be imported as it is. " +
                             scenario::to_line("export", problems.front()));
  }
  return 0;
}

whatif::Subject cluster_asked_about(const Context& context, const Arguments& arguments) {
  if (!arguments.all("FILE").empty()) {
    whatif::ClusterInput input = cluster_in_files(arguments.all("FILE"), arguments);
    return {std::move(input.cluster->state), std::move(input.cluster->names),
            std::move(input.warnings), !input.is_inventory};
  }
  if (arguments.given("--node-memory")) {
    fail_usage("--node-memory needs a file.", "Use --change \"node/NAME memory SIZE\" instead.");
  }
  if (context.directory().supervised()) return stored_cluster(context);
  fail(Code::kConnectionRefused, "Cluster " + context.description().name + " is not running.",
       "Start it, or analyze its export: failsim export | failsim whatif -");
}

whatif::Question question_in(const Arguments& arguments) {
  whatif::Question question{arguments.all("--lose"),   arguments.text("--drain"),
                            arguments.all("--only"),   arguments.all("--require"),
                            arguments.all("--change"), arguments.flag("--advise")};
  if (arguments.given("--drain") && question.drain.empty()) {
    fail_usage("--drain needs the name of a node.", "Name one.");
  }
  question.link_bytes_per_second = arguments.rate("--bandwidth");
  if (question.link_bytes_per_second == 0) {
    fail_usage("--bandwidth must be greater than 0.", "Give a larger rate.");
  }
  if (!arguments.given("--headroom")) return question;
  const Result<std::uint64_t> bytes = whatif::parse_vm_memory(arguments.text("--headroom"));
  if (!bytes) fail_usage("--headroom: " + bytes.error().message, bytes.error().next);
  if (bytes.value() == 0) fail_usage("--headroom must be greater than 0.", "Give a VM's memory.");
  question.headroom_bytes = bytes.value();
  return question;
}

[[noreturn]] void fail_to_write(const std::string& page) {
  fail_errno("Writing " + page + " failed", "Choose a writable file.");
}

// The analysis of a large cluster takes long, so a wrong path is reported before it.
void check_writable(const std::string& page) {
  if (::access(page.c_str(), W_OK) == 0) return;
  const bool is_new = errno == ENOENT && !page.empty();
  if (!is_new || ::access(fs::absolute(page).parent_path().c_str(), W_OK) != 0) fail_to_write(page);
}

int what_if(Context& context, const Arguments& arguments) {
  const whatif::Question question = question_in(arguments);
  if (arguments.given("--page")) check_writable(arguments.text("--page"));
  whatif::Subject cluster = cluster_asked_about(context, arguments);
  if (arguments.flag("--realistic"))
    cluster.state.put_property(ObjectKind::kCluster, "", "Realistic", Value::dword(1));
  const Result<whatif::Answer> result = whatif::answer_to(question, cluster);
  if (!result && result.error().code == Code::kNotFound) fail(result.error());
  if (!result) fail_usage(result.error().message, result.error().next);
  const whatif::Answer& answer = result.value();
  if (arguments.given("--page")) {
    const std::string page = arguments.text("--page");
    if (!(std::ofstream(page) << whatif::as_page(answer) << std::flush)) fail_to_write(page);
  }
  if (context.json()) {
    whatif::write_json(answer, std::cout);
  } else {
    std::cout << whatif::as_text(answer, screen_of(STDOUT_FILENO)) << std::flush;
  }
  return answer.requirement && !answer.requirement->failed.empty() ? kExitFailed : 0;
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
       "Predict what happens to the VMs if a node, a site or a network fails, and advise what to "
       "change",
       {repeated_positional("FILE",
                            "A cluster file, the CSV files of `Get-VM`, `Get-ClusterNode` and "
                            "`Get-VMHost`, or - for standard input (default: the running cluster)"),
        option("--node-memory", "SIZE", "The memory of the nodes for which the files give none"),
        realistic_option(),
        repeated_option("--lose", "NAME",
                        "Analyze only the loss of this node, site, network or volume, or of the "
                        "`witness`, and list every VM. Repeat the option to lose several at once"),
        option("--drain", "NODE",
               "Analyze only the drain of this node, and list every VM. With `--lose`, the loss "
               "happens during the drain"),
        repeated_option(
            "--only", "KIND",
            "Analyze only this kind of case: node, pair, site, network, drain, witness, "
            "volume or drain-loss. `single` stands for node, site, network and witness"),
        repeated_option("--require", "KIND",
                        "Exit with 1 unless the cluster survives every case of this kind"),
        repeated_option("--change", "\"OBJECT NAME VALUE\"",
                        "Show how the predictions would differ if you changed a property, the "
                        "witness, or the memory of a node or a VM, or if you added or removed a "
                        "node or a VM; may be repeated"),
        flag("--advise",
             "Give advice for the cases of `--lose`, `--drain` or `--only` too, and search longer "
             "for changes that can be dropped"),
        option("--headroom", "SIZE", "Report how many more VMs with this much memory fit"),
        option("--bandwidth", "RATE", "The migration bandwidth used to estimate drain times",
               exact_rate(whatif::kUsualLinkBytesPerSecond)),
        option("--page", "FILE", "Also write the results to this HTML file")},
       "  failsim whatif\n"
       "  failsim whatif cluster.yaml --page whatif.html\n"
       "  failsim whatif vms.csv nodes.csv --node-memory 512GiB\n"
       "  failsim whatif cluster.yaml --lose HV01 --lose witness\n"
       "  failsim whatif cluster.yaml --drain HV01 --lose HV02 --bandwidth 10Gbit/s\n"
       "  failsim whatif cluster.yaml --require node --headroom 16GiB\n"
       "  failsim whatif cluster.yaml --change \"group/web Priority High\"\n"
       "  failsim whatif cluster.yaml --change \"add node/HV05\" --change \"vm/sql memory "
       "+64GiB\"\n",
       what_if},
  };
}

}  // namespace failsim::cli
