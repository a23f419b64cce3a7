// Reads and replaces the records of all computers, for reset, backup, export and import. The
// cluster need not run. All functions throw a Failure if a file cannot be read or written.
#pragma once

#include <map>

#include "cluster/base/durable.h"
#include "node/model/records/record_set.h"
#include "tools/backend/client/directory.h"

namespace failsim::cli {

// A computer whose records were never written has no entry.
using ComputerRecords = std::map<NodeId, records::RecordSet>;

ComputerRecords read_computer_records(const ClusterDirectory& directory);
void replace_computer_records(const ClusterDirectory& directory, const ComputerRecords& all);
// Returns false if the computer had none.
bool remove_computer_records(const ClusterDirectory& directory, NodeId node);

// A backup has the records in further rows, which follow those of the cluster database.
void add_backup_rows(Recovered& backup, const ComputerRecords& all);
ComputerRecords take_backup_rows(Recovered& backup);

}  // namespace failsim::cli
