# The $Host of a job. It buffers what the job writes until output.ps1 collects it.
using namespace System.Collections.ObjectModel
using namespace System.Management.Automation
using namespace System.Management.Automation.Host

# So wide that no table is cut, whatever size a script asks for.
[NoRunspaceAffinity()]
class JobScreen : PSHostRawUserInterface {
    hidden [PSHostUserInterface] $Console

    [Size] get_BufferSize() { return [Size]::new(4096, 3000) }
    [Size] get_WindowSize() { return [Size]::new(4096, 50) }
    [Size] get_MaxWindowSize() { return $this.WindowSize }
    [Size] get_MaxPhysicalWindowSize() { return $this.WindowSize }
    [ConsoleColor] get_ForegroundColor() { return 'Gray' }
    [ConsoleColor] get_BackgroundColor() { return 'Black' }
    [Coordinates] get_CursorPosition() { return [Coordinates]::new(0, 0) }
    [Coordinates] get_WindowPosition() { return [Coordinates]::new(0, 0) }
    [int] get_CursorSize() { return 25 }
    [string] get_WindowTitle() { return '' }
    [bool] get_KeyAvailable() { return $false }
    [void] set_BufferSize([Size] $value) { }
    [void] set_WindowSize([Size] $value) { }
    [void] set_ForegroundColor([ConsoleColor] $value) { }
    [void] set_BackgroundColor([ConsoleColor] $value) { }
    [void] set_CursorPosition([Coordinates] $value) { }
    [void] set_WindowPosition([Coordinates] $value) { }
    [void] set_CursorSize([int] $value) { }
    [void] set_WindowTitle([string] $value) { }
    [void] FlushInputBuffer() { }
    [void] SetBufferContents([Coordinates] $origin, [BufferCell[, ]] $contents) { }
    [void] SetBufferContents([Rectangle] $area, [BufferCell] $fill) { }
    [void] ScrollBufferContents([Rectangle] $source, [Coordinates] $to, [Rectangle] $clip, [BufferCell] $fill) { }
    [BufferCell[, ]] GetBufferContents([Rectangle] $area) { throw [NotImplementedException]::new() }

    # A key is the first character of a line of input, and an empty line is Enter.
    [KeyInfo] ReadKey([ReadKeyOptions] $options) {
        $key = "$($this.Console.ReadLine())`r"[0]
        return [KeyInfo]::new([int] [char]::ToUpperInvariant($key), $key, [ControlKeyStates] 0, $true)
    }
}

# Text that one thread writes and another takes. The writer locks itself.
[NoRunspaceAffinity()]
class JobText {
    [Text.StringBuilder] $Kept = [Text.StringBuilder]::new()
    [IO.TextWriter] $Writer
    JobText() { $this.Writer = [IO.TextWriter]::Synchronized([IO.StringWriter]::new($this.Kept)) }
}

[NoRunspaceAffinity()]
class JobConsole : PSHostUserInterface {
    [JobText] $Out = [JobText]::new()
    [JobText] $Err = [JobText]::new()  # of [Console]::Error
    [Collections.Concurrent.ConcurrentQueue[string[]]] $Records =
        [Collections.Concurrent.ConcurrentQueue[string[]]]::new()
    [bool] $IsClixml
    [bool] $AsksSweep  # Prompts get their answers from --answer, and not from standard input.
    [Threading.ManualResetEventSlim] $InputArrived  # It is null with -NonInteractive.
    hidden [JobScreen] $Screen = [JobScreen]::new()
    # A sweep gets the first errors and warnings, and the text that a prompt without words refers to.
    [Collections.Generic.List[string]] $Errors = @()
    [Collections.Generic.List[string]] $Warnings = @()
    hidden [string] $LastText
    hidden [bool] $IsAttached

    JobConsole() { $this.Screen.Console = $this }

    # Begins a job whose output and errors go straight to the writer.
    hidden [void] Attach([IO.TextWriter] $terminal) {
        $this.Out.Writer = $this.Err.Writer = $terminal
        $this.IsAttached, $this.LastText, $this.Errors, $this.Warnings = $true, '', @(), @()
    }

    hidden [void] Note([Collections.Generic.List[string]] $messages, [string] $text) {
        if (-not $this.IsAttached -or $messages.Count -ge 100) { return }
        # The errors of a script that is being stopped are not its own.
        if ([AppDomain]::CurrentDomain.GetData('Failsim.Interruption').IsCompleted) { return }
        $messages.Add([regex]::Match($text, '\S[^\r\n]{0,500}').Value)
    }

    [PSHostRawUserInterface] get_RawUI() { return $this.Screen }
    [void] Write([string] $text) {
        if ($this.IsAttached) { $text = $text -replace '\e\[[\d;]*m' }
        $this.Out.Writer.Write($text)
        if ($text.Trim()) { $this.LastText = $text }
    }
    [void] Write([ConsoleColor] $front, [ConsoleColor] $back, [string] $text) { $this.Write($text) }
    [void] WriteLine([string] $text) { $this.Write("$text`n") }
    [void] WriteErrorLine([string] $text) {
        # An error arrives line by line, and its position and category are not messages.
        if ($text -notmatch '^\s*(\+ |At .*char:\d+$|$)') { $this.Note($this.Errors, $text) }
        if ($this.IsAttached) { $this.WriteLine($text) } else { $this.Records.Enqueue(('Error', "$text`n")) }
    }
    [void] WriteWarningLine([string] $text) {
        $this.Note($this.Warnings, $text)
        $this.Remark('Warning', $text)
    }
    [void] WriteVerboseLine([string] $text) { $this.Remark('Verbose', $text) }
    [void] WriteDebugLine([string] $text) { $this.Remark('Debug', $text) }
    [void] WriteProgress([long] $source, [ProgressRecord] $record) { }

