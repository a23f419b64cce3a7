#include "storage/rocks_store.h"

#include <algorithm>
#include <cassert>
#include <charconv>
#include <cstdarg>
#include <map>
#include <unordered_set>
#include <utility>
#include <vector>

#include <fcntl.h>
#include <rocksdb/db.h>
#include <rocksdb/env.h>
#include <rocksdb/listener.h>
#include <rocksdb/memtablerep.h>
#include <rocksdb/sst_file_writer.h>
#include <rocksdb/table.h>
#include <rocksdb/write_batch.h>

#include "storage/log_damage.h"
#include "storage/posix_file.h"
#include "storage/proto/store.pb.h"
#include "storage/write_ahead_log.h"

namespace failsim {
namespace {

// What stands in a store is one more: its first format was a 2.
constexpr std::uint32_t kFormat = kStoreFormat + 1;
constexpr std::uint32_t kOldestFormat = 2;

constexpr const char* kIdentityKey = "meta/identity";
constexpr const char* kStartsKey = "meta/starts";
constexpr const char* kHardStateKey = "meta/hard_state";
constexpr const char* kLogStartKey = "meta/log_start";
constexpr const char* kAppliedKey = "meta/applied";
constexpr const char* kSyncedKey = "meta/synced";
constexpr const char* kRetiredKey = "meta/retired";
constexpr std::string_view kStartPrefix = "start/";
constexpr std::string_view kLogPrefix = "log/";
constexpr std::string_view kRowPrefix = "row/";
constexpr const char* kLogBegin = "log/";
constexpr const char* kLogEnd = "log0";  // '0' follows '/'
constexpr const char* kRowBegin = "row/";
constexpr const char* kRowEnd = "row0";

constexpr std::size_t kLogBytes = std::size_t{1} << 20;  // then a new write-ahead log begins

std::string numbered_key(std::string_view prefix, std::uint64_t number) {
  constexpr std::size_t kDigits = 20;
  const std::string digits = std::to_string(number);
  return std::string(prefix).append(kDigits - digits.size(), '0').append(digits);
}

std::string log_key(Index index) {
  return numbered_key(kLogPrefix, index);
}

Error failed(const std::string& what, const std::string& path, const rocksdb::Status& status) {
  Error error;
  error.code = Code::kWriteFault;
  error.message =
      "Cannot " + what + " the cluster database in " + path + ": " + status.ToString() + ".";
  error.next = status.IsNoSpace() || status.ToString().find("No space") != std::string::npos
                   ? "Free space on that disk and start the node again."
                   : "Check the disk, then start the node again.";
  return error;
}

Error damaged_store(const std::string& path, const std::string& what) {
  return {Code::kInvalidData, "The cluster database in " + path + " is damaged: " + what + ".",
          "Leave this node stopped; the cluster continues without it. A newly formatted database "
          "or an older copy cannot rejoin in its place."};
}

// The database's own log is not kept: writing it to a full disk would end the process in an
// assertion of the library (a log file that failed once must not be written again), before the
// failed write could be reported.
class NoLog final : public rocksdb::Logger {
 public:
  using rocksdb::Logger::Logv;
  void Logv(const char*, va_list) override {}
};

// RocksDB goes on by itself when a full disk has room again, unless it is told not to; a write that
// failed has to be the last.
class StaysFailed final : public rocksdb::EventListener {
 public:
  void OnErrorRecoveryBegin(rocksdb::BackgroundErrorReason, rocksdb::Status,
                            bool* auto_recovery) override {
    *auto_recovery = false;
  }
};

rocksdb::Options options_for(const RocksStoreOptions& given) {
  rocksdb::Options options;
  if (given.env != nullptr) options.env = given.env;
  // A node writes little and keeps its state in memory itself: no caches, one background job.
  options.write_buffer_size = 64 * kLogBytes;  // never full: begin_new_log()
  // RocksDB preallocates the smaller of these two sizes for each write-ahead log. With a single
  // column family, max_total_wal_size has no other effect.
  options.max_total_wal_size = kLogBytes + kLogBytes / 8;
  options.manifest_preallocation_size = std::size_t{64} << 10;
  options.arena_block_size = std::size_t{16} << 10;
  options.max_background_jobs = 1;
  // Nothing is read while the node runs: what one thread writes is sorted only for a table.
  options.memtable_factory = std::make_shared<rocksdb::VectorRepFactory>();
  options.allow_concurrent_memtable_write = false;
  options.max_open_files = 64;
  options.max_file_opening_threads = 1;
  options.compression = rocksdb::kNoCompression;
  rocksdb::BlockBasedTableOptions table;
  table.no_block_cache = true;
  // Every build must open the stores of every other. RocksDB 9 defaults to version 6, which the
  // RocksDB 7.8 of Debian 12 cannot read.
  table.format_version = 5;
  options.table_factory.reset(rocksdb::NewBlockBasedTableFactory(table));
  options.info_log = std::make_shared<NoLog>();
  options.max_manifest_file_size = given.manifest_bytes;
  options.stats_dump_period_sec = 0;
  options.stats_persist_period_sec = 0;
  options.listeners = {std::make_shared<StaysFailed>()};
  options.max_bgerror_resume_count = 0;
  options.paranoid_checks = true;
  // Not track_and_verify_wals_in_manifest: RocksDB 7.8 then refuses whole stores whose list of
  // files was written anew. A log that is missing shows in `synced`, which the other nodes know.
  options.wal_recovery_mode = rocksdb::WALRecoveryMode::kAbsoluteConsistency;
  return options;
}

// The write-ahead logs in the order in which they were written, by number.
rocksdb::Status list_logs(rocksdb::Env* env, const std::string& path,
                          std::map<std::uint64_t, std::string>* logs) {
  std::vector<std::string> names;
  rocksdb::Status status = env->GetChildren(path, &names);
  for (const std::string& name : names) {
    std::uint64_t number = 0;
    const char* end = name.data() + name.size();
    const auto [rest, error] = std::from_chars(name.data(), end, number);
    if (error == std::errc() &&
        std::string_view(rest, static_cast<std::size_t>(end - rest)) == ".log") {
      logs->emplace(number, path + "/" + name);
    }
  }
  return status;
}

// The list of files, MANIFEST, is a log in the same format. RocksDB takes some flipped bits in it
// for its end, and 9.10 reads a record of an unknown type again and again. One that is cut is no
// damage: the files of the last change were not in use yet.
std::optional<Error> check_file_list(const std::string& path, rocksdb::Env* env) {
  std::string name;
  rocksdb::Status status = rocksdb::ReadFileToString(env, path + "/CURRENT", &name);
  if (!status.ok()) return failed("read", path, status);
  if (!name.starts_with("MANIFEST-") || !name.ends_with('\n')) {
    return damaged_store(path, "CURRENT does not name a list of files");
  }
  name.pop_back();
  const std::string file = path + "/" + name;
  std::string bytes;
  status = rocksdb::ReadFileToString(env, file, &bytes);
  if (status.IsNotFound()) return damaged_store(path, file + " is missing");
  if (!status.ok()) return failed("read", path, status);
  const WriteAheadLog list = inspect_write_ahead_log(bytes);
  if (list.end == LogEnd::kWhole || list.is_cut) return std::nullopt;
  return damaged_store(path, file + " has a record that does not parse behind byte " +
                                 std::to_string(list.whole_bytes));
}

// Chooses how RocksDB may treat the end of the log, or refuses. A log that is torn but has changes
// in a later one is left to RocksDB's strict mode: it is usually a leftover of a recovery that was
// cut off before it removed the file, which it knows, and else it refuses. One that was cut off
// even before it noted that the torn log is done has begun a later one without changes.
std::optional<Error> prepare_recovery(const std::string& path, rocksdb::Options* options) {
  std::map<std::uint64_t, std::string> logs;
  rocksdb::Status status = list_logs(options->env, path, &logs);
  if (!status.ok()) return failed("list", path, status);

  bool ends_torn = false;
  for (const auto& [number, file] : logs) {
    std::string bytes;
    status = rocksdb::ReadFileToString(options->env, file, &bytes);
    if (!status.ok()) return failed("read", path, status);
    const WriteAheadLog log = inspect_write_ahead_log(bytes);
    if (log.end == LogEnd::kDamaged) {
      return damaged_store(path, file + " has a record that does not parse behind byte " +
                                     std::to_string(log.whole_bytes) +
                                     ", and a later one that does");
    }
    if (log.has_changes) ends_torn = false;
    if (log.end == LogEnd::kTorn) ends_torn = true;
  }
  // The only tolerant mode that also takes a last record whose bytes came to the disk in part.
  if (ends_torn) options->wal_recovery_mode = rocksdb::WALRecoveryMode::kPointInTimeRecovery;
  return std::nullopt;
}

Error not_formatted(const std::string& path) {
  return {Code::kNotFound, "There is no formatted cluster database in " + path + ".",
          "Format it with 'failsim-node format', or check the path."};
}

// RocksDB's own lock is per process and directory.
bool is_locked(const rocksdb::Status& status) {
  return status.IsIOError() && status.ToString().find("lock") != std::string::npos &&
         status.ToString().find("/LOCK") != std::string::npos;
}

// Whether another process has it open: RocksDB locks a file of it.
bool is_in_use(const std::string& path) {
  const Result<FileDescriptor> file = open_file(path + "/LOCK", O_RDONLY);
  struct flock lock = {};
  lock.l_type = F_WRLCK;
  return file.ok() && ::fcntl(file.value().get(), F_GETLK, &lock) == 0 && lock.l_type != F_UNLCK;
}

Result<std::unique_ptr<rocksdb::DB>> open_database(const std::string& path,
                                                   const rocksdb::Options& options) {
  rocksdb::DB* db = nullptr;
  const rocksdb::Status status = rocksdb::DB::Open(options, path, &db);
  if (status.ok()) return std::unique_ptr<rocksdb::DB>(db);
  if (is_locked(status)) {
    return Error{Code::kAlreadyExists,
                 "Another process has the cluster database in " + path + " open.",
                 "Stop that process first."};
  }
  if (status.IsCorruption()) return damaged_store(path, status.ToString());
  return failed("open", path, status);
}

// Neither mode takes the lock or writes to the directory. RocksDB defines its read-only mode only
// for a database without a writer. The secondary mode allows a writer, but skips the files that the
// writer deletes while the database is being opened, so such an attempt is rejected here.
Result<std::unique_ptr<rocksdb::DB>> open_for_reading(const std::string& path,
                                                      rocksdb::Options options, bool is_live) {
  std::vector<std::string> files;
  rocksdb::Status status = options.env->GetChildren(path, &files);
  if (!status.ok()) return failed("list", path, status);
  options.max_open_files = -1;  // A table that is open stays readable after its deletion.
  rocksdb::DB* opened = nullptr;
  // A secondary instance needs a directory only for an info log, which `options` replaces.
  status = is_live ? rocksdb::DB::OpenAsSecondary(options, path, "", &opened)
                   : rocksdb::DB::OpenForReadOnly(options, path, &opened);
  std::unique_ptr<rocksdb::DB> db(opened);
  if (status.IsCorruption()) return damaged_store(path, status.ToString());
  if (!status.ok()) return failed("read", path, status);
  const auto is_deleted_data = [&](const std::string& file) {
    return (file.ends_with(".log") || file.ends_with(".sst")) &&
           !options.env->FileExists(path + "/" + file).ok();
  };
  if (std::ranges::none_of(files, is_deleted_data)) return db;
  return Error{Code::kClusterBusy,
               "The cluster database in " + path + " changes too quickly to be read.",
               "Try again."};
}

std::string record_of(const StoreIdentity& identity) {
  pb::StoreRecord record;
  record.set_format(kFormat);
  record.set_node(identity.node);
  record.set_store_id(identity.store_id);
  *record.mutable_bootstrap() = identity.bootstrap;
  return record.SerializeAsString();
}

bool parse_number(std::string_view text, std::uint64_t* number) {
  const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), *number);
  return error == std::errc() && end == text.data() + text.size();
}

