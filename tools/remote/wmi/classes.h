// The classes of WMI, each declared once: where it lives, its keys, its instances, its methods.
// An instance is made of what the HTTP interface tells at that moment; nothing is kept here.
#pragma once

#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "tools/remote/access.h"
#include "tools/remote/wmi/property.h"
#include "tools/remote/wmi/wql.h"

namespace failsim::remote {

inline constexpr char kBetweenTexts = ';';  // of a MULTI_SZ, in the interface

struct Instance {
  Properties properties;
  json::object row = {};  // as the interface tells of it
  // Whose properties it has beside, as "group/web". They cost a request each, so they are read
  // only when they are wanted.
  std::string common_of = {};
  std::string private_of = {};
};

// A method being called.
struct Call {
  Access& access;
  const Instance& instance;
  const Properties& input;

  std::string name() const { return cli::text_in(instance.row, "name"); }
  std::string required(std::string_view parameter) const;
  // 0 if it is missing.
  std::uint64_t number(std::string_view parameter) const;
};

struct Method {
  std::string_view name;
  std::string_view obeys;                // its parameters that act; others are noted as not there
  Properties (*call)(const Call& call);  // returns its output
};

struct WmiClass {
  std::string_view space;  // "root/mscluster"
  std::string_view name;
  std::string_view keys;  // with commas between them
  std::vector<Instance> (*instances)(Access& access);
  std::span<const Method> methods = {};
};

std::span<const WmiClass> cluster_classes();
std::span<const WmiClass> hyperv_classes();
// The state of a VM by the numbers of EnabledState and the words of PowerShell: {value, name}.
json::object hyperv_state(const json::object& vm);

// Whatever the case; null if there is none.
const WmiClass* find_class(std::string_view space, std::string_view name);
const Method* find_method(const WmiClass& of, std::string_view name);

// The instances for which the query holds. What it names and they lack is noted as not there.
std::vector<Instance> select(Access& access, const WmiClass& of, const Query& query);
// Reads what is left of the properties. False if the object has gone meanwhile.
bool complete(Access& access, Instance& instance);
Property reference_to(std::string name, const WmiClass& of, const Instance& instance);
// Writes those of the properties that can be written and are wanted otherwise. A list is wanted as
// several of one name.
void change(Access& access, const Properties& current, const Properties& wanted);
void write_property(Access& access, const std::string& object, const std::string& name,
                    const std::string& value);
Properties call_method(Access& access, const WmiClass& of, const Method& method,
                       const Instance& instance, const Properties& input);

}  // namespace failsim::remote
