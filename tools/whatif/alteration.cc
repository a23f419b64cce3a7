#include "tools/whatif/alteration.h"

#include "cluster/base/unicode.h"
#include "cluster/request/words.h"
#include "tools/whatif/keys.h"
#include "tools/whatif/rehearsal.h"

namespace failsim::whatif {
namespace {

// No request does that: somebody has opened the machine.
Result<ClusterState> with_memory(ClusterState state, NodeId id, const std::string& typed) {
  const Result<std::uint64_t> bytes = parse_node_memory(typed);
  if (!bytes) return bytes.error();
  pb::Node node = *state.node(id);
  node.set_memory_bytes(bytes.value());
  const std::uint64_t in_use = state.memory_in_use(id) + reserved_on(state, node);
  if (in_use > bytes.value()) {
    return Error{Code::kNoSystemResources, "The node has " + show_size(in_use) + " in use.",
                 "Give the node at least that much memory."};
  }
  state.put(std::move(node));
  return state;
}

// As in the file, a VM and its group are one thing.
Result<pb::Request> request_for(const ObjectName& object, const std::string& key,
                                const std::string& text, const Names& names) {
  std::vector kinds = {object.kind};
  std::vector<std::string> other;
  if (object.kind == ObjectKind::kVm || object.kind == ObjectKind::kGroup) {
    kinds = {ObjectKind::kGroup, ObjectKind::kVm};
  } else if (object.kind == ObjectKind::kNode) {
    other = {"memory"};
  } else if (object.kind == ObjectKind::kCluster) {
    if (folded(key) == "witness") return witness_request(text);
    other = {"witness"};
  }
  const Result<const PropertySpec*> spec = property_called(key, kinds, other);
  if (!spec) return spec.error();
  const Result<Value> value = value_of(*spec.value(), {text}, names);
  if (!value) return value.error();
  return property_request(*spec.value(), object.name, value.value());
}

}  // namespace

Result<ClusterState> altered(const ClusterState& state, const Names& names,
                             const std::string& typed) {
  const Result<std::vector<std::string>> split = split_words(typed);
  if (!split) return split.error();
  const std::vector<std::string>& words = split.value();
  std::optional<ObjectName> object = words.size() == 3 ? parse_object(words[0]) : std::nullopt;
  if (!object) {
    return Error{Code::kInvalidParameter, "This is not OBJECT NAME VALUE.",
                 "Write it like \"group/web Priority 3000\", with quotes around a word that has "
                 "spaces."};
  }
  if (object->kind == ObjectKind::kNode) {
    const Result<NodeId> node = names.node_called(object->name);
    if (!node) return node.error();
    if (folded(words[1]) == "memory") return with_memory(state, node.value(), words[2]);
    object->name = node_name(node.value());
  }
  const Result<pb::Request> request = request_for(*object, words[1], words[2], names);
  if (!request) return request.error();
  Rehearsal rehearsal(state);
  if (const auto refused = rehearsal.ask(request.value())) {
    return Error{refused->code, with_own_names(refused->message, names), ""};
  }
  rehearsal.settle();
  return rehearsal.state();
}

}  // namespace failsim::whatif
