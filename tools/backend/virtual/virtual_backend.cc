#include "tools/backend/virtual/virtual_backend.h"

#include <csignal>

#include <unistd.h>

#include "node/base/time_text.h"
#include "node/loop/step_log.h"
#include "storage/recording.h"
#include "tools/backend/birth.h"
#include "tools/backend/client/control.h"
#include "tools/backend/machine_commands.h"
#include "tools/backend/simulation/machine_orders.h"
#include "tools/backend/simulation/world_evidence.h"
#include "tools/backend/snapshot_files.h"
#include "tools/backend/supervisor.h"
#include "tools/backend/virtual/cluster_image.h"
#include "tools/backend/virtual/evidence_saver.h"
#include "tools/backend/virtual/lockstep_socket.h"
#include "tools/backend/virtual/simulated_faults.h"
#include "tools/backend/virtual/simulated_node.h"

namespace failsim::cli {
namespace {

constexpr Duration kFormingLimit = 60 * kSecond;

struct AcrossResets {
  std::map<std::string, ClusterImage> images;
  bool is_paused = false;
  MakeProbe make_probe;
};

Recording read_database(const fs::path& file) {
  Result<Recording> database = Recording::read(file);
  if (!database) fail(database.error());
  return database.take();
}

class VirtualBackend final : public Backend, private sim::ProcessListener {
 public:
  VirtualBackend(BackendHost& host, std::shared_ptr<AcrossResets> kept);

  void start_all(const std::vector<NodeId>& members) override;
  void start(NodeId member, Start how) override;
  void note(const incident::ActionNote& note) override { world_.note(note); }
  void use_power(const std::function<void(node::Power&)>& act) override;
  node::Computers computers() const override;
  std::vector<RunningChild> running() const override;
  json::object fault_command(const std::string& name, const json::object& command) override;
  std::optional<json::object> own_command(const std::string& name,
                                          const json::object& command) override;
  void save_snapshot(const std::string& name) override;
  Clock::time_point advance() override;
  void stop() override;

 private:
  // ---- ProcessListener ----
  void stepped(const Member& member, const Effects& effects) override;
  void ending(const sim::Process& process) override;
  void changed() override;
  void noted(const incident::ActionNote& note) override { host_.note(note); }
  bool has_automatic_service(NodeId node) const override {
    return starts_service_at_boot(host_, node);
  }

  const ClusterImage* restored_image() const;
  std::int64_t first_wall_time() const;
  sim::WorldConfig world_config();
  bool has_formed() const;
  void give_head_start(NodeId member);
  void note_change();
  void admit(NodeId member);
  void retire_evicted();
  // Brings the nodes' servers and the published processes up to date with the simulation.
  void follow();
  NodeId member_in(const json::object& command) const;
  bool signal(const json::object& command);
  std::string dump(NodeId member);
  json::object run_time(const json::object& command);
  json::array executing_guests() const;

