// The disk of a node in RocksDB. Keys are readable with `ldb scan`:
//
//   meta/identity          StoreRecord (store.proto), written by formatting
//   meta/starts            how often a process has opened the store, decimal
//   meta/hard_state        HardState
//   meta/log_start         LogStart
//   meta/applied           index of the last entry that the rows contain, decimal
//   log/<20 digits>        LogEntry
//   row/<key of the row>   the row's bytes, as given: row/property/... holds CLUSPROP bytes
//
// Opening keeps what a crash leaves: every synced batch and a prefix of the later ones. A torn last
// record of the write-ahead log is cut off; damage anywhere else is refused with a sentence,
// because going on without acknowledged records would make this voter lie.
//
// One thread at a time.
#pragma once

#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>

#include "storage/store.h"

namespace rocksdb {
class DB;
class Env;
class Status;
class WriteBatch;
}  // namespace rocksdb

namespace failsim {

struct RocksStoreOptions {
  rocksdb::Env* env = nullptr;  // of the caller, for tests; null = the machine's
  std::uint32_t instance = 0;   // of the process that opens it: the low half of its incarnation
  std::size_t manifest_bytes = std::size_t{1} << 20;  // the list of its files is written anew then
};

class RocksStore : public Store {
 public:
  // Reads the database without changing its directory. If another process has the database open,
  // the result is its content at some moment during the call.
  static Result<StoreContent> look(const std::string& path);
  // Does the same for a database that is not in use, but reads only the identity.
  static Result<StoreIdentity> identify(const std::string& path);

  // Writes the identity into a new store (`starts` is ignored: none yet); the directory is created
  // if its parent exists. Refuses a formatted one with kAlreadyExists and leaves it untouched.
  // The store begins with `content`, and has today's format whatever the identity says.
  static std::optional<Error> format(const std::string& path, const StoreIdentity& identity,
                                     const RocksStoreOptions& options = {},
                                     const Recovered& content = {});
  // Raises `starts` and writes down who that is, synced. Refuses a store of an older format.
  static Result<std::unique_ptr<RocksStore>> open(const std::string& path,
                                                  const RocksStoreOptions& options = {});
  // Gives a closed database the record of starts and the count of synced batches of `other`, which
  // must have started at least as often. The node's next process then succeeds those of `other`.
  static std::optional<Error> inherit_starts(const std::string& path, const Recovered& other);
  ~RocksStore() override;

  const StoreIdentity& identity() const override { return identity_; }
  Result<Recovered> recover() override;
  // Records another start of the Cluster service, as open() does. recover() may follow again.
  std::optional<Error> count_start(std::uint32_t instance);
  // A failed write closes the database; each later call returns the same error.
  std::optional<Error> write(const DurableBatch& batch) override;

 private:
  RocksStore(std::string path, std::unique_ptr<rocksdb::DB> db);

  static Result<std::unique_ptr<RocksStore>> open_uncounted(const std::string& path,
                                                            const RocksStoreOptions& options);
  // Damage of the write-ahead log goes to `damage`, and the store has what precedes it.
  static Result<std::unique_ptr<RocksStore>> open_unchanged(const std::string& path, bool is_live,
                                                            std::optional<Error>& damage);
  static Result<StoreContent> look_once(const std::string& path, bool is_live);
  std::optional<Error> load_identity();
  Result<Recovered> read();
  std::optional<Error> commit(rocksdb::WriteBatch& batch, bool sync);
  rocksdb::Status begin_new_log();

  std::string path_;
  StoreIdentity identity_;
  std::unique_ptr<rocksdb::DB> db_;  // null after a failed write
  std::size_t log_bytes_ = 0;        // written since the write-ahead log began
  std::optional<Error> failure_;
};

}  // namespace failsim
