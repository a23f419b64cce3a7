// The dashboard backend for a recording. To seek backwards, it replays the members from the start.
#include "tools/analysis/watch/playback_server.h"
#include "tools/backend/processes/recording/retelling.h"
#include "tools/base/errors.h"

namespace failsim::watch {
namespace {

Duration length_of(const cli::RecordedCluster& cluster) {
  cli::Retelling whole(cluster, {}, nullptr);
  whole.tell_until(cluster.known_until);
  return whole.now();
}

class RecordingBackend final : public node::DashboardBackend, public history::Sink {
 public:
  RecordingBackend(const cli::RecordedCluster& cluster, const Announce& announce)
      : cluster_(cluster), length_(length_of(cluster)), server_(*this, true, announce) {
    for (const Recording& recording : cluster.recordings) {
      first_start_ = std::min(first_start_, recording.started_at() - cluster.began_at + 1);
    }
    for (const cli::Observed& observed : cluster.observed) {
      if (observed.what.kind() != pb::Observation::kFaultBegan) continue;
      const pb::Observation::FaultBegan began = observed.what.open().fault_began();
      beginnings_[observed.at - cluster.began_at] = began.id();
      orders_[began.id()].insert(began.order());
    }
  }

  void play() {
    Time due = 0;
    while (!server_.is_closed()) {
      go_to(std::max(first_start_, std::min(server_.take_seek().value_or(due), length_)));
      due = server_.serve(now_);
    }
  }

 private:
  using Orders = std::set<std::string>;

  void go_to(Time time) {
    if (!retelling_ || time < now_) {
      faults_.clear();
      retelling_.emplace(cluster_, std::vector<cli::SeenFact>(), this);
      retelling_->before_each_end([this] { look(retelling_->now()); });
      server_.node().forget();
      server_.feed().close_all();
    }
    now_ = time;
    retelling_->tell_until(cluster_.began_at + now_);
    look(now_);
    server_.go_to(now_);
    if (now_ >= length_) server_.pause();
  }

  void look(Time at) {
    std::vector<Viewpoint> running;
    for (const cli::RecordedProcess& process : retelling_->processes()) {
      if (!process.is_running() || is_witness(process.process().node)) continue;
      running.push_back({&process.member(), cluster_.began_at + at});
    }
    server_.node().look(running);
  }

  // A fact names only one part of a fault; the observations of that moment have them all.
  void take(Time now, const history::Fact& fact) override {
    if (const auto* begun = std::get_if<history::FaultInjected>(&fact)) {
      const auto observed = beginnings_.find(now);
      faults_[begun->id] =
          observed == beginnings_.end() ? Orders{begun->text} : orders_[observed->second];
    } else if (const auto* healed = std::get_if<history::FaultHealed>(&fact)) {
      faults_.erase(healed->id);
    }
  }

  std::int64_t wall_time_ns() const override {
    return cluster_.recordings.front().config().wall_time_origin_ns + cluster_.began_at + now_;
  }

  boost::json::object describe() const override {
    auto row = server_.describe("recording", false, now_, cluster_.known_until_why);
    row["length_ms"] = length_ / kMillisecond;
    return row;
  }

  boost::json::value faults() override {
    boost::json::array rows;
    for (const auto& [id, orders] : faults_) {
      for (const std::string& order : orders) {
        rows.push_back(boost::json::object{{"id", id}, {"order", order}});
      }
    }
    return rows;
  }

  void run(const node::Words& words, node::CommandDone done) override {
    server_.commands().run(words, std::move(done));
  }

  void write_scenario(std::function<void(Result<std::string>)> done) override {
    done(Error{Code::kInvalidState, "A scenario cannot be saved while a recording is played back.",
               "Use: failsim scenario record"});
  }

  const cli::RecordedCluster& cluster_;
  const Duration length_;
  PlaybackServer server_;
  std::map<Time, std::uint64_t> beginnings_;
  std::map<std::uint64_t, Orders> orders_;  // by the numbers of the cluster
  std::map<std::uint64_t, Orders> faults_;  // in force, by the numbers of the facts
  std::optional<cli::Retelling> retelling_;
  Time first_start_ = kNever;  // before it there is nothing to show
  Time now_ = 0;
};

}  // namespace

void watch_recording(const cli::ClusterDirectory& directory, const Announce& announce) {
  const cli::RecordedCluster cluster = cli::read_recorded_cluster(directory);
  if (cluster.recordings.empty()) {
    cli::fail(Code::kNotFound, "No node of this cluster has left a recording.",
              "Start a cluster with: failsim up --record");
  }
  RecordingBackend(cluster, announce).play();
}

}  // namespace failsim::watch
