# Runs the user's own program in a VM. README.md describes the parts.
find_path(FUSE_HEADERS fuse_lowlevel.h PATH_SUFFIXES fuse3 REQUIRED)
find_library(FUSE fuse3 REQUIRED)

add_library(guest STATIC
  attachment.cc
  channel.cc
  computer.cc
  guest_program.cc
  init.cc
  init_loop.cc
  keeper.cc
  keeper_rules.cc
  program_folder.cc
  program_record.cc
  service_manager.cc
  sync_gate.cc
  terminal.cc
  trapped_calls.cc
  tree_pause.cc
  vm_feed.cc
  disk/disk.cc
  disk/file_locks.cc
  disk/file_undo.cc
  disk/files.cc
  disk/inodes.cc
  disk/mirror.cc
  disk/mirror_handles.cc
  disk/rollback.cc
  disk/special_files.cc
  disk/undo_log.cc
  disk/vm_root.cc
  network/netlink.cc
  network/network.cc
  network/network_namespace.cc
  network/packet.cc
  network/packet_switch.cc
  network/ports.cc
  network/relays.cc
  network/router.cc
  network/stack.cc
  network/way_out.cc)
target_include_directories(guest SYSTEM PUBLIC ${FUSE_HEADERS})
target_link_libraries(guest PUBLIC process_tree ${FUSE})
