// Converts between the bytes of a shell's streams and the text of their XML elements.
#pragma once

#include <string>
#include <string_view>

#include "tools/windows/gateway/wsman/envelope.h"

namespace failsim::remote {

class StreamEncoding {
 public:
  // The text is plain base64.
  StreamEncoding() = default;
  // The bytes are also compressed if the Create request asks for it. Throws a Fault if the request
  // names an unknown algorithm.
  explicit StreamEncoding(const Request& create);

  bool is_compressed() const { return is_compressed_; }
  std::string encode(std::string_view bytes) const;
  // Throws a Fault if the text is invalid.
  std::string decode(const Element& element) const;

 private:
  bool is_compressed_ = false;
};

}  // namespace failsim::remote
