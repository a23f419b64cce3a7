// What the integration services of a running guest report. These classes exist only in WMI.
#include <algorithm>
#include <map>

#include "cluster/base/unicode.h"
#include "cluster/state/unclustered.h"
#include "cluster/state/vm_row.h"
#include "node/base/markup.h"
#include "node/model/hyperv/hardware.h"
#include "node/model/method.h"

namespace failsim::model {
namespace {

template <const Class& kType>
Objects list_running(const Snapshot& snapshot) {
  Objects all = list_per_vm<kType>(snapshot);
  std::erase_if(all, [](const Object& one) {
    return shown_state(one.state(), *one.group) != VmState::kRunning;
  });
  return all;
}

// Each item is an instance of Msvm_KvpExchangeDataItem in CIM-XML.
Value intrinsic_items(const Object& exchange) {
  const std::map<std::string, std::string> items = guest_items_of(exchange);
  const auto property = [](const std::string& name, const std::string& value) {
    return "<PROPERTY NAME=\"" + name + R"(" TYPE="string"><VALUE>)" + as_markup(value) +
           "</VALUE></PROPERTY>";
  };
  std::vector<std::string> instances;
  instances.reserve(items.size());
  for (const auto& [key, value] : items) {
    instances.push_back(R"(<INSTANCE CLASSNAME="Msvm_KvpExchangeDataItem">)" +
                        property("Data", value) + property("Name", key) + "</INSTANCE>");
  }
  return instances;
}

constexpr Property kExchangeProperties[] = {
    {{.wmi = "SystemName"}, kText, "The GUID of the VM.", guid_of_vm},
    {{.wmi = "GuestIntrinsicExchangeItems"},
     many(kText),
     "The name and the system of the guest, and the items of `failsim guest set-data`, in CIM-XML.",
     intrinsic_items},
    constant({.wmi = "GuestExchangeItems"}, many(kText), ""),
    constant({.wmi = "ElementName"}, kText, "Key-Value Pair Exchange"),
};

Result<pb::Request> shut_guest_down(const Call& call) {
  const std::string force = folded(call.input.text("Force"));
  const bool is_forced = force == "true" || force == "1";
  pb::Request request;
  request.mutable_vm_method()->set_vm(call.object.group->name());
  request.mutable_vm_method()->set_method(
      static_cast<std::uint32_t>(is_forced ? VmMethod::kForceShutdown : VmMethod::kShutdown));
  return request;
}

constexpr Parameter kShutdownParameters[] = {{"Force", kFlag}};
constexpr Method kShutdownMethods[] = {{"InitiateShutdown", kShutdownParameters, "vmMethod",
                                        shut_guest_down, completed_when_accepted}};
constexpr Property kShutdownProperties[] = {
    {{.wmi = "SystemName"}, kText, "The GUID of the VM.", guid_of_vm},
    constant({.wmi = "ElementName"}, kText, "Shutdown"),
};

constexpr Property kGuestHeartbeatProperties[] = {
    {{.wmi = "SystemName"}, kText, "The GUID of the VM.", guid_of_vm},
    {{.wmi = "OperationalStatus"},
     many(kUint16),
     "The `heartbeat` of the VM.",
     [](const Object& vm) -> Value { return std::vector{read(kVm, "heartbeat", vm)}; }},
    constant({.wmi = "ElementName"}, kText, "Heartbeat"),
};

constexpr Property kGuestAdapterProperties[] = {
    {{.wmi = "InstanceID"},
     kText,
     "Identifies the configuration.",
     [](const Object& adapter) -> Value {
       return "Microsoft:GuestNetwork\\" + adapter.group->vm_id() + "\\" + adapter_guid(adapter);
     }},
    {{.wmi = "IPAddresses"},
     many(kText),
     "The addresses that the guest reports.",
     [](const Object& adapter) -> Value { return addresses_of(adapter); }},
    {{.wmi = "Subnets"},
     many(kText),
     "For each address, 255.255.255.0 or /64.",
     [](const Object& adapter) -> Value {
       std::vector<std::string> masks = addresses_of(adapter);
       for (std::string& one : masks)
         one = one.find(':') == std::string::npos ? "255.255.255.0" : "/64";
       return masks;
     }},
    {{.wmi = "DHCPEnabled"},
     kFlag,
     "True unless the addresses were set.",
     [](const Object& adapter) -> Value {
       return adapter.hardware->settings().adapters(adapter.part).options().addresses().empty();
     }},
    constant({.wmi = "DefaultGateways"}, many(kText), ""),
    constant({.wmi = "DNSServers"}, many(kText), ""),
};
constexpr Association kConfigurationOfAdapter[] = {
    {"Msvm_SettingDataComponent", kPart, kWhole, &kAdapter, key_of}};

Objects list_guest_adapters(const Snapshot& snapshot) {
  Objects all;
  for (const Object& hardware : list_running<kHardware>(snapshot)) {
    for (Object& adapter : adapters_of(hardware))
      all.emplace_back(std::move(adapter)).type = &kGuestAdapter;
  }
  return all;
}

}  // namespace

std::map<std::string, std::string> guest_items_of(const Object& hardware) {
  std::map<std::string, std::string> items = {
      {"FullyQualifiedDomainName", hardware.key + "." + std::string(kDomain)},
      {"IntegrationServicesVersion", "10.0.0"},
      {"OSMajorVersion", "10"},
      {"OSName", "failsim guest"},
      {"OSVersion", "10.0.0"}};
  for (const pb::Hardware::Item& item : hardware.hardware->data()) items[item.key()] = item.value();
  return items;
}

const Class kGuestHeartbeat = {
    .help = "The heartbeat service of a running VM.",
    .list = list_running<kGuestHeartbeat>,
    .properties = kGuestHeartbeatProperties,
    .wmi = {kVirtualization, "Msvm_HeartbeatComponent", kSystemNameKey, {}, kDeviceOfVm},
};

const Class kGuestExchange = {
    .help = "The key-value pair exchange of a running VM.",
    .list = list_running<kGuestExchange>,
    .properties = kExchangeProperties,
    .wmi = {kVirtualization, "Msvm_KvpExchangeComponent", kSystemNameKey, {}, kDeviceOfVm},
};

const Class kGuestShutdown = {
    .help = "The shutdown service of a VM.",
    .list = list_per_vm<kGuestShutdown>,
    .properties = kShutdownProperties,
    .wmi = {kVirtualization, "Msvm_ShutdownComponent", kSystemNameKey, kShutdownMethods,
            kDeviceOfVm},
};

const Class kGuestAdapter = {
    .help = "The IP settings of a network adapter in a running VM.",
    .list = list_guest_adapters,
    .properties = kGuestAdapterProperties,
    .wmi = {kVirtualization,
            "Msvm_GuestNetworkAdapterConfiguration",
            kInstanceIdKey,
            {},
            kConfigurationOfAdapter},
};

}  // namespace failsim::model
