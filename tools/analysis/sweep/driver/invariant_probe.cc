#include "tools/analysis/sweep/driver/invariant_probe.h"

#include <list>
#include <utility>

#include "tools/analysis/sweep/driver/user_checks.h"
#include "tools/scenario/run/view.h"
#include "tools/scenario/virtual/watched_condition.h"

namespace failsim::cli::sweep {
namespace {

// Some values, such as `cluster.quorum`, change merely because time passes.
constexpr Duration kProbeInterval = 100 * kMillisecond;

class InvariantProbe final : public Probe {
 public:
  InvariantProbe(sim::World& world, const json::array& conditions) : world_(world) {
    for (const json::value& text : conditions)
      invariants_.emplace_back(std::string(text.as_string()), cluster_, view_);
    look_periodically();
  }

  void look() override {
    view_.update(world_.now());
    while (events_seen_ < cluster_.events().size()) view_.count(cluster_.events()[events_seen_++]);
    for (Watched& one : invariants_) {
      const bool is_false = one.watch.reaches(false);
      if (!std::exchange(one.was_false, is_false) && is_false)
        violations_.push_back({{"condition", one.text}, {"time_ns", world_.wall_time()}});
    }
  }

  json::object findings() const override { return {{"violations", violations_}}; }

 private:
  struct Watched {
    Watched(std::string written, const scenario::VirtualObserver& cluster,
            const scenario::View& view)
        : text(std::move(written)),
          condition(user_condition(text, cluster.names())),
          watch(condition, cluster, view.values()) {}

    std::string text;
    scenario::Condition condition;
    scenario::WatchedCondition watch;
    bool was_false = false;
  };

  void look_periodically() {
    look();
    world_.queue().after(kProbeInterval, [this, life = std::weak_ptr(life_)] {
      if (!life.expired()) look_periodically();
    });
  }

  sim::World& world_;
  scenario::VirtualObserver cluster_{world_};
  scenario::View view_{cluster_};
  std::size_t events_seen_ = cluster_.events().size();
  std::list<Watched> invariants_;
  json::array violations_;
  const std::shared_ptr<bool> life_ = std::make_shared<bool>();
};

}  // namespace

std::unique_ptr<Probe> make_invariant_probe(sim::World& world, const json::object& command) {
  return std::make_unique<InvariantProbe>(world, command.at("conditions").as_array());
}

}  // namespace failsim::cli::sweep
