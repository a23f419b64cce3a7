#include "tools/windows/gateway/wsman/login.h"

#include <algorithm>
#include <cctype>
#include <cstdlib>

#include <gssapi/gssapi.h>
#include <openssl/crypto.h>
#include <sys/mman.h>
#include <unistd.h>

#include "cluster/base/little_endian.h"
#include "storage/posix_file.h"
#include "tools/base/errors.h"
#include "tools/windows/gateway/text.h"

namespace failsim::remote {
namespace {

constexpr std::string_view kBeforeSealed = "Content-Type: application/octet-stream\r\n";
constexpr std::string_view kLastBoundary = "--Encrypted Boundary--\r\n";
constexpr std::string_view kSignatureLength{"\x10\0\0\0", 4};  // of NTLM, least byte first
constexpr std::size_t kSignatureBytes = 16;
constexpr std::string_view kAuthenticate{"NTLMSSP\0\3", 9};

// What GSSAPI hands out.
struct GssBuffer : gss_buffer_desc {
  GssBuffer() : gss_buffer_desc{0, nullptr} {}
  GssBuffer(const GssBuffer&) = delete;
  GssBuffer& operator=(const GssBuffer&) = delete;
  ~GssBuffer() {
    OM_uint32 minor = 0;
    gss_release_buffer(&minor, this);
  }
  std::string text() const { return {static_cast<const char*>(value), length}; }
};

// Of "user", "DOMAIN\user" or "user@domain".
const Account* account_named(const std::vector<Account>& accounts, std::string_view user) {
  user.remove_prefix(user.rfind('\\') + 1);
  user = user.substr(0, user.find_first_of(std::string_view("@\0", 2)));
  for (const Account& account : accounts) {
    if (is_same_word(account.user, user)) return &account;
  }
  return nullptr;
}

const Account* account_of_basic(const std::vector<Account>& accounts, std::string_view pair) {
  const std::size_t colon = pair.find(':');
  const Account* const account = account_named(accounts, pair.substr(0, colon));
  if (account == nullptr || colon == pair.npos) return nullptr;
  const std::string_view password = pair.substr(colon + 1);
  const bool fits = password.size() == account->password.size() &&
                    CRYPTO_memcmp(password.data(), account->password.data(), password.size()) == 0;
  return fits ? account : nullptr;
}

Login::Verdict verdict_for(const Account* account) {
  if (account != nullptr) return {account, {}};
  return {nullptr, {"Negotiate", "Basic realm=\"WSMAN\""}};
}

// Reads the text whose length and offset are at `at` in an AUTHENTICATE message (MS-NLMP 2.2.1.3).
std::optional<std::string> ntlm_text(std::string_view message, std::size_t at) {
  constexpr std::size_t kFlagsAt = 60;
  constexpr std::size_t kLongestText = 255;
  if (message.size() < kFlagsAt + 4) return std::nullopt;
  const std::size_t width = (load_u32(message.substr(kFlagsAt)) & 1) != 0 ? 2 : 1;
  const std::size_t length = load_u32(message.substr(at)) & 0xFFFF;
  const std::size_t offset = load_u32(message.substr(at + 4));
  if (offset + length > message.size() || length % width != 0 || length / width > kLongestText) {
    return std::nullopt;
  }
  std::string text;
  for (std::size_t i = offset; i < offset + length; i += width) {
    const bool is_allowed = std::isalnum(static_cast<unsigned char>(message[i])) != 0 ||
                            std::string_view(".-_@").find(message[i]) != std::string_view::npos;
    if (!is_allowed || (width == 2 && message[i + 1] != 0)) return std::nullopt;
    text += message[i];
  }
  return text;
}

// Returns the file in memory from which gss-ntlmssp reads lines of the form DOMAIN:USER:PASSWORD.
const FileDescriptor& ntlm_user_file() {
  static const FileDescriptor kFile(::memfd_create("ntlm-users", MFD_CLOEXEC));
  return kFile;
}

// The client's spelling of its name is part of its proof, but gss-ntlmssp verifies the proof with
// the spelling in its file. So the file is rewritten for each token. Returns the only account
// whose password the library then knows, or null.
const Account* offer_password(const std::vector<Account>& accounts, std::string_view token) {
  const std::optional<NtlmName> name = claimed_name(token);
  const Account* const account = name ? account_named(accounts, name->user) : nullptr;
  const int file = ntlm_user_file().get();
  std::string line;
  if (name && account != nullptr)
    line = name->domain + ":" + name->user + ":" + account->password + "\n";
  if (::ftruncate(file, 0) != 0 ||
      ::pwrite(file, line.data(), line.size(), 0) != std::ssize(line)) {
    cli::fail_errno("Preparing an NTLM login failed", "Check the limits of this user.");
  }
  return account;
}

}  // namespace

// The layouts are those of MS-NLMP 2.2.1.1 and 2.2.1.3.
std::string with_room_for_version(std::string token) {
  constexpr std::string_view kNegotiate{"NTLMSSP\0\1", 9};
  constexpr std::size_t kNegotiateBytes = 40;
  constexpr std::size_t kOffsets[] = {16, 24, 32, 40, 48, 56};  // of the six parts of the payload
  constexpr std::uint32_t kVersionAt = 64;
  constexpr std::uint32_t kVersionAndMicBytes = 24;
  if (token.starts_with(kNegotiate)) token.resize(std::max(token.size(), kNegotiateBytes));
  if (!token.starts_with(kAuthenticate) || token.size() < kVersionAt) return token;
  const auto offset = [&](std::size_t at) { return load_u32(token.substr(at, 4)); };
  if (std::ranges::none_of(kOffsets, [&](std::size_t at) { return offset(at) == kVersionAt; })) {
    return token;
  }
  for (const std::size_t at : kOffsets) {
    std::string moved;
    append_u32(moved, offset(at) + kVersionAndMicBytes);
    token.replace(at, moved.size(), moved);
  }
  return token.insert(kVersionAt, kVersionAndMicBytes, '\0');
}

void prepare_ntlm(const std::string& computer) {
  const std::string file = "/proc/self/fd/" + std::to_string(ntlm_user_file().get());
  ::setenv("NTLM_USER_FILE", file.c_str(), 1);
  ::setenv("NETBIOS_COMPUTER_NAME", computer.c_str(), 1);
}

std::optional<NtlmName> claimed_name(std::string_view token) {
  constexpr std::size_t kDomainAt = 28;
  constexpr std::size_t kUserAt = 36;
  token.remove_prefix(std::min(token.find(kAuthenticate), token.size()));
  const std::optional<std::string> domain = ntlm_text(token, kDomainAt);
  const std::optional<std::string> user = ntlm_text(token, kUserAt);
  if (!domain || !user) return std::nullopt;
  return NtlmName{*domain, *user};
}

std::optional<std::string_view> sealed_part(std::string_view body) {
  const std::size_t header = body.find(kBeforeSealed);
  if (header == body.npos) return std::nullopt;
  body.remove_prefix(header + kBeforeSealed.size());
  if (!body.ends_with(kLastBoundary)) return std::nullopt;
  body.remove_suffix(kLastBoundary.size());
  if (!body.starts_with(kSignatureLength)) return std::nullopt;
  body.remove_prefix(kSignatureLength.size());
  return body.size() >= kSignatureBytes ? std::optional(body) : std::nullopt;
}

Login::Verdict Login::check(const std::vector<Account>& accounts, std::string_view authorization) {
  if (authorization.empty()) return verdict_for(account_);
  const std::string_view scheme = authorization.substr(0, authorization.find(' '));
  const auto token = bytes_of_base64(authorization.substr(scheme.size()));
  if (token && is_same_word(scheme, "Basic")) {
    forget();
    return verdict_for(account_of_basic(accounts, *token));
  }
  for (const char* known : {"Negotiate", "NTLM"}) {
    if (token && is_same_word(scheme, known)) return negotiate(accounts, known, *token);
  }
  return verdict_for(nullptr);
}

Login::Verdict Login::negotiate(const std::vector<Account>& accounts, std::string_view scheme,
                                std::string token) {
  if (account_ != nullptr) forget();  // it logs in anew
  token = with_room_for_version(std::move(token));
  const Account* const claimed = offer_password(accounts, token);
  gss_buffer_desc input{token.size(), token.data()};
  GssBuffer output;
  gss_name_t client = nullptr;
  OM_uint32 minor = 0;
  const OM_uint32 status =
      gss_accept_sec_context(&minor, &context_, nullptr, &input, nullptr, &client, nullptr, &output,
                             nullptr, nullptr, nullptr);
  if (status == GSS_S_COMPLETE) {
    GssBuffer shown;
    if (gss_display_name(&minor, client, &shown, nullptr) == GSS_S_COMPLETE &&
        account_named(accounts, shown.text()) == claimed) {
      account_ = claimed;
    }
  }
  if (client != nullptr) gss_release_name(&minor, &client);
  if (account_ == nullptr && status != GSS_S_CONTINUE_NEEDED) {
    forget();
    return verdict_for(nullptr);
  }
  if (output.length == 0) return verdict_for(account_);
  return {account_, {std::string(scheme) + " " + base64_of(output.text())}};
}

std::optional<std::string> Login::unseal(std::string_view body) {
  std::string sealed(sealed_part(body).value_or(""));
  if (account_ == nullptr || sealed.empty()) return std::nullopt;
  gss_buffer_desc input{sealed.size(), sealed.data()};
  GssBuffer output;
  OM_uint32 minor = 0;
  if (gss_unwrap(&minor, context_, &input, &output, nullptr, nullptr) != GSS_S_COMPLETE) {
    return std::nullopt;
  }
  return output.text();
}

std::string Login::seal(std::string_view message) {
  gss_buffer_desc input{message.size(), const_cast<char*>(message.data())};
  GssBuffer output;
  OM_uint32 minor = 0;
  if (gss_wrap(&minor, context_, 1, 0, &input, nullptr, &output) != GSS_S_COMPLETE) {
    cli::fail(Code::kInvalidState, "A response could not be encrypted.", "Log in again.");
  }
  return "--Encrypted Boundary\r\n\tContent-Type: application/HTTP-SPNEGO-session-encrypted\r\n"
         "\tOriginalContent: type=application/soap+xml;charset=UTF-8;Length=" +
         std::to_string(message.size()) + "\r\n--Encrypted Boundary\r\n\t" +
         std::string(kBeforeSealed) + std::string(kSignatureLength) + output.text() +
         std::string(kLastBoundary);
}

void Login::forget() {
  OM_uint32 minor = 0;
  if (context_ != nullptr) gss_delete_sec_context(&minor, &context_, nullptr);
  context_ = nullptr;
  account_ = nullptr;
}

}  // namespace failsim::remote
