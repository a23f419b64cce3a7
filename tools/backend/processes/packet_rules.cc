#include "tools/backend/processes/packet_rules.h"

#include <algorithm>
#include <array>
#include <sstream>
#include <utility>

#include "cluster/fault/named_hit.h"

namespace failsim::cli {
namespace {

using fault::Effect;
using fault::Link;
using fault::Order;

constexpr std::int64_t kAlways = 1'000;                     // per mille
constexpr std::uint64_t kNoLimit = std::uint64_t{1} << 33;  // bytes a second
constexpr std::uint64_t kLongestQueue = std::uint64_t{1} << 30;
constexpr std::uint64_t kShortestQueue = 64 * 1024;  // bytes
constexpr std::uint64_t kQueuesPerSecond = 10;       // a queue holds a tenth of one

Error no_classes() {
  return {Code::kInvalidParameter, "The link to the shared volume has no traffic classes.",
          "Omit the parameter class."};
}

// ---- from orders to treatments ------------------------------------------------------------------

Result<std::vector<Traffic>> classes_of(const Order& order, const Link& link) {
  const std::optional<Traffic> only = order.only_traffic();
  if (!fault::is_of_volume(link)) {
    if (only) return std::vector{*only};
    return std::vector{Traffic::kOther, Traffic::kHeartbeat, Traffic::kControl, Traffic::kData};
  }
  if (only) return no_classes();
  return std::vector{Traffic::kOther};
}

void add(PacketTreatment& treatment, const Order& order) {
  switch (order.kind->effect) {
    case Effect::kCut:
      treatment.is_cut = true;
      break;
    case Effect::kLoss:
      treatment.losses.push_back(order.value("share"));
      break;
    case Effect::kRate: {
      const auto rate = static_cast<std::uint64_t>(order.value("rate"));
      std::uint64_t& limit = treatment.rate_bytes_per_s;
      limit = limit == 0 ? rate : std::min(limit, rate);
      break;
    }
    case Effect::kDelay:
      treatment.delay_min_ns += order.value("min");
      treatment.delay_max_ns += std::max(order.value("min"), order.value("max"));
      break;
    case Effect::kCorrupt:
      treatment.corrupt = std::min(kAlways, treatment.corrupt + order.value("share"));
      break;
    case Effect::kReorder:
      treatment.overtaken.push_back(order.value("share"));
      treatment.window_ns = std::max(treatment.window_ns, order.value("window"));
      break;
    default:  // not on packets
      break;
  }
}

// ---- texts --------------------------------------------------------------------------------------

std::string_view word_of(Traffic traffic) {
  constexpr std::array<std::string_view, 4> kWords = {"other", "heartbeat", "control", "data"};
  return kWords[static_cast<std::size_t>(traffic)];
}

std::string address_of(NodeId end, const ClusterDescription& description) {
  return end == fault::kVolumeEnd ? description.volume_address() : description.node_address(end);
}

std::string chain_of(const Flow& flow) {
  std::string name = port_of(flow.from) + "_to_" + port_of(flow.to) + "_";
  name += word_of(flow.traffic);
  std::replace(name.begin(), name.end(), '-', '_');
  return name;
}

// How a packet of the class is told; what is told by either of two ports needs two rules.
std::vector<std::string> matches_of(Traffic traffic) {
  const std::string peer = std::to_string(kPeerPort);
  const std::string migration = std::to_string(kMigrationPort);
  switch (traffic) {
    case Traffic::kHeartbeat:
      return {"udp dport " + peer};
    case Traffic::kControl:
      return {"tcp dport " + peer, "tcp sport " + peer};
    case Traffic::kData:
      return {"tcp dport " + migration, "tcp sport " + migration};
    default:
      return {""};
  }
}

// A queue has a number of its own on the port of its receiver: one for each sender and class, and
// another for those that are to be overtaken.
std::string queue_of(const Flow& flow, bool is_overtaken) {
  const std::uint32_t sender = flow.from == fault::kVolumeEnd ? 0 : flow.from;
  const std::uint32_t number =
      8 * sender + 2 * static_cast<std::uint32_t>(flow.traffic) + (is_overtaken ? 1 : 0);
  std::ostringstream text;
  text << "1:" << std::hex << number + 1;
  return text.str();
}

std::string chance(std::int64_t per_mille) {
  if (per_mille >= kAlways) return "";
  return "numgen random mod 1000 < " + std::to_string(per_mille) + " ";
}

void write_chain(std::ostream& out, const Flow& flow, const PacketTreatment& treatment) {
  out << "  chain " << chain_of(flow) << " {\n";
  if (treatment.is_cut) out << "    drop\n";
  for (const std::int64_t loss : treatment.losses) out << "    " << chance(loss) << "drop\n";
  if (treatment.is_queued()) {
    out << "    meta priority set " << queue_of(flow, false) << "\n";
    for (const std::int64_t share : treatment.overtaken) {
      out << "    " << chance(share) << "meta priority set " << queue_of(flow, true) << "\n";
    }
  }
  out << "  }\n";
}

std::string percent(std::int64_t per_mille) {
  return std::to_string(per_mille / 10) + "." + std::to_string(per_mille % 10) + "%";
}

std::string microseconds(Duration duration) {
  return std::to_string(duration / kMicrosecond) + "us";
}

// What holds the packets of one queue.
std::string discipline(const PacketTreatment& treatment, bool is_overtaken) {
  const Duration latest = treatment.delay_max_ns + (is_overtaken ? treatment.window_ns : 0);
  const std::uint64_t rate =
      treatment.rate_bytes_per_s == 0 ? kNoLimit : treatment.rate_bytes_per_s;
  const std::uint64_t bytes = std::max(kShortestQueue, rate / kQueuesPerSecond);
  if (latest == 0 && treatment.corrupt == 0) {
    return "bfifo limit " + std::to_string(std::min(bytes, kLongestQueue));
  }
  std::string text = "netem limit 100000";
  if (latest > 0) {
    // Drawn uniformly from the mean and as much to either side.
    text += " delay " + microseconds((treatment.delay_min_ns + latest) / 2) + " " +
            microseconds((latest - treatment.delay_min_ns) / 2);
  }
  if (treatment.corrupt > 0) text += " corrupt " + percent(treatment.corrupt);
  return text;
}

struct Queue {
  std::uint64_t rate_bytes_per_s = 0;
  std::string discipline;
  bool operator==(const Queue&) const = default;
};
using Queues = std::map<std::pair<std::string, std::string>, Queue>;  // by port and number

Queues queues_of(const PacketTreatments& treatments) {
  Queues queues;
  for (const auto& [flow, treatment] : treatments) {
    if (!treatment.is_queued()) continue;
    const std::uint64_t rate =
        treatment.rate_bytes_per_s == 0 ? kNoLimit : treatment.rate_bytes_per_s;
    const std::string port = port_of(flow.to);
    queues[{port, queue_of(flow, false)}] = {rate, discipline(treatment, false)};
    if (treatment.overtaken.empty()) continue;
    queues[{port, queue_of(flow, true)}] = {rate, discipline(treatment, true)};
  }
  return queues;
}

}  // namespace

bool is_fault_of_packets(const fault::Kind& kind, KernelSkills skills) {
  const fault::OnPackets by = kind.in_processes.on_packets;
  return by != fault::OnPackets::kNever && (by != fault::OnPackets::kNetem || skills.netem);
}

bool PacketTreatment::is_queued() const {
  return rate_bytes_per_s > 0 || delay_max_ns > 0 || corrupt > 0 || !overtaken.empty();
}

std::optional<Error> add_order(PacketTreatments& treatments, const Order& order,
                               const std::vector<NodeId>& all) {
  const auto links = fault::named_links(order, all);
  if (!links) return links.error();
  for (const Link& link : links.value()) {
    const auto classes = classes_of(order, link);
    if (!classes) return classes.error();
    for (const Traffic traffic : classes.value()) {
      add(treatments[{link.first, link.second, traffic}], order);
    }
  }
  return std::nullopt;
}

std::string port_of(NodeId end) {
  return end == fault::kVolumeEnd ? "volume" : node_name(end);
}

std::string filter_script(const PacketTreatments& treatments,
                          const ClusterDescription& description) {
  // A table that is not there cannot be deleted; one that is there is added without effect.
  std::ostringstream out;
  out << "table bridge failsim\ndelete table bridge failsim\ntable bridge failsim {\n";
  for (const auto& [flow, treatment] : treatments) write_chain(out, flow, treatment);
  out << "  chain links {\n    type filter hook forward priority 0; policy accept;\n";
  const auto write_rules = [&](bool of_no_class) {
    for (const auto& [flow, treatment] : treatments) {
      if ((flow.traffic == Traffic::kOther) != of_no_class) continue;
      for (const std::string& match : matches_of(flow.traffic)) {
        out << "    ip saddr " << address_of(flow.from, description) << " ip daddr "
            << address_of(flow.to, description) << " " << match << (match.empty() ? "" : " ")
            << "goto " << chain_of(flow) << "\n";
      }
    }
  };
  write_rules(false);
  write_rules(true);
  out << "  }\n}\n";
  return out.str();
}

std::string queue_script(const PacketTreatments& former, const PacketTreatments& wanted) {
  const Queues there = queues_of(former);
  const Queues queues = queues_of(wanted);
  std::ostringstream out;
  for (const auto& [place, queue] : queues) {
    const auto found = there.find(place);
    if (found != there.end() && found->second == queue) continue;
    const auto& [port, number] = place;
    out << "class replace dev " << port << " parent 1: classid " << number << " htb rate "
        << queue.rate_bytes_per_s << "bps ceil " << queue.rate_bytes_per_s << "bps quantum 1514\n";
    out << "qdisc replace dev " << port << " parent " << number << " " << queue.discipline << "\n";
  }
  for (const auto& [place, queue] : there) {
    if (queues.contains(place)) continue;
    out << "class del dev " << place.first << " classid " << place.second << "\n";
  }
  return out.str();
}

}  // namespace failsim::cli
