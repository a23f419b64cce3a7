// This part of the preloaded library gives a sweep's PowerShell a fixed seed for hashing strings.
// A hashtable then has the same order in every process, as in Windows PowerShell, so a replay
// repeats a script that loops over one. .NET has no setting for this.
#include <atomic>
#include <cstdint>
#include <cstdlib>
#include <cstring>
#include <initializer_list>

#include <dlfcn.h>

namespace failsim::remote {
namespace {

using FillRandomly = void (*)(unsigned char* bytes, std::int32_t count);

std::atomic<FillRandomly> fill_randomly;

// The seed is the first request of its size. Later ones are for the names of files, for example.
void fill_with_fixed_seed(unsigned char* bytes, std::int32_t count) {
  static std::atomic_flag is_seeded;
  if (count != sizeof(std::uint64_t) || is_seeded.test_and_set())
    return fill_randomly.load()(bytes, count);
  std::memset(bytes, 1, sizeof(std::uint64_t));
}

}  // namespace

// .NET looks its native functions up in their own library, which bypasses a preloaded one.
void* replace_dlsym(void* library, const char* name) __asm__("dlsym");

void* replace_dlsym(void* library, const char* name) {
  void* original = nullptr;
  // Before glibc 2.34, the function has the first version of its architecture: x86-64 or Arm.
  for (const char* version : {"GLIBC_2.34", "GLIBC_2.2.5", "GLIBC_2.17"}) {
    if (original == nullptr) original = ::dlvsym(RTLD_NEXT, "dlsym", version);
  }
  if (original == nullptr) std::abort();
  void* const found = reinterpret_cast<decltype(&replace_dlsym)>(original)(library, name);
  if (found == nullptr ||
      std::strcmp(name, "SystemNative_GetNonCryptographicallySecureRandomBytes") != 0 ||
      std::getenv("FAILSIM_SWEEP") == nullptr) {
    return found;
  }
  fill_randomly = reinterpret_cast<FillRandomly>(found);
  return reinterpret_cast<void*>(&fill_with_fixed_seed);
}

}  // namespace failsim::remote
