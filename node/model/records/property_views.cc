#include "node/model/records/property_views.h"

#include <algorithm>
#include <map>

#include "cluster/base/unicode.h"
#include "node/model/records/field_value.h"

namespace failsim::records {
namespace {

// The first two have a list of entries for each property. The third has only one record.
constexpr std::string_view kUnconverted = ".unconverted";
constexpr std::string_view kLastText = ".text";
constexpr std::string_view kConversion = ".conversion";

Entries kept_entries(const RecordSet& set, std::string_view type, const PropertyView& view) {
  Entries entries;
  if (const Record* kept = set.stored(type, view.property)) {
    for (const json::value& entry : kept->fields.at("entries").as_array())
      entries.push_back(plain_text(entry));
  }
  return entries;
}

void keep_entries(RecordSet& set, std::string_view type, const PropertyView& view,
                  const Entries& entries) {
  if (entries.empty()) return set.erase(type, view.property);
  set.put(type, view.property, {{"entries", json::array(entries.begin(), entries.end())}});
}

// What two values of a property say about one record.
struct EntryDifference {
  Change after;
  std::optional<json::object> before = {};
  Entries entries = {};  // those of `after`
};

// Adds the new entries that fit no class to `unconverted`.
std::vector<EntryDifference> compare_entries(const PropertyView& view, const Entries& before,
                                             const Entries& after, Entries& unconverted) {
  std::vector<EntryDifference> all;
  std::map<std::pair<std::string_view, std::string>, std::size_t> positions;
  const auto difference_of = [&](const Change& change) -> EntryDifference& {
    const auto [found, is_new] =
        positions.try_emplace({change.type->name, folded(change.key)}, all.size());
    if (is_new) all.push_back({{change.type, change.key}});
    return all[found->second];
  };
  for (const std::string& entry : after) {
    const std::optional<Change> change = parse_entry(view, entry);
    if (!change) {
      unconverted.push_back(entry);
      continue;
    }
    EntryDifference& difference = difference_of(*change);
    difference.entries.push_back(entry);
    for (const auto& [name, value] : change->fields) difference.after.fields[name] = value;
  }
  for (const std::string& entry : before) {
    const std::optional<Change> change = parse_entry(view, entry);
    if (!change) continue;
    std::optional<json::object>& fields = difference_of(*change).before;
    if (!fields) fields.emplace();
    for (const auto& [name, value] : change->fields) (*fields)[name] = value;
  }
  return all;
}

// Returns false if the new entries do not make a valid record.
bool apply_difference(RecordSet& set, const EntryDifference& difference) {
  Change change = difference.after;
  const bool is_listed = !difference.entries.empty();
  if (is_listed && difference.before == change.fields) return true;
  for (const auto& [name, former] : difference.before.value_or(json::object())) {
    // This adds a null for a field that is no longer listed.
    if (change.fields[name] == former) change.fields.stable_erase(name);
  }
  const bool is_valid = !load_change(set, change);
  // Another property may show the remaining fields.
  const Record* record = set.stored(change.type->name, change.key);
  const bool is_empty = !is_listed && record != nullptr && record->fields.empty();
  if (is_empty || (!is_valid && difference.before)) set.erase(change.type->name, change.key);
  return is_valid;
}

void change_entries(RecordSet& set, const PropertyView& view, Entries before,
                    const Entries& after) {
  for (const std::string& entry : unconverted_entries(set, view)) std::erase(before, entry);
  Entries unconverted;
  for (const EntryDifference& difference : compare_entries(view, before, after, unconverted)) {
    if (!apply_difference(set, difference))
      unconverted.insert(unconverted.end(), difference.entries.begin(), difference.entries.end());
  }
  keep_entries(set, kUnconverted, view, unconverted);
}

}  // namespace

const PropertyView* view_named(std::string_view property) {
  const PropertyView* view = std::ranges::find(kPropertyViews, property, &PropertyView::property);
  return view == std::end(kPropertyViews) ? nullptr : view;
}

Entries unconverted_entries(const RecordSet& set, const PropertyView& view) {
  return kept_entries(set, kUnconverted, view);
}

Entries read_view(const RecordSet& set, const PropertyView& view) {
  Entries entries = format_entries(view, set);
  for (std::string& entry : unconverted_entries(set, view)) entries.push_back(std::move(entry));
  return entries;
}

void write_view(RecordSet& set, const PropertyView& view, const Entries& entries) {
  keep_entries(set, kUnconverted, view, {});
  change_entries(set, view, format_entries(view, set), entries);
}

bool is_converted(const RecordSet& set) {
  const Record* progress = set.stored(kConversion, "");
  return progress != nullptr && progress->flag("is_final");
}

void convert_properties(RecordSet& set, const ClusterState& state, const pb::Node& node) {
  if (is_converted(set)) return;
  for (const PropertyView& view : kPropertyViews) {
    // A stored journal may have followed an earlier text without being converted.
    const Entries before = kept_entries(set, kLastText, view);
    const Entries text = state.property(ObjectKind::kNode, node.name(), view.property).texts();
    if (text != before) change_entries(set, view, before, text);
  }
  set.put(kConversion, "", {{"is_final", true}});
}

}  // namespace failsim::records
