failsim: 2
nodes: 3
vms:
  web: {memory: 16MiB, owner: node-1, start: false}
steps:
  - do: group create WEB
    refused: ERROR_ALREADY_EXISTS
  - do: group create shop
  - do: vm create Shop
    refused: ERROR_ALREADY_EXISTS
  - do: resource add disk --group nix
    refused: ERROR_GROUP_NOT_FOUND
  - do: resource add disk --group shop
  - do: resource add DISK --group web
    refused: ERROR_ALREADY_EXISTS
  - do: resource add site --group shop --depends-on disk
  - do: resource depend site --on disk
    refused: ERROR_DEPENDENCY_ALREADY_EXISTS
  - do: resource depend disk --on site
    refused: ERROR_CIRCULAR_DEPENDENCY
  - do: resource depend disk --on disk
    refused: ERROR_CIRCULAR_DEPENDENCY
  - do: resource depend disk --on "Virtual Machine web"
    refused: ERROR_INVALID_PARAMETER
  - do: resource depend "Virtual Machine web" --on disk
    refused: ERROR_DEPENDENCY_NOT_ALLOWED
  - do: resource remove disk
    refused: ERROR_DEPENDENT_RESOURCE_EXISTS
  - do: resource fail disk
    refused: ERROR_RESMON_INVALID_STATE
  - do: resource online site
  - expect: group(shop).state == Online
    within: 5s
  - do: resource remove site
    refused: ERROR_RESOURCE_ONLINE
  - do: group delete shop
    refused: ERROR_DIR_NOT_EMPTY
  - do: group delete web
    refused: ERROR_DIR_NOT_EMPTY
  - do: group delete shop --resources
  - expect: not group(shop).exists and not resource(disk).exists
