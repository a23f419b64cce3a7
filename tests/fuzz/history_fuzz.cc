// Whatever the bytes: a history is refused with a sentence, or every fact of it can be judged, and
// written anew it reads back the same. Stops the process if not. The bytes are taken as they are,
// and once more as the lines behind a good first one, which a fuzzer would hardly ever find.
#include <sstream>
#include <string>

#include <google/protobuf/stubs/logging.h>

#include "tests/fuzz/target.h"
#include "tools/check/history.h"
#include "tools/check/judge.h"

namespace {

using namespace failsim;
using namespace failsim::history;

// Judges what it gets and writes it down again.
class Copy : public Sink {
 public:
  explicit Copy(const RunIdentity& run) : writer_(out_, run) {}
  void take(Time now, const history::Fact& fact) override {
    judge_.take(now, fact);
    writer_.take(now, fact);
  }
  std::string text() const { return out_.str(); }

 private:
  std::ostringstream out_;
  HistoryWriter writer_;
  Judge judge_;
};

void check(const std::string& bytes) {
  const RunIdentity run{"it", "failsim check it", "virtual"};
  Copy copy(run);
  std::istringstream in(bytes);
  const Result<HistoryEnd> end = read_history(in, copy);
  if (!end) require(!end.error().message.empty());
  // What was taken before the line that is wrong is good, too.
  Copy again(run);
  std::istringstream written(copy.text());
  require(read_history(written, again).ok());
  require(again.text() == copy.text());
}

}  // namespace

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  static const std::string kFirstLine = [] {
    std::ostringstream out;
    const HistoryWriter writer(out, RunIdentity{"it", "failsim check it", "virtual"});
    return out.str();
  }();
  const std::string bytes(data, data + size);
  const google::protobuf::LogSilencer no_complaints_about_texts;
  check(bytes);
  check(kFirstLine + bytes);
  return 0;
}
