#include "node/model/records/record_class.h"

#include <algorithm>

#include "cluster/base/unicode.h"

namespace failsim::records {

std::string Record::text(std::string_view field) const {
  return std::string(fields.at(field).as_string());
}

std::uint64_t Record::number(std::string_view field) const {
  return fields.at(field).to_number<std::uint64_t>();
}

bool Record::flag(std::string_view field) const {
  return fields.at(field).as_bool();
}

const RecordClass* find_record_class(std::string_view name) {
  for (const RecordClass* type : record_classes()) {
    if (std::ranges::equal(type->name, name, {}, ascii_lower, ascii_lower)) return type;
  }
  return nullptr;
}

}  // namespace failsim::records
