#include "tools/backend/simulation/world.h"

#include <algorithm>
#include <bit>
#include <cassert>

#include "cluster/base/incarnation.h"
#include "cluster/event/event_record.h"
#include "cluster/event/event_table.h"
#include "cluster/multicast.h"
#include "cluster/property/clusprop.h"
#include "cluster/state/leases.h"
#include "cluster/state/node_ids.h"
#include "cluster/state/node_names.h"
#include "tools/backend/simulation/random_streams.h"
#include "tools/check/answer.h"

namespace failsim::sim {
namespace {

pb::PeerMessage& message_in(Event& letter) {
  return std::get<MessageReceived>(letter).message;
}

}  // namespace

pb::Bootstrap World::bootstrap_of(const WorldConfig& config) {
  if (config.bootstrap) return *config.bootstrap;
  Random random(stream(config.seed, Purpose::kBootstrap));
  pb::Bootstrap bootstrap;
  bootstrap.set_format(1);
  bootstrap.set_cluster_id(random.next());
  bootstrap.set_cluster_name("virtual");
  for (std::uint32_t place = 1; place <= config.nodes; ++place) {
    const NodeId id = nth_node(place);
    pb::Bootstrap::Node& node = *bootstrap.add_nodes();
    node.set_id(id);
    node.set_store_id(random.next());
    node.set_address("virtual-" + std::to_string(id));
    node.set_memory_bytes(config.node_memory_bytes);
  }
  const auto add = [&bootstrap](const std::string& name, const Value& value) {
    pb::Bootstrap::Property& property = *bootstrap.add_properties();
    property.set_name(name);
    property.set_value(encode_value(value).take());
  };
  for (const auto& [name, number] : config.properties) add(name, Value::dword(number));
  for (const auto& [name, value] : config.typed_properties) add(name, value);
  add_names(bootstrap, config.names);
  return bootstrap;
}

World::World(const WorldConfig& config)
    : config_(config),
      bootstrap_(bootstrap_of(config)),
      trace_(config.trace_lines),
      network_(queue_, stream(config.seed, Purpose::kNetwork)),
      volume_(queue_, network_, stream(config.seed, Purpose::kVolume), config.mistakes),
      checker_([this] { return queue_.now(); }, config.sink),
      failpoints_(stream(config.seed, Purpose::kFailpoints)),
      random_(stream(config.seed, Purpose::kWorld)) {
  history::ClusterFormed formed;
  for (const pb::Bootstrap::Node& node : bootstrap_.nodes()) {
    if (node.is_vacant()) continue;
    formed.nodes.push_back(node.id());
    formed.memory.push_back(node.memory_bytes());
  }
  formed.names = names_.own_nodes();
  checker_.tell(formed);
  network_.set_quality(config.link);
  network_.set_layout(layout_of(bootstrap_));
  network_.set_changed([this](NodeId from, NodeId to, bool open) {
    checker_.tell(history::LinkChanged{from, to, open});
  });
  network_.set_damaged([this](NodeId from, NodeId to, bool is_accepted) {
    checker_.tell(history::DamagedFrame{from, to, is_accepted});
  });
  volume_.set_recorded([this](const pb::VolumeRequest& request, NodeId node, Incarnation writer) {
    trace_.note(now(), node, "volume", {request.epoch().counter(), request.append().counter()},
                request.vm());
    const Epoch epoch{request.epoch().recovery(), request.epoch().counter()};
    checker_.tell(
        history::VolumeRecord{request.vm(), epoch, request.append().counter(), node, writer});
    if (request.has_append())
      progress_audit_.wrote(request.vm(), now(), request.append().progress().interval_ns());
  });
  volume_.set_disturbed([this] {
    progress_audit_.note_wait();
    for (const NodeId node : nodes_) {
      if (is_on(node)) computer(node)->host().watch_storage();
    }
  });
  volume_.set_late([this] { progress_audit_.note_wait(); });
  volume_.set_refused([this](Code code) {
    if (code == Code::kAccessDenied) checker_.coverage().happened("volume refused a stale epoch");
  });
  for (const pb::Bootstrap::Node& node : bootstrap_.nodes()) {
    add_seat(node.id(), node.store_id());
    seats_.at(node.id()).memory_bytes = node.memory_bytes();
  }
  if (config.prepare) {
    const auto instance_base = static_cast<std::uint32_t>(random_.below(cli::kLargestInstanceBase));
    install(
        cli::prepared_state(bootstrap_, instance_base, config.wall_time_origin, config.prepare));
  }
  check_periodically();
}

void World::install(const cli::InitialState& initial) {
  const ClusterState& state = initial.state;
  Recovered database = cli::as_database(initial);
  database.state = std::make_shared<ClusterState>(ClusterState::from_rows(database.rows));
  for (const NodeId node : members()) {
    const pb::Node* const row = state.node(node);
    if (row == nullptr || row->evicted()) {
      retire(node);
      continue;
    }
    disk(node).fill(database);
    seats_.at(node).reserved_instance = static_cast<std::uint32_t>(row->incarnation());
    follow_row(*row, state);
  }
  if (state.cluster().witness() != kNoNode) add_seat(state.cluster().witness(), random_.next());
  [[maybe_unused]] const auto refusal = volume_.apply(cli::saved_state_writes(state));
  assert(!refusal);
  checker_.begins_with(nodes_.front(), state);
}

void World::check_periodically() {
  check_plans();
  dependency_audit_.sample();
  restart_audit_.sample();
  progress_audit_.sample();
  leader_loss_audit_.sample();
  account_audit_.sample();
  queue_.after(kSecond, [this] { check_periodically(); });
}

bool World::is_built_reliable() const {
  constexpr Duration kSlow = 50 * kMillisecond;
  return config_.link.loss_per_mille == 0 && config_.link.delay_max < kSlow &&
         config_.disk.sync_max < kSlow;
}

void World::note_wrong_clock() {
  restart_audit_.clock_disturbed();
  progress_audit_.clock_disturbed();
}

// Checks S36. The check is skipped in clusters where it would dominate the run.
void World::check_plans() {
  constexpr std::size_t kMostGroups = 100;
  for (const NodeId node : nodes()) {
    if (!is_running(node) || is_stopped(node) || !member(node).log().leads()) continue;
    const ClusterState& state = member(node).state();
    if (state.vms().size() + state.groups_without_vm().size() > kMostGroups) continue;
    const bool agrees = member(node).plans_like_successor(process(node)->local_now());
    checker_.expect("S36", agrees,
                    agrees ? "" : "a new leader would plan differently from " + node_name(node));
  }
}

// Checks S39 when the first node applies a failover, by asking the previous owner itself.
void World::check_role_lease(const ClusterState& state, std::uint64_t event_number) {
  if (event_number <= last_checked_event_ || !state.events().contains(event_number)) return;
  last_checked_event_ = event_number;
  const pb::EventRecord& event = *state.events().at(event_number);
  if (!is_event(event.kind(), "group-owner") || !checker_.clocks_are_bounded()) return;
  const Why reason = reason_of(event);
  if (reason.is_in_place() ||
      (reason.code() != Why::OWNER_GONE && reason.code() != Why::NODE_NOT_UP)) {
    return;
  }
  const pb::Node* from = state.node_named(event_field(event, "from").text());
  if (from == nullptr || !is_running(from->id())) return;
  const Member& owner = member(from->id());
  // A forced quorum may have forked the history.
  if (owner.state().cluster().recovery_epoch() != state.cluster().recovery_epoch()) return;
  const pb::Vm* group = owner.state().group(event.object().substr(event.object().find('/') + 1));
  if (group == nullptr || lease_kind_of(*group) != LeaseKind::kRoles) return;
  if (group->is_core() && !from->isolated()) return;
  const bool is_served = group->owner() == owner.self() &&
                         group->owner_incarnation() == owner.incarnation() &&
                         event.node() != owner.self() &&
                         owner.holds_role_lease(process(owner.self())->local_now());
  checker_.expect("S39", !is_served,
                  is_served ? event.object() + " fails over while " + from->name() + " holds its lease" : "");
}

World::~World() {
  checker_.end_recording();
  for (auto& [node, seat] : seats_) seat.process = seat.computer = nullptr;
}

// ---- Time ---------------------------------------------------------------------------------------

void World::run_until(Time end) {
  while (queue_.run_next(end)) {
  }
}

bool World::run_until(const std::function<bool()>& condition, Duration at_most) {
  const Time end = now() + at_most;
  if (condition()) return true;
  // Most conditions walk over all nodes, and a ring has fifty events in a millisecond.
  const Duration pause = Ring::of(config_.nodes) ? kMillisecond : 0;
  Time look_at = now() + pause;
  while (queue_.run_next(end)) {
    if (now() < look_at) continue;
    look_at = now() + pause;
    if (condition()) return true;
  }
  return condition();
}

// ---- Members ------------------------------------------------------------------------------------

// A node that takes over an ID gets the machine with its faults, and a new disk.
void World::add_seat(NodeId member, StoreId store_id, std::uint32_t generation) {
  if (is_on(member) && !is_running(member)) kill(member);
  if (!is_witness(member)) nodes_.insert(std::ranges::upper_bound(nodes_, member), member);
  if (seats_.contains(member)) former_disks_.push_back(std::move(seats_.at(member).disk));
  seats_[member].generation = generation;
  seats_[member].is_evicted = false;
  seats_[member].disk = std::make_unique<Disk>(
      queue_, stream(config_.seed, Purpose::kDisks, member) + generation, member, store_id, bootstrap_);
  seats_[member].disk->set_quality(config_.disk);
  seats_[member].memory_bytes = config_.node_memory_bytes;
  if (seat_by_number_.size() <= member) seat_by_number_.resize(member + 1);
  seat_by_number_[member] = &seats_[member];
}

std::vector<NodeId> World::members() const {
  std::vector<NodeId> members;
  for (const auto& [member, seat] : seats_) members.push_back(member);
  return members;
}

void World::follow_members(const ClusterState& agreed) {
  // What was agreed before the quorum was forced does not count: it may have evicted the very node
  // that is the cluster now.
  if (agreed.cluster().recovery_epoch() < volume_.volume().recovery_epoch()) return;
  for (NodeId node = 1; node <= agreed.last_node(); ++node) {
    if (!is_node_number(node)) continue;
    const pb::Node& row = *agreed.node(node);
    const std::uint32_t generation = generation_of(row.incarnation());
    // A state that is behind knows only of an earlier node with this ID.
    if (seats_.contains(node) && seats_.at(node).generation > generation) continue;
    const bool is_outdated = seats_.contains(node) && seats_.at(node).generation < generation;
    if (row.evicted() || is_outdated) {
      if (has(node) && !is_running(node)) retire(node);  // one that runs is told by the others
    }
    if (row.evicted() || (is_outdated && is_running(node))) continue;
    if (!seats_.contains(node) || is_outdated) {
      add_seat(node, row.store_id(), generation);
      follow_row(row, agreed);
      start(node);
    } else {
      follow_row(row, agreed);
    }
  }
  const NodeId witness = agreed.cluster().witness();
  if (witness == kNoNode || seats_.contains(witness)) return;
  add_seat(witness, random_.next());
  start(witness);
}

void World::admit(NodeId member, std::uint32_t generation, const std::string& name) {
  if (!seats_.contains(member) || seats_.at(member).generation != generation) {
    std::erase(nodes_, member);
    add_seat(member,
             is_witness(member) ? random_.next() : store_id_of(bootstrap_, member, generation),
             generation);
  } else if (std::exchange(seats_.at(member).is_evicted, false) && !is_witness(member)) {
    nodes_.insert(std::ranges::upper_bound(nodes_, member), member);
  }
  if (!is_witness(member) && names_.node(member) != name) names_.name_node(member, name);
  if (const Member* ahead = furthest()) follow_networks(ahead->state());
}

void World::follow_row(const pb::Node& row, const ClusterState& agreed) {
  seats_.at(row.id()).memory_bytes = row.memory_bytes();
  if (names_.node(row.id()) != row.name()) names_.name_node(row.id(), row.name());
  follow_networks(agreed);
}

void World::follow_networks(const ClusterState& agreed) {
  const std::pair position(agreed.cluster().recovery_epoch(), agreed.cluster().last_event());
  if (position <= networks_as_of_) return;
  networks_as_of_ = position;
  network_.set_layout(agreed.layout());
  for (NetworkId id = 1; id <= agreed.layout().networks; ++id) {
    names_.name_network(id, agreed.names().network(id));
  }
}

void World::retire(NodeId node) {
  seats_.at(node).is_evicted = true;
  std::erase(nodes_, node);
}

const Member* World::furthest() const {
  const Member* furthest = nullptr;
  for (const NodeId node : nodes_) {
    if (!is_running(node)) continue;
    const Member& one = member(node);
    if (furthest == nullptr || how_far(one) > how_far(*furthest)) furthest = &one;
  }
  return furthest;
}

NodeId World::leader(Leads leads) const {
  NodeId leading = kNoNode;
  Term term = 0;
  for (const NodeId node : nodes_) {
    if (!is_running(node) || is_stopped(node)) continue;
    const raft::Raft& log = member(node).log();
    const bool counts = log.leads() && (leads == Leads::kAtAll || log.leader_ready());
    if (!counts || log.term() < term) continue;
    leading = node;
    term = log.term();
  }
  return leading;
}

// ---- Clients ------------------------------------------------------------------------------------

bool World::ask(NodeId node, const pb::Request& request, Process::Replied replied) {
  Process* running = process(node);
  if (running == nullptr || !is_reachable(node)) return false;
  // Whoever asked: a cancel that was accepted has to end as one.
  replied = [this, request, tell = std::move(replied)](const pb::Reply& reply) {
    if (history::is_accepted_cancel(request, reply))
      checker_.tell(history::CancelAccepted{reply.task()});
    tell(reply);
  };
  running->ask(request, std::move(replied));
  return true;
}

bool World::read(NodeId node, Process::ReadAnswered answered) {
  Process* running = process(node);
  if (running == nullptr || !is_reachable(node)) return false;
  running->read(std::move(answered));
  return true;
}

// ---- Messages -----------------------------------------------------------------------------------

void World::send(pb::PeerMessage&& message) {
  if (network_.layout().networks > 1 && is_running(message.from())) {
    follow_networks(member(message.from()).state());
  }
  if (config_.encode_messages) {
    const bool parsed = message.ParseFromString(message.SerializeAsString());
    assert(parsed);
    static_cast<void>(parsed);
  }
  const Letter letter = std::make_shared<Event>(std::in_place_type<MessageReceived>);
  message_in(*letter) = std::move(message);
  if (reaches_all_at_once(message_in(*letter))) return broadcast(letter);
  for_each_receiver(message_in(*letter), [&](const pb::PeerMessage& one) {
    if (speaks_another_version(one.from()) == speaks_another_version(one.to())) return post(letter);
    const Letter foreign = std::make_shared<Event>(*letter);
    message_in(*foreign).set_version(one.version() + 1);
    post(foreign);
  });
}

// Heartbeats grow with the square of the nodes, and their ways cost more than what comes of them.
bool World::reaches_all_at_once(const pb::PeerMessage& message) const {
  constexpr int kLargeAudience = 16;
  return std::popcount(message.also_to()) >= kLargeAudience && network_.is_flawless() &&
         std::none_of(nodes_.begin(), nodes_.end(),
                      [this](NodeId node) { return speaks_another_version(node); });
}

void World::broadcast(const Letter& letter) {
  pb::PeerMessage& message = message_in(*letter);
  const NodeId from = message.from();
  const NodeId first = message.to();
  std::vector<std::pair<NodeId, std::uint64_t>> receivers;  // with the number of the message
  receivers.reserve(nodes_.size());
  for_each_receiver(message, [&](const pb::PeerMessage& one) {
    receivers.emplace_back(one.to(), checker_.is_recorded() ? checker_.message_sent(one) : 0);
  });
  auto deliver = [this, letter, receivers = std::move(receivers), sent = now()] {
    for (const auto& [to, id] : receivers) hand_over(to, *letter, id, sent);
  };
  network_.send_datagram(from, first, {Traffic::kHeartbeat, std::move(deliver)});
}

void World::post(const Letter& letter) {
  const pb::PeerMessage& message = message_in(*letter);
  const NodeId from = message.from();
  const NodeId to = message.to();
  const std::uint64_t id = checker_.is_recorded() ? checker_.message_sent(message) : 0;
  Parcel parcel{.deliver = {}, .message = {letter, &message}};
  if (message.has_heartbeat()) {
    parcel.traffic = Traffic::kHeartbeat;
    parcel.deliver = [this, to, letter, id, sent = now()] { hand_over(to, *letter, id, sent); };
    return network_.send_datagram(from, to, std::move(parcel));
  }
  if (seat(to) == nullptr) return;
  // A connection ends with either process: nothing of it reaches the next one.
  parcel.deliver = [this, to, letter, id, sent = now(),
                    listener = std::weak_ptr<Process>(seat(to)->process)] {
    if (!listener.expired()) hand_over(to, *letter, id, sent);
  };
  network_.send_stream(from, to, std::move(parcel));
}

void World::hand_over(NodeId to, Event& letter, std::uint64_t id, Time sent) {
  Process* running = process(to);
  if (running == nullptr) return;
  pb::PeerMessage& message = message_in(letter);
  message.set_to(to);
  dependency_audit_.message_arrived(message.from(), now());
  if (message.has_heartbeat() && !message.heartbeat().is_probe() &&
      running->member().listens_to(message)) {
    checker_.heartbeat_heard(to, message.from(), sent);
  }
  if (checker_.is_recorded()) checker_.tell(history::Received{id});
  running->deliver(letter);
}

void World::partition(const std::vector<NodeId>& one, const std::vector<NodeId>& other) {
  for (const NodeId left : one) {
    for (const NodeId right : other) {
      network_.cut(left, right);
      network_.cut(right, left);
    }
  }
}

}  // namespace failsim::sim
