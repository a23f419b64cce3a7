#include "node/base/past_time.h"

#include <algorithm>
#include <chrono>
#include <string>

#include "cluster/base/unicode.h"
#include "cluster/base/units.h"

namespace failsim::node {
namespace {

constexpr Duration kOneDay = 86'400 * kSecond;

// Reads the parts of a time from left to right, and remembers if one was malformed.
class TimeReader {
 public:
  explicit TimeReader(std::string_view text) : rest_(text) {}

  bool has_read_all() const { return is_valid_ && rest_.empty(); }

  bool skip(char expected) {
    if (!rest_.starts_with(expected)) return false;
    rest_.remove_prefix(1);
    return true;
  }

  std::int64_t date() {
    const std::chrono::year year(number(4, 1970, 2200));
    require(skip('-'));
    const int month = number(2, 1, 12);
    require(skip('-'));
    const std::chrono::year_month_day date = year / month / number(2, 1, 31);
    require(date.ok());
    return std::chrono::sys_days(date).time_since_epoch().count() * kOneDay;
  }

  // An offset can move the result into the previous or the next day.
  Duration time_in_utc() {
    Duration time = hours_and_minutes();
    if (skip(':')) time += seconds();
    if (skip('+')) return time - hours_and_minutes();
    if (skip('-')) return time + hours_and_minutes();
    skip('Z');
    return time;
  }

 private:
  void require(bool condition) { is_valid_ = is_valid_ && condition; }
  bool has_digit() const { return !rest_.empty() && rest_.front() >= '0' && rest_.front() <= '9'; }

  int number(int most_digits, int least, int most) {
    require(has_digit());
    int value = 0;
    for (; most_digits > 0 && has_digit(); --most_digits, rest_.remove_prefix(1))
      value = value * 10 + (rest_.front() - '0');
    require(value >= least && value <= most);
    return std::clamp(value, least, most);
  }

  Duration hours_and_minutes() {
    const Duration hours = number(2, 0, 23);
    require(skip(':'));
    return (hours * 60 + number(2, 0, 59)) * 60 * kSecond;
  }

  Duration seconds() {
    Duration time = number(2, 0, 59) * kSecond;
    if (!skip('.')) return time;
    require(has_digit());
    for (Duration unit = kSecond / 10; has_digit(); unit /= 10) time += number(1, 0, 9) * unit;
    return time;
  }

  std::string_view rest_;
  bool is_valid_ = true;
};

}  // namespace

Result<std::int64_t> parse_past_time(std::string_view text, std::int64_t now_ns) {
  if (const Result<Duration> ago = parse_duration(text))
    return std::max<std::int64_t>(0, now_ns - ago.value());
  TimeReader reader(text);
  std::int64_t time = 0;
  if (text.find('-') < text.find(':')) {
    time = reader.date();
    if (reader.skip('T') || reader.skip(' ')) time += reader.time_in_utc();
  } else {
    time = now_ns - (now_ns + 2 * kOneDay - reader.time_in_utc()) % kOneDay;
  }
  if (reader.has_read_all()) return std::max<std::int64_t>(0, time);
  return Error{Code::kInvalidParameter,
               "\"" + shortened(std::string(text)) + "\" is neither a duration nor a time.",
               "Write it like 10m, 14:02 or 2027-01-31T14:02:10Z. Times are in UTC."};
}

}  // namespace failsim::node