bool parse_message(const rocksdb::Slice& bytes, google::protobuf::MessageLite* message) {
  return message->ParseFromArray(bytes.data(), static_cast<int>(bytes.size()));
}

// Takes one key of the database into `recovered`; false if it makes no sense.
bool take_key(std::string_view key, const rocksdb::Slice& value, Recovered* recovered) {
  if (key.starts_with(kLogPrefix)) {
    auto entry = std::make_shared<pb::LogEntry>();
    if (!parse_message(value, entry.get()) || log_key(entry->index()) != key) return false;
    recovered->entries.push_back(std::move(entry));
    return true;
  }
  if (key.starts_with(kRowPrefix)) {
    recovered->rows.push_back({std::string(key.substr(kRowPrefix.size())), value.ToString()});
    return true;
  }
  if (key == kHardStateKey) return parse_message(value, &recovered->hard_state);
  if (key == kLogStartKey) return parse_message(value, &recovered->log_start);
  if (key.starts_with(kStartPrefix)) {
    pb::StoreStartRecord start;
    if (!parse_message(value, &start)) return false;
    recovered->starts.push_back({start.instance(), start.synced()});
    return key == numbered_key(kStartPrefix, recovered->starts.size());
  }
  if (key == kAppliedKey) return parse_number(value.ToStringView(), &recovered->applied);
  if (key == kSyncedKey) return parse_number(value.ToStringView(), &recovered->synced);
  return key == kIdentityKey || key == kStartsKey || key == kRetiredKey;
}

