#include "node/model/records/record_set.h"

#include <algorithm>
#include <set>

#include <boost/json/parse.hpp>
#include <boost/json/serialize.hpp>

#include "cluster/base/unicode.h"
#include "node/model/records/field_value.h"

namespace failsim::records {
namespace {

bool has_member(const json::value& value, std::string_view name, json::kind kind) {
  const json::value* member = value.is_object() ? value.get_object().if_contains(name) : nullptr;
  return member != nullptr && member->kind() == kind &&
         (!member->is_int64() || member->get_int64() > 0);
}

// A row without fields stands for a removed record.
bool is_encoded_row(const json::value& row) {
  using enum json::kind;
  return has_member(row, "class", string) && has_member(row, "key", string) &&
         (!row.get_object().contains("fields") ||
          (has_member(row, "fields", object) && has_member(row, "revision", int64) &&
           has_member(row, "created", int64)));
}

std::string encode_entry(std::uint64_t revision, json::array rows) {
  return json::serialize(json::object{{"revision", revision}, {"rows", std::move(rows)}});
}

}  // namespace

Record RecordSet::filled_in(const RecordClass& type, const BuiltIn* built_in,
                            const Record* written) {
  Record record{"", kBuiltInRevision, json::object(type.fields.size())};
  for (const Field& field : type.fields) record.fields[field.name] = initial_value(field);
  const auto overwrite = [&record](const json::object& fields) {
    for (const auto& [name, value] : fields) {
      if (json::value* declared = record.fields.if_contains(name)) *declared = value;
    }
  };
  if (built_in != nullptr) {
    record.key = built_in->key;
    overwrite(json::parse(built_in->fields).as_object());
  }
  if (written != nullptr) {
    record.key = written->key;
    record.revision = written->revision;
    overwrite(written->fields);
  }
  return record;
}

std::optional<Record> RecordSet::find(std::string_view type, std::string_view key) const {
  const RecordClass& declared = *find_record_class(type);
  const BuiltIn* built_in = find_built_in(declared, key);
  const Record* written = stored(declared.name, key);
  if (built_in == nullptr && written == nullptr) return std::nullopt;
  return filled_in(declared, built_in, written);
}

std::vector<Record> RecordSet::list(std::string_view type, std::string_view prefix) const {
  const RecordClass& declared = *find_record_class(type);
  std::vector<Record> records;
  std::set<const Record*> listed;
  for (const BuiltIn& one : declared.built_in) {
    if (!folded(one.key).starts_with(folded(prefix))) continue;
    const Record* written = stored(declared.name, one.key);
    records.push_back(filled_in(declared, &one, written));
    listed.insert(written);
  }
  for (const Record* written : all_stored(declared.name, prefix)) {
    if (!listed.contains(written)) records.push_back(filled_in(declared, nullptr, written));
  }
  return records;
}

const RecordSet::Row* RecordSet::row(const RowId& id) const {
  const auto found = rows_.find(id);
  return found == rows_.end() ? nullptr : found->second.get();
}

const Record* RecordSet::stored(std::string_view type, std::string_view key) const {
  const Row* found = row(RowId(type, folded(key)));
  return found == nullptr ? nullptr : &found->record;
}

std::vector<const Record*> RecordSet::all_stored(std::string_view type,
                                                 std::string_view prefix) const {
  const RowId first(type, folded(prefix));
  std::vector<const Row*> found;
  for (auto next = rows_.lower_bound(first); next != rows_.end(); ++next) {
    const auto& [id, one] = *next;
    if (id.first != type || !id.second.starts_with(first.second)) break;
    found.push_back(one.get());
  }
  std::ranges::sort(found, {}, &Row::created);
  std::vector<const Record*> records;
  records.reserve(found.size());
  for (const Row* one : found) records.push_back(&one->record);
  return records;
}

RecordSet::Usage RecordSet::usage(std::string_view type) const {
  const auto found = usage_.find(std::string(type));
  return found == usage_.end() ? Usage() : found->second;
}

void RecordSet::add_row(const RowId& id, Record record, std::uint64_t created) {
  remove_row(id);
  const std::size_t bytes = record.key.size() + json::serialize(record.fields).size();
  const Usage used = usage(id.first);
  usage_.put(id.first, {used.records + 1, used.bytes + bytes});
  keys_by_age_.put({id.first, created}, id.second);
  rows_.put(id, std::make_shared<const Row>(Row{std::move(record), created, bytes}));
}

void RecordSet::remove_row(const RowId& id) {
  const Row* former = row(id);
  if (former == nullptr) return;
  const Usage used = usage(id.first);
  usage_.put(id.first, {used.records - 1, used.bytes - former->bytes});
  keys_by_age_.erase({id.first, former->created});
  rows_.erase(id);
}

void RecordSet::put(std::string_view type, std::string_view key, json::object fields) {
  const RowId id(type, folded(key));
  const Row* former = row(id);
  ++revision_;
  add_row(id,
          {former == nullptr ? std::string(key) : former->record.key, revision_, std::move(fields)},
          former == nullptr ? revision_ : former->created);
  changed_.put(id);
}

void RecordSet::erase(std::string_view type, std::string_view key) {
  const RowId id(type, folded(key));
  if (row(id) == nullptr) return;
  ++revision_;
  remove_row(id);
  changed_.put(id);
}

void RecordSet::erase_oldest(std::string_view type) {
  erase(type, keys_by_age_.lower_bound({std::string(type), 0})->second);
}

json::object RecordSet::encode_row(const RowId& id) const {
  const Row* found = row(id);
  if (found == nullptr) return {{"class", id.first}, {"key", id.second}};
  return {{"class", id.first},
          {"key", found->record.key},
          {"revision", found->record.revision},
          {"created", found->created},
          {"fields", found->record.fields}};
}

std::string RecordSet::encode_changes() const {
  json::array rows;
  for (const auto& change : changed_) rows.push_back(encode_row(change.first));
  return encode_entry(revision_, std::move(rows));
}

std::string RecordSet::encode_all() const {
  json::array rows;
  for (const auto& one : rows_) rows.push_back(encode_row(one.first));
  return encode_entry(revision_, std::move(rows));
}

bool RecordSet::replay(std::string_view entry) {
  boost::system::error_code error;
  const json::value parsed = json::parse(entry, error);
  if (error || !has_member(parsed, "revision", json::kind::int64) ||
      !has_member(parsed, "rows", json::kind::array) ||
      !std::ranges::all_of(parsed.at("rows").get_array(), is_encoded_row))
    return false;
  revision_ = parsed.at("revision").to_number<std::uint64_t>();
  for (const json::value& one : parsed.at("rows").get_array()) {
    const std::string key = plain_text(one.at("key"));
    const RowId id(plain_text(one.at("class")), folded(key));
    if (const json::value* fields = one.get_object().if_contains("fields")) {
      add_row(id, {key, one.at("revision").to_number<std::uint64_t>(), fields->get_object()},
              one.at("created").to_number<std::uint64_t>());
    } else {
      remove_row(id);
    }
  }
  return true;
}

}  // namespace failsim::records
