# One library per folder, in dependency order: a folder may include and link only the folders before it in this list.
set(folders
  base
  cluster/proto cluster/raft cluster/disk cluster/wal cluster/backend cluster/mvcc cluster/datadir cluster/watch
  cluster/lease cluster/auth cluster/v2watch cluster/compat cluster/server
  sim/model sim/client sim/external_node sim sim/linearizability sim/invariants
  debugger/narration debugger/trace debugger/trace/result debugger/flow
  debugger/why/question debugger/replay debugger/why
  debugger/code_outline debugger/plain_code debugger
  debugger/script/rule_catalog debugger/script/language debugger/script/etcdctl debugger/script
  debugger/script/scenario
  tools/own_raft/raft_script tools/real_etcd/diagnose tools/real_etcd/robustness debugger/exporter
  tools/search/outcomes tools/search/fuzz
  debugger/anonymize
  tools/platform tools/api tools/session tools/course/bug_catalog tools/course
  tools/serve tools/serve/etcd
  tools/own_raft/node_runner tools/real_etcd/importer tools/real_etcd/mirror tools/real_etcd/confirm
  tools/course/function_grader tools/course/raft_grader tools/course/gradebook tools/course/authoring
  tools/cli)
if(NOT ORRERY_ADD_ONS)
  # The program `orrery` goes with them, since most of its subcommands are theirs.
  list(FILTER folders EXCLUDE REGEX "^tools/(serve|own_raft|real_etcd|course/(.*grader|gradebook|authoring)|cli)")
endif()
if(ORRERY_PAGE)
  # The web app has no operating system below it, so it takes only the folders up to the anonymizer.
  list(FIND folders tools/platform first_native)
  list(SUBLIST folders 0 ${first_native} folders)
elseif(ORRERY_LIBRARY_ONLY OR ORRERY_CORE_ONLY)
  # These builds compile only what their targets link. The later folders would look for libraries that they do not need.
  list(FIND folders tools/session first_unused)
  list(SUBLIST folders 0 ${first_unused} folders)
endif()
foreach(folder IN LISTS folders)
  add_subdirectory(${folder})
endforeach()

# The server stays apart, because users edit the member, and a first edit recompiles the rest of its unit.
orrery_merge(proto raft disk wal backend mvcc datadir lease auth v2watch compat INTO watch)
orrery_merge(model client external_node sim linearizability INTO invariants)
orrery_merge(narration trace result flow question replay INTO why)
orrery_merge(debugger rule_catalog plain_code code_outline language etcdctl INTO console)
orrery_merge(scenario outcomes INTO fuzz)
orrery_merge(diagnose robustness exporter anonymize node_runner importer bug_catalog file_session course raft_grader INTO function_grader)
orrery_merge(net_json INTO net_server)
orrery_merge(net_live net_client etcd mirror INTO confirm)
orrery_merge(terminal gradebook authoring cli_confirm cli_own_raft INTO cli)
