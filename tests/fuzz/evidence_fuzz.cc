// Any text is refused, or is a time, a note or evidence that can be written and read again.
#include <string>

#include "node/base/past_time.h"
#include "node/incident/evidence_json.h"
#include "tests/fuzz/target.h"

using namespace failsim;

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  const std::string text(data, data + size);
  const Result<std::int64_t> time = node::parse_past_time(text, 1'800'000'000 * kSecond);
  require(time ? time.value() >= 0 : !time.error().message.empty());
  if (const auto note = incident::decode_note(text)) {
    incident::ActionLog().add(*note);
    require(encode_note(incident::decode_note(encode_note(*note)).value()) == encode_note(*note));
  }
  if (const auto program = incident::decode_program(text)) {
    const std::string encoded = incident::encode_program(*program);
    require(incident::encode_program(incident::decode_program(encoded).value()) == encoded);
    for (const ProgramRun& run : program->runs) require(!run.outcome().empty());
  }
  const Result<incident::Evidence> evidence = incident::decode_evidence(text);
  require(!evidence || incident::decode_evidence(encode_evidence(evidence.value())).ok());
  return 0;
}
