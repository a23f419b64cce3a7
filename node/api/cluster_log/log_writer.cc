#include "node/api/cluster_log/log_writer.h"

#include <cinttypes>
#include <cstdio>

#include "node/base/time_text.h"

namespace failsim::node::cluster_log {
namespace {

void replace_each(std::string& text, std::string_view part, std::string_view by) {
  for (std::size_t at = text.find(part); at != std::string::npos;
       at = text.find(part, at + by.size())) {
    text.replace(at, part.size(), by);
  }
}

}  // namespace

void LogWriter::section(std::string_view title) {
  if (!text_.empty()) line("");
  text_.append("[=== ").append(title).append(" ===]\r\n");
}

void LogWriter::line(std::string text) {
  // Pointers keep this loop fast in a library that is not optimised.
  for (char *at = text.data(), *end = at + text.size(); at != end; ++at) {
    if (static_cast<unsigned char>(*at) < ' ' || *at == '\x7f') *at = '?';
  }
  for (const char* line_break : {"\u0085", "\u2028", "\u2029"}) replace_each(text, line_break, "?");
  replace_each(text, "[===", "[?==");  // Some parsers find this anywhere in a line.
  text_.append(text).append("\r\n");
}

void LogWriter::row(const std::vector<std::string>& cells) {
  std::string text;
  for (std::string cell : cells) {
    const char* quote = cell.find_first_of(",\"#") == std::string::npos ? "" : "\"";
    replace_each(cell, "\"", "\"\"");
    text.append(",").append(quote).append(cell).append(quote);
  }
  line(text.erase(0, 1));
}

void LogWriter::entry(Stamp stamp, const char* level, const std::string& text,
                      std::string_view prefix) {
  if (stamp.wall_time_ns < since_ns_) return;
  char head[80];
  std::snprintf(head, sizeof head, "%08" PRIx32 ".%08" PRIx32 "::%s %-5s ", node_,
                static_cast<std::uint32_t>(stamp.event), time_text(stamp.wall_time_ns).c_str(),
                level);
  text_.append(prefix).append(head);
  line(text);
}

std::string LogWriter::time_text(std::int64_t wall_time_ns) const {
  if (wall_time_ns == 0) return "1601/01/01-00:00:00.000";
  std::string text = rfc3339_utc(wall_time_ns + offset_);
  text[4] = text[7] = '/';
  text[10] = '-';
  text.pop_back();
  return text;
}

}  // namespace failsim::node::cluster_log
