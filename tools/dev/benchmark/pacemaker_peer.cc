#include "tools/dev/benchmark/pacemaker_peer.h"

#include <filesystem>
#include <fstream>
#include <sstream>
#include <string>

#include <unistd.h>

#include "cluster/base/ids.h"
#include "tools/dev/benchmark/command.h"

namespace failsim::bench {
namespace {

// The record of a start that has succeeded; the digest is that of no parameters.
std::string runs_already(std::uint32_t number) {
  const std::string vm = "vm-" + std::to_string(number);
  const std::string key = "1:1:0:00000000-0000-0000-0000-000000000000";
  return "<lrm_resource id=\"" + vm + R"(" class="ocf" provider="pacemaker" type="Dummy">)" +
         "<lrm_rsc_op id=\"" + vm + R"(_last_0" operation="start" transition-key=")" + key +
         R"(" transition-magic="0:0;)" + key + R"(" call-id="1" rc-code="0" op-status="0" )" +
         R"(interval="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/></lrm_resource>)";
}

// A cluster in Pacemaker's words: every VM runs and takes memory.
std::string pacemaker_cluster(std::uint32_t nodes, std::uint32_t vms) {
  std::ostringstream text;
  text << R"(<cib validate-with="pacemaker-3.0" epoch="1" num_updates="0" admin_epoch="0">)"
       << R"(<configuration><crm_config><cluster_property_set id="options">)"
       << R"(<nvpair id="o1" name="stonith-enabled" value="false"/>)"
       << R"(<nvpair id="o2" name="no-quorum-policy" value="ignore"/>)"
       << R"(<nvpair id="o3" name="placement-strategy" value="balanced"/>)"
       << R"(<nvpair id="o4" name="enable-startup-probes" value="false"/>)"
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
  text << R"(</resources><constraints/><rsc_defaults><meta_attributes id="defaults">)"
       << R"(<nvpair id="d1" name="resource-stickiness" value="100"/>)"
       << "</meta_attributes></rsc_defaults></configuration><status>";
  for (std::uint32_t id = 1; id <= nodes; ++id) {
    text << "<node_state id=\"" << id << "\" uname=\"" << node_name(id)
         << R"(" in_ccm="true" crmd="online" join="member" expected="member"><lrm id=")" << id
         << R"("><lrm_resources>)";
    for (std::uint32_t number = id - 1; number < vms; number += nodes) {
      text << runs_already(number);
    }
    text << "</lrm_resources></lrm></node_state>";
  }
  text << "</status></cib>";
  return text.str();
}

}  // namespace

std::optional<double> pacemaker_loss_ms(std::uint32_t nodes, std::uint32_t vms,
                                        const Report& report) {
  if (!is_installed("crm_simulate")) {
    report.say("crm_simulate is not installed, so the plans are not compared with Pacemaker's");
    return std::nullopt;
  }
  const std::string file = std::filesystem::temp_directory_path() /
                           ("failsim-placement-" + std::to_string(::getpid()) + ".xml");
  std::ofstream(file) << pacemaker_cluster(nodes, vms);
  const CommandResult planned = run_command({"crm_simulate", "--save-graph", "/dev/null", "--quiet",
                                             "--xml-file", file, "--node-down", node_name(1)});
  std::filesystem::remove(file);
  if (planned.exit == 0) return planned.cpu_seconds * 1000;
  report.say("crm_simulate failed with exit code " + std::to_string(planned.exit) + ". " +
             planned.errors);
  return std::nullopt;
}

}  // namespace failsim::bench
