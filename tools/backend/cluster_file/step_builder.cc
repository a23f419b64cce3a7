#include "tools/backend/cluster_file/step_builder.h"

#include <algorithm>

#include "cluster/base/unicode.h"
#include "cluster/hardware/stored_json.h"
#include "cluster/property/value_words.h"
#include "cluster/request/words.h"
#include "cluster/state/affinity.h"
#include "cluster/state/networks.h"
#include "tools/backend/cluster_file/hardware_yaml.h"
#include "tools/backend/cluster_file/keys.h"

namespace failsim::whatif {
namespace {

// These settings of the cluster are requests, because apply converts or checks them.
bool needs_request(const PropertySpec& spec) {
  return spec.name == kDisksJson || spec.name == kMigrationOrder || spec.name == kMigrationExcluded;
}

Stage stage_of(const PropertySpec& spec) {
  if (spec.kind == ObjectKind::kSwitch) return Stage::kSwitches;
  if (spec.name == "MaximumMemory" || (spec.kind == ObjectKind::kVolume && spec.name == "Size"))
    return Stage::kLimits;
  const bool relates = spec.name == kSameNode || spec.name == kMembers || spec.name == "Parent";
  return relates ? Stage::kCompany : Stage::kProperties;
}

}  // namespace

void StepBuilder::read_properties(const Entries& fields, const std::vector<ObjectKind>& kinds,
                                  const std::string& object) {
  for (const Entry* entry : fields.rest()) {
    const Result<const PropertySpec*> found = property_called(entry->key, kinds, fields.known());
    if (!found) {
      problems_.add(
          entry->position, found.error().message,
          entry->value.IsNull() ? std::string(scenario::kCommaAdvice) : found.error().next);
      continue;
    }
    const PropertySpec& spec = *found.value();
    const Result<Value> value = value_in(*entry, spec);
    if (!value) {
      refuse(*entry, value.error());
    } else if (is_layout(spec)) {
      refuse(*entry, {Code::kInvalidData, "This property is derived from 'sites' and 'networks'.",
                      "Leave it out."});
    } else if (spec.kind == ObjectKind::kCluster && !needs_request(spec)) {
      file_.settings.emplace_back(spec.name, value.value());
    } else {
      if (spec.name == "Undoable" && value.value().number() != 0) undoable_vms_.insert(object);
      add(stage_of(spec), entry->position) = property_request(spec, object, value.value());
    }
  }
}

Result<Value> StepBuilder::value_in(const Entry& entry, const PropertySpec& spec) {
  if (is_hardware(spec) && entry.value.IsMap()) {
    const Result<std::string> json = hardware_json_in(entry, *this);
    if (!json) return json.error();
    return value_of(spec, {json.value()}, file_.names);
  }
  Result<std::vector<std::string>> read = texts_in(entry);
  if (!read) return read.error();
  std::vector<std::string> texts = read.take();
  // An alias can also repeat a very long text.
  constexpr std::size_t kLongText = 16'384;
  if (entry.value.IsScalar() && texts[0].size() > kLongText) entries_ += texts[0].size() / 4;
  if (entry.value.IsScalar()) texts[0] = with_list_separators(spec, texts[0]);
  Result<Value> value = value_of(spec, texts, file_.names);
  if (value && spec.name == "VirtualSwitch") return Value::sz(spelling_of(value.value().text()));
  const bool has_free_names =
      spec.name == kAntiAffinity || spec.name == kSameNode || spec.name == "VirtualSwitches";
  if (!value || !has_free_names) return value;
  texts = value.value().texts();
  for (std::string& text : texts) text = spelling_of(text);
  return Value::multi_sz(std::move(texts));
}

void StepBuilder::each_in(const Entry* all, const std::function<void(const Entry&)>& read_one) {
  if (all == nullptr) return;
  const Entries entries(all->value, all->key, problems_);
  for (const Entry* entry : entries.rest()) {
    if (objects_ > kMostObjects) return;
    if (++entries_ > most_entries_) {
      return problems_.add(entry->position, "The aliases of this file expand to too many entries.",
                           "Write the entries out.");
    }
    read_one(*entry);
  }
}

std::string_view StepBuilder::choice(const Entry* entry,
                                     const std::vector<std::string_view>& words) {
  const auto chosen = parsed(entry, [&](const std::string& text) -> Result<std::string_view> {
    const auto found = std::find(words.begin(), words.end(), folded(text));
    if (found != words.end()) return *found;
    return Error{Code::kInvalidData, "\"" + shortened(text) + "\" is not known.",
                 did_you_mean(text, words, "Known: " + list_of(words) + ".")};
  });
  return chosen.value_or(words.front());
}

const Entry* StepBuilder::needed(Entries& fields, const std::string& key, const Entry& of) {
  const Entry* entry = fields.take(key);
  if (entry == nullptr) refuse(of, {Code::kInvalidData, "Its " + key + " is missing.", ""});
  return entry;
}

void StepBuilder::count_object(const Entry& entry) {
  if (++objects_ != kMostObjects + 1) return;
  const std::string most = std::to_string(kMostObjects);
  problems_.add(entry.position, "A file has " + most + " VMs, groups and resources at most.", "");
}

void StepBuilder::refuse(const Entry& entry, const Error& error) {
  problems_.add(entry.position, shortened(entry.key) + ": " + error.message, error.next);
}

const std::string& StepBuilder::spelling_of(const std::string& name) {
  return spellings_.try_emplace(folded(name), name).first->second;
}

void StepBuilder::finish() {
  for (auto& [stage, steps] : steps_) {
    for (SetupStep& step : steps) {
      step.waits = stage <= Stage::kSavedVms || &step == &steps.front();
      if (step.request.has_create_vm() && undoable_vms_.contains(step.request.create_vm().name()))
        step.request.mutable_create_vm()->set_undoable(true);
      file_.steps.push_back(std::move(step));
    }
  }
}

}  // namespace failsim::whatif
