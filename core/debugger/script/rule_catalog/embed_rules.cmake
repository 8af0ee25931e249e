# Writes the source file that defines embedded_rules.h: cmake -DROOT=... -DTO=... -P embed_rules.cmake
set(lines "")
file(GLOB_RECURSE sources RELATIVE ${ROOT} ${ROOT}/core/cluster/*.cc)
foreach(source IN LISTS sources)
  file(READ ${ROOT}/${source} rest)
  set(line 1)
  while(rest MATCHES "SafetyRule::([A-Za-z]+)")
    set(rule ${CMAKE_MATCH_1})
    string(FIND "${rest}" "SafetyRule::" at)
    string(SUBSTRING "${rest}" 0 ${at} before)
    string(REGEX REPLACE "[^\n]+" "" newlines "${before}")
    string(LENGTH "${newlines}" count)
    math(EXPR line "${line} + ${count}")
    math(EXPR at "${at} + 1")
    string(SUBSTRING "${rest}" ${at} -1 rest)
    string(APPEND lines "      {SafetyRule::${rule}, {\"${source}\", ${line}}},\n")
  endwhile()
endforeach()

set(scripts "")
file(GLOB files ${CMAKE_CURRENT_LIST_DIR}/counterexamples/*.crank)
foreach(path IN LISTS files)
  get_filename_component(name ${path} NAME_WE)
  file(READ ${path} script)
  string(APPEND scripts "      {\"${name}\", R\"crank(${script})crank\"},\n")
endforeach()

file(WRITE ${TO} "#include \"script/rule_catalog/embedded_rules.h\"

#include \"base/safety_rules.h\"

namespace orrery::rule_catalog {

std::span<const EmbeddedLine> embedded_lines() {
  static constexpr EmbeddedLine kLines[] = {
${lines}  };
  return kLines;
}

std::span<const EmbeddedScript> embedded_scripts() {
  static constexpr EmbeddedScript kScripts[] = {
${scripts}  };
  return kScripts;
}

}  // namespace orrery::rule_catalog
")
