# One library per folder, in dependency order: a folder may include only the folders before it in this list.
set(folders
  base
  cluster/proto cluster/raft cluster/disk cluster/wal cluster/backend cluster/mvcc cluster/datadir cluster/watch
  cluster/lease cluster/auth cluster/v2watch cluster/compat cluster/server
  sim/model tools/raft_script tools/diagnose tools/robustness tools/rule_catalog tools/plain_code
  sim/client sim/external_node sim tools/linearizability sim/invariants sim/narration sim/trace
  sim/narration/why tools/exporter
  script/language script/etcdctl script/console tools/fuzz
  api
  platform tools/node_runner net net/etcd
  tools/importer tools/anonymize tools/bug_catalog
  course
  cli)
if(ORRERY_PAGE)
  # The web app has no operating system below it, so it takes only the folders up to the fuzzer.
  list(FIND folders api first_native)
  list(SUBLIST folders 0 ${first_native} folders)
elseif(ORRERY_LIBRARY_ONLY)
  list(FIND folders platform first_unused)
  list(SUBLIST folders 0 ${first_unused} folders)
endif()
foreach(folder IN LISTS folders)
  add_subdirectory(${folder})
endforeach()
