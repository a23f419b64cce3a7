#include "tools/backend/cluster_file/keys.h"

#include <algorithm>
#include <optional>
#include <span>

#include "cluster/base/units.h"
#include "cluster/migration/precopy.h"
#include "cluster/property/profile.h"
#include "cluster/property/value_words.h"
#include "cluster/request/typed.h"
#include "cluster/request/words.h"
#include "cluster/state/resource_view.h"

namespace failsim::whatif {
namespace {

struct Synonyms {
  std::string_view meaning;
  std::string_view others;  // separated by spaces, each as bare_word() returns it
};

Result<std::string_view> meaning_of(const std::string& typed, std::span<const Synonyms> all) {
  const std::string word = bare_word(without_blanks(typed));
  std::vector<std::string_view> known;
  for (const auto& [meaning, others] : all) {
    const std::string padded = " " + std::string(others) + " ";
    if (word == meaning || padded.find(" " + word + " ") != std::string::npos) return meaning;
    known.push_back(meaning);
  }
  return Error{Code::kInvalidData, "\"" + shortened(typed) + "\" is not known.",
               "Give one of: " + list_of(known) + "."};
}

}  // namespace

bool is_of_config(const request::Argument& option) {
  return !option.fields.empty() &&
         option.fields.front().descriptor().containing_type() == pb::VmConfig::descriptor();
}

bool is_layout(const PropertySpec& spec) {
  return spec.name == "SiteCount" || spec.name == "NetworkCount";
}

std::vector<std::string> resources_of_vm(const std::string& vm) {
  return {vm_resource(vm), vm_resource("Configuration " + vm)};
}

Result<const PropertySpec*> property_called(const std::string& key,
                                            const std::vector<ObjectKind>& kinds,
                                            const std::vector<std::string>& other) {
  for (const ObjectKind kind : kinds) {
    if (const PropertySpec* spec = find(kind, key)) return spec;
  }
  std::vector<std::string_view> known(other.begin(), other.end());
  std::string next = other.empty() ? "" : "The valid keys are " + list_of(known) + ". ";
  for (const ObjectKind kind : kinds) {
    for (const PropertySpec& spec : properties_of(kind)) known.push_back(spec.name);
  }
  next += "docs/reference/properties.md lists the properties.";
  return Error{Code::kNotFound, "The key \"" + shortened(key) + "\" is unknown.",
               did_you_mean(key, known, next)};
}

pb::Request property_request(const PropertySpec& spec, const std::string& object,
                             const Value& value) {
  pb::Request request;
  pb::Request::SetProperty& set = *request.mutable_set_property();
  set.set_kind(std::string(name(spec.kind)));
  set.set_object(object);
  set.set_name(std::string(spec.name));
  set.set_value(encode_value(value).take());
  return request;
}

Value value_set_by(const pb::Request& request) {
  return decode_value(request.set_property().value()).take();
}

Result<pb::Request> witness_request(const std::string& typed) {
  constexpr Synonyms kKinds[] = {{"none", "no false nowitness nodemajority"},
                                 {"share", "fileshare filesharewitness nodeandfilesharemajority"},
                                 {"disk", "diskwitness physicaldisk nodeanddiskmajority"},
                                 {"cloud", "cloudwitness"}};
  const Result<std::string_view> kind = meaning_of(typed, kKinds);
  if (!kind) return kind.error();
  const request::Form& form = *request::find_form("quorum set");
  return request::request_of(form, {form.verb(), {}, {{"--witness", std::string(kind.value())}}},
                             {});
}

Result<std::string> profile_called(const std::string& text) {
  constexpr std::string_view kProduct = "windowsserver";
  const std::string word = bare_word(text);
  const Profile* found =
      find_profile(word.substr(word.starts_with(kProduct) ? kProduct.size() : 0));
  if (found != nullptr) return std::string(found->name);
  return Error{Code::kInvalidData, "There is no profile \"" + shortened(text) + "\".",
               "Choose " + profile_names() + "."};
}

Result<std::uint64_t> parse_memory(const std::string& typed) {
  std::string text(without_blanks(typed));
  // Memory is never given in thousandths of a megabyte.
  if (has_three_digits_after_point(text) && text.find_first_of("KkMm") != std::string::npos) {
    std::erase(text, '.');
  }
  Result<std::uint64_t> bytes = parse_size(text);
  if (!bytes) return bytes;
  if (text.back() >= '0' && text.back() <= '9' && bytes.value() < kMebibyte && bytes.value() != 0) {
    return Error{Code::kInvalidParameter,
                 "\"" + shortened(text) + "\" has no unit, so it would mean bytes.",
                 "Did you mean " + text + "GiB or " + text + "MiB?"};
  }
  return bytes;
}

Result<std::uint64_t> parse_node_memory(const std::string& typed) {
  Result<std::uint64_t> bytes = parse_memory(typed);
  if (!bytes || bytes.value() >= kMebibyte) return bytes;
  return Error{Code::kInvalidParameter, "A node needs at least 1 MiB.", "Write it like 512GiB."};
}

Result<std::uint64_t> parse_vm_memory(const std::string& typed) {
  Result<std::uint64_t> bytes = parse_memory(typed);
  if (!bytes || bytes.value() % kPageBytes == 0) return bytes;
  return (bytes.value() + kMebibyte - 1) / kMebibyte * kMebibyte;
}

bool has_three_digits_after_point(std::string_view text) {
  constexpr std::string_view kDigits = "0123456789";
  const std::size_t point = text.find_first_not_of(kDigits);
  if (point == 0 || point > 3 || text.front() == '0' || text[point] != '.') return false;
  const std::size_t end = std::min(text.find_first_not_of(kDigits, point + 1), text.size());
  return end == point + 4 && text.find_first_of(".,", end) == std::string_view::npos;
}

// The numbers are those of Microsoft.HyperV.PowerShell.VMState, which remoting writes for the
// words.
Result<std::string_view> vm_state_called(const std::string& typed) {
  constexpr Synonyms kStates[] = {
      {"running",
       "2 online on up true yes started poweredon starting stopping saving fastsaving pausing "
       "resuming reset runningcritical startingcritical stoppingcritical savingcritical "
       "pausingcritical resumingcritical resetcritical"},
      {"off",
       "3 offline down false no shutoff notrunning turnedoff stopped poweredoff failed "
       "offcritical"},
      {"saved", "6 suspended fastsaved hibernated savedcritical fastsavedcritical"},
      {"paused", "9 pausedcritical"}};
  return meaning_of(typed, kStates);
}

// The numbers are those of CLUSTER_NODE_STATE.
Result<std::string_view> node_state_called(const std::string& typed) {
  constexpr Synonyms kStates[] = {
      {"up", "0 online running connected"},
      {"paused", "2 draining maintenance"},
      {"down", "1 3 off offline notresponding joining isolated quarantined"}};
  return meaning_of(typed, kStates);
}

Result<bool> truth_called(const std::string& typed) {
  if (const std::optional<bool> truth = parse_truth(typed)) return *truth;
  return Error{Code::kInvalidData, "\"" + shortened(typed) + "\" is neither true nor false.",
               "Give one of them."};
}

}  // namespace failsim::whatif
