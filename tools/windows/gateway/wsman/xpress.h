// The compression "xpress", which Windows clients request for the streams of a shell (MS-WSMV
// 3.2.4.1.19).
//
//   stream := blocks
//   block  := original size - 1 as u16, stored size - 1 as u16, data       (little-endian)
//
// If the two sizes are equal, the data is not compressed. Otherwise it is in the format
// LZ77+Huffman (MS-XCA 2.2). MS-WSMV omits these details. They are those of Microsoft's PSRP server
// for Linux.
//
// The decoder is our own, because Debian's wimlib is under the GPL and conda-forge does not have
// it.
#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>

namespace failsim::remote {

// Returns a stream of uncompressed blocks, which every decoder accepts.
std::string to_xpress(std::string_view bytes);

// Returns nothing if the stream is invalid, or if it expands to more than `max_bytes`.
std::optional<std::string> from_xpress(std::string_view stream, std::size_t max_bytes);

}  // namespace failsim::remote
