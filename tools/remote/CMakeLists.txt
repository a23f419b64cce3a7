# What clients of Windows connect to: WinRM and SSH.
find_package(EXPAT REQUIRED)
find_library(GSSAPI gssapi_krb5 REQUIRED)

add_library(remote STATIC
  access.cc
  accounts.cc
  computer.cc
  coverage.cc
  text.cc
  xml.cc
  shell/command_line.cc
  shell/host.cc
  shell/hosts.cc
  shell/job.cc
  shell/sandbox.cc
  shell/shutdown.cc
  shell/single_cmdlet.cc
  shell/ssh.cc
  wsman/command_shell.cc
  wsman/envelope.cc
  wsman/filter.cc
  wsman/listeners.cc
  wsman/login.cc
  wsman/objects.cc
  wsman/property.cc
  wsman/psrp.cc
  wsman/remoting_shell.cc
  wsman/shells.cc
  wsman/winrm.cc
  wsman/wmi_client.cc)
target_link_libraries(remote
  PUBLIC cluster_client model storage project_options
  PRIVATE dashboard launcher EXPAT::EXPAT OpenSSL::Crypto ${GSSAPI})

add_executable(failsim-remote main.cc)
target_link_libraries(failsim-remote PRIVATE remote launcher)
