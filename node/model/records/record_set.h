// The records of one computer, as a value. A copy is cheap, and another thread may use it.
//
// The set stores only the fields that were written, so a class can gain a field or change a default
// without a conversion. It checks nothing; changes.h does. A type whose name begins with a dot is
// bookkeeping, and is not a record class.
#pragma once

#include <memory>

#include "cluster/state/shared_map.h"
#include "node/model/records/record_class.h"

namespace failsim::records {

class RecordSet {
 public:
  struct Usage {
    std::size_t records = 0;
    std::size_t bytes = 0;  // This counts the keys, and the fields as JSON.
  };

  // These include the built-in records, and fill in every field. `type` must name a record class.
  std::optional<Record> find(std::string_view type, std::string_view key) const;
  // Returns the records whose keys begin with `prefix`: the built-in ones, and then the others in
  // the order of their creation.
  std::vector<Record> list(std::string_view type, std::string_view prefix) const;

  // These return only what was written. A pointer is valid until its record is changed.
  const Record* stored(std::string_view type, std::string_view key) const;
  // The records are in the order of their creation.
  std::vector<const Record*> all_stored(std::string_view type, std::string_view prefix = "") const;
  Usage usage(std::string_view type) const;
  // Returns the revision of the last change.
  std::uint64_t revision() const { return revision_; }

  void put(std::string_view type, std::string_view key, json::object fields);
  void erase(std::string_view type, std::string_view key);
  // The type must have a record.
  void erase_oldest(std::string_view type);

  // These return a journal entry: for the calls of put() and erase() on this set, or for all of it.
  std::string encode_changes() const;
  std::string encode_all() const;
  // Applies a journal entry. Returns false, and changes nothing, if the entry is malformed.
  bool replay(std::string_view entry);

 private:
  using RowId = std::pair<std::string, std::string>;  // the type and the case-folded key
  struct Row {
    Record record;
    std::uint64_t created = 0;  // its first revision
    std::size_t bytes = 0;
  };
  static constexpr std::uint64_t kBuiltInRevision = 1;

  const Row* row(const RowId& id) const;
  void add_row(const RowId& id, Record record, std::uint64_t created);
  void remove_row(const RowId& id);
  json::object encode_row(const RowId& id) const;
  static Record filled_in(const RecordClass& type, const BuiltIn* built_in, const Record* written);

  SharedMap<RowId, std::shared_ptr<const Row>> rows_;
  SharedMap<std::pair<std::string, std::uint64_t>, std::string> keys_by_age_;
  SharedMap<std::string, Usage> usage_;
  SharedMap<RowId> changed_;
  std::uint64_t revision_ = kBuiltInRevision;
};

}  // namespace failsim::records
