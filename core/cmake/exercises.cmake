# The functions that students write in the labs. The build cuts each exercise's functions out of their files, and compiles
# them as an object of their own, so that the linker can take a student's object in its place
# (core/tools/course/function_grader). A row has the exercise, its library, and FILE=FUNCTION for each function.
set(ORRERY_EXERCISES
  "vote raft cluster/raft/election.cc=on_vote_request cluster/raft/log.cc=Log::is_up_to_date"
  "repair raft cluster/raft/log.cc=Log::maybe_append cluster/raft/log.cc=Log::find_conflict"
  "commit raft cluster/raft/replication.cc=maybe_commit"
  "survivors mvcc cluster/mvcc/key_index.cc=KeyIndex::survivors"
  "restore_index mvcc cluster/mvcc/restore_index.cc=add_row"
  "catch_up watch cluster/watch/store.cc=WatchStore::send_one"
  "search base base/containers/range_search.cc=turn_at"
  "countdown lease cluster/lease/countdown.cc=count_down"
  "allows auth cluster/auth/permissions.cc=Permissions::allows"
  "save_index server cluster/server/consistent_index.cc=must_save_index")

# In a project's working copy, the student's files are compiled as they are.
foreach(file IN LISTS ORRERY_STUDENT_FILES)
  string(REGEX REPLACE "^core/" " " file ${file})
  list(FILTER ORRERY_EXERCISES EXCLUDE REGEX "${file}=")
endforeach()

# Sets `lines` to the exercises' part of the list that add_probes reads, and `outputs` to the files that it writes for it.
function(orrery_list_exercises lines outputs)
  set(${lines} "")
  set(${outputs} "")
  foreach(row IN LISTS ORRERY_EXERCISES)
    separate_arguments(row)
    list(POP_FRONT row exercise library)
    list(APPEND ${outputs} ${ORRERY_PROBED}/exercises/${exercise}.cc ${ORRERY_PROBED}/plain/exercises/${exercise}.cc)
    foreach(part IN LISTS row)
      string(REGEX MATCH "(.*)=(.*)" part ${part})
      string(APPEND ${lines} "cut core/${CMAKE_MATCH_1} ${CMAKE_MATCH_2} ${exercise}\n")
      list(APPEND ${outputs} ${ORRERY_PROBED}/plain/core/${CMAKE_MATCH_1})
    endforeach()
  endforeach()
  list(REMOVE_DUPLICATES ${outputs})
  return(PROPAGATE ${lines} ${outputs})
endfunction()

function(orrery_add_exercises name)
  foreach(row IN LISTS ORRERY_EXERCISES)
    if(row MATCHES "^([a-z_]+) ${name} ")
      set(unit ${ORRERY_PROBED}/exercises/${CMAKE_MATCH_1}.cc)
      target_sources(orrery_${name} PRIVATE ${unit})
      set_source_files_properties(${unit} PROPERTIES GENERATED ON SKIP_UNITY_BUILD_INCLUSION ON)
    endif()
  endforeach()
endfunction()
