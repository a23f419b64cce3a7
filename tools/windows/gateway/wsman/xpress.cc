#include "tools/windows/gateway/wsman/xpress.h"

#include <array>
#include <cstdint>
#include <vector>

#include "cluster/base/little_endian.h"

namespace failsim::remote {
namespace {

constexpr std::size_t kXpressBlockBytes = 65536;
constexpr std::size_t kXpressHeaderBytes = 4;

// Decodes one block in the format LZ77+Huffman. The block begins with the code lengths of all
// symbols. Then come the codes in 16-bit words, with whole bytes between them for long matches.
class XpressDecoder {
 public:
  explicit XpressDecoder(std::string_view block) : unread_(block) {
    for (unsigned symbol = 0; symbol < kSymbols; symbol += 2) {
      const unsigned lengths = next_byte();
      symbols_by_length_.at(lengths & 15).push_back(symbol);
      symbols_by_length_.at(lengths >> 4).push_back(symbol + 1);
    }
    window_ = next_word() << 16;
    window_ |= next_word();
  }

  std::optional<std::string> decode(std::size_t size) {
    std::string bytes;
    while (is_valid_ && bytes.size() < size) {
      const unsigned symbol = next_symbol();
      if (symbol < kLiterals) {
        bytes += static_cast<char>(symbol);
        continue;
      }
      std::size_t length = match_length(symbol & 15);
      const std::size_t distance = match_distance((symbol - kLiterals) >> 4);
      if (distance > bytes.size() || length > size - bytes.size()) return std::nullopt;
      for (; length > 0; --length) bytes += bytes[bytes.size() - distance];
    }
    if (!is_valid_) return std::nullopt;
    return bytes;
  }

 private:
  static constexpr unsigned kLiterals = 256;
  static constexpr unsigned kSymbols = 512;
  static constexpr unsigned kShortestMatch = 3;

  unsigned next_byte() {
    if (unread_.empty()) {
      is_valid_ = false;
      return 0;
    }
    const auto byte = static_cast<unsigned char>(unread_.front());
    unread_.remove_prefix(1);
    return byte;
  }

  unsigned next_word() {
    const unsigned low = next_byte();
    return low | (next_byte() << 8);
  }

  // The moment of the refill is part of the format, because it decides where the whole bytes are.
  unsigned next_bit() {
    const unsigned bit = (window_ >> --window_bits_) & 1;
    if (window_bits_ < 16) {
      window_ = (window_ << 16) | next_word();
      window_bits_ += 16;
    }
    return bit;
  }

  // The code is canonical: shorter codes come first, and codes of one length are in symbol order.
  unsigned next_symbol() {
    std::size_t rank = 0;
    for (std::size_t length = 1; length < symbols_by_length_.size(); ++length) {
      const std::vector<unsigned>& symbols = symbols_by_length_.at(length);
      rank = 2 * rank + next_bit();
      if (rank < symbols.size()) return symbols[rank];
      rank -= symbols.size();
    }
    is_valid_ = false;
    return 0;
  }

  std::size_t match_length(unsigned short_length) {
    if (short_length < 15) return kShortestMatch + short_length;
    const unsigned more = next_byte();
    return kShortestMatch + (more < 255 ? short_length + more : next_word());
  }

  std::size_t match_distance(unsigned bits) {
    std::size_t distance = 1;
    for (; bits > 0; --bits) distance = 2 * distance + next_bit();
    return distance;
  }

  std::string_view unread_;
  std::array<std::vector<unsigned>, 16> symbols_by_length_;  // Unused symbols have the length 0.
  std::uint32_t window_ = 0;
  unsigned window_bits_ = 32;
  bool is_valid_ = true;
};

}  // namespace

std::string to_xpress(std::string_view bytes) {
  std::string stream;
  for (std::size_t at = 0; at < bytes.size(); at += kXpressBlockBytes) {
    const std::string_view block = bytes.substr(at, kXpressBlockBytes);
    const auto size = static_cast<std::uint32_t>(block.size() - 1);
    append_u32(stream, (size << 16) | size);
    stream += block;
  }
  return stream;
}

std::optional<std::string> from_xpress(std::string_view stream, std::size_t max_bytes) {
  std::string bytes;
  while (!stream.empty()) {
    if (stream.size() < kXpressHeaderBytes) return std::nullopt;
    const std::size_t original = (load_u32(stream) & 0xFFFF) + 1;
    const std::size_t stored = (load_u32(stream) >> 16) + 1;
    const std::string_view data = stream.substr(kXpressHeaderBytes, stored);
    if (data.size() < stored || original > max_bytes - bytes.size()) return std::nullopt;
    const std::optional<std::string> block =
        original == stored ? std::string(data) : XpressDecoder(data).decode(original);
    if (!block) return std::nullopt;
    bytes += *block;
    stream.remove_prefix(kXpressHeaderBytes + stored);
  }
  return bytes;
}

}  // namespace failsim::remote
