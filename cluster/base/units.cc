#include "cluster/base/units.h"

#include <algorithm>
#include <array>
#include <charconv>
#include <numeric>
#include <optional>
#include <vector>

#include "cluster/base/unicode.h"

namespace failsim {
namespace {

struct Unit {
  std::string_view name;
  std::uint64_t factor;
};

constexpr std::uint64_t kKi = 1024;
constexpr std::uint64_t kMi = kKi * kKi;
constexpr std::uint64_t kGi = kMi * kKi;
constexpr std::uint64_t kTi = kGi * kKi;
constexpr Unit kSizeUnits[] = {
    {"", 1},      {"B", 1},     {"byte", 1}, {"bytes", 1}, {"K", kKi},   {"KB", kKi},  {"Ki", kKi},
    {"KiB", kKi}, {"M", kMi},   {"MB", kMi}, {"Mi", kMi},  {"MiB", kMi}, {"G", kGi},   {"GB", kGi},
    {"Gi", kGi},  {"GiB", kGi}, {"T", kTi},  {"TB", kTi},  {"Ti", kTi},  {"TiB", kTi},
};

// The speeds of links are powers of 1000.
constexpr Unit kBitUnits[] = {
    {"bit", 1},     {"Kbit", 1'000}, {"Mbit", 1'000'000}, {"Gbit", 1'000'000'000},
    {"Kibit", kKi}, {"Mibit", kMi},  {"Gibit", kGi},      {"Tbit", 1'000'000'000'000},
};

constexpr Unit kDurationUnits[] = {
    {"ns", kNanosecond},        {"us", kMicrosecond},
    {"ms", kMillisecond},       {"s", kSecond},
    {"sec", kSecond},           {"second", kSecond},
    {"seconds", kSecond},       {"m", 60 * kSecond},
    {"min", 60 * kSecond},      {"minute", 60 * kSecond},
    {"minutes", 60 * kSecond},  {"h", 3600 * kSecond},
    {"hour", 3600 * kSecond},   {"hours", 3600 * kSecond},
    {"d", 86'400 * kSecond},    {"day", 86'400 * kSecond},
    {"days", 86'400 * kSecond},
};

// The ordinary, the no-break and the narrow no-break space.
constexpr std::string_view kUnitSpaces[] = {" ", "\xC2\xA0", "\xE2\x80\xAF"};
constexpr std::string_view kThousandsMarks[] = {
    ",", ".", "'", "\xE2\x80\x99", kUnitSpaces[0], kUnitSpaces[1], kUnitSpaces[2]};

Error refused(std::string_view text, const std::string& why, const std::string& next) {
  return {Code::kInvalidParameter, "\"" + shortened(text) + "\" " + why + ".", next};
}

// The digits at the front, and what follows them; nothing if there are none or they do not fit.
std::optional<std::uint64_t> take_number(std::string_view& text) {
  std::uint64_t number = 0;
  const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), number);
  if (error != std::errc()) return std::nullopt;
  text.remove_prefix(static_cast<std::size_t>(end - text.data()));
  return number;
}

bool is_letter(char c) {
  return ascii_lower(c) >= 'a' && ascii_lower(c) <= 'z';
}

const Unit* find_unit(std::span<const Unit> units, std::string_view name) {
  const auto is_named = [name](const Unit& unit) {
    return std::equal(name.begin(), name.end(), unit.name.begin(), unit.name.end(),
                      [](char one, char other) { return ascii_lower(one) == ascii_lower(other); });
  };
  const auto found = std::find_if(units.begin(), units.end(), is_named);
  return found == units.end() ? nullptr : &*found;
}

std::size_t leading_digits(std::string_view text) {
  return std::min(text.find_first_not_of("0123456789"), text.size());
}

bool starts_fraction(std::string_view text, std::string_view thousands_mark) {
  return (text.starts_with('.') || text.starts_with(',')) && text.substr(0, 1) != thousands_mark &&
         leading_digits(text.substr(1)) > 0;
}

// A number in the notation of any common locale, such as "1.5", "1,5" or "17.179.869.184".
struct Amount {
  std::optional<std::uint64_t> whole;  // empty if it is too large
  std::uint64_t millionths = 0;
  bool may_be_fraction = false;  // The only mark is a comma before three digits, as in "16,384".
};

// The text must start with a digit. A single point is always a decimal point.
Amount take_amount(std::string_view& text) {
  Amount amount;
  std::string digits(text.substr(0, leading_digits(text)));
  text.remove_prefix(digits.size());
  std::string_view thousands_mark;
  for (const std::string_view mark : kThousandsMarks) {
    if (digits.size() > 3 || digits.front() == '0') break;
    std::string_view rest = text;
    std::string groups;
    while (rest.starts_with(mark) && leading_digits(rest.substr(mark.size())) == 3) {
      groups += rest.substr(mark.size(), 3);
      rest.remove_prefix(mark.size() + 3);
    }
    const bool is_only_mark = groups.size() == 3 && !starts_fraction(rest, mark);
    if (groups.empty() || (is_only_mark && mark == ".")) continue;
    amount.may_be_fraction = is_only_mark && mark == ",";
    thousands_mark = mark;
    digits += groups;
    text = rest;
  }
  std::string_view whole = digits;
  amount.whole = take_number(whole);
  if (!starts_fraction(text, thousands_mark)) return amount;
  const std::string_view fraction = text.substr(1, leading_digits(text.substr(1)));
  std::uint64_t worth = 1'000'000;
  for (const char digit : fraction) {
    worth /= 10;
    amount.millionths += static_cast<std::uint64_t>(digit - '0') * worth;
  }
  text.remove_prefix(1 + fraction.size());
  return amount;
}

std::string_view take_unit(std::string_view& text) {
  for (const std::string_view space : kUnitSpaces) {
    while (text.starts_with(space)) text.remove_prefix(space.size());
  }
  const auto end = std::find_if_not(text.begin(), text.end(), is_letter);
  const std::string_view unit = text.substr(0, static_cast<std::size_t>(end - text.begin()));
  text.remove_prefix(unit.size());
  return unit;
}

// What is measured, for messages, and whether it may have several parts: "1h30m".
struct Quantity {
  const char* name;
  const char* example;
  std::span<const Unit> units;
  std::uint64_t maximum;
  bool has_parts = false;
};

Result<std::uint64_t> parse_scaled(std::string_view text, std::string_view digits_and_unit,
                                   const Quantity& quantity) {
  const std::string what = quantity.name;
  const std::string next = std::string("Write it like ") + quantity.example + ".";
  std::string_view rest = digits_and_unit;
  if (!rest.empty() && rest.front() == '-') {
    return refused(text, "is negative, and a " + what + " cannot be", next);
  }
  std::uint64_t total = 0;
  std::uint64_t last_factor = 0;
  do {
    if (leading_digits(rest) == 0) return refused(text, "is not a " + what, next);
    const auto [number, millionths, may_be_fraction] = take_amount(rest);
    if (!number) return refused(text, "is too large for a " + what, next);
    const std::string_view name = take_unit(rest);
    if (*number == 0 && millionths == 0 && name.empty() && rest.empty()) return total;
    const Unit* unit = find_unit(quantity.units, name);
    const bool is_in_order = last_factor == 0 || (unit != nullptr && unit->factor < last_factor);
    if (unit == nullptr || !is_in_order || (!rest.empty() && !quantity.has_parts)) {
      return refused(text, "is not a " + what + ": its unit is missing or unknown", next);
    }
    // Nobody gives thousandths of a megabyte or of a millisecond.
    if (may_be_fraction && unit->factor > kMi) {
      return refused(text, "is ambiguous: the comma may separate thousands or decimals",
                     "Leave the comma out, or write a decimal point.");
    }
    if (*number > (quantity.maximum - total) / unit->factor) {
      return refused(text, "is too large for a " + what, next);
    }
    total += *number * unit->factor + unit->factor / 1'000'000 * millionths +
             unit->factor % 1'000'000 * millionths / 1'000'000;
    last_factor = unit->factor;
    while (!rest.empty() && quantity.has_parts && rest.front() == ' ') rest.remove_prefix(1);
  } while (!rest.empty());
  if (total > quantity.maximum) return refused(text, "is too large for a " + what, next);
  return total;
}

constexpr Quantity kSize{"size", "256MiB or 4GiB", kSizeUnits, kMaximumSize};
constexpr Quantity kRate{"rate", "20MiB/s or 10Gbit/s", kSizeUnits, kMaximumSize};
constexpr Quantity kBitRate{"rate", "20MiB/s or 10Gbit/s", kBitUnits, kMaximumSize * 8};
constexpr Quantity kDuration{"duration", "300ms, 2s or 5min", kDurationUnits,
                             static_cast<std::uint64_t>(kMaximumDuration), true};

// Returns the spelling in kBitUnits if the unit counts bits, as "Gb", "Mbps" and "Gbits" do.
// The unit "mb" does not, because it means mebibytes in PowerShell.
std::optional<std::string> bit_unit_of(std::string_view unit) {
  const std::string lower = folded(unit);
  if (lower.ends_with("bit")) return lower;
  if (lower.ends_with("bits")) return lower.substr(0, lower.size() - 1);
  if (unit.ends_with("bps")) return lower.substr(0, lower.size() - 3) + "bit";
  if (unit.size() == 2 && unit[0] != lower[0] && unit[1] == 'b') return lower + "it";
  return std::nullopt;
}

// "1.5" of 1536 / 1024: one decimal, none when it is .0.
std::string one_decimal(std::uint64_t value, std::uint64_t unit) {
  const std::uint64_t tenths = (value * 10 + unit / 2) / unit;
  std::string text = std::to_string(tenths / 10);
  if (tenths % 10 != 0) text += "." + std::to_string(tenths % 10);
  return text;
}

// The number of letters to change, add or take away.
std::size_t distance(std::string_view one, std::string_view other) {
  std::vector<std::size_t> row(other.size() + 1);
  std::iota(row.begin(), row.end(), std::size_t{0});
  for (std::size_t i = 1; i <= one.size(); ++i) {
    std::size_t diagonal = row[0];
    row[0] = i;
    for (std::size_t j = 1; j <= other.size(); ++j) {
      const std::size_t changed =
          diagonal + (ascii_lower(one[i - 1]) == ascii_lower(other[j - 1]) ? 0 : 1);
      diagonal = row[j];
      row[j] = std::min({changed, row[j] + 1, row[j - 1] + 1});
    }
  }
  return row.back();
}

}  // namespace