    hidden [void] Remark([string] $stream, [string] $text) {
        if ($this.IsClixml) { $this.Records.Enqueue(($stream, $text)) }
        else { $this.WriteLine("$($stream.ToUpperInvariant()): $text") }
    }

    static [Exception] Unanswered() {
        return [PSInvalidOperationException]::new('This session is not interactive and cannot show a prompt.')
    }

    # A prompt is answered by a line of standard input. Many clients neither send nor end the input, so a prompt fails
    # unless the first input arrives soon.
    hidden [string] Ask([string] $prompt, [bool] $isSecret) {
        if (-not $this.AsksSweep -and (-not $this.InputArrived -or -not $this.InputArrived.Wait(2000))) {
            throw [JobConsole]::Unanswered()
        }
        $this.Write($prompt)
        $line = $this.AsksSweep ? (windows\Request-Answer $this.LastText $isSecret) : [Console]::In.ReadLine()
        if ($null -eq $line) { throw [JobConsole]::Unanswered() }
        $this.Out.Writer.WriteLine($isSecret ? '*' * $line.Length : $line)
        return $line
    }
    hidden [securestring] AskSecret([string] $prompt) {
        return [Net.NetworkCredential]::new('', $this.Ask($prompt, $true)).SecurePassword
    }

    [string] ReadLine() { return $this.Ask('', $false) }
    [securestring] ReadLineAsSecureString() { return $this.AskSecret('') }
    [Collections.Generic.Dictionary[string, psobject]] Prompt([string] $caption, [string] $message,
        [Collection[FieldDescription]] $fields) {
        $answers = [Collections.Generic.Dictionary[string, psobject]]::new()
        foreach ($field in $fields) {
            $name, $type = $field.Name, "$($field.ParameterTypeName)"
            if ($type -eq 'SecureString') { $answers[$name] = $this.AskSecret("${name}: ") }
            elseif ($type -eq 'PSCredential') {
                $answers[$name] = $this.PromptForCredential($caption, $message, '', '')
            }
            elseif ($type -eq 'SecureString[]') {
                $answers[$name] = @(for ($index = 0; ($secret = $this.AskSecret("$name[$index]: ")).Length; $index++) {
                        $secret
                    })
            }
            elseif ($type.EndsWith('[]')) {
                $answers[$name] = @(for ($index = 0; ($line = $this.Ask("$name[$index]: ", $false)); $index++) {
                        $line
                    })
            }
            else { $answers[$name] = $this.Ask("${name}: ", $false) }
        }
        return $answers
    }
    [int] PromptForChoice([string] $caption, [string] $message, [Collection[ChoiceDescription]] $choices,
        [int] $default) {
        $keys, $labels = (@($choices.Label) -replace '^.*?&(.).*', '$1'), (@($choices.Label) -replace '&')
        $menu = for ($index = 0; $index -lt $keys.Count; $index++) {
            "[$($keys[$index].ToUpperInvariant())] $($labels[$index])"
        }
        do {
            $answer = $this.Ask("$caption`n$message`n$($menu -join '  '): ", $false).Trim()
            for ($index = 0; $index -lt $keys.Count; $index++) {
                if ($answer -in $keys[$index], $labels[$index]) { return $index }
            }
        } while ($answer -or $default -lt 0)
        return $default
    }
    [pscredential] PromptForCredential([string] $caption, [string] $message, [string] $user, [string] $target) {
        if ($user -or -not $this.AsksSweep) {
            return [pscredential]::new($user ? $user : $this.Ask('User: ', $false), $this.AskSecret('Password: '))
        }
        # One --answer may serve both prompts, so the sweep must know the password before the user name is displayed.
        $this.Write('User: ')
        $user, $password = (windows\Request-Answer User $false), (windows\Request-Answer Password $true)
        $this.WriteLine("$user`nPassword: $('*' * $password.Length)")
        return [pscredential]::new($user, [Net.NetworkCredential]::new('', $password).SecurePassword)
    }
    [pscredential] PromptForCredential([string] $caption, [string] $message, [string] $user, [string] $target,
        [PSCredentialTypes] $types, [PSCredentialUIOptions] $options) {
        return $this.PromptForCredential($caption, $message, $user, $target)
    }
}

[NoRunspaceAffinity()]
class JobHost : PSHost {
    [JobConsole] $Console = [JobConsole]::new()
    [Nullable[int]] $ExitCode
    hidden [guid] $Id = [guid]::NewGuid()
    hidden [cultureinfo] $Culture = [cultureinfo]::DefaultThreadCurrentCulture

    [string] get_Name() { return 'ConsoleHost' }
    [version] get_Version() { return $global:PSVersionTable.PSVersion }
    [guid] get_InstanceId() { return $this.Id }
    [PSHostUserInterface] get_UI() { return $this.Console }
    [cultureinfo] get_CurrentCulture() { return $this.Culture }
    [cultureinfo] get_CurrentUICulture() { return $this.Culture }
    [void] SetShouldExit([int] $code) { $this.ExitCode = $code }
    [void] EnterNestedPrompt() { throw [JobConsole]::Unanswered() }
    [void] ExitNestedPrompt() { }
    [void] NotifyBeginApplication() { }
    [void] NotifyEndApplication() { }
}
