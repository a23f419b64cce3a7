// The one printer behind the `list` and `show` commands. A command declares its columns and where
// its rows come from, and gets the filters, the table, JSON and CSV from here.
#pragma once

#include <functional>
#include <string>
#include <vector>

#include "tools/backend/client/problem_list.h"
#include "tools/base/json.h"
#include "tools/base/table.h"
#include "tools/cli/verb.h"

namespace failsim::model {
struct Class;
}

namespace failsim::cli {

// A column of a table, or a line of a `show` command.
struct Column {
  // Implicit, so that a plain column is written as its key.
  Column(const char* field) : key(field) {}
  Column(std::string field, std::string name = "",
         std::function<std::string(const json::object&)> cell = nullptr)
      : key(std::move(field)), label(std::move(name)), text(std::move(cell)) {}

  std::string key;    // the JSON field
  std::string label;  // if it is empty, the key in words is used
  // If it is null, the field is shown with its unit.
  std::function<std::string(const json::object&)> text;
};
using Columns = std::vector<Column>;

// Returns a column that shows how many items a list has.
Column count_column(const std::string& key);
// Returns a column that shows only the first names of a long list.
Column names_column(const std::string& key, const std::string& label = "");

// Adds the labels of each row's problems to the column "state". `problems` must outlive the result.
Columns with_problem_labels(Columns columns, const ProblemList& problems, const std::string& kind);

struct Listing {
  Columns columns;
  std::string if_none;                      // the message for an empty list
  const model::Class* type = nullptr;       // declares the fields, even if there are no rows
  std::string name_key = "name";            // Patterns match this field. It may be empty.
  std::string state_key = {};               // If set, --state matches the text of this column.
  std::vector<std::string> node_keys = {};  // If set, --node matches any of these fields.
  bool shows_problems = false;  // The name of `type` is then a kind of object in the diagnosis.
};

using RowSource = std::function<json::array(Context&, const Arguments&)>;
// Returns a source that reads this path of the HTTP API.
RowSource rows_at(const std::string& path);

// Declares a list command with the filters that apply to `listing`, after its own `arguments`.
Verb list_verb(const std::string& path, const std::string& help, const Listing& listing,
               const RowSource& source, const std::string& examples = "",
               std::vector<Argument> arguments = {});
// Returns the options that such a command always has.
Argument where_option();
Argument select_option();

// Returns the JSON fields of the class, followed by any others that the rows have.
std::vector<std::string> fields_of(const model::Class* type, const json::array& rows);

// Replaces the numbers that are codes or have a unit with text, such as "Medium" for the priority
// 2000. Only tables and `show` commands use it; JSON, CSV and filters keep the numbers.
json::object with_numbers_in_words(const model::Class* type, json::object object);
// Returns a column for a number in a row of GET /v1/properties: "2000 (Medium)" or "250 ms".
Column property_column(const std::string& key);

// Filters the rows as the arguments ask, and prints them in the chosen format.
void print_list(Context& context, const Arguments& arguments, Listing listing,
                const json::array& rows);
std::string table_text(const Columns& columns, const json::array& rows, const Screen& screen);

// Prints the whole object as JSON, or one line for each column.
void print_details(Context& context, const Columns& columns, const json::object& object);
// The same, with a line for each problem of the object.
void print_with_problems(Context& context, const Columns& columns, const std::string& kind,
                         const json::object& object);
std::vector<Row> detail_lines(const Columns& columns, const json::object& object);

}  // namespace failsim::cli
