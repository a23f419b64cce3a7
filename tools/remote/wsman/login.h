// Who is at the other end of one connection: by Basic with each request, or by NTLM once for all.
// NTLM is GSSAPI's, and so is the sealing of messages that clients ask for without TLS
// (MS-WSMV 2.2.9.1.1).
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "tools/remote/accounts.h"

struct gss_ctx_id_struct;

namespace failsim::remote {

inline constexpr std::string_view kSealedType =
    "multipart/encrypted;protocol=\"application/HTTP-SPNEGO-session-encrypted\";"
    "boundary=\"Encrypted Boundary\"";

// Tells GSSAPI of the accounts. Once, before there are threads.
void prepare_ntlm(const cli::ClusterDirectory& directory, const std::vector<Account>& accounts);

// A message of NTLM may leave its version out, as those of curl and Go do, but gss-ntlmssp 1.2
// wants room for it. Other tokens stay as they are.
std::string with_room_for_version(std::string token);

// What is sealed in a multipart body: the signature, and the message behind it.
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

  // Nothing unless it was sealed by who has logged in here with NTLM.
  std::optional<std::string> unseal(std::string_view body);
  // Only after something was unsealed.
  std::string seal(std::string_view message);

 private:
  Verdict negotiate(const std::vector<Account>& accounts, std::string_view scheme,
                    std::string token);
  void forget();

  gss_ctx_id_struct* context_ = nullptr;
  const Account* account_ = nullptr;  // once the context is complete
};

}  // namespace failsim::remote
