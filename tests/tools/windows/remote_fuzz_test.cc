// The fuzz target without a fuzzer: what clients send, changed at random from a seed.
#include <cstdint>
#include <random>
#include <string>
#include <vector>

#include <gtest/gtest.h>

#include "tests/fuzz/target.h"
#include "tests/tools/windows/xpress_sample.h"

namespace failsim {
namespace {

TEST(RemoteFuzz, HoldsForChangedRequests) {
  const std::string envelope =
      "<s:Envelope xmlns:s='s'><Header><OperationTimeout>PT6.5S</OperationTimeout><SelectorSet>"
      "<Selector Name='a'><ReferenceParameters/></Selector></SelectorSet></Header><Body><In><T>"
      "<Interval>P1DT2M</Interval></T></In></Body></s:Envelope>";
  const std::string query =
      R"(select a, b from C where not (Name like '%[^a-ü]_%' or State >= -1) and b = "\"")"
      " or Start < '20261228064500.000000+060'";
  // In the order of the parsers of the target.
  const std::vector<std::string> seeds = {
      envelope,
      query,
      R"(cmd /c "powershell.exe -nop -of text -enc MQA= -c "a \"b\\" ""c")",
      "$ProgressPreference = 1;Get-VM -Name 'a b' c | ConvertTo-Json",
      std::string("NTLMSSP\0\3\0\0\0\0\0\0\0@\0\0\0", 20) +
          std::string("Content-Type: application/octet-stream\r\n\x10") + std::string(23, '\0') +
          "--Encrypted Boundary--\r\n",
      "QsO8\r\ncm8=",
      "<a b=\"c\">\t\x01ü\xEF\xBF\xBF\xff&",
      R"(web" OR Name = 'a\\b)",
      "<Data Stream='Default' PSGuid='00000000-0000-0000-0000-00000000000a'>QsO8cm8=</Data>",
      R"(/disk/C/Users\\HV01\admin$\Temp/../c:\Büro\ClusterStorage$//a.txt)",
      remote::xpress_sample(),
      std::string("NTLMSSP\0\3", 9) + std::string(19, '\0') +
          std::string("\4\0\4\0@\0\0\0\6\0\6\0D", 13) + std::string(23, '\0') + "HV01reader:\n",
      "12 Get-VM C%3A%5CScripts%2FB%C3%BCro%20a.ps1"};
  std::mt19937_64 random(18);
  for (std::size_t i = 0; i < 8000; ++i) {
    const std::string& seed = seeds[i % seeds.size()];
    std::string text = seed;
    for (std::uint64_t changes = random() % 4; changes > 0; --changes) {
      const std::string piece = random() % 4 == 0
                                    ? std::string(1, static_cast<char>(random()))
                                    : seed.substr(random() % seed.size(), random() % 9);
      const std::size_t at = random() % (text.size() + 1);
      text.replace(at, random() % 5, piece);
    }
    std::vector<std::uint8_t> data(text.begin(), text.end());
    data.insert(data.begin(), static_cast<std::uint8_t>(i % seeds.size()));
    EXPECT_EQ(LLVMFuzzerTestOneInput(data.data(), data.size()), 0);
  }
}

}  // namespace
}  // namespace failsim
