#include "node/guard/proof.h"

#include <array>
#include <cerrno>
#include <cstring>
#include <memory>
#include <stdexcept>
#include <system_error>
#include <utility>

#include <boost/endian/conversion.hpp>
#include <openssl/core_names.h>
#include <openssl/crypto.h>
#include <openssl/evp.h>
#include <unistd.h>

namespace failsim::node {
namespace {

constexpr std::size_t kSealBytes = 16;

// Setting up OpenSSL's generator would take a tenth of a short command.
std::string nonce() {
  std::string bytes(kNonceBytes, '\0');
  if (::getentropy(bytes.data(), bytes.size()) != 0) {
    throw std::system_error(errno, std::generic_category(), "getentropy");
  }
  return bytes;
}

// HMAC-SHA-256. To find the algorithm and take the key costs ten times what a heartbeat's bytes do,
// so both are kept.
class Prover {
 public:
  std::string prove(const std::string& key, std::string_view of) {
    std::array<unsigned char, kProofBytes> bytes;
    const bool is_done = begin(key) &&
                         EVP_MAC_update(context_.get(), bytes_of(of), of.size()) == 1 &&
                         EVP_MAC_final(context_.get(), bytes.data(), nullptr, bytes.size()) == 1;
    if (!is_done) throw std::runtime_error("OpenSSL cannot compute a proof.");
    return {reinterpret_cast<const char*>(bytes.data()), bytes.size()};
  }

 private:
  static const unsigned char* bytes_of(std::string_view text) {
    return reinterpret_cast<const unsigned char*>(text.data());
  }

  bool begin(const std::string& key) {
    if (key_ == key) return EVP_MAC_init(context_.get(), nullptr, 0, nullptr) == 1;
    key_.reset();
    EVP_MAC* const hmac = EVP_MAC_fetch(nullptr, OSSL_MAC_NAME_HMAC, nullptr);
    if (hmac == nullptr) return false;
    context_.reset(EVP_MAC_CTX_new(hmac));
    EVP_MAC_free(hmac);
    char digest[] = OSSL_DIGEST_NAME_SHA2_256;
    const OSSL_PARAM parameters[] = {
        OSSL_PARAM_construct_utf8_string(OSSL_MAC_PARAM_DIGEST, digest, 0),
        OSSL_PARAM_construct_end()};
    if (!context_ || EVP_MAC_init(context_.get(), bytes_of(key), key.size(), parameters) != 1) {
      return false;
    }
    key_ = key;
    return true;
  }

  std::unique_ptr<EVP_MAC_CTX, decltype(&EVP_MAC_CTX_free)> context_{nullptr, EVP_MAC_CTX_free};
  std::optional<std::string> key_;  // that the context has
};

std::string proof(const Secret& secret, std::string_view of) {
  thread_local Prover prover;
  return prover.prove(secret.key, of);
}

// In a time that tells nothing of where they differ.
bool are_same(std::string_view one, std::string_view other) {
  return one.size() == other.size() && CRYPTO_memcmp(one.data(), other.data(), one.size()) == 0;
}

std::string meeting(Service service, const std::string& address) {
  return std::string(1, static_cast<char>(service)) + " " + address + " ";
}

// The same bytes never prove two things: each begins with a word of its own.
std::string proof_of_caller(const Secret& secret, const std::string& meeting,
                            std::string_view nonces) {
  return proof(secret, "caller " + meeting + std::string(nonces));
}

std::string proof_of_callee(const Secret& secret, const std::string& meeting,
                            std::string_view nonces) {
  return proof(secret, "callee " + meeting + std::string(nonces));
}

std::string seal(const Secret& secret, std::string_view datagram) {
  return proof(secret, "datagram " + std::string(datagram)).substr(0, kSealBytes);
}

}  // namespace

Caller::Caller(Secret secret, Service service, const std::string& address)
    : secret_(std::move(secret)),
      meeting_(meeting(service, address)),
      opening_(std::string(kOpeningMagic) + nonce()) {}

std::optional<std::string> Caller::answer(std::string_view reply) const {
  if (reply.size() != kReplyBytes) return std::nullopt;
  const std::string nonces =
      opening_.substr(kOpeningMagic.size()) + std::string(reply.substr(0, kNonceBytes));
  if (!are_same(reply.substr(kNonceBytes), proof_of_callee(secret_, meeting_, nonces))) {
    return std::nullopt;
  }
  return proof_of_caller(secret_, meeting_, nonces);
}

Callee::Callee(Secret secret, Service service, const std::string& address)
    : secret_(std::move(secret)), meeting_(meeting(service, address)) {}

std::optional<std::string> Callee::reply(std::string_view opening) {
  if (opening.size() != kOpeningBytes || !opening.starts_with(kOpeningMagic)) return std::nullopt;
  const std::string own = nonce();
  nonces_ = std::string(opening.substr(kOpeningMagic.size())) + own;
  return own + proof_of_callee(secret_, meeting_, nonces_);
}

bool Callee::is_proven(std::string_view proof) const {
  return !nonces_.empty() && are_same(proof, proof_of_caller(secret_, meeting_, nonces_));
}

std::string sealed(const Secret& secret, const std::string& datagram, Time sent) {
  const auto time = boost::endian::native_to_big(sent);
  std::string content = datagram;
  content.append(reinterpret_cast<const char*>(&time), sizeof time);
  return content + seal(secret, content);
}

std::optional<Unsealed> unsealed(const Secret& secret, std::string_view datagram) {
  Time time = 0;
  if (datagram.size() < sizeof time + kSealBytes) return std::nullopt;
  const std::string_view content = datagram.substr(0, datagram.size() - kSealBytes);
  if (!are_same(datagram.substr(content.size()), seal(secret, content))) return std::nullopt;
  const std::string_view inner = content.substr(0, content.size() - sizeof time);
  std::memcpy(&time, content.data() + inner.size(), sizeof time);
  return Unsealed{inner, boost::endian::big_to_native(time)};
}

}  // namespace failsim::node
