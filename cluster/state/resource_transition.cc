#include "cluster/state/resource_transition.h"

#include <algorithm>

#include "cluster/event/reasons.h"
#include "cluster/property/resource_types.h"
#include "cluster/state/dependencies.h"
#include "cluster/state/links.h"
#include "cluster/state/resource_view.h"

namespace failsim {
namespace {

constexpr std::uint64_t kNone = 0xFFFFFFFF;  // of a period

// What a resource says of itself: OnlineAnswer, LooksAliveAnswer, IsAliveAnswer.
enum class Answer : std::uint64_t { kYes, kNo, kSilence };

enum class RestartAction : std::uint64_t { kNever, kHereOnly, kThenElsewhere };

class Settings {
 public:
  Settings(const ClusterState& state, const std::string& resource)
      : state_(state), resource_(resource) {}

  Value value(std::string_view name) const {
    return state_.property(ObjectKind::kResource, resource_, name);
  }
  std::uint64_t number(std::string_view name) const { return value(name).number(); }
  Duration milliseconds(std::string_view name) const {
    return static_cast<Duration>(number(name)) * kMillisecond;
  }
  Answer answer(std::string_view name) const { return static_cast<Answer>(number(name)); }

 private:
  const ClusterState& state_;
  const std::string& resource_;
};

bool contains(const std::vector<std::string>& names, const std::string& name) {
  return std::find(names.begin(), names.end(), name) != names.end();
}

bool is_to_be_online(const ClusterState& state, const pb::Resource& resource);

// Returns true if one of the providers, apart from `without`, is online and is going to stay so.
bool is_satisfied(const ClusterState& state, const Clause& clause,
                  const std::string& without = "") {
  return std::ranges::any_of(clause, [&](const std::string& name) {
    const pb::Resource* other = state.resource(name);
    return name != without && resource_state(state, name) == pb::RESOURCE_ONLINE &&
           (other == nullptr || is_to_be_online(state, *other));
  });
}

bool is_to_be_online(const ClusterState& state, const pb::Resource& resource) {
  const pb::Vm& group = *state.group(resource.group());
  const bool is_held = group.left_failed() || group.stopped_for_drain() ||
                       (group.only_group() && group.moves_to() != kNoNode);
  return resource.wanted() && !is_held &&
         std::ranges::all_of(dependencies_of(resource), [&state](const Clause& clause) {
           return is_satisfied(state, clause);
         });
}

bool is_needed(const ClusterState& state, const pb::Resource& resource) {
  const auto needs_it = [&](const Clause& clause) {
    return contains(clause, resource.name()) && !is_satisfied(state, clause, resource.name());
  };
  return std::ranges::any_of(state.resources_of(resource.group()), [&](const pb::Resource* other) {
    const bool is_off =
        other->state() == pb::RESOURCE_OFFLINE || other->state() == pb::RESOURCE_FAILED;
    return !is_off && depends(*other, resource.name()) &&
           std::ranges::any_of(dependencies_of(*other), needs_it);
  });
}

// An IP address notices the loss of its interface at once, without a health check.
std::optional<ResourceTransition> fail_with_interface(const ClusterState& state,
                                                      const pb::Resource& resource) {
  const pb::Node& node = *state.node(state.group(resource.group())->owner());
  const std::string problem = address_problem(state, resource, node);
  if (problem.empty()) return std::nullopt;
  return ResourceTransition{pb::RESOURCE_FAILED, resource.since_ns(),
                            why(Why::NO_NETWORK, problem)};
}

ResourceTransition come_online(const ClusterState& state, const pb::Resource& resource) {
  if (auto failure = fail_with_interface(state, resource)) return *failure;
  const Settings settings(state, resource.name());
  const pb::Node& node = *state.node(state.group(resource.group())->owner());
  const Duration since = resource.since_ns();
  if (settings.answer("OnlineAnswer") == Answer::kSilence) {
    return {pb::RESOURCE_FAILED, since + settings.milliseconds("DeadlockTimeout"),
            why(Why::ONLINE_DEADLOCK)};
  }
  const Duration takes = settings.milliseconds("OnlineTime");
  const Duration most = settings.milliseconds("PendingTimeout");
  if (takes > most) {
    return {pb::RESOURCE_FAILED, since + most,
            in_words("It took too long to come online (PendingTimeout).")};
  }
  if (settings.answer("OnlineAnswer") == Answer::kNo ||
      contains(settings.value("FailingNodes").texts(), node.name())) {
    return {pb::RESOURCE_FAILED, since + takes,
            in_words("It would not come online on " + node.name() + ".")};
  }
  return {pb::RESOURCE_ONLINE, since + takes};
}

// The first check after this time: they come at whole intervals since it is online.
Duration next_check(Duration online_since, Duration after, Duration interval) {
  return online_since + ((after - online_since) / interval + 1) * interval;
}

Duration is_alive_interval(const Settings& settings) {
  constexpr Duration kOfResourceType = 60 * kSecond;
  const bool is_inherited = settings.number("IsAlivePollInterval") == kNone;
  return is_inherited ? kOfResourceType : settings.milliseconds("IsAlivePollInterval");
}

// LooksAlive is asked often; if it does not say yes, IsAlive is asked at once.
std::optional<ResourceTransition> fail_a_check(const ClusterState& state,
                                               const pb::Resource& resource) {
  if (auto failure = fail_with_interface(state, resource)) return failure;
  constexpr Duration kUsualInterval = 5 * kSecond;
  const Settings settings(state, resource.name());
  if (resource.type() == kPhysicalDisk && settings.number("MaintenanceMode") != 0)
    return std::nullopt;
  const Duration since = resource.since_ns();
  const Duration told = std::max<Duration>(since, resource.told_ns());
  const Answer looks = settings.answer("LooksAliveAnswer");
  const Answer is = settings.answer("IsAliveAnswer");
  const bool is_usual = settings.number("LooksAlivePollInterval") == kNone;
  const Duration first_look = next_check(
      since, told, is_usual ? kUsualInterval : settings.milliseconds("LooksAlivePollInterval"));
  const Duration deadlock = settings.milliseconds("DeadlockTimeout");
  ResourceTransition silent = {pb::RESOURCE_FAILED, first_look + deadlock,
                               in_words("It did not answer a check (DeadlockTimeout).")};
  if (looks == Answer::kSilence) return silent;
  if (is == Answer::kYes) return std::nullopt;
  const Duration asked = std::min(next_check(since, told, is_alive_interval(settings)),
                                  looks == Answer::kNo ? first_look : kNever);
  if (is == Answer::kNo)
    return ResourceTransition{pb::RESOURCE_FAILED, asked, why(Why::IS_ALIVE_FAILED)};
  return ResourceTransition{silent.to, asked + deadlock, silent.reason};
}

}  // namespace

std::optional<ResourceTransition> next_transition(const ClusterState& state,
                                                  const pb::Resource& resource) {
  const Duration since = resource.since_ns();
  const bool begins = is_to_be_online(state, resource);
  switch (resource.state()) {
    case pb::RESOURCE_OFFLINE:
      if (!begins) return std::nullopt;
      return ResourceTransition{pb::RESOURCE_ONLINE_PENDING, since};
    case pb::RESOURCE_FAILED:
      if (!begins || resource.again_at_ns() == 0) return std::nullopt;
      return ResourceTransition{pb::RESOURCE_ONLINE_PENDING, resource.again_at_ns()};
    case pb::RESOURCE_ONLINE_PENDING:
      if (!begins) return ResourceTransition{pb::RESOURCE_OFFLINE, since};  // given up half way
      return come_online(state, resource);
    case pb::RESOURCE_ONLINE:
      if (begins) return fail_a_check(state, resource);
      if (is_needed(state, resource)) return std::nullopt;
      return ResourceTransition{pb::RESOURCE_OFFLINE_PENDING, since};
    case pb::RESOURCE_OFFLINE_PENDING: {
      // One that takes longer is terminated.
      const Settings settings(state, resource.name());
      return ResourceTransition{pb::RESOURCE_OFFLINE,
                                since + std::min(settings.milliseconds("OfflineTime"),
                                                 settings.milliseconds("PendingTimeout"))};
    }
    default:
      return std::nullopt;
  }
}

bool may_become(const ClusterState& state, const pb::Resource& resource, pb::ResourceState to) {
  if (to == pb::RESOURCE_OFFLINE_PENDING) return !is_needed(state, resource);
  const bool is_way_up = to == pb::RESOURCE_ONLINE_PENDING || to == pb::RESOURCE_ONLINE;
  return !is_way_up || is_to_be_online(state, resource);
}

Recovery recovery_of(const ClusterState& state, const std::string& resource,
                     const google::protobuf::RepeatedField<std::int64_t>& restarts, Duration now) {
  const Settings settings(state, resource);
  const auto action = static_cast<RestartAction>(settings.number("RestartAction"));
  if (action == RestartAction::kNever) return {};
  const Duration period = settings.milliseconds("RestartPeriod");
  const auto recent = std::count_if(restarts.begin(), restarts.end(),
                                    [&](Duration at) { return at > now - period; });
  if (static_cast<std::uint64_t>(recent) < settings.number("RestartThreshold")) {
    return {.restarts = true, .again_at = now + settings.milliseconds("RestartDelay")};
  }
  // No sooner than a restart would be allowed again, as the documents have it.
  constexpr std::string_view kRetry = "RetryPeriodOnFailure";
  const std::uint64_t setting = settings.number(kRetry);
  // For a VM, the value 0 has a meaning of its own.
  const bool is_vm_default = setting == 0 && state.resource(resource) == nullptr;
  const Duration retry = std::max(is_vm_default ? kHour : settings.milliseconds(kRetry), period);
  const bool leaves = action == RestartAction::kThenElsewhere;
  return {.leaves = leaves,
          .keeps_trying = leaves && is_vm_default,
          .again_at = setting == kNone ? 0 : now + retry};
}

void note_restart(google::protobuf::RepeatedField<std::int64_t>& restarts, Duration now) {
  constexpr int kKept = 64;
  restarts.Add(now);
  if (restarts.size() > kKept) restarts.erase(restarts.begin());
}

bool is_at_rest(const ClusterState& state, const pb::Resource& resource) {
  const std::optional<ResourceTransition> turn = next_transition(state, resource);
  if (!turn || resource.state() == pb::RESOURCE_ONLINE) {
    return !turn || turn->to == pb::RESOURCE_FAILED;
  }
  const bool is_to_wait =
      resource.state() == pb::RESOURCE_FAILED &&
      turn->at >
          resource.since_ns() + Settings(state, resource.name()).milliseconds("RestartDelay");
  return is_to_wait;
}

}  // namespace failsim
