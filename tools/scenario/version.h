// The versions of the scenario language. A file keeps the meaning of the version that it names.
#pragma once

namespace failsim::scenario {

enum class Version { k1 = 1, k2 = 2 };

inline constexpr Version kLatestVersion = Version::k2;

}  // namespace failsim::scenario
