// A hash over the decoded fields of a message: independent of how it was encoded.
#pragma once

#include <cstdint>
#include <string_view>

#include <google/protobuf/message.h>

namespace failsim {

// FNV-1a, continued from `hash`.
inline constexpr std::uint64_t kHashSeed = 0xcbf29ce484222325;
std::uint64_t hash_bytes(std::string_view bytes, std::uint64_t hash);
std::uint64_t hash_number(std::uint64_t number, std::uint64_t hash);

// Replicas must agree on the codes of errors and on the fields of events. They need not agree on
// the sentences that explain them, so a release can improve a sentence without a new format.
enum class Wording : std::uint8_t { kHashed, kIgnored };

// Every field that is set, in the order of the field numbers.
std::uint64_t hash_fields(const google::protobuf::Message& message, std::uint64_t hash,
                          Wording wording = Wording::kHashed);

}  // namespace failsim
