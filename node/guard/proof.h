// Mutual authentication between two processes of a cluster. This handshake is the first thing sent
// on every new connection:
//
//   caller -> "\xF5fs1", nonce (16)
//   callee -> nonce (16), proof (32)
//   caller -> proof (32)
//
// A proof is an HMAC-SHA-256, keyed with the cluster secret (secret.h), of the prover's role, the
// service, the callee's address and both nonces. It cannot be replayed on another connection or
// relayed to another port. Later traffic is not encrypted, because unprivileged users cannot read
// or modify each other's loopback connections.
//
// This file does no I/O; handshake.h runs the handshake over a socket.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "cluster/base/time.h"
#include "node/guard/secret.h"

namespace failsim::node {

// What is served at a port.
enum class Service : char { kInterface = 'i', kPeer = 'p', kData = 'd', kVolume = 'v' };

inline constexpr std::string_view kOpeningMagic =
    "\xF5"
    "fs1";
inline constexpr std::size_t kNonceBytes = 16;
inline constexpr std::size_t kProofBytes = 32;
inline constexpr std::size_t kOpeningBytes = kOpeningMagic.size() + kNonceBytes;
inline constexpr std::size_t kReplyBytes = kNonceBytes + kProofBytes;

class Caller {
 public:
  // `address` of the callee, as "127.64.0.1:6600".
  Caller(Secret secret, Service service, const std::string& address);

  const std::string& opening() const { return opening_; }
  // Returns the caller's proof, or nothing if the callee does not know the secret.
  std::optional<std::string> answer(std::string_view reply) const;

 private:
  const Secret secret_;
  const std::string meeting_;
  const std::string opening_;
};

class Callee {
 public:
  // `address`: where the caller has reached this process.
  Callee(Secret secret, Service service, const std::string& address);

  // Returns the callee's reply, or nothing if `opening` is malformed.
  std::optional<std::string> reply(std::string_view opening);
  bool is_proven(std::string_view proof) const;

 private:
  const Secret secret_;
  const std::string meeting_;
  std::string nonces_;
};

// ---- Datagrams ----------------------------------------------------------------------------------

struct Unsealed {
  std::string_view datagram;
  Time sent = 0;
};

// Appends the send time and an HMAC of both to the datagram. All receivers share one clock, so they
// can use the time to detect replayed datagrams.
std::string sealed(const Secret& secret, const std::string& datagram, Time sent);
// Returns the datagram and its send time, or nothing if the HMAC does not match.
std::optional<Unsealed> unsealed(const Secret& secret, std::string_view datagram);

}  // namespace failsim::node
