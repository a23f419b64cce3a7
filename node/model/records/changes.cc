#include "node/model/records/changes.h"

#include <boost/json/serialize.hpp>

#include "cluster/base/unicode.h"
#include "cluster/base/units.h"
#include "cluster/request/words.h"
#include "node/model/records/field_value.h"

namespace failsim::records {
namespace {

std::string record_name(const Change& change) {
  return std::string(change.type->name) + " '" + shortened(change.key) + "'";
}

std::optional<Error> check_revision(const RecordSet& set, const Change& change) {
  if (!change.revision) return std::nullopt;
  const std::optional<Record> present = set.find(change.type->name, change.key);
  if (*change.revision == (present ? present->revision : 0)) return std::nullopt;
  if (*change.revision == 0)
    return Error{Code::kAlreadyExists, "'" + shortened(change.key) + "' exists.", ""};
  return Error{Code::kRevisionMismatch, record_name(change) + " has changed since it was read.",
               "Read the record again, and repeat the change."};
}

Error unknown_field(const RecordClass& type, const std::string& name) {
  std::vector<std::string_view> known;
  for (const Field& field : type.fields) known.push_back(field.name);
  return {Code::kInvalidParameter,
          std::string(type.name) + " has no field '" + shortened(name) + "'.",
          did_you_mean(name, known, "See docs/reference/objects.md for the fields.")};
}

Result<json::object> merged_fields(json::object fields, const Change& change, bool is_built_in) {
  for (const auto& [name, value] : change.fields) {
    const Field* field = find_field(*change.type, name);
    if (field == nullptr) return unknown_field(*change.type, name);
    if (value.is_null()) {
      fields.stable_erase(field->name);
      continue;
    }
    Result<json::value> checked = checked_value(*field, value);
    if (!checked) return checked.error();
    fields[field->name] = checked.take();
  }
  for (const Field& field : change.type->fields) {
    if (!field.is_required || is_built_in || fields.contains(field.name)) continue;
    return Error{Code::kInvalidParameter,
                 record_name(change) + " needs the field " + std::string(field.name) + ".", ""};
  }
  return fields;
}

bool is_within_limits(const RecordClass& type, const RecordSet::Usage& usage) {
  return usage.records <= type.max_records && usage.bytes <= kMostClassBytes;
}

std::optional<Error> check_limits(const RecordSet& set, const Change& change,
                                  const json::object& fields) {
  const RecordClass& type = *change.type;
  const std::size_t bytes = json::serialize(fields).size();
  if (bytes > type.max_bytes) {
    return Error{Code::kNoSystemResources,
                 record_name(change) + " would be larger than " + show_size(type.max_bytes) + ".",
                 "Shorten its fields."};
  }
  RecordSet::Usage usage = set.usage(type.name);
  usage.bytes += bytes;
  if (const Record* former = set.stored(type.name, change.key)) {
    usage.bytes -= json::serialize(former->fields).size();
  } else {
    usage.bytes += change.key.size();
    ++usage.records;
  }
  if (type.drops_oldest || is_within_limits(type, usage)) return std::nullopt;
  return Error{Code::kNoSystemResources,
               "A computer holds at most " + std::to_string(type.max_records) +
                   " records of the class " + std::string(type.name) + ", with " +
                   show_size(kMostClassBytes) + " in all.",
               "Remove some of them first."};
}

// A client may spell a field in any case, so each of its spellings is left out.
Change with_writer(const Change& change, std::string_view role) {
  Change stamped = change;
  for (const auto& given : change.fields) {
    const Field* field = find_field(*change.type, given.key());
    if (field != nullptr && field->is_writer) stamped.fields.stable_erase(given.key());
  }
  for (const Field& field : change.type->fields) {
    if (field.is_writer) stamped.fields[field.name] = role;
  }
  return stamped;
}

}  // namespace

Result<const RecordClass*> record_class_named(const std::string& name) {
  if (const RecordClass* type = find_record_class(name)) return type;
  std::vector<std::string_view> known;
  for (const RecordClass* type : record_classes()) known.push_back(type->name);
  return Error{Code::kNotFound, "There is no record class '" + shortened(name) + "'.",
               did_you_mean(name, known, "See docs/reference/objects.md for the classes.")};
}

std::optional<Error> load_change(RecordSet& set, const Change& change) {
  const RecordClass& type = *change.type;
  if (change.key.empty() || change.key.size() > kLongestKey || !characters_in(change.key)) {
    return Error{
        Code::kInvalidParameter,
        "The key of a record has to be 1 to " + std::to_string(kLongestKey) + " bytes of UTF-8.",
        ""};
  }
  if (auto error = check_revision(set, change)) return error;
  if (change.removes) {
    set.erase(type.name, change.key);
    return std::nullopt;
  }
  const BuiltIn* built_in = find_built_in(type, change.key);
  if (type.is_fixed && built_in == nullptr)
    return Error{Code::kNotFound, "There is no " + record_name(change) + ", and none can be added.",
                 ""};
  const Record* former = set.stored(type.name, change.key);
  Result<json::object> fields = merged_fields(former == nullptr ? json::object() : former->fields,
                                              change, built_in != nullptr);
  if (!fields) return fields.error();
  if (auto error = check_limits(set, change, fields.value())) return error;
  set.put(type.name, built_in == nullptr ? change.key : built_in->key, fields.take());
  while (!is_within_limits(type, set.usage(type.name))) set.erase_oldest(type.name);
  return std::nullopt;
}

std::optional<Error> apply_batch(RecordSet& set, const std::vector<Change>& changes,
                                 std::string_view role) {
  RecordSet after = set;
  for (const Change& change : changes) {
    if (change.type->needs_administrator && role != kAdministratorRole) {
      return Error{
          Code::kAccessDenied,
          "Access is denied: only an administrator may change " + record_name(change) + ".", ""};
    }
    if (auto error = load_change(after, with_writer(change, role))) return error;
  }
  for (const Change& change : changes) {
    if (change.type->check == nullptr) continue;
    const std::optional<Record> record = after.find(change.type->name, change.key);
    if (!record) continue;
    if (auto error = change.type->check(*record, after)) return error;
  }
  set = after;
  return std::nullopt;
}

bool note_request(RecordSet& set, const std::string& id) {
  constexpr std::string_view kRequests = ".request";
  // Keys ignore letter case, but IDs do not.
  const Record* known = set.stored(kRequests, id);
  if (known != nullptr && known->key == id) return false;
  set.erase(kRequests, id);
  set.put(kRequests, id, {});
  if (set.usage(kRequests).records > kRequestsKept) set.erase_oldest(kRequests);
  return true;
}

}  // namespace failsim::records
