// Generates the plain cmdlets of the module Failsim from the record classes. The build runs it.
//
//   cmdlet-generator MODULE_FOLDER
//
// It writes generated/cmdlets.ps1, and Failsim.psd1 from Failsim.psd1.in. A generated cmdlet has
// only its help and its parameters, and calls Invoke-RecordCmdlet in record_cmdlets.ps1.
#include <algorithm>
#include <filesystem>
#include <fstream>
#include <iostream>
#include <map>
#include <sstream>
#include <stdexcept>

#include <unistd.h>

#include "node/model/records/field_value.h"
#include "node/model/records/record_class.h"

namespace failsim::records {
namespace {

namespace fs = std::filesystem;
using Words = std::vector<std::string>;

constexpr std::size_t kHelpColumns = 100;
constexpr const char* kPiped = "Parameter(ValueFromPipelineByPropertyName)";

std::string literal(std::string_view text) {
  std::string result = "'";
  for (const char c : text) result.append(c == '\'' ? 2 : 1, c);
  return result + "'";
}

std::string literals(std::string_view list) {
  std::string result;
  for (const std::string& word : split_at('|', list))
    result += (result.empty() ? "" : ", ") + literal(word);
  return result;
}

std::string help_section(const std::string& keyword, std::string_view text) {
  std::string result = "    # ." + keyword;
  std::size_t column = kHelpColumns;
  for (const std::string& word : split_at(' ', text)) {
    if (column + word.size() > kHelpColumns) {
      result += "\n    #";
      column = 0;
    }
    result += " " + word;
    column += word.size() + 1;
  }
  return result + "\n";
}

std::string parameter_of(const Field& field) {
  return std::string(field.parameter.empty() ? field.name : field.parameter);
}

std::string item_type(const Field& field) {
  if (field.type.kind == model::Kind::kFlag) return "bool";
  if (field.type.kind == model::Kind::kSint32) return "int";
  if (field.type.kind == model::Kind::kSint64) return "long";
  return std::string(model::kind_name(field.type.kind));
}

class CmdletWriter {
 public:
  CmdletWriter(const RecordClass& type, const Cmdlet& cmdlet) : type_(type), cmdlet_(cmdlet) {
    const Words filters = split_at('|', cmdlet.filters);
    const bool has_key = std::ranges::count(filters, type.key.name) != 0;
    for (const std::string& filter : filters) {
      add_filter(field_named(filter), !has_key || filter == type.key.name);
    }
    for (const std::string& value : split_at('|', cmdlet.values)) add_value(field_named(value));
    for (const std::string& flag : split_at('|', cmdlet.switches)) {
      add_parameter({.name = flag, .help = "The switch changes nothing."}, {}, "switch");
    }
    add_parameter({.name = "ComputerName",
                   .help = "The nodes, or sessions to them.",
                   .aliases = filters.empty() ? "CimSession" : "CimSession|PSComputerName"},
                  filters.empty() ? Words() : Words{kPiped}, "psobject[]");
  }

  std::string name() const { return std::string(cmdlet_.verb) + "-" + std::string(type_.name); }

  std::string definition() const {
    std::ostringstream out;
    out << "\nfunction " << name() << " {\n"
        << help_section("SYNOPSIS", synopsis()) << help_section("DESCRIPTION", type_.help) << help_
        << "    [CmdletBinding(SupportsShouldProcess"
        << (cmdlet_.is_positional ? "" : ", PositionalBinding = $false") << ")]\n"
        << "    param(" << parameters_ << ")\n"
        << "    process {\n"
        << "        Invoke-RecordCmdlet $PSCmdlet " << literal(type_.term);
    if (!cmdlet_.key_from.empty())
      out << " -KeyFrom " << parameter_of(field_named(cmdlet_.key_from));
    if (cmdlet_.needs_filter) out << " -NeedsFilter";
    out << " -Filters ([ordered] @{\n"
        << filters_ << "        }) -Values @{\n"
        << values_ << "        }\n    }\n}\n";
    return out.str();
  }

 private:
  const Field& field_named(std::string_view wanted) const {
    if (wanted == type_.key.name) return type_.key;
    const auto found = std::ranges::find(type_.fields, wanted, &Field::name);
    if (found != type_.fields.end()) return *found;
    throw std::invalid_argument(name() + " names the unknown field " + std::string(wanted));
  }