void add_start(std::uint64_t number, const StoreStart& start, rocksdb::WriteBatch* out) {
  pb::StoreStartRecord record;
  record.set_instance(start.instance);
  record.set_synced(start.synced);
  out->Put(numbered_key(kStartPrefix, number), record.SerializeAsString());
  out->Put(kStartsKey, std::to_string(number));
}

void add_log(const DurableBatch& batch, rocksdb::WriteBatch* out) {
  if (batch.truncate_from != 0) out->DeleteRange(log_key(batch.truncate_from), kLogEnd);
  for (const EntryPtr& entry : batch.append) {
    out->Put(log_key(entry->index()), entry->SerializeAsString());
  }
  if (batch.log_start) {
    out->DeleteRange(kLogBegin, log_key(batch.log_start->index() + 1));
    out->Put(kLogStartKey, batch.log_start->SerializeAsString());
  }
}

// Of each row the last change: many entries in one batch change the same few.
std::vector<const RowChange*> last_changes(const std::vector<RowChange>& rows) {
  std::vector<const RowChange*> last;
  last.reserve(rows.size());
  std::unordered_set<std::string_view> seen(rows.size());
  for (auto row = rows.rbegin(); row != rows.rend(); ++row) {
    if (seen.insert(row->key).second) last.push_back(&*row);
  }
  return last;
}

