#include "tools/backend/cluster_file/group_reader.h"

#include <algorithm>

#include "cluster/base/unicode.h"
#include "cluster/property/resource_types.h"
#include "cluster/property/value_words.h"
#include "cluster/request/typed.h"
#include "cluster/state/core_groups.h"
#include "cluster/state/object_name.h"
#include "cluster/vm/lifecycle.h"
#include "tools/backend/cluster_file/keys.h"

namespace failsim::whatif {
namespace {

// Accepts the name of a VM, or a name from spare_guest_name().
Result<std::string> file_name_called(const std::string& text) {
  const std::size_t comma = text.find(',');
  std::optional<Error> error = vm_name_refused(text.substr(0, comma));
  if (!error && comma != std::string::npos) error = vm_name_refused(text.substr(comma + 1));
  if (error) return *error;
  return text;
}

}  // namespace

void GroupReader::set_witness(pb::Witness kind) {
  witness_resource_ = kind == pb::WITNESS_DISK    ? kWitnessDisk
                      : kind == pb::WITNESS_CLOUD ? kCloudWitness
                      : kind == pb::WITNESS_SHARE ? kFileShareWitness
                                                  : "";
}

void GroupReader::read_group(const Entry& entry, bool has_vm) {
  builder_.count_object(entry);
  Entries fields(entry.value, has_vm ? "A VM" : "A group", problems_);
  const NodeId owner =
      builder_
          .parsed(builder_.needed(fields, "owner", entry),
                  [this](const std::string& name) { return names_.node_called(name); })
          .value_or(kNoNode);
  if (has_vm) {
    read_vm(entry, fields, owner);
  } else {
    auto& create = *builder_.add(Stage::kGroups, entry.position).mutable_create_group();
    create.set_name(entry.key);
    create.set_owner(owner);
  }
  builder_.each_in(fields.take("resources"),
                   [&](const Entry& one) { read_resource(one, entry.key); });
  std::vector kinds = {ObjectKind::kGroup};
  if (has_vm) kinds.push_back(ObjectKind::kVm);
  builder_.read_properties(fields, kinds, entry.key);
}

// Every cluster has these groups, at first on its first node.
void GroupReader::read_core_group(const Entry& entry) {
  const auto* const core = std::ranges::find(kCoreGroups, folded(entry.key), folded);
  if (core == std::end(kCoreGroups)) {
    return builder_.refuse(
        entry, {Code::kInvalidData, "This is not a core group.", "Write it below 'groups'."});
  }
  const std::string group(*core);
  Entries fields(entry.value, "A group", problems_);
  const auto owner = builder_.parsed(
      fields.take("owner"), [this](const std::string& name) { return names_.node_called(name); });
  if (owner && *owner != names_.nodes.begin()->first) {
    auto& move = *builder_.add(Stage::kCoreOwners, entry.position).mutable_move_group();
    move.set_group(group);
    move.set_target(*owner);
  }
  builder_.each_in(fields.take("resources"), [&](const Entry& one) { read_resource(one, group); });
  builder_.read_properties(fields, {ObjectKind::kGroup}, group);
}

// Its keys are the options of `vm create`.
void GroupReader::read_vm(const Entry& entry, Entries& fields, NodeId owner) {
  const request::Form& form = *request::find_form("vm create");
  request::Typed typed{form.verb(), {entry.key}, {}};
  for (const request::Argument& option : form.options) {
    if (!is_of_config(option) || option.is_flag()) continue;
    const std::string key = option.name().substr(2);
    const Entry* given = key == "memory" ? builder_.needed(fields, key, entry) : fields.take(key);
    const auto text = builder_.parsed(given, [&](const std::string& word) -> Result<std::string> {
      std::string said = option.choices().empty() ? word : folded(word);
      if (key == "memory") {
        const Result<std::uint64_t> bytes = parse_vm_memory(word);
        if (!bytes) return bytes.error();
        said = exact_size(bytes.value());
      }
      if (const auto error = request::value_refused(option, said)) return *error;
      return said;
    });
    if (text) typed.options[option.name()] = *text;
  }
  const std::string volume = builder_.parsed(fields.take("volume"), as_written).value_or("");
  const bool is_modelled = builder_.parsed(fields.take("modelled"), truth_called).value_or(true);
  const bool is_clustered = builder_.parsed(fields.take("clustered"), truth_called).value_or(true);
  const std::string_view state =
      builder_.parsed(fields.take("state"), vm_state_called).value_or("running");
  const std::string guest =
      builder_.parsed(fields.take("file-name"), file_name_called).value_or("");
  hardware_.read(entry, fields, volume, guest);
  Result<pb::Request> made = request::request_of(form, typed, {});
  if (!made) return problems_.add(entry.position, made.error().message, made.error().next);
  pb::Request& create =
      builder_.add(state == "saved" ? Stage::kSavedVms : Stage::kGroups, entry.position);
  create = made.take();
  create.mutable_create_vm()->mutable_config()->set_modelled(is_modelled);
  create.mutable_create_vm()->set_owner(owner);
  create.mutable_create_vm()->set_volume(volume);
  create.mutable_create_vm()->set_guest_name(guest);
  create.mutable_create_vm()->set_unclustered(!is_clustered);
  create.mutable_create_vm()->set_start(state != "off");
  read_vm_state(entry, fields, state, create.create_vm().config().memory_bytes());
}

void GroupReader::read_vm_state(const Entry& entry, Entries& fields, std::string_view state,
                                std::uint64_t startup_bytes) {
  const Entry* growth = fields.take("grown-to");
  const VmMemory memory{builder_.parsed(growth, parse_vm_memory).value_or(0),
                        state == "off" || state == "saved"};
  vm_memory_[entry.key] = memory;
  if (memory.is_stopped && memory.assigned_bytes != 0) {
    return builder_.refuse(*growth, {Code::kInvalidData,
                                     "The VM is " + std::string(state) + ", so it cannot have " +
                                         show_size(memory.assigned_bytes) + " assigned.",
                                     "Correct its state or its memory."});
  }
  const bool grown = memory.assigned_bytes > startup_bytes;
  if (grown) {
    auto& grow = *builder_.add(Stage::kGrowth, growth->position).mutable_grow_guest();
    grow.set_vm(entry.key);
    grow.set_memory_bytes(memory.assigned_bytes);
  }
  if (state == "running" || state == "off") return;
  const bool is_saved = state == "saved";
  auto& then = *builder_
                    .add(is_saved ? Stage::kSavedVms
                         : grown  ? Stage::kPaused
                                  : Stage::kStates,
                         entry.position)
                    .mutable_vm_method();
  then.set_vm(entry.key);
  then.set_method(static_cast<std::uint32_t>(is_saved ? VmMethod::kSave : VmMethod::kPause));
}

// The core resources exist already. So do those of a VM and of the witness, which have only
// properties.
void GroupReader::read_resource(const Entry& entry, const std::string& group) {
  Entries fields(entry.value, "A resource", problems_);
  const auto is_this = [&entry](std::string_view one) { return folded(one) == folded(entry.key); };
  const bool is_in_core = group == kClusterGroup;
  if (is_in_core && is_this(witness_resource_) &&
      builder_.choice(fields.take("state"), {"online", "offline"}) == "offline") {
    builder_.add(Stage::kStates, entry.position)
        .mutable_offline_resource()
        ->set_resource(entry.key);
  }
  if (is_in_core ? is_this(witness_resource_)
                 : std::ranges::any_of(resources_of_vm(group), is_this))
    return builder_.read_properties(fields, {ObjectKind::kResource}, entry.key);
  const bool is_core =
      is_in_core && (std::ranges::any_of(kCoreResources, is_this) ||
                     std::ranges::any_of(services_, is_this, &ServiceResource::name));
  if (!is_core) {
    builder_.count_object(entry);
    auto& resource = *builder_.add(Stage::kResources, entry.position).mutable_add_resource();
    resource.set_name(entry.key);
    resource.set_group(group);
    resource.set_type(builder_.parsed(fields.take("type"), as_written).value_or(""));
  }
  const bool is_online = builder_.choice(fields.take("state"), {"online", "offline"}) == "online";
  // The dependencies of a resource change while it is offline.
  const bool is_stopped = read_dependencies(entry, fields) || !is_online;
  if (is_core && is_stopped)
    builder_.add(Stage::kResources, entry.position)
        .mutable_offline_resource()
        ->set_resource(entry.key);
  if (is_online)
    builder_.add(Stage::kStates, entry.position).mutable_online_resource()->set_resource(entry.key);
  builder_.read_properties(fields, {ObjectKind::kResource}, entry.key);
}

// Returns true if the entry says anything about dependencies.
bool GroupReader::read_dependencies(const Entry& entry, Entries& fields) {
  const Entry* all = fields.take("dependencies");
  if (const auto expression = builder_.parsed(all, as_written)) {
    auto& depend = *builder_.add(Stage::kDependencies, all->position).mutable_depend_resource();
    depend.set_resource(entry.key);
    depend.set_expression(*expression);
  }
  const Entry* depends = fields.take("depends-on");
  if (depends == nullptr) return all != nullptr;
  const Result<std::vector<std::string>> others = names_in(*depends);
  if (!others) {
    builder_.refuse(*depends, others.error());
    return true;
  }
  builder_.count_entries(others.value().size());
  for (const std::string& other : others.value()) {
    auto& depend = *builder_.add(Stage::kDependencies, depends->position).mutable_depend_resource();
    depend.set_resource(entry.key);
    depend.set_on(other);
  }
  return true;
}

}  // namespace failsim::whatif
