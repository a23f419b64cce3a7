// Errors a user may see: one number, one name, one sentence, and what to do next.
//
// Expected failures are values of this type; broken invariants assert. The numbers are those of the
// Win32 error list where Windows has one (learn.microsoft.com, "System Error Codes"), so that a
// client written against a real cluster recognises them. What belongs to a number is declared once,
// in error.cc; docs/reference/errors.md is made from that.
#pragma once

#include <cassert>
#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <variant>

namespace failsim {

enum class Code : std::uint32_t {
  kOk = 0,
  kFileNotFound = 2,
  kAccessDenied = 5,
  kInvalidData = 13,
  kNotReady = 21,
  kWriteFault = 29,
  kSharingViolation = 32,
  kFileExists = 80,
  kInvalidParameter = 87,
  kDiskFull = 112,
  kInsufficientBuffer = 122,
  kNotEmpty = 145,
  kClusterBusy = 170,
  kAlreadyExists = 183,
  kOperationAborted = 995,
  kIoPending = 997,
  kServiceRequestTimeout = 1053,
  kCircularDependency = 1059,
  kShutdownInProgress = 1115,
  kNoShutdownInProgress = 1116,
  kNotFound = 1168,
  kNoMatch = 1169,
  kShutdownIsScheduled = 1190,
  kConnectionRefused = 1225,
  kRevisionMismatch = 1306,
  kNoSystemResources = 1450,
  kTimeout = 1460,
  kDependentResourceExists = 5001,
  kDependencyNotFound = 5002,
  kDependencyAlreadyExists = 5003,
  kHostNodeNotAvailable = 5005,
  kResourceNotFound = 5007,
  kGroupNotFound = 5013,
  kNoPossibleOwner = 5016,
  kResourceOnline = 5019,
  kInvalidState = 5023,
  kCoreResource = 5026,
  kNodeNotAvailable = 5036,
  kResourceFailed = 5038,
  kNodeExists = 5040,
  kNodeNotFound = 5042,
  kNodeDown = 5050,
  kNodeNotPaused = 5058,
  kLastInternalNetwork = 5066,
  kDependencyNotAllowed = 5069,
  kNodePaused = 5070,
  kResourceNotRunning = 5084,
  kPropertyUnchangeable = 5089,
  kGroupMoving = 5908,
  kNoQuorum = 5925,
  kResourceLocked = 5960,
  kDrainInProgress = 5962,
  kSpaceDegraded = 5987,
  kVmNotRunning = 0xA0040206,
  kVmRunning = 0xA0040500,
  kVmNoSavedState = 0xA0040501,
  kVmPaused = 0xA0040507,
};

// Exit statuses of the command line that errors have; what each means says
// tools/cli/exit_codes.cc.
inline constexpr int kExitFailed = 1;
inline constexpr int kExitUsage = 64;
inline constexpr int kExitNotReachable = 69;
inline constexpr int kExitTryAgain = 75;
inline constexpr int kExitNotFound = 105;
inline constexpr int kExitNoQuorum = 106;
inline constexpr int kExitExists = 108;
inline constexpr int kExitNoOwner = 113;
inline constexpr int kExitTimeout = 124;

struct DeclaredError {
  Code code;
  std::string_view name;  // "ERROR_INVALID_STATE"
  int exit;               // status of the command line
  unsigned http;          // status of the node's interface
  std::string_view meaning;
};

// By their numbers.
std::span<const DeclaredError> declared_errors();

// "ERROR_<number>" for one that is not declared.
std::string code_name(Code code);
std::optional<Code> code_named(std::string_view name);
int exit_code(Code code);
unsigned http_status(Code code);

struct Error {
  Code code = Code::kOk;
  std::string message;  // what, where, why: one sentence
  std::string next;     // what to do next; may be empty
};

// A value or an Error. `take` and `error` assert that the result holds what is asked for.
template <typename T>
class Result {
 public:
  Result(T value) : content_(std::move(value)) {}      // NOLINT: implicit by design
  Result(Error error) : content_(std::move(error)) {}  // NOLINT: implicit by design

  bool ok() const { return std::holds_alternative<T>(content_); }
  explicit operator bool() const { return ok(); }

  const T& value() const {
    assert(ok());
    return std::get<T>(content_);
  }
  T take() {
    assert(ok());
    return std::move(std::get<T>(content_));
  }
  const Error& error() const {
    assert(!ok());
    return std::get<Error>(content_);
  }

 private:
  std::variant<T, Error> content_;
};

}  // namespace failsim
