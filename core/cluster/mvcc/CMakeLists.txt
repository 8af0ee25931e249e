orrery_library(mvcc
  SOURCES bugs.cc compaction_meta.cc compat_switches.cc key_index.cc range_options.cc request.cc restore_index.cc
    revision.cc store_compact.cc store_hash.cc store_range.cc store_restore.cc store_txn.cc store_txn_plan.cc
    store_txn_steps.cc tree_index.cc support/inspection.cc support/invariants.cc support/restore_key_table.cc
  USES base proto backend)
