# What may happen to a migration in every state: the matrix in virtual time.
add_library(matrix STATIC
  case.cc
  disturbance.cc
  matrix.cc
  moment.cc
  outcome.cc
  page.cc
  rules.cc)
target_link_libraries(matrix PUBLIC scenario sim report cluster)
