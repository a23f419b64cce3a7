// The lines that clients send.
#include "tools/windows/gateway/shell/command_line.h"

#include <gtest/gtest.h>

#include "cluster/property/utf16.h"
#include "tools/windows/gateway/shell/single_cmdlet.h"
#include "tools/windows/gateway/text.h"

namespace failsim::remote {
namespace {

using Texts = std::vector<std::string>;

std::string encoded(const std::string& script) {
  return base64_of(utf16le_of_utf8(script).value());
}

TEST(WindowsCommandLine, IsSplitAsAProgramGetsIt) {
  EXPECT_EQ(words_of_line(R"("a b c"  d	e)"), (Texts{"a b c", "d", "e"}));
  EXPECT_EQ(words_of_line(R"(a\\\b d"e f"g "")"), (Texts{R"(a\\\b)", "de fg", ""}));
  EXPECT_EQ(words_of_line(R"(a\\\"b c\\"d e")"), (Texts{R"(a\"b)", R"(c\d e)"}));
  EXPECT_EQ(words_of_line(R"("say ""hello)"), (Texts{"say \"hello"}));
}

TEST(WindowsCommandLine, HasAnEncodedScriptHoweverItIsSpelled) {
  for (const std::string start :
       {"powershell -encodedcommand ", "pwsh /e ", "chcp.com 65001 > $null ; pwsh -e ",
        "cmd.exe /c PowerShell.EXE -nop -noni -enc ",
        R"("C:\Program Files\PowerShell\7\pwsh.exe" -ex Bypass -ec )"}) {
    const Command command = parse_command_line(start + encoded("'Büro'")).value();
    EXPECT_EQ(command.kind, Command::Kind::kScript) << start;
    EXPECT_EQ(command.text, "'Büro'") << start;
    EXPECT_TRUE(command.has_errors_in_clixml) << start;
  }
  const std::string inner = "PowerShell -NoProfile -EncodedCommand " + encoded("1");
  EXPECT_EQ(parse_command_line("powershell -e " + encoded(inner)).value().text, "1");
  EXPECT_FALSE(parse_command_line("pwsh -o TEXT -e " + encoded("1")).value().has_errors_in_clixml);
}

TEST(WindowsCommandLine, HasAPlainScriptAFileOrALineForCmd) {
  EXPECT_EQ(parse_command_line(R"(powershell -NoLogo -c "& { \"a\" }" -x)").value().text,
            R"(& { "a" } -x)");
  EXPECT_EQ(parse_command_line("powershell Get-VM -Name a").value().text, "Get-VM -Name a");
  const Command file = parse_command_line(R"(powershell -File "a b.ps1" -Count 2)").value();
  EXPECT_EQ(file.kind, Command::Kind::kFile);
  EXPECT_EQ(file.text, "a b.ps1");
  EXPECT_EQ(file.arguments, (Texts{"-Count", "2"}));
  const Command cmd = parse_command_line(R"(cmd /C "echo a >> "b"")").value();
  EXPECT_EQ(cmd.kind, Command::Kind::kCmd);
  EXPECT_EQ(cmd.text, R"(echo a >> "b")");
}

TEST(WindowsCommandLine, ReadsTheScriptFromInputOnlyIfItHasNone) {
  for (const char* line : {"powershell", "powershell -c -", "powershell -File -"}) {
    EXPECT_TRUE(parse_command_line(line).value().is_read_from_input()) << line;
  }
  for (const char* line : {"powershell $input", "powershell [Console]::In.ReadLine()", "-"}) {
    EXPECT_FALSE(parse_command_line(line).value().is_read_from_input()) << line;
  }
}

TEST(WindowsCommandLine, AllowsPromptsUnlessItIsNonInteractive) {
  EXPECT_TRUE(parse_command_line("powershell -File a.ps1 -NonInteractive").value().is_interactive);
  EXPECT_FALSE(parse_command_line("powershell -NonI -File a.ps1").value().is_interactive);
  EXPECT_FALSE(parse_command_line("pwsh -NonInteractive -c 1").value().is_interactive);
}

TEST(WindowsCommandLine, IsRefusedWithoutAValue) {
  for (const char* line : {"powershell -enc", "powershell -enc abc", "powershell -enc YQ=="}) {
    EXPECT_FALSE(parse_command_line(line)) << line;
  }
}

TEST(SingleCmdlet, HasConstantsOnly) {
  const auto call = parse_cmdlet_call(
      "$ProgressPreference = 'SilentlyContinue';Get-VM -Name 'a; b'|convertto-json");
  ASSERT_TRUE(call);
  EXPECT_EQ(call->name, "Get-VM");
  EXPECT_EQ(call->words, (Texts{"-Name", "a; b"}));
  EXPECT_TRUE(call->is_json);
  for (const char* script : {"", "Get-VM $a", "Get-VM a*", "Get-VM; Get-VM", "Get-VM | Stop-VM",
                             "Get-VM 'a", "Get-VM a,b", "Get-VM\nGet-VM", "Get-VM \nGet-VM"}) {
    EXPECT_FALSE(parse_cmdlet_call(script)) << script;
  }
}

}  // namespace
}  // namespace failsim::remote
