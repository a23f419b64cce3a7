#include "tools/windows/gateway/wsman/stream_encoding.h"

#include "cluster/base/units.h"
#include "tools/windows/gateway/shell/job.h"
#include "tools/windows/gateway/text.h"
#include "tools/windows/gateway/wsman/xpress.h"

namespace failsim::remote {

StreamEncoding::StreamEncoding(const Request& create)
    : is_compressed_(!create.compression.empty()) {
  if (!is_compressed_ || is_same_word(create.compression, "xpress")) return;
  throw Fault{Fault::kInvalidParameter, "The compression \"" + shortened(create.compression) +
                                            "\" is not supported. Use xpress or no compression."};
}

std::string StreamEncoding::encode(std::string_view bytes) const {
  return is_compressed_ ? base64_of(to_xpress(bytes)) : base64_of(bytes);
}

std::string StreamEncoding::decode(const Element& element) const {
  std::optional<std::string> bytes = bytes_of_base64(element.text);
  if (!bytes) throw Fault{Fault::kInvalidParameter, element.name + " is not in base64."};
  if (is_compressed_) bytes = from_xpress(*bytes, kLongestInputBytes);
  if (bytes) return std::move(*bytes);
  throw Fault{Fault::kInvalidParameter, element.name +
                                            " is not valid xpress data, or expands to more than " +
                                            show_size(kLongestInputBytes) + "."};
}

}  // namespace failsim::remote
