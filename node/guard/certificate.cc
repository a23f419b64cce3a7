#include "node/guard/certificate.h"

#include <array>
#include <ctime>
#include <optional>
#include <set>

#include <arpa/inet.h>
#include <boost/asio/ssl/context.hpp>
#include <ifaddrs.h>
#include <limits.h>
#include <openssl/err.h>
#include <openssl/evp.h>
#include <openssl/pem.h>
#include <openssl/rand.h>
#include <openssl/x509v3.h>
#include <sys/stat.h>
#include <unistd.h>

#include "storage/posix_file.h"

namespace failsim::node {
namespace {

using boost::system::error_code;

constexpr long kValidSeconds = 10L * 365 * 24 * 3600;
// A client's clock may be far behind: a replayed sweep runs at the date of its recording.
constexpr long kEarlierSeconds = kValidSeconds;

template <auto Free>
struct Freed {
  template <typename Thing>
  void operator()(Thing* thing) const {
    Free(thing);
  }
};
using Key = std::unique_ptr<EVP_PKEY, Freed<EVP_PKEY_free>>;
using Certificate = std::unique_ptr<X509, Freed<X509_free>>;
using Extension = std::unique_ptr<X509_EXTENSION, Freed<X509_EXTENSION_free>>;
using Memory = std::unique_ptr<BIO, Freed<BIO_free_all>>;

std::string certificate_path(const std::string& directory) {
  return directory + "/certificate.pem";
}

std::string key_path(const std::string& directory) {
  return directory + "/certificate-key.pem";
}

Error bad_certificate(const std::string& path, const std::string& why) {
  return {Code::kAccessDenied, "The certificate " + path + " cannot be used: " + why + ".",
          "Remove certificate.pem and certificate-key.pem, to have new ones generated, or replace "
          "them with your own."};
}

std::string last_openssl_error() {
  const unsigned long error = ERR_get_error();
  const char* reason = ERR_reason_error_string(error);
  ERR_clear_error();
  return reason == nullptr ? "OpenSSL failed" : reason;
}

std::string host_name() {
  std::array<char, HOST_NAME_MAX + 1> name = {};
  return ::gethostname(name.data(), name.size() - 1) == 0 ? name.data() : "";
}

// By which a client may ask for this machine: "DNS:lab,DNS:localhost,IP:192.0.2.7".
std::string names_of_this_machine(std::set<std::string> names) {
  names.insert({"DNS:localhost", "IP:127.0.0.1", "IP:::1"});
  if (const std::string name = host_name(); !name.empty()) names.insert("DNS:" + name);
  ifaddrs* first = nullptr;
  if (::getifaddrs(&first) != 0) first = nullptr;
  for (const ifaddrs* one = first; one != nullptr; one = one->ifa_next) {
    if (one->ifa_addr == nullptr) continue;
    const int family = one->ifa_addr->sa_family;
    const void* address = nullptr;
    if (family == AF_INET) {
      address = &reinterpret_cast<const sockaddr_in*>(one->ifa_addr)->sin_addr;
    } else if (family == AF_INET6) {
      address = &reinterpret_cast<const sockaddr_in6*>(one->ifa_addr)->sin6_addr;
    }
    std::array<char, INET6_ADDRSTRLEN> text = {};
    if (address == nullptr || ::inet_ntop(family, address, text.data(), text.size()) == nullptr) {
      continue;
    }
    names.insert(std::string("IP:") + text.data());
  }
  ::freeifaddrs(first);
  std::string all;
  for (const std::string& name : names) all += (all.empty() ? "" : ",") + name;
  return all;
}

bool add_extension(X509* certificate, int kind, const std::string& value) {
  X509V3_CTX context;
  X509V3_set_ctx_nodb(&context);
  X509V3_set_ctx(&context, certificate, certificate, nullptr, nullptr, 0);
  const Extension extension(X509V3_EXT_conf_nid(nullptr, &context, kind, value.c_str()));
  return extension != nullptr && X509_add_ext(certificate, extension.get(), -1) == 1;
}

// Null if OpenSSL fails.
Certificate self_signed(EVP_PKEY* key, const std::set<std::string>& more_names) {
  Certificate made(X509_new());
  std::array<unsigned char, 8> serial = {};
  if (made == nullptr || RAND_bytes(serial.data(), serial.size()) != 1) return nullptr;
  serial[0] = (serial[0] & 0x7f) | 0x40;  // positive, and as long as it says
  std::uint64_t number = 0;
  for (const unsigned char byte : serial) number = number << 8 | byte;
  X509_NAME* const name = X509_get_subject_name(made.get());
  const std::string title = "failsim";
  const bool is_made =
      X509_set_version(made.get(), X509_VERSION_3) == 1 &&
      ASN1_INTEGER_set_uint64(X509_get_serialNumber(made.get()), number) == 1 &&
      X509_gmtime_adj(X509_getm_notBefore(made.get()), -kEarlierSeconds) != nullptr &&
      X509_gmtime_adj(X509_getm_notAfter(made.get()), kValidSeconds) != nullptr &&
      X509_NAME_add_entry_by_txt(name, "CN", MBSTRING_UTF8,
                                 reinterpret_cast<const unsigned char*>(title.data()),
                                 static_cast<int>(title.size()), -1, 0) == 1 &&
      X509_set_issuer_name(made.get(), name) == 1 && X509_set_pubkey(made.get(), key) == 1 &&
      add_extension(made.get(), NID_basic_constraints, "critical,CA:TRUE") &&
      add_extension(made.get(), NID_subject_key_identifier, "hash") &&
      add_extension(made.get(), NID_ext_key_usage, "serverAuth") &&
      add_extension(made.get(), NID_subject_alt_name, names_of_this_machine(more_names)) &&
      X509_sign(made.get(), key, EVP_sha256()) > 0;
  return is_made ? std::move(made) : nullptr;
}

std::string text_of(BIO* memory) {
  char* begin = nullptr;
  const long size = BIO_get_mem_data(memory, &begin);
  return {begin, static_cast<std::size_t>(size)};
}

}  // namespace

std::optional<Error> make_certificate(const std::string& cluster_directory,
                                      const std::set<std::string>& more_names) {
  const std::string path = certificate_path(cluster_directory);
  struct stat found = {};
  if (::lstat(path.c_str(), &found) == 0) return std::nullopt;
  const Key key(EVP_EC_gen("P-256"));
  const Certificate certificate = key == nullptr ? nullptr : self_signed(key.get(), more_names);
  const Memory key_text(BIO_new(BIO_s_mem()));
  const Memory text(BIO_new(BIO_s_mem()));
  const bool is_made = certificate != nullptr && key_text != nullptr && text != nullptr &&
                       PEM_write_bio_PrivateKey(key_text.get(), key.get(), nullptr, nullptr, 0,
                                                nullptr, nullptr) == 1 &&
                       PEM_write_bio_X509(text.get(), certificate.get()) == 1;
  if (!is_made) return bad_certificate(path, last_openssl_error());
  // The certificate last: where it is, its key is.
  if (auto error = replace_file(key_path(cluster_directory), text_of(key_text.get()))) {
    return error;
  }
  return replace_file(path, text_of(text.get()));
}

Result<std::shared_ptr<boost::asio::ssl::context>> open_certificate(
    const std::string& cluster_directory) {
  namespace ssl = boost::asio::ssl;
  auto context = std::make_shared<ssl::context>(ssl::context::tls_server);
  error_code failure;
  context->set_options(
      ssl::context::default_workarounds | ssl::context::no_tlsv1 | ssl::context::no_tlsv1_1,
      failure);
  if (!failure) {
    context->use_certificate_chain_file(certificate_path(cluster_directory), failure);
  }
  if (failure) return bad_certificate(certificate_path(cluster_directory), failure.message());
  context->use_private_key_file(key_path(cluster_directory), ssl::context::pem, failure);
  if (failure) return bad_certificate(key_path(cluster_directory), failure.message());
  // OpenSSL keeps a key of another type than the certificate's without comparing the two.
  if (SSL_CTX_check_private_key(context->native_handle()) != 1) {
    return bad_certificate(key_path(cluster_directory), "it is not the key of certificate.pem");
  }
  return context;
}

}  // namespace failsim::node