void add_rows(const DurableBatch& batch, rocksdb::WriteBatch* out) {
  if (batch.replace_rows) out->DeleteRange(kRowBegin, kRowEnd);
  std::string key;
  for (const RowChange* row : last_changes(batch.rows)) {
    key.assign(kRowPrefix).append(row->key);
    if (row->value)
      out->Put(key, *row->value);
    else
      out->Delete(key);
  }
  if (batch.applied) out->Put(kAppliedKey, std::to_string(*batch.applied));
}

rocksdb::WriteBatch write_batch_of(const DurableBatch& batch) {
  rocksdb::WriteBatch out;
  if (batch.hard_state) out.Put(kHardStateKey, batch.hard_state->SerializeAsString());
  add_log(batch, &out);
  add_rows(batch, &out);
  if (batch.synced != 0) out.Put(kSyncedKey, std::to_string(batch.synced));
  if (batch.retired) out.Put(kRetiredKey, "");
  return out;
}

// Sorted rows can be written as a table at once, which bypasses the write-ahead log.
rocksdb::Status ingest_rows(rocksdb::DB& db, const std::string& file,
                            const std::vector<RowChange>& rows) {
  if (rows.empty()) return rocksdb::Status::OK();
  const bool drops_from_page_cache = false;  // The node is about to read the table.
  rocksdb::SstFileWriter table({}, db.GetOptions(), nullptr, drops_from_page_cache);
  rocksdb::Status status = table.Open(file);
  std::string key;
  for (auto row = rows.begin(); status.ok() && row != rows.end(); ++row) {
    status = table.Put(key.assign(kRowPrefix).append(row->key), *row->value);
  }
  if (status.ok()) status = table.Finish();
  rocksdb::IngestExternalFileOptions options;
  options.move_files = true;
  options.write_global_seqno = false;
  return status.ok() ? db.IngestExternalFile({file}, options) : status;
}

}  // namespace

