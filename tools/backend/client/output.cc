#include "tools/backend/client/output.h"

#include <algorithm>
#include <atomic>
#include <csignal>
#include <cstdio>
#include <cstdlib>
#include <cstring>
#include <iostream>

#include <boost/json/serialize.hpp>
#include <unistd.h>

#include "cluster/base/unicode.h"
#include "tools/base/readable.h"

namespace failsim::cli {
namespace {

// Read by a signal handler: a plain buffer, and its length last.
char interrupt_note[512];
std::atomic<std::size_t> interrupt_note_size = 0;

extern "C" void on_interrupt(int) {
  const std::size_t size = interrupt_note_size.load();
  if (size > 0 && ::write(STDERR_FILENO, interrupt_note, size) < 0) ::_exit(kExitInterrupted);
  ::_exit(kExitInterrupted);
}

bool is_list_of_objects(const json::value& value) {
  const json::array* list = value.if_array();
  return list != nullptr && !list->empty() && list->front().is_object() &&
         !is_enumeration(list->front());
}

}  // namespace

void Output::data(const json::value& value) {
  std::cout << json::serialize(value) << "\n" << std::flush;
}

void Output::line(std::string_view text) {
  std::cout << as_lines(text) << "\n" << std::flush;
}

void Output::table(const Row& headings, const std::vector<Row>& rows) {
  std::cout << format_table(headings, rows, screen_of(STDOUT_FILENO)) << std::flush;
}

void Output::table_of(const json::array& objects, const std::vector<std::string>& keys) {
  std::vector<std::string> headings;
  for (const std::string& key : keys) headings.push_back(heading_of(key));
  std::vector<std::vector<std::string>> rows;
  for (const json::value& value : objects) {
    if (!value.is_object()) continue;
    std::vector<std::string> row;
    for (const std::string& key : keys)
      row.push_back(readable_in(value.get_object(), optional_key(key)));
    rows.push_back(std::move(row));
  }
  table(headings, rows);
}

// A list of objects follows the other fields as a table.
void Output::fields(const json::object& object) {
  std::vector<Row> rows;
  for (const auto& field : object) {
    const std::string key(field.key());
    if (is_list_of_objects(field.value())) continue;
    rows.push_back({label_of(key), readable(key, field.value())});
  }
  lines(rows);
  for (const auto& field : object) {
    if (!is_list_of_objects(field.value())) continue;
    const json::array& list = field.value().get_array();
    std::vector<std::string> keys;
    for (const auto& column : list.front().get_object()) keys.emplace_back(column.key());
    line("\n" + label_of(std::string(field.key())) + ":");
    table_of(list, keys);
  }
}

void Output::lines(const std::vector<Row>& rows) {
  std::size_t width = 0;
  for (const Row& row : rows) width = std::max(width, columns_of(row.front()));
  const std::size_t most = wrapping_width(screen_of(STDOUT_FILENO));
  for (const Row& row : rows) {
    std::cout << folded(padded(row.front(), width + 2) + as_one_line(row.back()), most) << "\n";
  }
  std::cout << std::flush;
}

void Output::message(std::string_view text) {
  if (!json_) std::cerr << as_lines(text) << "\n";
}

void print_error(const Error& error, bool json) {
  if (json) {
    std::cerr << json::serialize(json::object{{"error", to_json(error)}}) << "\n";
    return;
  }
  std::cerr << "failsim: " << as_lines(error.message);
  if (!error.next.empty()) std::cerr << " " << as_lines(error.next);
  std::cerr << " [" << code_name(error.code) << "]\n";
}

Progress::Progress(bool enabled, bool on_output)
    : enabled_(enabled), stream_(on_output ? std::cout : std::cerr), on_terminal_(false) {
  const char* terminal = std::getenv("TERM");
  const bool dumb = terminal != nullptr && std::strcmp(terminal, "dumb") == 0;
  const int descriptor = on_output ? STDOUT_FILENO : STDERR_FILENO;
  on_terminal_ = enabled && !dumb && ::isatty(descriptor) == 1;
}

void Progress::draw(const std::string& text) {
  if (!on_terminal_) return;
  // A line that wraps would not be drawn over.
  const std::size_t columns =
      screen_of(&stream_ == &std::cout ? STDOUT_FILENO : STDERR_FILENO).columns;
  stream_ << "\r\x1b[K" << (columns == 0 ? text : cut_to_columns(text, columns - 1)) << std::flush;
  drawn_ = true;
}

void Progress::phase(const std::string& text) {
  if (!enabled_) return;
  clear();
  stream_ << text << "\n" << std::flush;
}

void Progress::clear() {
  if (drawn_) stream_ << "\r\x1b[K" << std::flush;
  drawn_ = false;
}

void set_interrupt_note(const std::string& text) {
  interrupt_note_size.store(0);
  const std::size_t size = std::min(text.size(), sizeof interrupt_note);
  std::memcpy(interrupt_note, text.data(), size);
  interrupt_note_size.store(size);
}

void catch_interrupts() {
  struct sigaction action = {};
  action.sa_handler = on_interrupt;
  sigemptyset(&action.sa_mask);
  ::sigaction(SIGINT, &action, nullptr);
}

}  // namespace failsim::cli
