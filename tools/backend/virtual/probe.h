// Lets a tool watch a virtual cluster from inside its supervisor. Unlike a client, a probe sends no
// requests and sees the time that is skipped. It must not change the simulation.
#pragma once

#include <functional>
#include <memory>

#include "tools/base/json.h"

namespace failsim::sim {
class World;
}  // namespace failsim::sim

namespace failsim::cli {

class Probe {
 public:
  virtual ~Probe() = default;

  // The backend calls this whenever the state of the cluster or its processes may have changed.
  virtual void look() = 0;
  virtual json::object findings() const = 0;
};

// `command` is the supervisor's command "probe-start". The probe ends before the world does.
using MakeProbe = std::function<std::unique_ptr<Probe>(sim::World&, const json::object& command)>;

}  // namespace failsim::cli
