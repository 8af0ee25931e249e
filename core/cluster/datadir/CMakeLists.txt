orrery_library(datadir
  SOURCES
    disk_archive.cc dump.cc force_new_cluster.cc joining_member.cc entry_payload.cc wal_dump.cc restore.cc bucket_dump.cc snapshot_file.cc protobuf_dump.cc
    # Those that read JSON stand together, so that one unit reads the library's header.
    member_identity.cc dumped_record_tree.cc v2_content.cc v2_store.cc
  USES base proto disk wal backend mvcc)
