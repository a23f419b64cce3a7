// Authenticates one WinRM connection, with Basic on each request or with NTLM once per connection.
// GSSAPI provides NTLM and the message encryption (sealing) that clients use without TLS (MS-WSMV
// 2.2.9.1.1).
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "tools/windows/gateway/accounts.h"

struct gss_ctx_id_struct;

namespace failsim::remote {

inline constexpr std::string_view kSealedType =
    "multipart/encrypted;protocol=\"application/HTTP-SPNEGO-session-encrypted\";"
    "boundary=\"Encrypted Boundary\"";

// Sets up GSSAPI. Call it once, before any thread is started. All logins must then run on one
// thread.
void prepare_ntlm(const std::string& computer);

struct NtlmName {
  std::string domain;
  std::string user;
};

// Returns the name in an NTLM AUTHENTICATE message, which may be inside a SPNEGO token. Returns
// nothing for other tokens, and for a name with other characters than ASCII letters, digits and
// ".-_@".
std::optional<NtlmName> claimed_name(std::string_view token);

// An NTLM message may omit its version field, as those of curl and Go do, but gss-ntlmssp 1.2
// requires space for it. Returns other tokens unchanged.
std::string with_room_for_version(std::string token);

// Returns the encrypted part of a multipart body: the signature, followed by the message.
std::optional<std::string_view> sealed_part(std::string_view body);

class Login {
 public:
  struct Verdict {
    const Account* account = nullptr;     // null: answer 401
    std::vector<std::string> challenges;  // for WWW-Authenticate
  };

  Login() = default;
  ~Login() { forget(); }
  Login(const Login&) = delete;
  Login& operator=(const Login&) = delete;

  Verdict check(const std::vector<Account>& accounts, std::string_view authorization);

  // Decrypts a body. Returns nothing unless this connection's NTLM client encrypted it.
  std::optional<std::string> unseal(std::string_view body);
  // Encrypts a response. Requires an earlier successful unseal().
  std::string seal(std::string_view message);

 private:
  Verdict negotiate(const std::vector<Account>& accounts, std::string_view scheme,
                    std::string token);
  void forget();

  gss_ctx_id_struct* context_ = nullptr;
  const Account* account_ = nullptr;  // once the context is complete
};

}  // namespace failsim::remote
