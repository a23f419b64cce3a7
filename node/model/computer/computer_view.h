// What the object model knows about the computers besides the replicated state: their records, and
// whether they run. A view belongs to one request, and to one thread at a time.
#pragma once

#include <functional>

#include "node/model/model.h"
#include "node/model/program_status.h"
#include "node/model/records/record_set.h"

namespace failsim::model {

struct ComputerPower {
  bool is_on = false;
  bool runs_cluster_service = false;
  std::int64_t booted_wall_ns = 0;  // 0 if it is unknown
};

struct ComputerView {
  std::function<Result<records::RecordSet>(NodeId)> load = {};  // Without it, nothing is stored.
  std::map<NodeId, ComputerPower> power = {};  // For a node without an entry, its row decides.
  bool has_quorum = true;
  std::function<std::vector<ProgramStatus>()> load_programs = {};  // It is called at most once.

  std::vector<ProgramStatus> programs = {};
  std::map<NodeId, records::RecordSet> loaded = {};
  // A getter cannot fail, so the caller has to discard its result if this is set.
  std::optional<Error> error = {};
};

const std::vector<ProgramStatus>& programs_in(const Snapshot& snapshot);
records::RecordSet records_of(const Snapshot& snapshot, const pb::Node& node);
ComputerPower power_of(const Snapshot& snapshot, const pb::Node& node);
// Returns an object of `type` for each of the node's records of a class. Its key is the record's.
Objects record_objects(const Class& type, const Snapshot& snapshot, const pb::Node& node,
                       std::string_view record_class);

// Returns the classes that are derived from the record classes.
std::span<const Class> classes_of_records();

}  // namespace failsim::model
