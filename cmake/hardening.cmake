# The hardening flags of Debian's packages, as dpkg-buildflags(1) lists them. Every build gets them, so that the tests
# run what is shipped, except a build for a sanitizer, which has stricter checks of its own.
#
# FAILSIM_FORTIFY holds the flags that work only on optimised code; compile.cmake applies them.
if(SANITIZE)
  return()
endif()

include(CheckCXXCompilerFlag)
add_compile_options(-fstack-protector-strong -fstack-clash-protection -Wformat -Werror=format-security)
# The first flag is for x86, and the second for Arm.
foreach(flag -fcf-protection -mbranch-protection=standard)
  string(MAKE_C_IDENTIFIER "FAILSIM_HAS${flag}" is_supported)
  check_cxx_compiler_flag(${flag} ${is_supported})
  if(${is_supported})
    add_compile_options(${flag})
  endif()
endforeach()
add_link_options(LINKER:-z,relro,-z,now)

# Some compilers predefine the macro.
set(FAILSIM_FORTIFY "-U_FORTIFY_SOURCE -D_FORTIFY_SOURCE=2")
