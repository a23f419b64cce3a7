#include "tools/backend/virtual/cluster_image.h"

#include "tools/backend/simulation/world_evidence.h"

namespace failsim::cli {

ClusterImage take_image(sim::World& world, std::int64_t wall_time_ns) {
  ClusterImage image{{}, world.volume().content(), newest_state(world), wall_time_ns};
  for (const NodeId member : world.members())
    image.databases[member] = world.disk(member).content();
  return image;
}

void restore_image(const ClusterImage& image, const ClusterDirectory& directory,
                   sim::World& world) {
  const ClusterNames names = directory.names();
  for (const auto& [member, database] : image.databases) {
    world.admit(member, directory.generation(member), names.node(member));
    world.disk(member).start_from(*database);
  }
  world.volume().start_from(image.volume);
  world.checker().begins_with(world.nodes().front(), image.state);
}

}  // namespace failsim::cli
