// The JSON of hardware, checkpoints and disks, dependency expressions and passive settings.
// Whatever is accepted is written as a text that reads back to the same. The first byte selects the
// parser.
#include <functional>
#include <string>

#include "cluster/hardware/hardware.h"
#include "cluster/hardware/passive_settings.h"
#include "cluster/hardware/stored_json.h"
#include "cluster/state/dependencies.h"
#include "tests/fuzz/target.h"

using namespace failsim;

namespace {

template <auto kRead, auto kWrite>
void hardware_reads_back(const std::string& text) {
  pb::Hardware empty;
  empty.set_vm("web");
  *empty.mutable_settings() = default_settings();
  pb::Hardware read = empty;
  if (const auto error = kRead(text, read)) {
    require(error->code == Code::kInvalidData);
    require(read.SerializeAsString() == empty.SerializeAsString());
    return;
  }
  pb::Hardware again = empty;
  require(!kRead(kWrite(read), again));
  require(again.SerializeAsString() == read.SerializeAsString());
}

template <auto kRead, auto kWrite>
void text_reads_back(const std::string& text) {
  const auto read = kRead(text);
  if (!read) return require(!read.error().message.empty());
  const std::string written = kWrite(read.value());
  if (written.size() > kLongestExpression) return;
  const auto again = kRead(written);
  require(again.ok());
  require(kWrite(again.value()) == written);
}

Result<std::string> adapter_settings(const std::string& text) {
  return passive::merged(passive::Part::kAdapter, "", text);
}

}  // namespace

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  if (size == 0) return 0;
  const std::string text(data + 1, data + size);
  if (data[0] == 'p') {
    text_reads_back<adapter_settings, std::identity{}>(text);
    return 0;
  }
  switch (data[0] % 4) {
    case 0:
      hardware_reads_back<read_hardware_json, hardware_json>(text);
      break;
    case 1:
      hardware_reads_back<read_checkpoints_json, checkpoints_json>(text);
      break;
    case 2:
      text_reads_back<read_disks_json, disks_json>(text);
      break;
    default:
      text_reads_back<parse_dependencies, expression_of>(text);
  }
  return 0;
}