Result<std::uint64_t> parse_size(std::string_view text) {
  return parse_scaled(text, text, kSize);
}

Result<std::uint64_t> parse_rate(std::string_view text) {
  std::string_view size = text;
  for (const std::string_view per_second : {"/s", "/sec"}) {
    if (size.ends_with(per_second) && size.size() == text.size()) {
      size.remove_suffix(per_second.size());
    }
  }
  std::size_t unit_at = size.size();
  while (unit_at > 0 && is_letter(size[unit_at - 1])) --unit_at;
  const std::string number(size.substr(0, unit_at));
  const std::string_view unit = size.substr(unit_at);
  if (const std::optional<std::string> bit_unit = bit_unit_of(unit)) {
    const Result<std::uint64_t> bits = parse_scaled(text, number + *bit_unit, kBitRate);
    if (!bits) return bits.error();
    return (bits.value() + 7) / 8;
  }
  if (unit == "gb" && size.size() < text.size()) {
    return refused(text, "is ambiguous: it may mean gigabits or gigabytes",
                   "Write Gbit/s or GiB/s.");
  }
  if (unit.ends_with("Bps")) size.remove_suffix(2);
  return parse_scaled(text, size, kRate);
}

Result<Duration> parse_duration(std::string_view text) {
  const Result<std::uint64_t> parsed = parse_scaled(text, text, kDuration);
  if (!parsed) return parsed.error();
  return static_cast<Duration>(parsed.value());
}