std::optional<Error> RocksStore::format(const std::string& path, const StoreIdentity& identity,
                                        const RocksStoreOptions& given, const Recovered& content) {
  rocksdb::Options options = options_for(given);
  options.create_if_missing = true;
  Result<std::unique_ptr<rocksdb::DB>> opened = open_database(path, options);
  if (!opened) return opened.error();
  const std::unique_ptr<rocksdb::DB> db = opened.take();

  std::string present;
  rocksdb::Status status = db->Get({}, kIdentityKey, &present);
  if (status.ok()) {
    return Error{Code::kAlreadyExists, "The cluster database in " + path + " is formatted already.",
                 "Use it as it is, or remove the directory first."};
  }
  if (!status.IsNotFound()) return failed("read", path, status);

  rocksdb::WriteOptions synced;
  synced.sync = true;
  DurableBatch log;
  log.hard_state = content.hard_state;
  log.append = content.entries;
  log.log_start = content.log_start;
  log.applied = content.applied;
  log.synced = content.synced;
  log.retired = identity.is_retired;
  const bool is_blank = content.hard_state.term() == 0 && !identity.is_retired;
  rocksdb::WriteBatch batch = is_blank ? rocksdb::WriteBatch() : write_batch_of(log);
  std::uint64_t starts = 0;
  for (const StoreStart& start : content.starts) add_start(++starts, start, &batch);
  batch.Put(kIdentityKey, record_of(identity));
  status = ingest_rows(*db, path + "/initial-rows", content.rows);
  if (status.ok()) status = db->Write(synced, &batch);
  if (!status.ok()) return failed("format", path, status);
  return std::nullopt;
}

Result<std::unique_ptr<RocksStore>> RocksStore::open_uncounted(const std::string& path,
                                                               const RocksStoreOptions& given) {
  rocksdb::Options options = options_for(given);
  if (!options.env->FileExists(path + "/CURRENT").ok()) return not_formatted(path);
  if (auto error = check_file_list(path, options.env)) return *error;
  if (auto error = prepare_recovery(path, &options)) return *error;
  Result<std::unique_ptr<rocksdb::DB>> db = open_database(path, options);
  if (!db) return db.error();

  std::unique_ptr<RocksStore> store(new RocksStore(path, db.take()));
  if (auto error = store->load_identity()) return *error;
  return store;
}

