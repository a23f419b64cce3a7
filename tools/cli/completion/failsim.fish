# Completion of failsim for fish: the program itself says what a word may become.
complete -c failsim -a '(failsim complete -- (commandline -opc)[2..-1] (commandline -ct) 2>/dev/null)'
