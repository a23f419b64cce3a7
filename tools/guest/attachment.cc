#include "tools/guest/attachment.h"

#include "node/base/boottime.h"

namespace failsim::cli::guest {
namespace {

constexpr std::chrono::milliseconds kDrainStep{2};
// A peer that takes nothing for so long is stopped or cut off.
constexpr Duration kDrainPatience = kSecond;

std::string text_of(Address address) {
  return boost::asio::ip::address_v4(address).to_string();
}

}  // namespace

Attachment::Attachment(boost::asio::io_context& io, std::unique_ptr<Router> router,
                       const VmFeed& feed, ProgramRecord& record,
                       std::function<void(const std::string&)> say)
    : feed_(feed), record_(record), drain_timer_(io) {
  if (router)
    network_.emplace(io, std::move(router), std::bind_front(&VmFeed::faults_of, &feed),
                     std::move(say));
}

// While no node runs, the adapter stays as it was.
void Attachment::follow(Flow flow) {
  state_.flow = flow;
  state_.place.host = feed_.host();
  if (const pb::VmStanding* const vm = feed_.sight().vm) {
    state_.place.networks = vm->networks();
    state_.is_connected = !vm->is_disconnected();
  }
  if (network_)
    network_->follow({state_.place, is_draining_ ? Flow::kOpen : flow, state_.is_connected});
  if (!feed_.has_faults()) return recorded_.clear();
  if (record_.status().state != ProgramStatus::State::kRunning) return;
  network_ ? record_cuts() : doubt_partition(state_.place);
}

void Attachment::drain() {
  if (network_) check_drain(0, 0);
}

void Attachment::check_drain(std::uint64_t unsent_before, Time changed_at) {
  const std::uint64_t unsent = network_->unsent();
  const Time now = node::true_boottime_now();
  if (unsent != unsent_before) changed_at = now;
  is_draining_ = unsent != 0 && now < changed_at + kDrainPatience;
  if (!is_draining_) return follow(state_.flow);
  drain_timer_.expires_after(kDrainStep);
  drain_timer_.async_wait([=, this](const boost::system::error_code& canceled) {
    if (!canceled) check_drain(unsent, changed_at);
  });
}

void Attachment::record_cuts() {
  std::vector<CutOff> added;
  for (const auto& [fault, from, to] : network_->cuts()) {
    if (recorded_.emplace(fault, from, to).second)
      added.push_back({unix_now(), fault, text_of(from), text_of(to)});
  }
  if (added.empty()) return;
  record_.change([&added](ProgramStatus& status) {
    std::vector<CutOff>& all = status.cut_offs;
    all.insert(all.end(), added.begin(), added.end());
    all.erase(all.begin(),
              all.end() - std::min<std::ptrdiff_t>(std::ssize(all), ProgramStatus::kCutOffsKept));
  });
}

void Attachment::doubt_partition(Place place) {
  const PacketSwitch rules(std::bind_front(&VmFeed::faults_of, &feed_));
  for (NodeId node = 1; node <= kLastNode && record_.status().doubt.empty(); ++node) {
    const Place other = {node, place.networks};
    if (rules.blocking_fault(place, other) == 0 && rules.blocking_fault(other, place) == 0)
      continue;
    record_.change([](ProgramStatus& status) {
      status.doubt = "A partition did not reach its traffic, because it runs with --signals-only.";
    });
  }
}

}  // namespace failsim::cli::guest
