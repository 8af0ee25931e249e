#include "script/console/debugger/step_search.h"

#include <algorithm>
#include <utility>

#include "base/assert.h"
#include "base/strings/ascii.h"
#include "base/text.h"
#include "script/console/show/server_log.h"
#include "sim/world_lookups.h"
#include "trace/step_event.h"

namespace orrery::script {
namespace {

using MatchKind = SearchMatch::Kind;

MatchKind match_kind(trace::EventKind kind) {
  if (kind == trace::EventKind::Message) return MatchKind::Message;
  return kind == trace::EventKind::Fault ? MatchKind::Fault : MatchKind::Step;
}

// The errors that a client received in one step: failed calls and watches that the server canceled.
std::vector<std::string> new_errors(const client::Client& before, const client::Client& after) {
  std::vector<std::string> out;
  for (const auto& [number, open] : before.open_calls()) {
    const client::Call* call = after.calls().find(number);
    if (call == nullptr || !call->answer || !call->answer->error) continue;
    out.push_back(text("c{} {}: {}", after.no(), call->line, call->answer->error->detail));
  }
  difference(before.watches(), after.watches(),
             [&](std::uint64_t, const client::Watch* was, const client::Watch* is) {
               if (was == nullptr || is == nullptr || was->responses.size() >= is->responses.size())
                 return;
               const rpc::WatchResponse& last = is->responses.back();
               const std::string reason =
                   last.compact_revision > 0
                       ? "etcdserver: mvcc: required revision has been compacted"
                       : last.cancel_reason;
               if (!reason.empty()) out.push_back(text("c{} {}: {}", after.no(), is->line, reason));
             });
  return out;
}

class StepSearch {
 public:
  StepSearch(std::string_view query, std::size_t max_matches)
      : query_(query), max_matches_(max_matches) {
    std::ranges::transform(query_, query_.begin(), lower_case);
  }

  // Advances `world` by the step.
  void search_step(sim::World& world, const sim::Timeline& timeline, std::size_t position) {
    const server::Address party = trace::place_of_action(timeline.action_before(position));
    const std::uint32_t no = party.kind == server::Address::Kind::Client ? party.no : 0;
    const auto* shared = world.clients().find(no);
    const auto before = shared == nullptr ? std::nullopt : std::optional(*shared);
    trace::TraceEvent event = trace::replay_step(timeline, position, world);
    offer({position, event.when, match_kind(event.kind), std::move(event.text)});
    const client::Client* after = sim::find_client(world, no);
    if (!before || after == nullptr) return;
    for (std::string& error : new_errors(**before, *after)) {
      offer({position, world.now(), MatchKind::Error, std::move(error)});
    }
  }

  void offer(SearchMatch match) {
    const bool is_found = to_text(match.kind) == query_ ||
                          !std::ranges::search(match.text, query_, {}, lower_case).empty();
    if (is_found && ++result_.total <= max_matches_) result_.matches.push_back(std::move(match));
  }

  SearchResult take_result() { return std::move(result_); }

 private:
  std::string query_;
  std::size_t max_matches_;
  SearchResult result_;
};

}  // namespace

std::string_view to_text(SearchMatch::Kind kind) {
  switch (kind) {
    case MatchKind::Step: return "step";
    case MatchKind::Message: return "message";
    case MatchKind::Fault: return "fault";
    case MatchKind::Error: return "error";
    case MatchKind::Log: return "log";
  }
  return {};
}

SearchResult search_steps(const sim::Timeline& timeline, std::string_view query,
                          std::size_t max_matches, const ProgressCallback& progress) {
  constexpr std::size_t kStepsPerReport = 1024;
  const std::size_t length = timeline.branches()[timeline.branch()].length();
  sim::Timeline whole = timeline;
  check(whole.jump(length).has_value(), "a branch has an end");
  const std::vector<ServerLogLine> log = ServerLog().lines(whole, 0);
  auto line = log.begin();
  StepSearch search(query, max_matches);
  sim::World world = whole.world_at(0);
  for (std::size_t position = 0; position <= length; ++position) {
    if (position % kStepsPerReport == 0 && !progress.lasts(position, length)) break;
    if (position > 0) search.search_step(world, whole, position);
    for (; line != log.end() && line->position == position; ++line) {
      const bool is_panic = line->level == ServerLogLine::Level::Panic;
      search.offer({position, line->when, is_panic ? MatchKind::Error : MatchKind::Log,
                    text("n{} {}: {}", line->member, to_text(line->level), line->text)});
    }
  }
  return search.take_result();
}

}  // namespace orrery::script
