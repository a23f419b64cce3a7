#include "cluster/state/resource_defaults.h"

#include <optional>

#include "cluster/base/random.h"
#include "cluster/base/subnet.h"
#include "cluster/base/unicode.h"
#include "cluster/property/release_defaults.h"
#include "cluster/state/field_hash.h"
#include "cluster/state/links.h"
#include "cluster/state/networks.h"
#include "cluster/state/resource_view.h"

namespace failsim {
namespace {

// The private properties that a core resource is created with. Nothing listens at the address.
std::optional<Value> core_default(const ClusterState& state, const std::string& object,
                                  const PropertySpec& spec) {
  const pb::Resource* resource = state.resource(object);
  if (resource == nullptr || !resource->is_core()) return std::nullopt;
  if (spec.name == "DnsName" || spec.name == "NetBiosName")
    return Value::sz(state.cluster().name());
  if (spec.name == "Network") return Value::sz(state.names().network(client_network(state)));
  if (spec.name == "SubnetMask") return Value::sz("255.255.255.0");
  if (spec.name != "Address") return std::nullopt;
  const std::string& first = state.node(1)->address();
  const std::size_t dot = first.rfind('.');
  // Simulated nodes have no addresses, so a simulation uses a subnet for documentation (RFC 5737).
  return Value::sz((dot == std::string::npos ? "192.0.2" : first.substr(0, dot)) + ".250");
}

Value latest_dns_update(const ClusterState& state, const std::string& resource) {
  constexpr std::int64_t kSecondsPerDay = 86'400;
  if (resource_state(state, resource) != pb::RESOURCE_ONLINE) return Value::dword(0);
  const std::int64_t now = state.cluster().wall_ns() / kSecond;
  return Value::dword(static_cast<std::uint32_t>(now - now % kSecondsPerDay));
}

// Windows shows this GUID as 32 digits without dashes.
Value account_guid(const ClusterState& state, const std::string& resource) {
  const std::string name = state.property(ObjectKind::kResource, resource, "DnsName").text();
  Random random(hash_bytes(folded(name), kHashSeed));
  std::string digits(32, '0');
  for (char& digit : digits) digit = "0123456789abcdef"[random.below(16)];
  return Value::sz(digits);
}

std::optional<Value> private_default(const ClusterState& state, const std::string& resource,
                                     const PropertySpec& spec) {
  if (!spec.is_private()) return std::nullopt;
  if (spec.name == "SharePath") return Value::sz(R"(\\share-witness\)" + state.cluster().name());
  if (spec.name == "DnsSuffix") return Value::sz(std::string(kDomain));
  if (spec.name == "CreatingDC") return Value::sz(R"(\\dc.)" + std::string(kDomain));
  if (spec.name == "LastDNSUpdateTime") return latest_dns_update(state, resource);
  if (spec.name == "ObjectGUID") return account_guid(state, resource);
  if (spec.name == "DhcpAddress") return Value::sz("0.0.0.0");
  if (spec.name == "DhcpServer") return Value::sz("255.255.255.255");
  if (spec.name == "DhcpSubnetMask") return Value::sz("255.0.0.0");
  return core_default(state, resource, spec);
}

}  // namespace

Value resource_default(const ClusterState& state, const std::string& resource,
                       const PropertySpec& spec) {
  if (auto value = private_default(state, resource, spec)) return *value;
  if (spec.name == "RetryPeriodOnFailure" && !state.profile().is_windows() &&
      state.resource(resource) == nullptr) {
    return Value::dword(0);
  }
  return default_in_release(state, spec, resource_named(state, resource).type);
}

Value default_in_release(const ClusterState& state, const PropertySpec& spec,
                         std::string_view resource_type) {
  const ReleaseDefault* row = find_release_default(spec.name, state.profile().year, resource_type);
  return row == nullptr ? default_value(spec) : Value::dword(row->value);
}

std::span<const ServiceResource> service_resources(const ClusterState& state) {
  if (state.profile().year < 2016) return {};
  return kServiceResources;
}

}  // namespace failsim
