#include "course/function_grader/raft_fixture.h"

#include "base/text.h"
#include "raft/raft.h"

namespace orrery::course::function_grader {

namespace {

raft::Storage storage_with(const Terms& terms, std::uint64_t members) {
  raft::Storage out;
  raftpb::Snapshot origin;
  for (std::uint64_t id = 1; id <= members; ++id) origin.conf_state.voters.emplace_back(id);
  out.set_snapshot(origin);
  out.append(entries_behind(terms, 0));
  return out;
}

}  // namespace

std::vector<raftpb::Entry> entries_behind(const Terms& terms, std::uint64_t before) {
  std::vector<raftpb::Entry> out;
  for (std::uint64_t index = before + 1; index <= terms.size(); ++index) {
    out.push_back({{}, Term(terms[index - 1]), Index(index), Blob("entry")});
  }
  return out;
}

raft::Log log_of(const Terms& terms) {
  return {storage_with(terms, 3), raft::kNoLimit};
}

raft::State member_with(const Terms& terms, std::uint64_t term, std::uint64_t vote,
                        std::uint64_t members) {
  raft::Storage storage = storage_with(terms, members);
  storage.set_hard_state({Term(term), NodeId(vote), Index(0)});
  raft::Config config;
  config.id = NodeId(1);
  return raft::Raft(config, storage, raft::Io{}).state();
}

Terms terms_of(const raft::Log& log) {
  Terms out;
  for (Index index = log.first_index(); index <= log.last_index(); ++index) {
    out.push_back(log.at(index).term.value());
  }
  return out;
}

std::string text_of(const Terms& terms) {
  std::string out;
  for (const std::uint64_t term : terms) out += text("{}{}", out.empty() ? "" : " ", term);
  return out.empty() ? "(empty)" : out;
}

std::string led_by_n1(std::string_view lines) {
  return R"(cluster 3 --as v3.4 --election-timeout 500ms
run 50ms
campaign n1
until leader == n1 within 1s
)" + std::string(lines);
}

}  // namespace orrery::course::function_grader
