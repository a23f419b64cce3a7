foreach(part model guard volume hypervisor runtime transport api faults)
  add_subdirectory(${part})
endforeach()