  BackendHost& host_;
  const ClusterDirectory& directory_;
  const std::shared_ptr<AcrossResets> kept_;
  const std::int64_t wall_time_origin_;
  sim::World world_;
  VirtualClock clock_;
  std::shared_ptr<Lockstep> lockstep_;  // It is null unless the cluster belongs to a fault sweep.
  NodeFiles files_;
  SimulatedFaults faults_;
  EvidenceSaver evidence_{host_, world_};
  std::map<NodeId, std::unique_ptr<SimulatedNode>> nodes_;
  std::unique_ptr<Probe> probe_;
  bool have_processes_changed_ = false;
};

VirtualBackend::VirtualBackend(BackendHost& host, std::shared_ptr<AcrossResets> kept)
    : host_(host),
      directory_(host.options().directory),
      kept_(std::move(kept)),
      wall_time_origin_(first_wall_time()),
      world_(world_config()),
      clock_(world_, [this] { follow(); }),
      files_(host, [this] { return wall_time_origin_ + world_.now(); }),
      faults_(host, world_, world_.bootstrap().cluster_id(), [this] { note_change(); }) {
  remove_file(directory_.initial_state_file());
  if (const ClusterImage* image = restored_image()) restore_image(*image, directory_, world_);
  retire_evicted();
  clock_.set_paused(kept_->is_paused);
  if (host.options().is_in_lockstep()) {
    stop_syncing_files();
    lockstep_ = std::make_shared<Lockstep>(host, world_, clock_);
    serve_lockstep_socket(host, lockstep_);
  }
}

const ClusterImage* VirtualBackend::restored_image() const {
  const std::optional<std::string>& name = host_.options().snapshot;
  return name ? &kept_->images.at(*name) : nullptr;
}

std::int64_t VirtualBackend::first_wall_time() const {
  const std::chrono::nanoseconds now = std::chrono::system_clock::now().time_since_epoch();
  const ClusterImage* const image = restored_image();
  return std::max(host_.options().birth.start_time_ns.value_or(now.count()),
                  image == nullptr ? 0 : image->wall_time_ns);
}

sim::WorldConfig VirtualBackend::world_config() {
  sim::WorldConfig config;
  const pb::Bootstrap& bootstrap = config.bootstrap.emplace(bootstrap_in(directory_));
  // After a reset, the processes must not have the instances of those that the snapshot knows.
  const ClusterImage* const image = restored_image();
  config.seed =
      bootstrap.cluster_id() + (image == nullptr ? 0 : 1 + image->state.cluster().last_event());
  config.nodes = static_cast<std::uint32_t>(bootstrap.nodes_size());
  config.names = directory_.names();
  config.node_memory_bytes = host_.options().description.node_memory_bytes;
  config.wall_time_origin = wall_time_origin_;
  config.host.quanta_before_idle = 0;
  config.host.longest_preparation = 10 * kMillisecond;  // This is the time on real processes.
  config.apply_cache_from_nodes = 2;
  config.listener = this;
  if (!fs::exists(directory_.initial_state_file())) return config;
  config.prepare = [file = directory_.initial_state_file()](InitialState& initial) {
    const Recording imported = read_database(file);
    initial.state = ClusterState::from_rows(imported.recovered().rows);
    initial.applied = imported.recovered().applied;
  };
  return config;
}

// ---- Machines -----------------------------------------------------------------------------------

void VirtualBackend::start_all(const std::vector<NodeId>& members) {
  if (lockstep_ && restored_image() != nullptr) give_head_start(members.front());
  for (const NodeId member : members) world_.start(member);
  world_.run_until([this] { return has_formed(); }, kFormingLimit);
  for (const NodeId member : members) admit(member);  // The sites are known only now.
  follow();
  if (lockstep_) lockstep_->publish_time();
}

// As on real processes, the first node is the first to start an election after a reset.
void VirtualBackend::give_head_start(NodeId member) {
  world_.start(member);
  if (!world_.is_running(member)) return;
  const Duration until_election =
      world_.member(member).log().next_deadline() - world_.process(member)->local_now();
  if (until_election > kMillisecond && until_election < kFormingLimit)
    world_.run_for(until_election - kMillisecond);
}

bool VirtualBackend::has_formed() const {
  const auto has_joined = [this](const Member& observer, NodeId node) {
    const pb::Node* const row = observer.state().node(node);
    return !world_.is_running(node) ||
           (row != nullptr && row->incarnation() == world_.member(node).incarnation());
  };
  return std::ranges::all_of(world_.nodes(), [&](NodeId node) {
    if (!world_.is_running(node)) return true;
    const Member& observer = world_.member(node);
    return observer.leader() != kNoNode &&
           std::ranges::all_of(world_.nodes(), std::bind_front(has_joined, std::cref(observer)));
  });
}

void VirtualBackend::admit(NodeId member) {
  world_.admit(member, directory_.generation(member), directory_.names().node(member));
}

void VirtualBackend::start(NodeId member, Start how) {
  admit(member);
  std::optional<Recording> backup;
  if (how == Start::kFromBackup) backup = read_database(directory_.backup_file());
  const std::optional<Error> error =
      sim::start_member(world_, member, how, backup ? &backup->recovered() : nullptr);
  follow();
  if (error) fail(*error);
}

void VirtualBackend::use_power(const std::function<void(node::Power&)>& act) {
  act(world_.power());
  changed();
  follow();
}

node::Computers VirtualBackend::computers() const {
  node::Computers computers;
  if (host_.is_stopping()) return computers;
  for (const NodeId member : world_.members()) computers[member] = world_.power().status(member);
  for (const auto& [member, node] : nodes_) computers[member].booted_ns = node->booted_ns();
  return computers;
}

bool VirtualBackend::signal(const json::object& command) {
  const NodeId member = member_in(command);
  if (!world_.is_on(member) || command.at("instance") != world_.boot_of(member)) return false;
  const int number = command.at("signal").to_number<int>();
  using enum control::Signal;
  if (number == SIGSTOP) {
    world_.note(incident::signal_note(number, member));
    if (!world_.is_stopped(member)) world_.stop(member);
  } else {
    sim::signal_member(world_, member,
                       number == SIGKILL   ? kKill
                       : number == SIGTERM ? kLeave
                                           : kThaw);
  }
  follow();
  return true;
}

void VirtualBackend::retire_evicted() {
  for (const NodeId member : world_.members()) {
    if (directory_.is_evicted(member)) world_.retire(member);
  }
}

std::vector<RunningChild> VirtualBackend::running() const {
  if (host_.is_stopping()) return {};
  const ProcessMark self = mark_of(::getpid()).value();
  std::vector<RunningChild> children = {{"volume", self}};
  for (const auto& [member, node] : nodes_) {
    children.push_back({node_name(member), self, node->boot(), node->is_frozen()});
  }
  return children;
}

void VirtualBackend::stop() {
  kept_->is_paused = clock_.is_paused();
  world_.note(action_note(incident::Action::Kind::kStopCluster));
  if (const auto error = host_.is_resetting() ? std::nullopt : evidence_.save())
    host_.say(error->message);
  nodes_.clear();
}

// ---- Following the simulation -------------------------------------------------------------------

void VirtualBackend::stepped(const Member& member, const Effects& effects) {
  for (const node::StepLogLine& line : node::log_lines_of_step(member, effects))
    files_.log(member, line.text, line.level);
  if (effects.durable.applied || !effects.new_events.empty() || !effects.trace.empty())
    note_change();
}

void VirtualBackend::note_change() {
  clock_.notify();
  if (lockstep_) lockstep_->cluster_changed();
}

void VirtualBackend::ending(const sim::Process& process) {
  files_.note_end(process);
  host_.say(node_name(process.member().self()) + " has ended");
  changed();
}

void VirtualBackend::changed() {
  have_processes_changed_ = true;
  note_change();
}

void VirtualBackend::follow() {
  if (std::exchange(have_processes_changed_, false)) {
    std::erase_if(nodes_, [this](const auto& entry) {
      return !world_.is_on(entry.first) || world_.boot_of(entry.first) != entry.second->boot();
    });
    for (const NodeId member : world_.members()) {
      if (!world_.is_on(member) || nodes_.contains(member)) continue;
      try {
        nodes_[member] = std::make_unique<SimulatedNode>(
            SimulatedNode::Surroundings{host_, world_, clock_, files_, faults_, *this, lockstep_},
            member);
      } catch (const Failure& failure) {  // A real node ends, too, if it cannot listen.
        if (!host_.is_ready()) throw;
        files_.log(world_.computer(member)->member(), failure.error.message);
        world_.kill(member, sim::World::Evidence::kReported);
      }
    }
    host_.publish();
  }
  for (const auto& [member, node] : nodes_) node->follow();
  if (probe_) probe_->look();
}

Backend::Clock::time_point VirtualBackend::advance() {
  if (host_.is_stopping()) return Clock::time_point::max();
  if (lockstep_) return lockstep_->advance();
  const Clock::time_point due = clock_.advance([this] {
    TimeNeed need = host_.is_ready() ? TimeNeed::kNone : TimeNeed::kRealTime;
    for (const auto& [member, node] : nodes_) need = std::max(need, node->time_need());
    return need;
  });
  return std::min(due, evidence_.advance());
}

// ---- Commands -----------------------------------------------------------------------------------

json::object VirtualBackend::fault_command(const std::string& name, const json::object& command) {
  json::object answer = faults_.perform(name, command);
  follow();
  return answer;
}

std::optional<json::object> VirtualBackend::own_command(const std::string& name,
                                                        const json::object& command) {
  if (host_.is_stopping())
    fail(Code::kConnectionRefused, "The cluster is being reset or taken down.", "");
  if (name == "signal") return json::object{{"sent", signal(command)}};
  if (name == "time-run") return run_time(command);
  if (name == "wall-time") return json::object{{"ns", files_.wall_time()}};
  if (name == "guests") return json::object{{"executing", executing_guests()}};
  if (name == "probe-stop" && probe_) return std::exchange(probe_, nullptr)->findings();
  if (name == "probe-start" && kept_->make_probe) {
    probe_ = kept_->make_probe(world_, command);
    return json::object();
  }
  if (name == "evidence") return json::object{{kRawContent, evidence_.encoded()}};
  if (name == "dump") return json::object{{kRawContent, dump(member_in(command))}};
  if (name == "time") {
    if (command.contains("is_paused")) clock_.set_paused(command.at("is_paused").as_bool());
    const Duration advanced = newest_state(world_).cluster().passed_ns();
    return json::object{{"time", node::rfc3339_utc(files_.wall_time() + advanced)},
                        {"advanced_ms", advanced / kMillisecond},
                        {"is_paused", clock_.is_paused()}};
  }
  // The supervisor performs the rest of these two.
  if (name == "members-changed") retire_evicted();
  if (name == "snapshot-reset" && !kept_->images.contains(plain(command.at("name")))) {
    fail(Code::kNotFound, "This virtual cluster has not saved that snapshot.",
         "A virtual cluster keeps its snapshots in memory, so they cannot be copied.");
  }
  if (name == "snapshot-reset" && lockstep_ && lockstep_->programs().has_programs()) {
    fail(Code::kInvalidState, "A program in virtual time cannot reset its cluster to a snapshot.",
         "Run it with --on processes.");
  }
  return std::nullopt;
}

json::object VirtualBackend::run_time(const json::object& command) {
  const auto most = command.at("ns").to_number<Duration>();
  const bool ends_at_change = command.at("ends_at_change").as_bool();
  bool has_changed = false;
  Duration passed = clock_.skip(most, [&] {
    has_changed = true;
    return ends_at_change;
  });
  if (ends_at_change)
    passed += clock_.skip(std::min(most - passed, kAfterChange), [] { return false; });
  return {{"ns", passed}, {"has_changed", has_changed}};
}

json::array VirtualBackend::executing_guests() const {
  json::array guests;
  for (const auto& [name, vm] : newest_state(world_).vms()) {
    const sim::Process* const owner = world_.computer(vm->owner());
    if (owner != nullptr && owner->host().is_executing(guest_name_of(*vm)))
      guests.emplace_back(guest_name_of(*vm));
  }
  return guests;
}

NodeId VirtualBackend::member_in(const json::object& command) const {
  const NodeId member = ClusterNames().find_node(plain(command.at("node")));
  if (std::ranges::count(world_.members(), member) != 0) return member;
  fail(Code::kNodeNotFound, "The simulation has no member " + plain(command.at("node")) + ".", "");
}

std::string VirtualBackend::dump(NodeId member) {
  const std::unique_ptr<MemoryStore> database = world_.disk(member).content();
  database->open();
  const Result<Recovered> content = database->recover();
  if (!content) fail(content.error());
  MemberConfig config;
  config.self = member;
  config.store_id = database->identity().store_id;
  config.bootstrap = world_.bootstrap();
  return encode_recording_start(config, content.value(), 0);
}

void VirtualBackend::save_snapshot(const std::string& name) {
  std::erase_if(kept_->images, [this](const auto& entry) {
    return !fs::exists(snapshots_folder(directory_) / entry.first);
  });
  // Nodes that have stored the same entries share their state after a reset.
  constexpr Duration kReplicationTime = 50 * kMillisecond;
  for (Duration left = kReplicationTime; left > 0;) left -= clock_.skip(left, [] { return false; });
  if (lockstep_) lockstep_->publish_time();
  copy_to_snapshot_draft(directory_, name, files_.wall_time());
  kept_->images.insert_or_assign(name, take_image(world_, files_.wall_time()));
}

}  // namespace

MakeBackend virtual_backend_factory(MakeProbe make_probe) {
  const auto kept = std::make_shared<AcrossResets>();
  kept->make_probe = std::move(make_probe);
  return [kept](BackendHost& host) { return std::make_unique<VirtualBackend>(host, kept); };
}

}  // namespace failsim::cli
