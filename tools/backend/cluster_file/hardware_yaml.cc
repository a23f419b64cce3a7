#include "tools/backend/cluster_file/hardware_yaml.h"

#include <charconv>
#include <cstdint>
#include <optional>

#include <boost/algorithm/string/join.hpp>
#include <boost/json/serialize.hpp>

#include "cluster/base/unicode.h"
#include "cluster/hardware/stored_json.h"
#include "tools/backend/cluster_file/yaml_text.h"
#include "tools/base/json.h"

namespace failsim::whatif {
namespace {

namespace json = boost::json;

// Only a scalar without quotes can be a truth value or a number.
json::value typed_scalar(const YAML::Node& node) {
  const std::string& text = node.Scalar();
  if (node.Tag() != "?") return json::value(text);
  if (const std::string word = folded(text); word == "true" || word == "false")
    return word == "true";
  std::int64_t number = 0;
  const char* const end = text.data() + text.size();
  const auto [stop, error] = std::from_chars(text.data(), end, number);
  return error == std::errc() && stop == end ? json::value(number) : json::value(text);
}

// An alias can repeat a value very often, or contain itself. This limits the size and the depth.
class JsonFromYaml {
 public:
  explicit JsonFromYaml(StepBuilder& builder) : builder_(builder) {}

  bool is_too_large() const { return is_too_large_; }

  json::value convert(const Entry& entry, int depth) {
    constexpr int kDeepest = 8;
    const YAML::Node& node = entry.value;
    const std::size_t bytes = entry.key.size() + (node.IsScalar() ? node.Scalar().size() : 0);
    is_too_large_ = is_too_large_ || depth > kDeepest || !builder_.count_entries(1 + bytes / 4);
    if (is_too_large_ || node.IsNull()) return nullptr;
    if (node.IsScalar()) return typed_scalar(node);
    if (node.IsMap()) return convert_mapping(entry, depth);
    json::array items;
    for (const YAML::Node& item : node)
      items.push_back(convert({"", entry.position, item}, depth + 1));
    return items;
  }

 private:
  json::object convert_mapping(const Entry& entry, int depth) {
    json::object object;
    builder_.each_in(&entry, [&](const Entry& member) {
      json::value& value = object[member.key] = convert(member, depth + 1);
      if (member.key == kHardwareJson && value.is_object()) value = json::serialize(value);
    });
    return object;
  }

  StepBuilder& builder_;
  bool is_too_large_ = false;
};

}  // namespace

std::string flow_yaml(const json::value& value) {
  if (value.is_string()) return scalar(std::string(value.get_string()));
  if (value.is_primitive()) return json::serialize(value);
  std::vector<std::string> parts;
  if (value.is_array()) {
    for (const json::value& item : value.get_array()) parts.push_back(flow_yaml(item));
    return "[" + boost::join(parts, ", ") + "]";
  }
  for (const auto& [key, member] : value.get_object()) {
    const bool is_json = key == kHardwareJson && member.is_string();
    parts.push_back(
        scalar(std::string(key)) + ": " +
        (is_json ? hardware_yaml(std::string(member.get_string())) : flow_yaml(member)));
  }
  return "{" + boost::join(parts, ", ") + "}";
}

bool is_hardware(const PropertySpec& spec) {
  return spec.name == kHardwareJson || spec.name == kCheckpointsJson;
}

std::string hardware_yaml(const std::string& text) {
  if (text.empty()) return "{}";
  const std::optional<json::object> object = cli::parse_object(text);
  return object ? flow_yaml(*object) : scalar(text);
}

Result<std::string> hardware_json_in(const Entry& entry, StepBuilder& builder) {
  if (!entry.value.IsMap()) {
    Result<std::string> text = text_in(entry);
    if (text) builder.count_entries(text.value().size() / 4);
    return text;
  }
  JsonFromYaml converter(builder);
  const json::value value = converter.convert(entry, 0);
  if (!converter.is_too_large()) return json::serialize(value);
  return Error{Code::kInvalidData,
               "This value is nested too deeply, or its aliases repeat too much.",
               "Write it as 'failsim export' does."};
}

}  // namespace failsim::whatif
