#include "tools/benchmark/pacemaker_peer.h"

#include <filesystem>
#include <fstream>
#include <sstream>
#include <string>
#include <vector>

#include <unistd.h>

#include "cluster/ids.h"
#include "tools/benchmark/command.h"

namespace failsim::bench {
namespace {

// A cluster in Pacemaker's words: every VM has to be started, and takes memory.
std::string pacemaker_cluster(std::uint32_t nodes, std::uint32_t vms) {
  std::ostringstream text;
  text << R"(<cib validate-with="pacemaker-3.0" epoch="1" num_updates="0" admin_epoch="0">)"
       << R"(<configuration><crm_config><cluster_property_set id="options">)"
       << R"(<nvpair id="o1" name="stonith-enabled" value="false"/>)"
       << R"(<nvpair id="o2" name="no-quorum-policy" value="ignore"/>)"
       << R"(<nvpair id="o3" name="placement-strategy" value="balanced"/>)"
       << "</cluster_property_set></crm_config><nodes>";
  const auto memory = [&text](const std::string& of, std::uint32_t mebibytes) {
    text << "<utilization id=\"" << of << "-u\"><nvpair id=\"" << of
         << "-m\" name=\"memory\" value=\"" << mebibytes << "\"/></utilization>";
  };
  for (std::uint32_t id = 1; id <= nodes; ++id) {
    text << "<node id=\"" << id << "\" uname=\"" << node_name(id) << "\">";
    memory(node_name(id), vms * 64);
    text << "</node>";
  }
  text << "</nodes><resources>";
  for (std::uint32_t number = 0; number < vms; ++number) {
    text << "<primitive id=\""
         << "vm-" << number << R"(" class="ocf" provider="pacemaker" type="Dummy">)";
    memory("vm-" + std::to_string(number), 64);
    text << "</primitive>";
  }
  text << "</resources><constraints/></configuration><status>";
  for (std::uint32_t id = 1; id <= nodes; ++id) {
    text << "<node_state id=\"" << id << "\" uname=\"" << node_name(id)
         << R"(" in_ccm="true" crmd="online" join="member" expected="member"><lrm id=")" << id
         << R"("><lrm_resources/></lrm></node_state>)";
  }
  text << "</status></cib>";
  return text.str();
}

std::optional<double> plan_ms(std::uint32_t nodes, std::uint32_t vms, bool loses_node,
                              const Report& report) {
  const std::string file = std::filesystem::temp_directory_path() /
                           ("failsim-placement-" + std::to_string(::getpid()) + ".xml");
  std::ofstream(file) << pacemaker_cluster(nodes, vms);
  std::vector<std::string> words = {"crm_simulate", "--save-graph", "/dev/null",
                                    "--quiet",      "--xml-file",   file};
  CommandResult planned;
  if (loses_node) {
    planned =
        run_command({"crm_simulate", "--quiet", "--simulate", "--in-place", "--xml-file", file});
    words.insert(words.end(), {"--node-down", node_name(1)});
  }
  if (planned.exit == 0) planned = run_command(words);
  std::filesystem::remove(file);
  if (planned.exit == 0) return planned.cpu_seconds * 1000;
  report.say("crm_simulate says nothing (exit " + std::to_string(planned.exit) +
             "): install pacemaker-cli-utils to compare with it. " + planned.errors);
  return std::nullopt;
}

}  // namespace

std::optional<double> pacemaker_start_ms(std::uint32_t nodes, std::uint32_t vms,
                                         const Report& report) {
  return plan_ms(nodes, vms, false, report);
}

std::optional<double> pacemaker_loss_ms(std::uint32_t nodes, std::uint32_t vms,
                                        const Report& report) {
  return plan_ms(nodes, vms, true, report);
}

}  // namespace failsim::bench
