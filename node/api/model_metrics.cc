// Writes the metrics that the classes of the object model declare.
#include "cluster/base/unicode.h"
#include "node/api/metrics.h"
#include "node/model/wmi.h"

namespace failsim::node {
namespace {

struct Measured {
  std::string name;
  std::string help;
  const model::Property* property;
};

std::string snake_case(std::string_view word) {
  std::string name;
  for (const char c : word) {
    if (c != ascii_lower(c)) name += '_';
    name += ascii_lower(c);
  }
  return name;
}

Measured measured_as(std::string name, const model::Class& type, const model::Property& property) {
  std::string help(model::help_of(type, property));
  const model::Enum* enumeration = property.type.enumeration;
  if (enumeration != nullptr) {
    for (const std::uint32_t value : enumeration->values) {
      help += " " + std::to_string(value) + " " + enumeration->word(value);
      help += value == enumeration->values.back() ? '.' : ',';
    }
  }
  return {std::move(name), std::move(help), &property};
}

// Prometheus counts time in seconds, and the properties count it in milliseconds.
std::string sample_of(const Measured& metric, const model::Value& value) {
  const model::Type type = metric.property->type;
  if (!metric.property->names.metric.ends_with("_seconds")) {
    return type.kind == model::Kind::kFlag ? std::to_string(value.number)
                                           : scalar_text(type, value);
  }
  std::string thousandths = std::to_string(value.number % 1000);
  thousandths.insert(0, 3 - thousandths.size(), '0');
  return std::to_string(value.number / 1000) + "." + thousandths;
}

// A reference to a node has one sample for each node, which is 1 for the node that it names.
void add_owner(const Measured& metric, const ClusterState& state, const std::string& labelled,
               const std::string& owner, Exposition& out) {
  constexpr std::size_t kMostPairs = 50'000;  // beyond this, the zeros are left out
  const std::size_t groups = state.vms().size() + state.groups_without_vm().size();
  for (const auto& [id, node] : state.nodes()) {
    const bool is_owner = node->name() == owner;
    if (!is_owner && groups * state.nodes().size() > kMostPairs) continue;
    out.add(metric.name, metric.help, labelled + "," + labels({{"node_name", node->name()}}),
            is_owner);
  }
}

void add_samples(const model::Class& type, const model::Metrics& family,
                 const std::vector<Measured>& metrics, const model::Snapshot& snapshot,
                 Exposition& out) {
  if (metrics.empty()) return;
  for (const model::Object& object : (family.list != nullptr ? family.list : type.list)(snapshot)) {
    std::string labelled;
    for (const model::Metrics::Label& label : family.labels) {
      const model::Value value = model::read(*model::find_property(type, label.property), object);
      labelled += (labelled.empty() ? "" : ",") + labels({{label.name, value.text}});
    }
    for (const Measured& metric : metrics) {
      const model::Value value = model::read(*metric.property, object);
      if (metric.property->type.kind == model::Kind::kReference) {
        add_owner(metric, snapshot.state, labelled, value.text, out);
      } else {
        out.add(metric.name, metric.help, labelled, sample_of(metric, value));
      }
    }
  }
}

}  // namespace

void add_model_metrics(const model::Snapshot& snapshot, Exposition& out) {
  for (const model::Class* type : model::classes()) {
    std::vector<Measured> own;
    for (const model::Property& property : type->properties) {
      if (property.names.metric.empty()) continue;
      own.push_back(measured_as(std::string(type->metrics.prefix).append(property.names.metric),
                                *type, property));
    }
    add_samples(*type, type->metrics, own, snapshot, out);

    std::vector<Measured> exported;
    for (const std::string_view name : type->exporter.wmi_properties) {
      exported.push_back(measured_as(std::string(type->exporter.prefix) + snake_case(name), *type,
                                     *model::find_wmi_property(*type, name)));
    }
    add_samples(*type, type->exporter, exported, snapshot, out);
  }
}

}  // namespace failsim::node
