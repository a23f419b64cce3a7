# Disks: of a node (RocksDB, memory) and of the cluster shared volume.
add_library(storage STATIC
  breakpoint_file.cc
  event_codec.cc
  failpoint_board.cc
  log_damage.cc
  memory_store.cc
  observations.cc
  posix_file.cc
  record_format.cc
  recording.cc
  recording_decoder.cc
  redo_log.cc
  rocks_store.cc
  store_election.cc
  sync_ledger.cc
  guest_history.cc
  volume.cc
  volume_files.cc
  volume_memory.cc
  write_ahead_log.cc)
target_link_libraries(storage PUBLIC cluster PRIVATE RocksDB::rocksdb-shared)
failsim_proto(storage
  storage/conversion/older.proto
  storage/proto/observation.proto
  storage/proto/recording.proto
  storage/proto/redo.proto
  storage/proto/store.proto
  storage/proto/volume.proto)

add_library(conversion STATIC
  conversion/database.cc
  conversion/directory.cc
  conversion/new_start.cc
  conversion/older_reasons.cc
  conversion/rows.cc
  conversion/settings.cc)
target_link_libraries(conversion PUBLIC storage)
