// Gives a failed migration the code that Windows reports, in its event log and in cmdlets.
#pragma once

#include <cstdint>

#include "cluster/base/error.h"
#include "cluster/proto/state.pb.h"

namespace failsim {

// failsim has one error code for all aborted migrations, so the reason tells a socket error from
// the others.
constexpr std::uint32_t migration_hresult(std::uint32_t code, pb::Reason::Code reason) {
  constexpr std::uint32_t kWin32Facility = 0x80070000;
  constexpr std::uint32_t kConnectionReset = 10054;
  constexpr std::uint32_t kConnectionTimedOut = 10060;
  if (code == static_cast<std::uint32_t>(Code::kOperationAborted)) {
    if (reason == pb::Reason::CONNECTION_RESET) code = kConnectionReset;
    if (reason == pb::Reason::CONNECTION_TIMED_OUT) code = kConnectionTimedOut;
  }
  return code > 0xFFFF ? code : kWin32Facility | code;
}

}  // namespace failsim