Result<std::unique_ptr<RocksStore>> RocksStore::open(const std::string& path,
                                                     const RocksStoreOptions& given) {
  Result<std::unique_ptr<RocksStore>> store = open_uncounted(path, given);
  if (!store) return store;
  if (const std::uint32_t format = store.value()->identity_.format; format != kStoreFormat) {
    return Error{Code::kInvalidData,
                 "The cluster database in " + path + " has the older store format " +
                     std::to_string(format) + ".",
                 "To convert it, run: failsim down && failsim up"};
  }
  if (auto error = store.value()->count_start(given.instance)) return *error;
  return store;
}

std::optional<Error> RocksStore::inherit_starts(const std::string& path, const Recovered& other) {
  const Result<std::unique_ptr<RocksStore>> store = open_uncounted(path, {});
  if (!store) return store.error();
  rocksdb::WriteBatch batch;
  std::uint64_t number = 0;
  for (const StoreStart& start : other.starts) add_start(++number, start, &batch);
  batch.Put(kSyncedKey, std::to_string(other.synced));
  return store.value()->commit(batch, true);
}

// An attempt counts only if no process has opened or closed the database meanwhile.
Result<StoreContent> RocksStore::look(const std::string& path) {
  constexpr int kAttempts = 200;
  for (int attempt = 1;; ++attempt) {
    const bool was_in_use = is_in_use(path);
    Result<StoreContent> found = look_once(path, was_in_use);
    const bool is_final = was_in_use ? found.ok() : !is_in_use(path);
    if (is_final || attempt == kAttempts) return found;
  }
}

Result<std::unique_ptr<RocksStore>> RocksStore::open_unchanged(const std::string& path,
                                                               bool is_live,
                                                               std::optional<Error>& damage) {
  rocksdb::Options options = options_for({});
  if (!options.env->FileExists(path + "/CURRENT").ok()) return not_formatted(path);
  if (auto error = check_file_list(path, options.env)) return *error;
  // RocksDB would take damage for the end of the write-ahead log, and return older data silently.
  damage = prepare_recovery(path, &options);
  if (damage && is_live) return *damage;
  options.wal_recovery_mode = rocksdb::WALRecoveryMode::kPointInTimeRecovery;
  Result<std::unique_ptr<rocksdb::DB>> db = open_for_reading(path, options, is_live);
  if (!db) return db.error();
  std::unique_ptr<RocksStore> store(new RocksStore(path, db.take()));
  if (auto error = store->load_identity()) return damage.value_or(*error);
  return store;
}

Result<StoreContent> RocksStore::look_once(const std::string& path, bool is_live) {
  std::optional<Error> damage;
  const Result<std::unique_ptr<RocksStore>> store = open_unchanged(path, is_live, damage);
  if (!store) return store.error();
  Result<Recovered> recovered = store.value()->read();
  if (!recovered) return damage.value_or(recovered.error());
  return StoreContent{store.value()->identity(), recovered.take(), std::move(damage)};
}

Result<StoreIdentity> RocksStore::identify(const std::string& path) {
  std::optional<Error> damage;
  const Result<std::unique_ptr<RocksStore>> store = open_unchanged(path, false, damage);
  if (!store) return store.error();
  if (damage) return *damage;
  return store.value()->identity();
}

RocksStore::RocksStore(std::string path, std::unique_ptr<rocksdb::DB> db)
    : path_(std::move(path)), db_(std::move(db)) {}

RocksStore::~RocksStore() = default;

std::optional<Error> RocksStore::load_identity() {
  std::string bytes;
  rocksdb::Status status = db_->Get({}, kIdentityKey, &bytes);
  if (status.IsNotFound()) return not_formatted(path_);
  if (status.IsCorruption()) return damaged_store(path_, status.ToString());
  if (!status.ok()) return failed("read", path_, status);
  pb::StoreRecord record;
  if (!parse_message(bytes, &record)) return damaged_store(path_, "meta/identity does not parse");
  if (record.format() < kOldestFormat || record.format() > kFormat) {
    return Error{Code::kInvalidData,
                 "The cluster database in " + path_ + " has disk format " +
                     std::to_string(record.format() - 1) + "; this program knows format " +
                     std::to_string(kStoreFormat) + ".",
                 "Use the version of failsim-node that wrote it."};
  }
  identity_.node = record.node();
  identity_.store_id = record.store_id();
  identity_.bootstrap = record.bootstrap();
  identity_.format = record.format() - 1;
  status = db_->Get({}, kRetiredKey, &bytes);
  if (!status.ok() && !status.IsNotFound()) return failed("read", path_, status);
  identity_.is_retired = status.ok();
  return std::nullopt;
}

