#include "node/runtime/live_queries.h"

#include <memory>

#include "cluster/wire/frame.h"

namespace failsim::node {

void LiveQueries::ask(const std::string& vm, NodeId target, Time now,
                      std::function<void(Answer)> answer) {
  const pb::Vm* const found = member_.state().vm(vm);
  const NodeId owner = found != nullptr ? found->owner() : kNoNode;
  if (owner == member_.self()) return answer(config_.own_guest(vm, target));
  if (owner == kNoNode || !member_.hears(owner, now)) return answer(std::nullopt);
  pb::PeerMessage::LiveQuery query;
  query.set_vm(vm);
  query.set_target(target);
  question(owner, std::move(query), std::move(answer));
}

void LiveQueries::ask_all(const std::vector<std::string>& vms, Time now,
                          std::function<void(LiveByVm)> answer) {
  struct Gathering {
    LiveByVm live;
    std::size_t missing = 0;  // nodes that have not answered yet
  };
  const auto gathering = std::make_shared<Gathering>();
  std::map<NodeId, pb::PeerMessage::LiveQuery> queries;
  for (const std::string& vm : vms) {
    const pb::Vm* const found = member_.state().vm(vm);
    const NodeId owner = found != nullptr ? found->owner() : kNoNode;
    if (owner == member_.self()) {
      gathering->live[vm] = config_.own_guest(vm, kNoNode);
    } else if (owner != kNoNode && member_.hears(owner, now)) {
      queries[owner].add_vms(vm);
    }
  }
  if (queries.empty()) return answer(std::move(gathering->live));
  gathering->missing = queries.size();
  for (auto& [owner, query] : queries) {
    const std::vector<std::string> asked(query.vms().begin(), query.vms().end());
    question(owner, std::move(query), [gathering, asked, answer](const Answer& reply) {
      const int known = reply ? reply->of_vms_size() : 0;
      for (int i = 0; i < known && i < static_cast<int>(asked.size()); ++i) {
        gathering->live[asked[static_cast<std::size_t>(i)]] = reply->of_vms(i);
      }
      if (--gathering->missing == 0) answer(std::move(gathering->live));
    });
  }
}

void LiveQueries::question(NodeId owner, pb::PeerMessage::LiveQuery query,
                           std::function<void(Answer)> answer) {
  const std::uint64_t token = (member_.incarnation() << 32) | ++last_query_;
  answers_.await(token, std::move(answer));
  pb::PeerMessage message = envelope(owner);
  *message.mutable_live_query() = std::move(query);
  message.mutable_live_query()->set_token(token);
  config_.send(message);
  config_.call_after(kAnswerLimit, [this, token] { answers_.give(token, std::nullopt); });
}

bool LiveQueries::handle(const pb::PeerMessage& message) {
  if (message.version() != kWireVersion) return false;
  if (message.has_live_query()) {
    pb::PeerMessage reply = envelope(message.from());
    if (message.live_query().vms().empty()) {
      *reply.mutable_live_reply() =
          config_.own_guest(message.live_query().vm(), message.live_query().target());
    }
    for (const std::string& vm : message.live_query().vms()) {
      *reply.mutable_live_reply()->add_of_vms() = config_.own_guest(vm, kNoNode);
    }
    reply.mutable_live_reply()->set_token(message.live_query().token());
    config_.send(reply);
    return true;
  }
  if (message.has_live_reply()) {
    answers_.give(message.live_reply().token(), message.live_reply());
    return true;
  }
  return false;
}

pb::PeerMessage LiveQueries::envelope(NodeId to) const {
  pb::PeerMessage message;
  message.set_version(kWireVersion);
  message.set_cluster_id(config_.cluster_id);
  message.set_recovery_epoch(member_.recovery_epoch());
  message.set_from(member_.self());
  message.set_to(to);
  message.set_incarnation(member_.incarnation());
  return message;
}

}  // namespace failsim::node
