// Declares a class of records. A record is a piece of a computer's own state, such as a firewall
// rule: a key, typed fields and a revision. It is not replicated, and needs no quorum.
//
// Each header in classes/ defines `kClass` in the namespace failsim::records::FILE_NAME, and the
// build collects them. HTTP, WMI, the reference page, the plain cmdlets, reset, snapshot, backup
// and export all follow from that declaration.
#pragma once

#include <cstdint>
#include <limits>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include <boost/json/object.hpp>

#include "cluster/base/error.h"
#include "node/model/value.h"

namespace failsim::records {

namespace json = boost::json;
using model::kFlag, model::kSint32, model::kSint64, model::kText, model::kUint16, model::kUint32,
    model::kUint64, model::many, model::or_null;

struct Record {
  std::string key;             // Keys ignore letter case and keep their first spelling.
  std::uint64_t revision = 0;  // It grows with each write, and is never used again for the key.
  json::object fields;

  // These throw if the field is missing or has another type.
  std::string text(std::string_view field) const;
  std::uint64_t number(std::string_view field) const;
  bool flag(std::string_view field) const;
};

class RecordSet;  // record_set.h

struct Field {
  std::string_view name = {};
  model::Type type = kText;  // a flag, an integer or text; many() and or_null() can be applied
  std::string_view help = {};
  // The default, as JSON. Without one, it is null if the type allows that, and otherwise false, 0,
  // empty text or an empty list.
  std::string_view initial = {};
  // The words that the text can be, separated by `|`. They are stored in this spelling.
  std::string_view choices = {};
  std::uint64_t maximum = std::numeric_limits<std::uint64_t>::max();  // for an unsigned number
  bool is_required = false;  // A new record must have the field.
  // The node sets this text to the role of the last writer, `operate` or `break`, and ignores the
  // value that a client sends.
  bool is_writer = false;

  // For the generated cmdlets:
  std::string_view parameter = {};  // the name of the parameter, if it is not that of the field
  std::string_view aliases = {};    // separated by `|`
  // The type of the parameter, if it is not that of the field: "string" or "switch" for a flag, or
  // "string[]" for a text that joins the items with commas.
  std::string_view parameter_type = {};
  std::string_view parameter_pattern = {};  // a regular expression that PowerShell validates
};

// A record that every computer has. It can be changed, and removing it restores these values.
struct BuiltIn {
  std::string_view key;
  std::string_view fields = "{}";  // a JSON object
};

// A generated cmdlet, whose noun is the name of the class. Its parameters are the filters, the
// values and -ComputerName, in this order. Both lists name fields or the key, separated by `|`.
struct Cmdlet {
  std::string_view verb = {};  // Get, New, Set, Remove, or Enable or Disable for the field Enabled
  std::string_view filters = {};  // A piped object gives the key, or else every filter.
  std::string_view values = {};
  // The value that gives the key. Set then creates a missing record. New generates a key if none is
  // given.
  std::string_view key_from = {};
  std::string_view switches = {};  // They are accepted, and change nothing.
  bool is_positional = true;
  bool needs_filter = false;
};

struct RecordClass {
  std::string_view name = {};  // "NetFirewallRule"; it ignores letter case
  std::string_view help = {};
  // The property that shows the key in WMI and PowerShell. It is text, and is not in `fields`.
  Field key = {.name = "Name", .help = "The name."};
  std::span<const Field> fields = {};
  std::span<const BuiltIn> built_in = {};
  bool is_fixed = false;  // Only the built-in keys exist.

  // Judges a written record. `after` has the records as they are if the whole batch is accepted.
  std::optional<Error> (*check)(const Record& record, const RecordSet& after) = nullptr;
  // A valid record for tests. A fixed class, or one whose defaults are not valid, needs its own.
  // The tests replace each `#` in it with 1 and with 2 to get two records.
  BuiltIn example = {"example#"};

  std::size_t max_records = 10'000;  // on one computer
  std::size_t max_bytes = 16'384;    // This limits one record's fields, measured as JSON.
  bool drops_oldest = false;  // At max_records, a new record replaces the oldest, as in a log.
  bool needs_administrator = false;  // Otherwise, the gateway's operator may write too.

  // If they are set, WMI shows the key and the fields as a read-only class.
  std::string_view wmi_namespace = {};
  std::string_view wmi_name = {};

  // The KIND under which the node property HostObjects shows the records. If it ends in `*`, it is
  // a prefix, and the key of a record is the rest of the KIND, a slash and the NAME.
  std::string_view host_object_kind = {};
  std::span<const Cmdlet> cmdlets = {};
  std::string_view term = {};  // what help and messages call one record: "firewall rule"
};

// Returns the classes in the order of their file names.
std::span<const RecordClass* const> record_classes();
// Returns null if there is no such class.
const RecordClass* find_record_class(std::string_view name);

}  // namespace failsim::records
