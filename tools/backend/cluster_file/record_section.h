// The section `records` of a cluster file: for each node, record class and key, the written fields.
#pragma once

#include "tools/backend/cluster_file/cluster_file.h"
#include "tools/backend/computer_records.h"

namespace failsim::whatif {

class StepBuilder;  // step_builder.h
struct Entry;       // file_entries.h

// The nodes of `file` must have been read.
void read_record_section(const Entry* section, StepBuilder& builder, ClusterFile& file);
// Adds the records of the file to those that the node properties in `state` describe. Throws a
// cli::Failure if both together exceed a limit.
cli::ComputerRecords imported_records(const ClusterFile& file, const ClusterState& state);

// Like the function in cluster_file.h. The properties that are views do not repeat the records.
std::string to_cluster_file(ClusterState state, const Names& names, cli::ComputerRecords computers);

}  // namespace failsim::whatif
