// Collects the requests that the entries of a cluster file stand for, and puts them in order. The
// readers of the file's sections share one builder. It reports each invalid entry as a problem,
// and keeps the work within the file's limits.
#pragma once

#include <functional>
#include <map>
#include <optional>
#include <set>

#include "tools/backend/cluster_file/cluster_file.h"
#include "tools/backend/cluster_file/file_entries.h"

namespace failsim::whatif {

// Each stage begins when the earlier ones have ended. Placement rules come after the groups have
// started, because a real cluster may be in a state that its rules would not lead to.
enum class Stage : std::uint8_t {
  kMembers,
  kVolumes,
  kDisks,
  kConfiguration,
  kSavedVms,  // one by one: each needs its memory for a moment
  kGroups,
  kCoreOwners,
  kResources,
  kDependencies,
  kStates,
  kProperties,
  kDifferencingDisks,
  kSwitches,
  kGrowth,
  kLimits,   // A limit may have been set below what is in use.
  kCompany,  // The members of rules and sets come last, because they make VMs move or wait.
  kPaused,
  kOutOfService,
};

inline Result<std::string> as_written(const std::string& text) {
  return text;
}

class StepBuilder {
 public:
  StepBuilder(ClusterFile& file, scenario::Problems& problems, std::size_t file_bytes)
      : file_(file), problems_(problems), most_entries_(kMostObjects + file_bytes / 2) {}

  pb::Request& add(Stage stage, scenario::Position position) {
    return steps_[stage].emplace_back(SetupStep{{}, position}).request;
  }
  std::vector<SetupStep>& steps_of(Stage stage) { return steps_[stage]; }
  // Reads every key that was not taken as a property of one of these kinds.
  void read_properties(const Entries& fields, const std::vector<ObjectKind>& kinds,
                       const std::string& object);
  // Moves the steps into the file.
  void finish();

  // Returns nothing if the entry is missing or invalid.
  template <typename Parse>
  auto parsed(const Entry* entry, Parse parse) {
    using Type = std::decay_t<decltype(parse("").value())>;
    if (entry == nullptr) return std::optional<Type>();
    const Result<std::string> text = text_in(*entry);
    Result<Type> result = text ? parse(text.value()) : Result<Type>(text.error());
    if (result) return std::optional<Type>(result.take());
    refuse(*entry, result.error());
    return std::optional<Type>();
  }
  // The first word is the default.
  std::string_view choice(const Entry* entry, const std::vector<std::string_view>& words);
  const Entry* needed(Entries& fields, const std::string& key, const Entry& of);
  void refuse(const Entry& entry, const Error& error);
  // Returns the name as the file first spelled it. The cluster compares the names of classes, rules
  // and switches exactly, and Windows does not.
  const std::string& spelling_of(const std::string& name);

  void each_in(const Entry* all, const std::function<void(const Entry&)>& read_one);
  void count_object(const Entry& entry);
  // Returns false once the file has expanded to too many entries.
  bool count_entries(std::size_t count) { return (entries_ += count) <= most_entries_; }

 private:
  Result<Value> value_in(const Entry& entry, const PropertySpec& spec);

  ClusterFile& file_;
  scenario::Problems& problems_;
  std::map<Stage, std::vector<SetupStep>> steps_;
  std::size_t objects_ = 0;  // VMs, groups and resources
  // Aliases can give a short file very many entries. Without them, each takes two bytes or more.
  std::size_t entries_ = 0;
  const std::size_t most_entries_;
  std::set<std::string> undoable_vms_;  // A VM that has started can no longer be made undoable.
  std::map<std::string, std::string> spellings_;
};

}  // namespace failsim::whatif