  std::string synopsis() const {
    const std::map<std::string_view, std::string> verbs = {
        {"Get", "Gets"},       {"New", "Creates"},    {"Set", "Changes"},
        {"Remove", "Removes"}, {"Enable", "Enables"}, {"Disable", "Disables"}};
    if (!verbs.contains(cmdlet_.verb) || type_.term.empty()) {
      throw std::invalid_argument(name() + " needs a known verb, and its class needs a term");
    }
    const char* const article = cmdlet_.key_from.empty() ? " the " : " one ";
    return verbs.at(cmdlet_.verb) + (cmdlet_.filters.empty() ? article : " each matching ") +
           std::string(type_.term) + " of a node.";
  }

  static std::string mapping(const Field& field) {
    return "            " + parameter_of(field) + " = " + literal(field.name) + "\n";
  }

  void add_filter(const Field& field, bool is_piped) {
    add_parameter(field, is_piped ? Words{kPiped} : Words(), item_type(field) + "[]");
    filters_ += mapping(field);
  }

  void add_value(const Field& field) {
    Words attributes;
    if (field.is_required && !cmdlet_.key_from.empty())
      attributes.emplace_back("Parameter(Mandatory)");
    const bool is_word = field.type.kind == model::Kind::kFlag && field.parameter_type == "string";
    const std::string_view choices = is_word ? "True|False" : field.choices;
    if (!choices.empty()) attributes.push_back("ValidateSet(" + literals(choices) + ")");
    if (!field.parameter_pattern.empty()) {
      attributes.push_back("ValidatePattern(" + literal(field.parameter_pattern) + ")");
    }
    const std::string own_type = item_type(field) + (field.type.is_list ? "[]" : "");
    add_parameter(field, std::move(attributes),
                  field.parameter_type.empty() ? own_type : std::string(field.parameter_type));
    if (&field != &type_.key) values_ += mapping(field);
  }

  void add_parameter(const Field& field, Words attributes, const std::string& type) {
    if (!field.aliases.empty()) attributes.push_back("Alias(" + literals(field.aliases) + ")");
    if (field.maximum != Field().maximum) {
      attributes.push_back("ValidateRange(0, " + std::to_string(field.maximum) + ")");
    }
    attributes.push_back(type);
    if (!parameters_.empty()) parameters_ += ",";
    for (const std::string& attribute : attributes) parameters_ += "\n        [" + attribute + "]";
    parameters_ += " $" + parameter_of(field);
    help_ += help_section("PARAMETER " + parameter_of(field), field.help);
  }

  const RecordClass& type_;
  const Cmdlet& cmdlet_;
  std::string help_;
  std::string parameters_;
  std::string filters_;
  std::string values_;
};

// Several builds can share the folder, so a file is replaced in one step.
void write_output(const fs::path& path, const std::string& text) {
  const fs::path draft = path.string() + "." + std::to_string(::getpid());
  std::ofstream file(draft);
  file << "# The build generates this file from node/model/records/classes. Do not edit it.\n"
       << text << std::flush;
  if (!file) throw std::runtime_error("cannot write " + draft.string());
  fs::rename(draft, path);
}

void generate_module(const fs::path& folder) {
  std::string definitions;
  std::string names;
  for (const RecordClass* type : record_classes()) {
    for (const Cmdlet& cmdlet : type->cmdlets) {
      const CmdletWriter writer(*type, cmdlet);
      definitions += writer.definition();
      names += (names.empty() ? "" : ",\n        ") + literal(writer.name());
    }
  }
  constexpr std::string_view kPlaceholder = "@GENERATED_CMDLETS@";
  std::ostringstream input;
  input << std::ifstream(folder / "Failsim.psd1.in").rdbuf();
  std::string manifest = input.str();
  const std::size_t place = manifest.find(kPlaceholder);
  if (place == std::string::npos) throw std::runtime_error("Failsim.psd1.in has no placeholder");
  fs::create_directories(folder / "generated");
  write_output(folder / "generated/cmdlets.ps1", definitions);
  write_output(folder / "Failsim.psd1", manifest.replace(place, kPlaceholder.size(), names));
}

}  // namespace
}  // namespace failsim::records

int main(int argc, char** argv) {
  try {
    if (argc != 2) throw std::invalid_argument("give the folder of the module Failsim");
    failsim::records::generate_module(argv[1]);
    return 0;
  } catch (const std::exception& exception) {
    std::cerr << "cmdlet-generator: " << exception.what() << "\n";
    return 1;
  }
}
