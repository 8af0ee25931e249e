# Writes the table that embedded_sources.h declares: cmake -DROOT=... -DLIST=... -DTO=... -P embed_sources.cmake
# LIST is a file with the candidates' paths. Only the files that teach or that have a traced or faulty line are embedded,
# to keep the web app small. The files in compat only look up a bug's switch.
cmake_minimum_required(VERSION 3.25)
file(READ "${LIST}" paths)
string(STRIP "${paths}" paths)
set(teaching "^core/cluster/(raft/|wal/|mvcc/|watch/|lease/|auth/|server/bugs)")
set(traced "trace_call\\(|SafetyRule::|guards_?(\\(\\))?\\([^)]")
set(faulty "has_bug\\(")
set(rows "")
foreach(path IN LISTS paths)
  file(READ "${ROOT}/${path}" text)
  if(NOT path MATCHES "${teaching}" AND NOT text MATCHES "${traced}"
     AND (path MATCHES "^core/cluster/compat/" OR NOT text MATCHES "${faulty}"))
    continue()
  endif()
  set(comment "")
  string(REPLACE "#include \"base/" "" own_includes "${text}")
  string(REGEX MATCH "#include \"([^\"]+)\"" include "${own_includes}")
  set(header "${CMAKE_MATCH_1}")
  foreach(folder core core/cluster)
    if(include AND EXISTS "${ROOT}/${folder}/${header}")
      file(READ "${ROOT}/${folder}/${header}" comment)
      string(FIND "${comment}" "#pragma once" end)
      string(SUBSTRING "${comment}" 0 ${end} comment)
    endif()
  endforeach()
  string(APPEND rows "      {\"${path}\"sv, R\"embedded(${text})embedded\"sv, R\"embedded(${comment})embedded\"sv},\n")
endforeach()
file(WRITE "${TO}" "#include \"script/console/debugger/embedded_sources.h\"

namespace orrery::script {

std::span<const EmbeddedSource> embedded_sources() {
  using namespace std::string_view_literals;
  static constexpr EmbeddedSource kSources[] = {
${rows}  };
  return kSources;
}

}  // namespace orrery::script
")
