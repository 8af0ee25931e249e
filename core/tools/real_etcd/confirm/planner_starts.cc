// Plans starts, restarts and restores for a real cluster.
#include <algorithm>

#include "base/strings/split.h"
#include "base/switches/bugs.h"
#include "base/text.h"
#include "compat/bug_switches.h"
#include "compat/release.h"
#include "datadir/member_identity.h"
#include "real_etcd/confirm/planner.h"
#include "script/console/release_options.h"
#include "script/language/expression/evaluate.h"
#include "script/requests/client_submission.h"

namespace orrery::real_etcd {
namespace {

// The real release that the flags of `cluster` or `restart` stand for. Without a patch number, it is the one that the
// model imitates.
server::Release real_release(server::Release modeled, const std::string& named) {
  const auto found = server::find_release(named);
  if (!modeled.patch && found && found->release.patch) return found->release;
  modeled.patch = modeled.patch.value_or(server::modeled_patch(modeled.line));
  return modeled;
}

std::string issue_url_of(const std::string& bug_name) {
  const auto row = std::ranges::find(server::bug_table(), bug_name, &server::BugRow::name);
  if (row == server::bug_table().end() || !row->issue.starts_with('#')) return "";
  return text("https://github.com/etcd-io/etcd/issues/{}", leading_number(row->issue.substr(1)));
}

}  // namespace

Result<void> Planner::start(const script::Cluster& cluster) {
  if (has_cluster_) return unmapped("the script can have only one `cluster` command");
  if (!cluster.program.empty()) {
    return unmapped(
        "`cluster --program` is not supported; only the binaries on the command line (--etcd and "
        "--fixed) are run");
  }
  if (!cluster.without.empty()) {
    return unmapped(
        "real etcd cannot switch off a safety rule, so `cluster --without` is not supported");
  }
  const auto flags = server::etcd_arguments(script::without_latency_flag(cluster.flags));
  if (!flags) return fail(flags.error());
  auto done = play();
  if (!done) return done;
  has_cluster_ = true;
  names_bugs_ = !cluster.bugs.empty() && cluster.bugs != "none";
  if (names_bugs_) plan_.issue_url = issue_url_of(cluster.bugs.substr(0, cluster.bugs.find(',')));
  const std::string& named = cluster.preset.empty() ? cluster.version : cluster.preset;
  plan_.starts = {{.release = real_release(world().config().release(), named), .flags = *flags}};
  if (cluster.preset.starts_with("mixed")) mix_releases();
  real::StartCluster step;
  for (std::uint32_t no = 1; no <= world().member_count(); ++no) {
    step.model_ids.push_back(world().member(no).id().value());
    step.starts.push_back(index_of(start_of(no)));
    has_bugs_ = has_bugs_ || !world().member(no).plan().bugs.empty();
  }
  emit(std::move(step));
  for (std::uint32_t no = 1; no <= world().member_count(); ++no) committed_before_[no] = 1;
  return {};
}

// The last releases of 3.2 and 3.3 that conda-forge has.
void Planner::mix_releases() {
  MemberStart upgraded = plan_.starts.front();
  upgraded.imitated = "3.3.15";
  plan_.starts.front().imitated = "3.2.21";
  for (std::uint32_t no = 1; no <= world().member_count(); ++no) {
    if (world().member(no).plan().bugs.has(server::Bug::ApplyChecksLeasePerm))
      starts_[no] = upgraded;
  }
  plan_.is_mixed = true;
}

MemberStart& Planner::start_of(std::uint32_t member) {
  return starts_.try_emplace(member, plan_.starts.front()).first->second;
}

std::size_t Planner::index_of(const MemberStart& start) {
  const auto known = std::ranges::find(plan_.starts, start);
  const auto index = static_cast<std::size_t>(known - plan_.starts.begin());
  if (known == plan_.starts.end()) plan_.starts.push_back(start);
  return index;
}

template <class Start>
Result<void> Planner::take_start_options(const Start& start) {
  MemberStart& own = start_of(start.member);
  const script::Arguments& arguments = get<script::PlainCommand>(command_->body).arguments;
  if (start.as) {
    own.release = real_release({.line = *start.as, .patch = start.patch},
                               arguments.text(arguments.has("--preset") ? "--preset" : "--as"));
    own.is_exact = start.patch.has_value();
    own.imitated.clear();
  }
  has_bugs_ = has_bugs_ || (!own.is_exact && start.bugs && !start.bugs->empty());
  names_bugs_ = names_bugs_ || (arguments.has("--bug") && arguments.text("--bug") != "none");
  const auto flags = server::etcd_arguments(start.flags);
  if (!flags) return fail(flags.error());
  own.flags.insert(own.flags.end(), flags->begin(), flags->end());
  return {};
}

Result<void> Planner::save_snapshot(const script::Arguments& arguments) {
  const script::Outcome outcome = model_.execute(*command_);
  if (outcome.error) return fail(Errc::Expectation, outcome.error->detail);
  const auto* written = get_if<script::WriteFile>(&outcome.demand);
  if (written == nullptr)
    return unmapped("`snapshot save` must finish before the script's next line runs");
  snapshots_[arguments.text("FILE")] = {command_->place.line, written->bytes};
  const client::Call& saved = *model_.last_request().call(model_.world());
  const auto submission = script::submission_of(command_->body, world());
  if (!submission) return fail(Errc::Expectation, submission.error().detail);
  emit(real::SaveSnapshot{saved.via, get<client::BeginCall>(submission->command).login,
                          command_->place.line});
  return {};
}

Result<void> Planner::restore_snapshot() {
  script::Outcome outcome = model_.execute(*command_);
  if (outcome.error) return fail(Errc::Expectation, outcome.error->detail);
  const script::RestoreSnapshot request = get<script::RestoreSnapshot>(outcome.demand);
  const auto saved = snapshots_.find(request.file);
  if (saved == snapshots_.end()) {
    return unmapped(
        "the snapshot file must come from an earlier `snapshot save` in the same script");
  }
  outcome = model_.restore(request, saved->second.second.view());
  if (outcome.error) return fail(Errc::Expectation, outcome.error->detail);
  std::vector<std::string> flags;
  if (!request.token.empty()) flags.push_back("--initial-cluster-token=" + request.token);
  if (request.bump_revision != 0) {
    flags.insert(flags.end(),
                 {text("--bump-revision={}", request.bump_revision), "--mark-compacted"});
  }
  // With --initial-cluster, the new cluster has more members than this command restores.
  const server::Member& restored = model_.world().member(request.members.front());
  const auto identity = datadir::read_identity(restored.disk());
  if (!identity) return fail(identity.error());
  std::vector<std::uint32_t> cluster;
  cluster.reserve(identity->members.size());
  for (const auto& one : identity->members) cluster.push_back(restored.plan().number_of(one.id));
  std::ranges::sort(cluster);
  for (const std::uint32_t no : request.members) {
    MemberStart start = start_of(no);
    start.needs_etcdutl = true;
    emit(real::RestoreMember{no, saved->second.first, index_of(start), cluster, flags});
  }
  return {};
}

bool Planner::reaches_quorum(std::uint32_t member) const {
  std::uint32_t newest = member;
  for (std::uint32_t no = 1; no <= world().member_count(); ++no) {
    if (is_stalled(no)) return false;
    if (!world().member(no).up()) continue;
    const server::Member& other = world().member(newest);
    if (!other.up() || world().member(no).running().applied > other.running().applied) newest = no;
  }
  script::WorldTerms terms(world());
  using Names = std::vector<script::Value>;
  const auto known = terms("voters", {script::member_text(newest)});
  // A member that has not replayed its log knows none.
  const bool knows_voters = known && !get<Names>(known->held).empty();
  const Names voters = get<Names>((knows_voters ? known : terms("members", {})).value().held);
  const auto reachable = std::ranges::count_if(voters, [&](const script::Value& voter) {
    const std::uint32_t no = script::member_number(world(), get<std::string>(voter.held));
    return no == member || (no != 0 && world().member(no).up() && are_connected(no, member));
  });
  return 2 * reachable > std::ssize(voters);
}

Result<void> Planner::start_member(std::uint32_t member, bool joins, bool is_forced) {
  MemberStart start = start_of(member);
  if (is_forced) start.flags.emplace_back("--force-new-cluster");
  const server::Member& started = world().member(member);
  // A new member runs the release of the members before it.
  if (joins && started.plan().version != start.release.line) {
    start.release = start_of(member).release = real_release(started.plan().release(), "");
  }
  emit(real::StartMember{member, joins, is_forced || reaches_quorum(member), index_of(start),
                         started.id().value()});
  return {};
}

template Result<void> Planner::take_start_options(const sim::Join&);
template Result<void> Planner::take_start_options(const sim::Restart&);

}  // namespace orrery::real_etcd
