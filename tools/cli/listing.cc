#include "tools/cli/listing.h"

#include <algorithm>
#include <cstdlib>
#include <iostream>
#include <set>

#include <unistd.h>

#include "cluster/base/unicode.h"
#include "cluster/migration/outcome_words.h"
#include "cluster/property/value_words.h"
#include "node/model/model.h"
#include "tools/backend/client/nodes.h"
#include "tools/base/csv.h"
#include "tools/base/readable.h"
#include "tools/cli/problem_source.h"
#include "tools/cli/row_filter.h"

namespace failsim::cli {
namespace {

constexpr std::size_t kMostNamesInALine = 24;

std::string text_of_cell(const Column& column, const json::object& row) {
  return column.text ? column.text(row) : readable_in(row, optional_key(column.key));
}

std::string displayed_state(const Listing& listing, const json::object& row) {
  const auto column = std::ranges::find(listing.columns, listing.state_key, &Column::key);
  return column == listing.columns.end() ? readable_in(row, optional_key(listing.state_key))
                                         : text_of_cell(*column, row);
}

// A table has one word for each outcome. CSV keeps the value that Microsoft's documents define.
std::string documented_state(const Listing& listing, const json::object& row) {
  const std::string displayed = displayed_state(listing, row);
  const std::string value = plain_in(row, optional_key(listing.state_key));
  return outcome_word(value) == displayed ? value : displayed;
}

// "Running, not responding" is in two states. Case, spaces and hyphens do not matter.
std::vector<std::string> state_words(const std::string& text) {
  std::string words = failsim::folded(text);
  std::erase_if(words, [](char c) { return c == ' ' || c == '-'; });
  return comma_separated(words);
}

json::array matching_rows(Context& context, const Arguments& arguments, const Listing& listing,
                          const json::array& rows, const RowCondition& condition) {
  const std::vector<std::string>& patterns = arguments.all("PATTERN");
  const std::vector<std::string> states = state_words(arguments.text("--state"));
  const std::string node =
      arguments.given("--node")
          ? context.names().node(node_number(context.directory(), arguments.text("--node")))
          : "";
  json::array matching;
  for (const json::value& value : rows) {
    const json::object& row = value.as_object();
    const auto has_name = [&](const std::string& pattern) {
      return matches_pattern(plain_in(row, optional_key(listing.name_key)), pattern);
    };
    const auto has_node = [&](const std::string& key) {
      return text_in(row, optional_key(key)) == node;
    };
    if (!patterns.empty() && std::ranges::none_of(patterns, has_name)) continue;
    if (!node.empty() && std::ranges::none_of(listing.node_keys, has_node)) continue;
    if (!states.empty()) {
      const std::string own = displayed_state(listing, row) + "," + documented_state(listing, row);
      if (std::ranges::find_first_of(states, state_words(own)) == states.end()) continue;
    }
    if (condition.matches(row)) matching.push_back(value);
  }
  return matching;
}

std::string nothing_matches(const Arguments& arguments, const Listing& listing,
                            const json::array& rows) {
  std::string text = "Nothing matches; the whole list has " + counted(rows.size(), "row") + ".";
  if (arguments.given("PATTERN")) text += " To match a part of a name, write '*PART*'.";
  if (!arguments.given("--state")) return text;
  std::set<std::string> states;
  for (const json::value& row : rows) {
    for (std::string& state : comma_separated(displayed_state(listing, row.as_object()))) {
      states.insert(std::move(state));
    }
  }
  return text + " Its states are " +
         first_names({states.begin(), states.end()}, kMostNamesInALine) + ".";
}

json::array with_only(const Columns& columns, const json::array& rows) {
  json::array selected;
  for (const json::value& row : rows) {
    json::object fields;
    for (const Column& column : columns) {
      fields[column.key] = field_in(row.as_object(), optional_key(column.key));
    }
    selected.push_back(std::move(fields));
  }
  return selected;
}

// A field is written as it is, but the table's text is used for the state, which may combine
// several fields, and for a list of objects.
json::value csv_value(const Listing& listing, const Column& column, const json::object& row) {
  const json::array& items = array_in(row, optional_key(column.key));
  if (column.text && column.key == listing.state_key)
    return json::value(documented_state(listing, row));
  const bool uses_text = !items.empty() && items[0].is_object();
  if (column.text && uses_text) return json::value(column.text(row));
  return field_in(row, optional_key(column.key));
}

void print_csv(const Listing& listing, const Columns& columns, const json::array& rows) {
  std::vector<json::value> record;
  for (const Column& column : columns) record.emplace_back(column.key);
  std::cout << csv_record(record) << "\n";
  for (const json::value& row : rows) {
    record.clear();
    for (const Column& column : columns) {
      record.push_back(csv_value(listing, column, row.as_object()));
    }
    std::cout << csv_record(record) << "\n";
  }
  std::cout << std::flush;
}

// The causes go to standard error, so that each line of standard output remains a row.
void print_causes(Context& context, const ProblemList& problems, const std::string& kind,
                  const json::array& rows) {
  // A fault sweep would take them for the alarm of a monitor that has ignored the rows.
  if (std::getenv("FAILSIM_SWEEP") != nullptr) return;
  std::vector<std::string> names;
  for (const json::value& row : rows) names.push_back(plain(row.at("name")));
  for (const std::string& line : problems.of(kind, names).lines()) context.output().message(line);
}

}  // namespace

Column count_column(const std::string& key) {
  return {key, "", [key](const json::object& row) {
            return is_null_in(row, optional_key(key))
                       ? "-"
                       : std::to_string(array_in(row, optional_key(key)).size());
          }};
}

Column names_column(const std::string& key, const std::string& label) {
  return {key, label, [key](const json::object& row) {
            std::vector<std::string> names;
            for (const json::value& name : array_in(row, optional_key(key)))
              names.push_back(plain(name));
            return names.empty() ? "-" : first_names(names, kMostNamesInALine);
          }};
}

Columns with_problem_labels(Columns columns, const ProblemList& problems, const std::string& kind) {
  for (Column& column : columns) {
    if (column.key != "state") continue;
    column.text = [unlabelled = column, &problems, kind](const json::object& row) {
      return problems.with_labels(text_of_cell(unlabelled, row), kind, plain(row.at("name")));
    };
  }
  return columns;
}

RowSource rows_at(const std::string& path) {
  return [path](Context& context, const Arguments& arguments) {
    return context.client().get(arguments.flag("--all") ? path + "?all=true" : path).as_array();
  };
}

Argument where_option() {
  return option("--where", "CONDITION",
                "List only the rows that meet this WQL condition on their JSON fields");
}

Argument select_option() {
  return option("--select", "NAMES", "The JSON fields to show, separated by commas");
}

Verb list_verb(const std::string& path, const std::string& help, const Listing& listing,
               const RowSource& source, const std::string& examples,
               std::vector<Argument> arguments) {
  if (!listing.name_key.empty()) {
    arguments.push_back(
        repeated_positional("PATTERN", "List only the rows whose `" + listing.name_key +
                                           "` matches; the wildcards are `*` and `?`"));
  }
  if (!listing.state_key.empty()) {
    arguments.push_back(
        option("--state", "STATES", "List only the rows in these states, separated by commas"));
  }
  if (!listing.node_keys.empty()) {
    arguments.push_back(option("--node", "NODE", "List only the rows of this node"));
  }
  arguments.insert(arguments.end(), {where_option(), select_option()});
  return {path, help, std::move(arguments),
          examples.empty() ? "  failsim " + path + "\n" : examples,
          [listing, source](Context& context, const Arguments& given) {
            print_list(context, given, listing, source(context, given));
            return 0;
          }};
}

std::vector<std::string> fields_of(const model::Class* type, const json::array& rows) {
  std::vector<std::string> fields;
  if (type != nullptr) {
    for (const model::Property& property : type->properties) {
      if (!property.names.json.empty()) fields.emplace_back(property.names.json);
    }
  }
  std::set<std::string> known(fields.begin(), fields.end());
  for (const json::value& row : rows) {
    for (const auto& field : row.as_object()) {
      if (known.emplace(field.key()).second) fields.emplace_back(field.key());
    }
  }
  return fields;
}

json::object with_numbers_in_words(const model::Class* type, json::object object) {
  if (type == nullptr) return object;
  for (const model::Property& property : type->properties) {
    json::value* value = object.if_contains(property.names.json);
    if (value == nullptr || !value->is_int64()) continue;
    const PropertySpec* spec = type->stored ? find(*type->stored, property.stored) : nullptr;
    const std::string words =
        spec == nullptr ? "" : words_for_number(spec->name, spec->unit, value->get_int64());
    if (!words.empty()) {
      *value = words;
    } else if (value->get_int64() == UINT32_MAX) {
      *value = "not set";
    }
  }
  return object;
}

Column property_column(const std::string& key) {
  return {key, "", [key](const json::object& property) {
            const json::value value = field_in(property, optional_key(key));
            const std::string unit = text_in(property, "unit");
            if (!value.is_int64() || unit == "switch") return readable(key, value);
            const std::string words =
                words_for_number(text_in(property, "name"), unit, value.get_int64());
            if (words.empty()) return plain(value);
            return words.starts_with(plain(value)) ? words : plain(value) + " (" + words + ")";
          }};
}

void print_list(Context& context, const Arguments& arguments, Listing listing,
                const json::array& rows) {
  const bool needs_problems =
      listing.shows_problems && !rows.empty() && (!context.json() || arguments.given("--state"));
  const ProblemList problems = needs_problems ? read_problems(context.client()) : ProblemList();
  const std::string kind(needs_problems ? listing.type->name : "");
  if (needs_problems) listing.columns = with_problem_labels(listing.columns, problems, kind);
  const RowCondition condition(arguments.text("--where"));
  const std::vector<std::string> fields = fields_of(listing.type, rows);
  if (!fields.empty()) condition.check_fields(fields);
  Columns selected;
  if (arguments.text("--select") != "*") {
    for (const std::string& typed : comma_separated(arguments.text("--select"))) {
      selected.emplace_back(fields.empty() ? typed : field_named("--select", typed, fields));
    }
  } else if (!context.json()) {
    selected.assign(fields.begin(), fields.end());
  }
  const Columns& columns = selected.empty() ? listing.columns : selected;
  const json::array matching = matching_rows(context, arguments, listing, rows, condition);
  if (context.json()) {
    context.output().data(selected.empty() ? matching : with_only(selected, matching));
  } else if (context.options().csv) {
    print_csv(listing, columns, matching);
  } else if (matching.empty()) {
    context.output().message(rows.empty() ? listing.if_none
                                          : nothing_matches(arguments, listing, rows));
  } else {
    json::array shown;
    for (const json::value& row : matching)
      shown.push_back(with_numbers_in_words(listing.type, row.as_object()));
    std::cout << table_text(columns, shown, screen_of(STDOUT_FILENO)) << std::flush;
    if (needs_problems && selected.empty()) print_causes(context, problems, kind, matching);
  }
}

std::string table_text(const Columns& columns, const json::array& rows, const Screen& screen) {
  Row headings;
  for (const Column& column : columns) {
    headings.push_back(heading_of(column.label.empty() ? column.key : column.label));
  }
  std::vector<Row> cells;
  for (const json::value& row : rows) {
    Row& line = cells.emplace_back();
    for (const Column& column : columns) line.push_back(text_of_cell(column, row.as_object()));
  }
  return format_table(headings, cells, screen);
}

void print_details(Context& context, const Columns& columns, const json::object& object) {
  if (context.json()) return context.output().data(object);
  context.output().lines(detail_lines(columns, object));
}

void print_with_problems(Context& context, const Columns& columns, const std::string& kind,
                         const json::object& object) {
  if (context.json()) return context.output().data(object);
  const ProblemList problems = read_problems(context.client()).of(kind, {plain(object.at("name"))});
  std::vector<Row> lines = detail_lines(with_problem_labels(columns, problems, kind),
                                        with_numbers_in_words(model::find_class(kind), object));
  for (const json::value& problem : problems.rows()) {
    lines.push_back({"problem", plain(problem.at("summary")) + " " + plain(problem.at("cause"))});
  }
  context.output().lines(lines);
}

std::vector<Row> detail_lines(const Columns& columns, const json::object& object) {
  std::vector<Row> lines;
  for (const Column& column : columns) {
    lines.push_back(
        {column.label.empty() ? label_of(column.key) : column.label, text_of_cell(column, object)});
  }
  return lines;
}

}  // namespace failsim::cli
