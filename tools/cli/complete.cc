#include "tools/cli/complete.h"

#include <algorithm>
#include <map>
#include <set>

#include "cluster/fault/kind.h"
#include "cluster/property/property_table.h"
#include "cluster/request/form.h"
#include "tools/cli/aliases.h"
#include "tools/cli/verb.h"

namespace failsim::cli {
namespace {

using Words = std::vector<std::string>;

// Somebody waits with a finger on the key.
constexpr std::chrono::milliseconds kPatience{700};

bool is_option(const Argument& argument) {
  return argument.name.starts_with('-');
}

// "-n,--nodes" is typed as either.
bool is_called(const Argument& argument, const std::string& word) {
  return argument.name == word || argument.key() == word ||
         argument.name.substr(0, argument.name.find(',')) == word;
}

class Completion {
 public:
  explicit Completion(Words words) {
    typed_ = words.empty() ? "" : words.back();
    if (!words.empty()) words.pop_back();
    take_globals(expand_aliases(std::move(words)));
    take_verb();
  }

  Words candidates() {
    if (!waiting_.empty()) return with_prefix(values_of_global());
    if (const Argument* option = waiting_option()) return with_prefix(values_of(*option));
    Words all = typed_.starts_with('-') ? options() : next_words();
    if (!typed_.starts_with('-')) {
      if (const Argument* next = next_positional()) {
        for (std::string& value : values_of(*next)) all.push_back(std::move(value));
      }
    }
    return with_prefix(std::move(all));
  }

 private:
  void take_globals(const Words& words) {
    for (const std::string& word : words) {
      if (!waiting_.empty()) {
        globals_[std::exchange(waiting_, "")] = word;
      } else if (std::ranges::count(kGlobalOptionsWithValue, word) != 0) {
        waiting_ = word;
      } else if (word != "-y" && word != "--yes") {
        rest_.push_back(word);
      }
    }
  }

  // The longest beginning that is a verb, or leads to one.
  void take_verb() {
    std::size_t taken = 0;
    for (std::string path; taken < rest_.size(); ++taken) {
      path += (path.empty() ? "" : " ") + rest_[taken];
      const bool leads_on = std::any_of(
          all_verbs().begin(), all_verbs().end(),
          [&path](const Verb& verb) { return (verb.path + " ").starts_with(path + " "); });
      if (!leads_on) break;
      path_ = path;
    }
    rest_.erase(rest_.begin(), rest_.begin() + static_cast<std::ptrdiff_t>(taken));
    for (const Verb& verb : all_verbs()) {
      if (verb.path == path_) verb_ = &verb;
    }
  }

  Words next_words() const {
    std::set<std::string> next;
    const std::string before = path_.empty() ? "" : path_ + " ";
    if (!rest_.empty()) return {};
    for (const Verb& verb : all_verbs()) {
      if (!verb.path.starts_with(before)) continue;
      const std::string rest = verb.path.substr(before.size());
      if (!rest.empty()) next.insert(rest.substr(0, rest.find(' ')));
    }
    return {next.begin(), next.end()};
  }

  Words options() const {
    Words names(kGlobalOptionsWithValue.begin(), kGlobalOptionsWithValue.end());
    names.emplace_back("--yes");
    if (verb_ == nullptr) return names;
    for (const Argument& argument : verb_->arguments) {
      if (is_option(argument)) names.push_back(argument.key());
    }
    return names;
  }

  // Whose value is being typed; null if none is.
  const Argument* waiting_option() const {
    if (verb_ == nullptr || rest_.empty()) return nullptr;
    for (const Argument& argument : verb_->arguments) {
      const bool takes_one = argument.kind == Argument::Kind::kOption ||
                             argument.kind == Argument::Kind::kRepeatedOption;
      if (takes_one && is_called(argument, rest_.back())) return &argument;
    }
    return nullptr;
  }

