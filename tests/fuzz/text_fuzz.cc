// What people type: sizes, rates, durations, lines of words, names of VMs. Whatever is accepted
// reads back to the same. The first byte says which of them it is. Stops the process if not.
#include <string>

#include "cluster/base/unicode.h"
#include "cluster/base/units.h"
#include "cluster/request/words.h"
#include "cluster/state/object_name.h"
#include "tests/fuzz/target.h"

using namespace failsim;

namespace {

template <typename T>
void reads_back(const Result<T>& read, Result<T> (*parse)(std::string_view),
                std::string (*show)(T)) {
  if (!read) {
    require(read.error().code == Code::kInvalidParameter);
    require(!read.error().message.empty());
    return;
  }
  const Result<T> again = parse(show(read.value()));
  require(again.ok());
  require(again.value() == read.value());
}

void words(const std::string& line) {
  const auto read = split_words(line);
  if (!read) return;
  std::string written;
  for (const std::string& word : read.value()) written += quoted_word(word) + " ";
  const auto again = split_words(written);
  require(again.ok());
  require(again.value() == read.value());
}

void shell_words(const std::string& line) {
  const auto read = split_shell_words(line);
  if (!read) return;
  const auto again = split_shell_words(join_shell_words(read.value()));
  require(again.ok());
  require(again.value() == read.value());
}

void name(const std::string& text) {
  require(folded(folded(text)) == folded(text));
  require(columns_of(cut_to_columns(text, 10)) <= 10);
  if (vm_name_refused(text)) return;
  require(characters_in(text).value() <= kVmNameMax);
  require(as_one_line(text) == text);
}

}  // namespace

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  if (size == 0) return 0;
  const std::string text(data + 1, data + size);
  switch (data[0] % 5) {
    case 0:
      reads_back(parse_size(text), parse_size, exact_size);
      break;
    case 1:
      reads_back(parse_rate(text), parse_rate, exact_rate);
      break;
    case 2:
      reads_back(parse_duration(text), parse_duration, exact_duration);
      break;
    case 3:
      words(text);
      shell_words(text);
      break;
    default:
      name(text);
  }
  return 0;
}