Result<std::uint64_t> parse_count(std::string_view text, std::uint64_t minimum,
                                  std::uint64_t maximum) {
  std::string_view rest = text;
  const std::optional<std::uint64_t> number = take_number(rest);
  const std::string range =
      "a whole number from " + std::to_string(minimum) + " to " + std::to_string(maximum);
  if (!number || !rest.empty() || *number < minimum || *number > maximum) {
    return refused(text, "is not " + range, "Give " + range + ".");
  }
  return *number;
}

std::string show_size(std::uint64_t bytes) {
  static constexpr std::array<std::string_view, 5> kNames = {"B", "KiB", "MiB", "GiB", "TiB"};
  std::size_t step = 0;
  std::uint64_t unit = 1;
  while (step + 1 < kNames.size() && bytes / unit >= kKi) {
    unit *= kKi;
    ++step;
  }
  // Beyond this a tenth would overflow; whole units are exact enough there.
  const std::string number =
      bytes > kMaximumSize ? std::to_string(bytes / unit) : one_decimal(bytes, unit);
  return number + " " + std::string(kNames[step]);
}

std::string show_mebibytes(std::uint64_t bytes) {
  return std::to_string(bytes / kMebibyte) + " MiB";
}

std::string show_rate(std::uint64_t bytes_per_second) {
  return show_size(bytes_per_second) + "/s";
}