std::optional<Error> RocksStore::count_start(std::uint32_t instance) {
  if (failure_) return failure_;
  std::string text;
  const rocksdb::Status status = db_->Get({}, kStartsKey, &text);
  if (status.IsCorruption()) return damaged_store(path_, status.ToString());
  if (!status.ok() && !status.IsNotFound()) return failed("read", path_, status);
  std::uint64_t starts = 0;
  if (status.ok() && !parse_number(text, &starts)) {
    return damaged_store(path_, "meta/starts is not a number");
  }
  identity_.starts = starts + 1;
  std::string synced;
  const rocksdb::Status read = db_->Get({}, kSyncedKey, &synced);
  if (!read.ok() && !read.IsNotFound()) return failed("read", path_, read);
  std::uint64_t batches = 0;
  if (read.ok() && !parse_number(synced, &batches)) {
    return damaged_store(path_, "meta/synced is not a number");
  }
  rocksdb::WriteBatch batch;
  add_start(identity_.starts, {instance, batches}, &batch);
  return commit(batch, true);
}

Result<Recovered> RocksStore::recover() {
  if (failure_) return *failure_;
  std::string mark;
  const rocksdb::Status status = db_->Get({}, kRetiredKey, &mark);
  if (status.ok()) return superseded_store("The cluster database in " + path_);
  if (!status.IsNotFound()) return failed("read", path_, status);
  return read();
}

Result<Recovered> RocksStore::read() {
  Recovered recovered;
  const std::unique_ptr<rocksdb::Iterator> rows(db_->NewIterator({}));
  for (rows->SeekToFirst(); rows->Valid(); rows->Next()) {
    const std::string_view key = rows->key().ToStringView();
    if (!take_key(key, rows->value(), &recovered)) {
      return damaged_store(path_, "the key '" + std::string(key) + "' or its value is invalid");
    }
  }
  if (rows->status().IsCorruption()) return damaged_store(path_, rows->status().ToString());
  if (!rows->status().ok()) return failed("read", path_, rows->status());
  if (auto wrong = log_damage(recovered)) return damaged_store(path_, *wrong);
  return recovered;
}

std::optional<Error> RocksStore::write(const DurableBatch& batch) {
  if (failure_) return failure_;
  if (batch.empty()) return std::nullopt;
  rocksdb::WriteBatch out = write_batch_of(batch);
  return commit(out, batch.needs_sync());
}

// RocksDB would do it by itself and leave the end of the old log unsynced. A loss of power could
// then take that and leave what the new one has: a hole in what was written.
rocksdb::Status RocksStore::begin_new_log() {
  log_bytes_ = 0;
  const rocksdb::Status status = db_->SyncWAL();
  if (!status.ok()) return status;
  rocksdb::FlushOptions flush;
  flush.wait = false;
  flush.allow_write_stall = true;
  return db_->Flush(flush);
}

// A database that failed to write is closed, never resumed: what it would do next is not known.
std::optional<Error> RocksStore::commit(rocksdb::WriteBatch& batch, bool sync) {
  assert(!failure_);
  rocksdb::WriteOptions options;
  options.sync = sync;
  rocksdb::Status status = db_->Write(options, &batch);
  log_bytes_ += batch.GetDataSize();
  if (status.ok() && log_bytes_ >= kLogBytes) status = begin_new_log();
  if (status.ok()) return std::nullopt;
  failure_ = failed("write to", path_, status);
  db_.reset();
  return failure_;
}

}  // namespace failsim
