#include "tools/remote/wmi/classes.h"

#include <algorithm>
#include <limits>
#include <set>

#include "cluster/base/units.h"
#include "tools/remote/coverage.h"
#include "tools/remote/text.h"

namespace failsim::remote {
namespace {

Property stored_property(const json::object& row, const std::string& object) {
  Property property = text_property(cli::text_in(row, "name"), cli::plain_in(row, "value"));
  if (row.at("value").is_number()) property.kind = Property::Kind::kNumber;
  if (cli::text_in(row, "type") == "MULTI_SZ") {
    property.kind = Property::Kind::kList;
    for (std::string& part : list_in(property.text, kBetweenTexts)) {
      property.parts.push_back(text_property(property.name, std::move(part)));
    }
  }
  if (cli::text_in(row, "access") == "read/write") property.stored_at = object;
  return property;
}

void add_stored(Access& access, const std::string& object, Properties& properties) {
  for (const json::object& row : access.all("properties?object=" + cli::percent_encoded(object))) {
    Property property = stored_property(row, object);
    if (find_property(properties, property.name) == nullptr) {
      properties.push_back(std::move(property));
    }
  }
}

bool has_all(const Instance& instance, const std::vector<std::string>& names) {
  return std::all_of(names.begin(), names.end(), [&](const std::string& name) {
    return find_property(instance.properties, name) != nullptr;
  });
}

// Of all that are wanted under this name, as the interface has a list; nothing if there is none.
std::optional<std::string> wanted_text(const Properties& wanted, const std::string& name) {
  std::optional<std::string> text;
  for (const Property& one : wanted) {
    if (is_same_word(one.name, name)) text = text ? *text + kBetweenTexts + one.text : one.text;
  }
  return text;
}

}  // namespace

std::string Call::required(std::string_view parameter) const {
  std::string text = text_of(input, parameter);
  if (text.empty()) {
    cli::fail(Code::kInvalidParameter, "The parameter " + std::string(parameter) + " is missing.",
              "");
  }
  return text;
}

std::uint64_t Call::number(std::string_view parameter) const {
  const std::string text(trimmed(text_of(input, parameter)));
  if (text.empty()) return 0;
  const auto number = parse_count(text, 0, std::numeric_limits<std::uint32_t>::max());
  if (!number) {
    cli::fail(Code::kInvalidParameter,
              "The parameter " + std::string(parameter) + " is not a number: " + shortened(text),
              "");
  }
  return number.value();
}

const WmiClass* find_class(std::string_view space, std::string_view name) {
  // The view of the whole cluster, which is what the other one is here, too.
  if (is_same_word(space, "root/HyperVCluster/v2")) space = "root/virtualization/v2";
  for (const auto classes : {cluster_classes(), hyperv_classes()}) {
    for (const WmiClass& one : classes) {
      if (is_same_word(one.name, name) && (space.empty() || is_same_word(one.space, space))) {
        return &one;
      }
    }
  }
  return nullptr;
}

const Method* find_method(const WmiClass& of, std::string_view name) {
  for (const Method& method : of.methods) {
    if (is_same_word(method.name, name)) return &method;
  }
  return nullptr;
}

bool complete(Access& access, Instance& instance) {
  try {
    if (!instance.common_of.empty()) {
      add_stored(access, std::exchange(instance.common_of, ""), instance.properties);
    }
    if (!instance.private_of.empty()) {
      Property own{"PrivateProperties", Property::Kind::kEmbedded};
      add_stored(access, std::exchange(instance.private_of, ""), own.parts);
      instance.properties.push_back(std::move(own));
    }
  } catch (const cli::Failure& failure) {
    if (failure.exit != kExitNotFound) throw;
    return false;
  }
  return true;
}

std::vector<Instance> select(Access& access, const WmiClass& of, const Query& query) {
  std::vector<std::string> named = names_in(query.condition);
  named.insert(named.end(), query.selected.begin(), query.selected.end());
  std::vector<Instance> all = of.instances(access);
  std::set<std::string> missed;
  if (!all.empty()) missed.insert(named.begin(), named.end());
  std::vector<Instance> found;
  for (Instance& instance : all) {
    if (!has_all(instance, named) && !complete(access, instance)) continue;
    std::erase_if(missed, [&](const std::string& name) { return has_all(instance, {name}); });
    if (holds(query.condition, instance.properties)) found.push_back(std::move(instance));
  }
  std::vector<Asked> asked = {{"class", std::string(of.name)}};
  for (const std::string& name : missed) {
    asked.push_back({"property", std::string(of.name) + "." + name, false});
  }
  note_asked(access.directory(), asked);
  return found;
}

Property reference_to(std::string name, const WmiClass& of, const Instance& instance) {
  Property reference{std::move(name), Property::Kind::kReference,
                     std::string(of.space) + "/" + std::string(of.name)};
  for (const std::string& key : list_in(of.keys)) {
    reference.parts.push_back(*find_property(instance.properties, key));
  }
  return reference;
}

void write_property(Access& access, const std::string& object, const std::string& name,
                    const std::string& value) {
  access.ask(
      "PUT",
      "/v1/property?object=" + cli::percent_encoded(object) + "&name=" + cli::percent_encoded(name),
      {{"value", value}});
}

void change(Access& access, const Properties& current, const Properties& wanted) {
  for (const Property& now : current) {
    const Property* const other = find_property(wanted, now.name);
    if (other == nullptr) continue;
    if (now.kind == Property::Kind::kEmbedded) change(access, now.parts, other->parts);
    const std::string text = *wanted_text(wanted, now.name);
    const std::string was = wanted_text(now.parts, now.name).value_or(now.text);
    if (!now.stored_at.empty() && text != was)
      write_property(access, now.stored_at, now.name, text);
  }
}

Properties call_method(Access& access, const WmiClass& of, const Method& method,
                       const Instance& instance, const Properties& input) {
  const std::string name = std::string(of.name) + "." + std::string(method.name);
  const std::vector<std::string> obeyed = list_in(method.obeys);
  std::vector<Asked> asked = {{"method", name}};
  for (const Property& given : input) {
    const bool says_nothing = given.parts.empty() && (given.text.empty() || given.text == "0");
    const auto is_it = [&](const std::string& one) { return is_same_word(one, given.name); };
    if (!says_nothing && std::none_of(obeyed.begin(), obeyed.end(), is_it)) {
      asked.push_back({"parameter", name + "(" + given.name + ")", false});
    }
  }
  note_asked(access.directory(), asked);
  return method.call({access, instance, input});
}

}  // namespace failsim::remote