std::string show_duration_ms(std::uint64_t milliseconds) {
  constexpr std::uint64_t kMinute = 60'000;
  if (milliseconds < 1000) return std::to_string(milliseconds) + " ms";
  if (milliseconds < 10 * kMinute) return one_decimal(milliseconds, 1000) + " s";
  if (milliseconds < 60 * kMinute) return one_decimal(milliseconds, kMinute) + " min";
  return one_decimal(milliseconds, 60 * kMinute) + " h";
}

std::string exact_size(std::uint64_t bytes) {
  constexpr std::array<std::pair<std::string_view, unsigned>, 4> kUnits = {
      {{"TiB", 40}, {"GiB", 30}, {"MiB", 20}, {"KiB", 10}}};
  for (const auto& [unit, shift] : kUnits) {
    const std::uint64_t whole = bytes >> shift;
    if (whole != 0 && whole << shift == bytes) return std::to_string(whole) + std::string(unit);
  }
  return std::to_string(bytes) + "B";
}

std::string exact_rate(std::uint64_t bytes) {
  return exact_size(bytes) + "/s";
}

std::string exact_duration(Duration duration) {
  constexpr std::array<std::pair<std::string_view, Duration>, 3> kUnits = {
      {{"s", kSecond}, {"ms", kMillisecond}, {"us", kMicrosecond}}};
  if (duration == 0) return "0s";
  for (const auto& [unit, length] : kUnits) {
    if (duration % length == 0) return std::to_string(duration / length) + std::string(unit);
  }
  return std::to_string(duration) + "ns";
}

std::string shortened(std::string_view text) {
  std::string shown = as_one_line(cut_to_bytes(text, 40));
  if (text.size() > 40) shown += "... (" + std::to_string(text.size()) + " bytes)";
  return shown;
}

std::string quoted_name(const std::string& name) {
  // An interactive shell expands an exclamation mark even between double quotes.
  if (name.find('!') != std::string::npos) return shell_word(name);
  return name.find_first_of(" ()[]{}&;'#~%") == std::string::npos ? name : "\"" + name + "\"";
}

std::string shell_word(std::string_view word) {
  constexpr std::string_view kPlain =
      "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_-./:=,@%+";
  if (!word.empty() && word.find_first_not_of(kPlain) == std::string_view::npos) {
    return std::string(word);
  }
  std::string quoted = "'";
  for (const char character : word) {
    if (character == '\'') {
      quoted += "'\\''";
    } else {
      quoted += character;
    }
  }
  return quoted + "'";
}

std::string nearest(std::string_view typed, std::span<const std::string_view> words) {
  constexpr std::size_t kLongest = 64;  // longer input is no slip of the finger
  if (typed.size() > kLongest) return {};
  std::string_view best;
  std::size_t best_distance = std::max<std::size_t>(2, typed.size() / 3) + 1;
  for (const std::string_view word : words) {
    const std::size_t here = distance(typed, word);
    if (here < best_distance) {
      best = word;
      best_distance = here;
    }
  }
  return std::string(best);
}

}  // namespace failsim
