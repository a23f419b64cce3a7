// The node properties that are views of a computer's records, such as Features and HostObjects.
//
// Cluster files and simulated scenarios store these properties as replicated text.
// A computer's records follow that text until they are first written. The converted records and
// that write are one journal entry, so a crash cannot separate them. From then on the records are
// authoritative, and the replicated text is ignored.
#pragma once

#include "cluster/state/cluster_state.h"
#include "node/model/records/property_entries.h"

namespace failsim::records {

// Returns null for any other node property.
const PropertyView* view_named(std::string_view property);

Entries read_view(const RecordSet& set, const PropertyView& view);
// Changes only the fields whose entries differ. An entry that fits no class is kept as it is.
void write_view(RecordSet& set, const PropertyView& view, const Entries& entries);
// Returns the entries that were kept in that way.
Entries unconverted_entries(const RecordSet& set, const PropertyView& view);

// Returns true if the replicated text no longer matters to the set.
bool is_converted(const RecordSet& set);
// Unless the set is converted, converts the node's text into records.
void convert_properties(RecordSet& set, const ClusterState& state, const pb::Node& node);

}  // namespace failsim::records
