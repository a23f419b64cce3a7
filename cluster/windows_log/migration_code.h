// Gives a failed migration the code that Windows reports, in its event log and in cmdlets.
#pragma once

#include <cstdint>
#include <string_view>

#include "cluster/base/error.h"

namespace failsim {

// failsim has one code for all aborted migrations, so the transport's words in `reason` tell a
// socket error from the others.
constexpr std::uint32_t migration_hresult(std::uint32_t code, std::string_view reason) {
  constexpr std::uint32_t kWin32Facility = 0x80070000;
  constexpr std::uint32_t kConnectionReset = 10054;
  constexpr std::uint32_t kConnectionTimedOut = 10060;
  if (code == static_cast<std::uint32_t>(Code::kOperationAborted)) {
    const auto has = [reason](std::string_view words) {
      return reason.find(words) != std::string_view::npos;
    };
    if (has("the connection")) code = kConnectionReset;
    if (has("the data port") || has("the data connection")) code = kConnectionTimedOut;
  }
  return code > 0xFFFF ? code : kWin32Facility | code;
}

}  // namespace failsim
