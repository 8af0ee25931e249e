orrery_library(datadir
  SOURCES
    archive.cc dump.cc lone_member.cc newcomer.cc payload.cc records.cc restore.cc rows.cc snapshot_file.cc wire_tree.cc
    survey/advice.cc survey/camps.cc survey/differences.cc survey/key_states.cc survey/key_table.cc survey/kinship.cc
    survey/log_changes.cc survey/story.cc survey/strips.cc survey/survey.cc
    # Those that read JSON stand together, so that one unit reads the library's header.
    identity.cc tree.cc v2_content.cc v2_store.cc
  USES base proto disk wal backend mvcc)
