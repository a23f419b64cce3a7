#include "tools/windows/gateway/shell/powershell_mounts.h"

#include <fstream>
#include <set>

#include <gtest/gtest.h>

#include "tests/temporary_directory.h"

namespace failsim::remote {
namespace {

class PowerShellMounts : public testing::Test {
 protected:
  using Files = std::set<std::string>;

  // Creates both kinds of files, and expects that the mounts contain exactly the needed ones.
  void expect_only(const Files& needed, Files others, const cli::PowerShell& powershell) const {
    others.insert(needed.begin(), needed.end());
    for (const std::string& file : others) {
      cli::make_directories((home_ / file).parent_path());
      std::ofstream(home_ / file) << "content";
    }
    const std::vector<std::string> words = powershell_mounts(powershell);
    Files visible;
    for (std::size_t i = 0; i + 1 < words.size(); ++i) {
      if (!words[i].starts_with("--ro-bind")) continue;
      for (const std::string& file : others) {
        if (((home_ / file).string() + "/").starts_with(words[i + 1] + "/")) visible.insert(file);
      }
    }
    EXPECT_EQ(visible, needed);
  }

  const TemporaryDirectory temporary_;
  const cli::fs::path home_{temporary_.path()};
};

TEST_F(PowerShellMounts, ShowOnlyTheRuntimeOfADotnetFolder) {
  expect_only({".dotnet/dotnet", ".dotnet/host/fxr/libhostfxr.so", ".dotnet/shared/App/System.dll",
               ".dotnet/tools/pwsh", ".dotnet/tools/.store/powershell/pwsh.dll"},
              {".dotnet/corefx/cryptography/key.pfx", ".dotnet/sdk/dotnet.dll",
               ".dotnet/tools/other", ".dotnet/tools/.store/other/other.dll"},
              {home_ / ".dotnet/tools", home_ / ".dotnet", std::nullopt});
}

TEST_F(PowerShellMounts, HideOtherFilesBesideAnUnpackedArchive) {
  expect_only({"pwsh", "pwsh.dll", "pwsh.deps.json", "libcoreclr.so", "Modules/Host/Host.psd1"},
              {".ssh/id_rsa", "deploy.sh", "notes/passwords.txt"},
              {home_, std::nullopt, std::nullopt});
}

TEST_F(PowerShellMounts, HideOtherPackagesOfACondaEnvironment) {
  expect_only({"powershell/pwsh", "lib/libicuuc.so.78", "lib/libssl.so.3", "lib/libstdc++.so.6"},
              {"lib/python3.12/site-packages/company/secrets.py", "lib/libcompany.so.1"},
              {home_ / "powershell", std::nullopt, home_});
}

}  // namespace
}  // namespace failsim::remote
