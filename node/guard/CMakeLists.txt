# Who belongs to a cluster: its secret, and the proofs of it. With the log that tells of strangers.
add_library(guard STATIC
  ../base/address.cc
  ../base/boottime.cc
  ../base/log.cc
  ../base/past_time.cc
  ../base/time_text.cc
  certificate.cc
  handshake.cc
  proof.cc
  secret.cc
  auth_failure_log.cc)
target_link_libraries(guard
  PUBLIC cluster asio project_options
  PRIVATE storage OpenSSL::SSL OpenSSL::Crypto)
