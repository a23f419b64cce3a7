// The settings of a node's physical adapters and NIC teams. node/model/computer/host_network.cc
// reads them. The adapters of a virtual switch keep their settings with the switch.
#pragma once

#include "cluster/base/unicode.h"
#include "node/model/records/record_set.h"

namespace failsim::records::net_adapter_setting {

constexpr Field setting(std::string_view name, model::Type type, std::string_view help,
                        std::string_view choices = {}) {
  return {.name = name, .type = or_null(type), .help = help, .choices = choices};
}

inline constexpr Field kFields[] = {
    setting("Alias", kText, "The name of the adapter."),
    setting("Addresses", many(kText), "The added addresses, each as ADDRESS/PREFIX."),
    setting("Gateway", kText, "The default gateway."),
    setting("DnsServers", many(kText), "The DNS servers."),
    setting("RegistersAddress", kFlag, "True if the address is registered in DNS."),
    setting("DisabledBindings", many(kText), "The IDs of the disabled components."),
    setting("DisabledBy", kUint64, "The ID of the fault that disables the adapter; 0 for a team."),
    setting("JumboPacket", kUint16, "The size of the largest frame."),
    setting("Category", kText, "The network category.", "Public|Private"),
    setting("Forwarding", kText, "The forwarding of packets.", "Enabled|Disabled"),
    setting("InterfaceMetric", kUint32, "The metric of the interface."),
    setting("NlMtu", kUint32, "The size of the largest IP packet."),
    setting("Team", kText, "The team that the adapter is a member of."),
    setting("Name", kText, "The name of the team, if the adapter is one."),
    setting("TeamingMode", kText, "The mode of the team.", "Static|SwitchIndependent|Lacp"),
    setting("Algorithm", kText, "The load-balancing algorithm of the team."),
    setting("LsoIPv4Enabled", kFlag, "True if LSO is enabled for IPv4."),
    setting("LsoIPv6Enabled", kFlag, "True if LSO is enabled for IPv6."),
    setting("RscIPv4Enabled", kFlag, "True if RSC is enabled for IPv4."),
    setting("RscIPv6Enabled", kFlag, "True if RSC is enabled for IPv6."),
    setting("QosEnabled", kFlag, "True if QoS is enabled."),
    setting("RdmaEnabled", kFlag, "True if RDMA is enabled."),
    setting("VmqEnabled", kFlag, "True if VMQ is enabled."),
    setting("VmqBaseProcessorGroup", kUint16, "The first processor group for VMQ."),
    setting("VmqBaseProcessorNumber", kUint16, "The first processor for VMQ."),
    setting("VmqMaxProcessorNumber", kUint16, "The last processor for VMQ."),
    setting("VmqMaxProcessors", kUint16, "The number of processors for VMQ."),
    setting("VmqNumaNode", kUint16, "The NUMA node for VMQ."),
    setting("VmqNumberOfReceiveQueues", kUint16, "The number of queues for VMQ."),
    setting("RssEnabled", kFlag, "True if RSS is enabled."),
    setting("RssBaseProcessorGroup", kUint16, "The first processor group for RSS."),
    setting("RssBaseProcessorNumber", kUint16, "The first processor for RSS."),
    setting("RssMaxProcessorNumber", kUint16, "The last processor for RSS."),
    setting("RssMaxProcessors", kUint16, "The number of processors for RSS."),
    setting("RssNumaNode", kUint16, "The NUMA node for RSS."),
    setting("RssNumberOfReceiveQueues", kUint16, "The number of queues for RSS."),
    setting("RssMaxProcessorGroup", kUint16, "The last processor group for RSS."),
    setting("RssProfile", kText, "How RSS chooses processors."),
};

inline std::optional<Error> check(const Record& adapter, const RecordSet& after) {
  if (adapter.key.find_first_not_of("0123456789") != std::string::npos || adapter.key[0] == '0')
    return Error{Code::kInvalidParameter, "The key of an adapter has to be a number above 0.", ""};
  for (const Record& other : after.list("NetAdapterSetting", "")) {
    for (const char* field : {"Alias", "Name"}) {
      if (other.key == adapter.key || other.fields.at(field).is_null() ||
          adapter.fields.at(field).is_null() ||
          folded(other.text(field)) != folded(adapter.text(field)))
        continue;
      return Error{Code::kAlreadyExists,
                   "The computer already has an adapter or a team '" + other.text(field) + "'.",
                   ""};
    }
  }
  return std::nullopt;
}

inline constexpr RecordClass kClass = {
    .name = "NetAdapterSetting",
    .help = "The changed settings of a physical adapter or a NIC team. The others are null.",
    .key = {.name = "Number", .help = "The number of the network, or from 11 for a team."},
    .fields = kFields,
    .check = check,
    .example = {"#", R"({"JumboPacket": 9014, "DnsServers": ["192.0.2.#"]})"},
    .max_records = 64,
};

}  // namespace failsim::records::net_adapter_setting
