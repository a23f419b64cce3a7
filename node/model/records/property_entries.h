// The text formats of the node properties that show records, such as `web=C:\web` in Shares.
#pragma once

#include "node/model/records/changes.h"

namespace failsim::records {

using Entries = std::vector<std::string>;

struct PropertyView {
  enum class Form : std::uint8_t {
    kOneField,    // the key, the separator and the value of `field`; or only the key
    kEachField,   // KEY/FIELD=VALUE
    kHostObjects  // KIND/KEY/FIELD=JSON, percent-encoded, for every class with a host_object_kind
  };

  std::string_view property;
  Form form;
  char separator = '=';
  std::string_view type = {};
  std::string_view field = {};
};

// HostObjects is last, because it adds fields to the records of Shares.
inline constexpr PropertyView kPropertyViews[] = {
    {"Adapters", PropertyView::Form::kEachField, '=', "NetAdapterSetting"},
    {"Features", PropertyView::Form::kOneField, '=', "AddedFeature"},
    {"HotFixes", PropertyView::Form::kOneField, ' ', "HotFix", "InstalledOn"},
    {"ServiceStartModes", PropertyView::Form::kOneField, '=', "ServiceSetting", "StartMode"},
    {"ServiceStates", PropertyView::Form::kOneField, '=', "ServiceSetting", "State"},
    {"Shares", PropertyView::Form::kOneField, '=', "SmbShare", "Path"},
    {"HostObjects", PropertyView::Form::kHostObjects}};

// Returns the change that writes the entry, or nothing if the entry fits no record class.
std::optional<Change> parse_entry(const PropertyView& view, std::string_view entry);
Entries format_entries(const PropertyView& view, const RecordSet& set);

}  // namespace failsim::records
