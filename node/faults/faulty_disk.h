// A disk that fails when it is told to: RocksDB writes through it to the machine's own file system.
//
// Unlike tests/storage/fault_file_system.h, which plays a whole disk that can lose its power,
// everything that is written here is written and synced for real.
#pragma once

#include <memory>

#include "node/faults/switchboard.h"
#include "storage/sync_ledger.h"

namespace rocksdb {
class Env;
}  // namespace rocksdb

namespace failsim::node {

// Returns an environment for a store, in which active disk faults stall, delay or fail writes.
// It records every sync in the ledger. The switchboard and the ledger must outlive it.
std::unique_ptr<rocksdb::Env> faulty_disk(Switchboard& switchboard, SyncLedger& ledger);

}  // namespace failsim::node
