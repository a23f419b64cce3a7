#include "node/api/vm_list.h"

#include <cassert>
#include <string_view>
#include <utility>

#include <boost/json/serialize.hpp>

#include "cluster/state/unclustered.h"
#include "node/api/model_json.h"
#include "node/model/classes.h"
#include "node/model/hyperv/program.h"

namespace failsim::node {
namespace {

constexpr std::string_view kGuestKey = "\"guest\":";
constexpr std::string_view kNoGuest = "null";
constexpr std::size_t kRoomOfGuest = 96;

// Writes the guest as the object model does, which a test compares; an object of JSON would cost
// ten times as much.
void append_guest(std::string& text, const pb::PeerMessage::LiveReply& live) {
  text += "{\"counter\":";
  text += std::to_string(live.counter());
  text += ",\"boot_id\":";
  text += std::to_string(live.boot_id());
  text += live.executing() ? ",\"executing\":true}" : ",\"executing\":false}";
}

}  // namespace

VmList::VmList(std::shared_ptr<const ClusterState> state) : state_(std::move(state)) {
  const model::Snapshot snapshot{*state_};
  for (const auto& [name, row] : state_->vms()) {
    const pb::Vm& vm = *row;
    std::string text = boost::json::serialize(json_of(model::vm_object(snapshot, vm)));
    const std::size_t key = text.rfind(kGuestKey);
    assert(key != std::string::npos);
    bytes_ += text.size() + kRoomOfGuest;
    vms_.push_back({&vm, std::move(text), key + kGuestKey.size()});
  }
}

std::string VmList::text(const LiveByVm& live,
                         std::shared_ptr<model::ComputerView> computers) const {
  const model::Snapshot snapshot{
      .state = *state_, .live = &live, .computers = std::move(computers)};
  std::string text = "[";
  text.reserve(bytes_);
  for (const Written& written : vms_) {
    if (text.size() > 1) text += ',';
    const auto found = live.find(written.vm->name());
    const auto* const said = found != live.end() && found->second ? &*found->second : nullptr;
    const bool has_news =
        said != nullptr && (said->has_transfer() || is_out_of_reach(*state_, *written.vm));
    if (has_news || model::has_program(snapshot, *written.vm)) {
      text += boost::json::serialize(json_of(model::vm_object(snapshot, *written.vm)));
    } else if (said != nullptr && said->has_guest()) {
      text.append(written.text, 0, written.guest);
      append_guest(text, *said);
      text.append(written.text, written.guest + kNoGuest.size());
    } else {
      text += written.text;
    }
  }
  text += ']';
  return text;
}

}  // namespace failsim::node
