orrery_library(mvcc
  SOURCES key_index.cc kv_hash.cc restore_key_table.cc compaction_meta.cc request.cc revision.cc store_apply.cc
    store_compact.cc store_events.cc store_hash.cc store_txn_plan.cc store_range.cc store_restore.cc
    restore_index.cc store_txn.cc survivors.cc tree_index.cc compat_switches.cc
  USES base proto backend)
