#include "sim/external_node/go_raft_reports.h"

#include <string_view>

#include "base/json.h"

namespace orrery::external_node {
namespace {

// Returns null if the reply does not show this field. Few do, so most are not parsed.
Json shown_field(const std::string& reply, std::string_view name) {
  if (!reply.contains(name)) return {};
  for (const Json& effect : parse_json(reply)) {
    const Json* shown = json_member(effect, "show");
    if (const Json* field = shown == nullptr ? nullptr : json_member(*shown, name)) return *field;
  }
  return {};
}

}  // namespace

ExternalReads external_reads_in(const std::string& reply) {
  ExternalReads out;
  const Json reads = shown_field(reply, "external_reads");
  if (!reads.is_object()) return out;
  for (const auto& [name, record] : reads.items()) {
    if (record.is_string()) out[name] = record.get<std::string>();
  }
  return out;
}

ExternalReads external_reads_of(const server::ProgramState& program) {
  for (std::size_t i = program.answers.size(); i > 0; --i) {
    ExternalReads reads = external_reads_in(program.answers[i - 1]);
    if (!reads.empty()) return reads;
  }
  return {};
}

bool is_log_known(const server::ProgramState& program) {
  for (std::size_t i = program.answers.size(); i > 0; --i) {
    const Json known = shown_field(program.answers[i - 1], "log_is_known");
    if (known.is_boolean()) return known.get<bool>() && i < program.answers.size();
  }
  return false;
}

}  // namespace orrery::external_node
