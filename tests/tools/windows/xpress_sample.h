// A compressed stream for the tests of xpress.
#pragma once

#include <string>

#include "tools/windows/gateway/text.h"

namespace failsim::remote {

// The text has matches with each of the three encodings of a length.
inline std::string xpress_sample_text() {
  std::string text = "Get-VM; Get-VMHost; " + std::string(100, '#');
  for (int i = 0; i < 200; ++i) text += "node-1 ";
  return text;
}

// The compressor of Microsoft's PSRP server for Linux has made this stream from that text.
inline std::string xpress_sample() {
  return bytes_of_base64(
             "7wUVAQAAAAAAAAAAAAAAAAAAAAADUAAAAABAAFAAAAAAQAAAAAAAUAUAUAAAAAAFAAAAAAAARQAAAABF"
             "AEAEAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA"
             "AAAAAAAAAAAAAAAABAAAAAAAAEAAAAAAAAAAAAAAAAAAAABAAEAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA"
             "AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA"
             "AAAAAAAAAAAAAAAAAAAAAAAAAAA50oZ3bSzMWX5iQr5RrsgAAP9uBQAA")
      .value_or("");
}

}  // namespace failsim::remote