  // Those typed so far, without options and their values.
  Words positionals() const {
    Words words;
    for (std::size_t i = 0; i < rest_.size(); ++i) {
      if (!rest_[i].starts_with('-')) {
        words.push_back(rest_[i]);
        continue;
      }
      const bool takes_one =
          std::any_of(verb_->arguments.begin(), verb_->arguments.end(), [&](const auto& argument) {
            return is_called(argument, rest_[i]) && argument.kind != Argument::Kind::kFlag &&
                   argument.kind != Argument::Kind::kOptionalOption;
          });
      if (takes_one) ++i;
    }
    return words;
  }

  const Argument* next_positional() const {
    if (verb_ == nullptr) return nullptr;
    std::size_t left = positionals().size();
    const Argument* last = nullptr;
    for (const Argument& argument : verb_->arguments) {
      if (is_option(argument)) continue;
      last = &argument;
      if (left-- == 0) return last;
    }
    const bool goes_on = last != nullptr && (last->kind == Argument::Kind::kRepeatedPositional ||
                                             last->kind == Argument::Kind::kSomePositionals);
    return goes_on ? last : nullptr;
  }

  Words values_of_global() const {
    return waiting_ == "--output" || waiting_ == "-o" ? Words{"text", "json", "csv"} : Words{};
  }

  Words values_of(const Argument& argument) {
    if (const request::Form* form = request::find_form(verb_->path)) {
      for (const request::Argument& option : form->options) {
        if (option.name() == argument.name && !option.choices().empty()) return option.choices();
      }
    }
    const std::string& what = is_option(argument) ? argument.value : argument.name;
    if (what == "VM") return names_at("/v1/vms", "");
    if (what == "NODE") return names_at("/v1/nodes", "");
    if (what == "NAME") {
      for (const std::string kind : {"vm", "group", "resource"}) {
        const bool is_new = path_ == kind + " create" || path_ == kind + " add";
        if (path_.starts_with(kind + " ") && !is_new) return names_at("/v1/" + kind + "s", "");
      }
    }
    if (what == "KIND") return kinds();
    if (what == "OBJECT") return objects();
    if (what == "NAME" && path_.starts_with("property")) return properties();
    return {};
  }

  static Words kinds() {
    Words names;
    for (const fault::Kind& kind : fault::kinds()) names.emplace_back(kind.name);
    return names;
  }

  Words objects() {
    Words all = {"cluster"};
    for (const auto& [place, prefix] : {std::pair("/v1/nodes", "node/"),
                                        {"/v1/vms", "vm/"},
                                        {"/v1/groups", "group/"},
                                        {"/v1/resources", "resource/"}}) {
      for (std::string& name : names_at(place, prefix)) all.push_back(std::move(name));
    }
    return all;
  }

  Words properties() const {
    const Words typed = positionals();
    const auto object = typed.empty() ? std::nullopt : failsim::parse_object(typed.front());
    if (!object) return {};
    Words names;
    for (const PropertySpec& spec : properties_of(object->kind)) names.emplace_back(spec.name);
    return names;
  }

  Words names_at(const std::string& place, const std::string& prefix) {
    GlobalOptions options;
    options.directory = globals_["--dir"];
    options.cluster = globals_["--cluster"];
    options.time_limit = kPatience;
    Words names;
    try {
      const json::value rows = Context(options).client().get(place);
      for (const json::value& row : rows.as_array()) {
        names.push_back(prefix + text_in(row.as_object(), "name"));
      }
    } catch (const Failure&) {
      return {};  // no cluster is meant, or it does not answer: there is nothing to offer
    }
    return names;
  }

  Words with_prefix(Words all) const {
    std::erase_if(all, [this](const std::string& one) { return !one.starts_with(typed_); });
    return all;
  }

  std::string typed_;
  std::string waiting_;  // a global option whose value is being typed
  std::map<std::string, std::string> globals_;
  Words rest_;  // behind the verb
  std::string path_;
  const Verb* verb_ = nullptr;
};

}  // namespace

std::vector<std::string> completions(std::vector<std::string> words) {
  return Completion(std::move(words)).candidates();
}

}  // namespace failsim::cli
