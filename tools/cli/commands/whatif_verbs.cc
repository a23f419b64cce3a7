// The commands `export`, which writes a cluster file, and `whatif`, which predicts the effect of
// failures on that cluster.
#include <iostream>

#include <unistd.h>

#include "node/incident/account.h"
#include "tools/analysis/whatif/answer.h"
#include "tools/analysis/whatif/question.h"
#include "tools/backend/client/cluster_view.h"
#include "tools/backend/cluster_file/import.h"
#include "tools/backend/cluster_file/keys.h"
#include "tools/backend/cluster_file/record_section.h"
#include "tools/backend/operations/cluster_evidence.h"
#include "tools/backend/operations/store_content.h"
#include "tools/cli/import_option.h"
#include "tools/cli/launch_options.h"
#include "tools/cli/page_option.h"
#include "tools/cli/verb.h"

namespace failsim::cli {
namespace {

whatif::Subject stored_cluster(const Context& context) {
  context.description();  // or there is no cluster
  const ClusterState state = newest_state(context.directory());
  return {state, whatif::names_of(state, whatif::imported_names(context.directory()))};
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

// The cluster database cannot record a loss of quorum.
bool has_quorum_now(Context& context) {
  try {
    return flag_in(cluster_view(context.client()), "quorum");
  } catch (const Failure&) {
    return false;  // No node answers.
  }
}

whatif::Subject cluster_asked_about(Context& context, const Arguments& arguments) {
  if (!arguments.all("FILE").empty()) {
    whatif::ClusterInput input =
        cluster_in_files(arguments.all("FILE"), arguments, /*is_realistic=*/true);
    const whatif::DescribedParts described = input.cluster->described;
    // The reader of a CSV inventory has already said what such files lack.
    if (!input.is_inventory && !described.networks) {
      input.warnings.emplace_back(
          "The file lists no networks, so the loss of a network is not analyzed.");
    }
    if (!input.is_inventory && !described.witness && !arguments.given("--witness")) {
      input.warnings.emplace_back(
          "The file does not say whether there is a witness, so only the nodes vote (--witness).");
    }
    return {std::move(input.cluster->state),
            std::move(input.cluster->names),
            std::move(input.warnings),
            described,
            true,
            std::move(input.ignored_columns)};
  }
  refuse_column_option(arguments);
  refuse_encoding_option(arguments);
  if (arguments.given("--node-memory")) {
    fail_usage("--node-memory needs a file.", "Use --change \"node/NAME memory SIZE\" instead.");
  }
  if (context.directory().supervised()) {
    whatif::Subject cluster = stored_cluster(context);
    cluster.has_quorum = has_quorum_now(context);
    if (!cluster.has_quorum) {
      cluster.warnings.emplace_back(
          "The cluster has no quorum now. These results are for its last state with quorum.");
    }
    for (const std::string& fault :
         incident::faults_beyond_state(cluster_evidence(context.directory()))) {
      cluster.has_hidden_faults = true;
      cluster.warnings.push_back("These results leave out an active fault: " + fault);
    }
    return cluster;
  }
  fail(Code::kConnectionRefused, "Cluster " + context.description().name + " is not running.",
       "Start it, or analyze its export: failsim export | failsim whatif -");
}

Duration reboot_time_in(const Arguments& arguments) {
  if (!arguments.flag("--rolling")) fail_usage("--reboot-time needs --rolling.", "Add --rolling.");
  const Duration time = arguments.duration("--reboot-time");
  if (time >= kSecond && time <= 24 * kHour) return time;
  fail_usage("--reboot-time must be between 1 s and 24 h.", "Write it like --reboot-time 15min.");
}

whatif::Question question_in(const Arguments& arguments) {
  whatif::Question question{arguments.all("--lose"),   arguments.text("--drain"),
                            arguments.all("--only"),   arguments.all("--require"),
                            arguments.all("--change"), arguments.flag("--advise")};
  if (arguments.given("--drain") && question.drain.empty()) {
    fail_usage("--drain needs the name of a node.", "Name one.");
  }
  if (arguments.given("--profile")) question.profile = arguments.text("--profile");
  if (arguments.given("--witness")) question.witness = arguments.text("--witness");
  if (arguments.given("--reboot-time")) question.reboot_time = reboot_time_in(arguments);
  if (arguments.given("--bandwidth"))
    question.link_bytes_per_second = arguments.rate("--bandwidth");
  if (arguments.rate("--bandwidth") == 0) {
    fail_usage("--bandwidth must be greater than 0.", "Give a larger rate.");
  }
  if (!arguments.given("--headroom")) return question;
  const Result<std::uint64_t> bytes = whatif::parse_vm_memory(arguments.text("--headroom"));
  if (!bytes) fail_usage("--headroom: " + bytes.error().message, bytes.error().next);
  if (bytes.value() == 0) fail_usage("--headroom must be greater than 0.", "Give a VM's memory.");
  question.headroom_bytes = bytes.value();
  return question;
}

// Fails if there is no answer. Otherwise writes the page and the JSON, if they are asked for.
template <typename Answer>
Answer report_answer(const Context& context, const std::optional<OutputFile>& page,
                     Result<Answer> result) {
  if (!result && result.error().code != Code::kInvalidParameter) fail(result.error());
  if (!result) fail_usage(result.error().message, result.error().next);
  if (page) page->write(whatif::as_page(result.value()));
  if (context.json()) whatif::write_json(result.value(), std::cout);
  return result.take();
}

int what_if(Context& context, const Arguments& arguments) {
  const whatif::Question question = question_in(arguments);
  const std::optional<OutputFile> page = page_asked_for(arguments, kWhatIfPage);
  whatif::Subject cluster = cluster_asked_about(context, arguments);
  if (arguments.flag("--realistic") && !cluster.state.is_set(ObjectKind::kCluster, "", "Profile")) {
    cluster.state.put_property(ObjectKind::kCluster, "", "Profile",
                               Value::sz(std::string(newest_profile().name)));
  }
  if (arguments.flag("--s2d"))
    cluster.state.put_property(ObjectKind::kCluster, "", "S2DEnabled", Value::dword(1));
  if (arguments.flag("--rolling")) {
    const auto night = report_answer(context, page, whatif::night_answer_to(question, cluster));
    if (!context.json()) std::cout << whatif::as_text(night) << std::flush;
    return night.has_passed() ? 0 : kExitFailed;
  }
  const auto answer = report_answer(context, page, whatif::answer_to(question, cluster));
  if (!context.json()) std::cout << whatif::as_text(answer, screen_of(STDOUT_FILENO)) << std::flush;
  return answer.requirement && !answer.requirement->is_met() ? kExitFailed : 0;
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
                            "A cluster file, the CSV files of `Get-VM`, `Get-VMHardDiskDrive`, "
                            "`Get-ClusterNode` and "
                            "`Get-VMHost`, or - for standard input (default: the running cluster)"),
        option("--node-memory", "SIZE", "The memory of the nodes for which the files give none"),
        column_option(), encoding_option(), realistic_option(), s2d_option(),
        option(
            "--profile", "RELEASE",
            "Use this profile instead of the cluster's. A file that names none has the newest: " +
                profile_names()),
        option("--witness", "KIND",
               "Assume this witness instead of the cluster's: none, share, disk or cloud"),
        flag("--rolling",
             "Play a patch night, which drains, reboots and resumes one node after the other. Exit "
             "with 1 if it fails. `--only` and `--require` then choose the further failures that "
             "are tried during the night"),
        option("--reboot-time", "DURATION",
               "How long `--rolling` takes to update and reboot a node (default: the cluster's "
               "`RebootTime`, or 3min)"),
        repeated_option("--lose", "NAME",
                        "Analyze only the loss of this node, site, network, volume or switch, of "
                        "NODE/NETWORK or NODE/SWITCH, or of the `witness`, and list every VM. "
                        "Repeat the option to lose several at once"),
        option("--drain", "NODE",
               "Analyze only the drain of this node, and list every VM. With `--lose`, the loss "
               "happens during the drain"),
        repeated_option(
            "--only", "KIND",
            "Analyze only this kind of case: node, pair, site, network, drain, witness, "
            "volume, interface, switch or drain-loss. `single` stands for node, site, network and "
            "witness"),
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
        option("--bandwidth", "RATE",
               "The migration bandwidth used to estimate drain times. It overrides "
               "`MigrationLinkSpeed`",
               exact_rate(whatif::kUsualLinkBytesPerSecond)),
        option("--page", "FILE", "Also write the results to this HTML file")},
       "  failsim whatif\n"
       "  failsim whatif cluster.yaml --page whatif.html\n"
       "  failsim whatif vms.csv nodes.csv --node-memory 512GiB\n"
       "  failsim whatif vms.csv --node-memory 512GiB --witness share --rolling --reboot-time "
       "15min\n"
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
