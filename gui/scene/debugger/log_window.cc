#include "gui/scene/debugger/log_window.h"

#include <algorithm>
#include <ranges>
#include <set>

#include "base/strings/split.h"
#include "base/text.h"
#include "gui/scene/base/key_labels.h"
#include "gui/scene/comparisons/comparison.h"
#include "gui/scene/queries/entry_effects.h"
#include "gui/scene/queries/labels_and_tooltips.h"
#include "narration/entry_durability.h"
#include "narration/plain_names.h"
#include "sim/world_lookups.h"

namespace orrery::scene {
namespace {

constexpr std::uint64_t kFilteredEntries = 20'000;  // searched from the window's end backward

struct LogTouch {
  std::uint64_t index = 0;
  const char* how = "";
};

// If a step did several things, the one furthest along an entry's way counts.
LogTouch touch_between(const server::VolatileState& before, const server::VolatileState& now) {
  const raft::Log& old = before.raft.log();
  const raft::Log& log = now.raft.log();
  const bool is_applying =
      now.applying > now.applied &&
      (now.applying != before.applying || now.apply.phase != before.apply.phase ||
       now.apply.cursor.txn.changes.size() != before.apply.cursor.txn.changes.size() ||
       now.apply.notify.sends.size() != before.apply.notify.sends.size());
  if (is_applying) return {now.applying.value(), "being applied"};
  if (now.applied != before.applied) return {now.applied.value(), "just applied"};
  if (log.last_entry() != old.last_entry()) return {log.last_index().value(), "just appended"};
  if (log.committed() != old.committed()) return {log.committed().value(), "just committed"};
  const Index synced = narration::end_on_disk(now);
  if (synced != narration::end_on_disk(before)) return {synced.value(), "just fsynced"};
  if (now.snapshot_index != before.snapshot_index)
    return {now.snapshot_index.value(), "just snapshotted"};
  return {};
}

const raft::Progress* progress_in(const sim::World& world, std::uint32_t leader, std::uint32_t no) {
  const server::VolatileState* memory = sim::find_running(world, leader);
  if (memory == nullptr || no == leader || no > world.member_count()) return nullptr;
  // An external program does not report matchIndex and nextIndex in a form that Orrery knows.
  if (!world.config().program.empty()) return nullptr;
  const raft::ProgressMap* all = memory->raft.progress();
  return all == nullptr ? nullptr : all->find(world.member(no).id());
}

LogTouch touch_of(const Scene& scene, const LogRow& row, std::uint32_t leader) {
  if (row.no > scene.before.member_count()) return {row.log.last(), "just added"};
  const server::VolatileState* before = scene.running_before(row.no);
  const server::VolatileState* now = row.log.running();
  // A crash or a restart changes the member, and none of the entries that remain.
  if ((before == nullptr) != (now == nullptr)) return {};
  const LogTouch own = now == nullptr ? LogTouch() : touch_between(*before, *now);
  if (own.index != 0) return own;
  const raft::Progress* old = progress_in(scene.before, leader, row.no);
  const bool has_matched =
      old != nullptr && row.progress != nullptr && old->match != row.progress->match;
  return has_matched ? LogTouch{row.progress->match.value(), "just acknowledged"} : LogTouch();
}

// The last index to show. The scroll position decides first, then the filter, then the entry that was touched.
std::uint64_t column_window_end(const Scene& scene, std::uint64_t touched, std::size_t count,
                                std::uint64_t last) {
  std::uint64_t end = touched + count > last ? last : touched + count / 2;
  if (!scene.view.filter.empty()) {
    const auto typed_index = whole_number<std::uint64_t>(scene.view.filter);
    end = typed_index ? std::min(*typed_index, last) + count / 2 : last;
  }
  if (scene.view.column) end = static_cast<std::uint64_t>(*scene.view.column);
  return std::min(std::max<std::uint64_t>(end, count), last);
}

// Both ends of each range that the sentence names, and all of a range that fits.
std::vector<std::uint64_t> named_indexes(const Scene& scene, std::size_t columns) {
  std::vector<std::uint64_t> out;
  for (const narration::NamedItem& one : scene.evidence.items) {
    if (one.kind != narration::NamedItem::Kind::Entries) continue;
    out.insert(out.end(), {one.last, one.number});
    for (std::uint64_t at = one.number + 1; at < one.last && one.last - one.number < columns; ++at)
      out.push_back(at);
  }
  return out;
}

std::vector<std::pair<std::uint32_t, std::uint64_t>> compared_places(const Scene& scene) {
  if (scene.comparison == nullptr) return {};
  const std::uint32_t member = scene.comparison->member;
  if (const auto* count = compared<CommitCount>(scene))
    return {{member, count->entry.index.value()}};
  if (const auto* wait = compared<ReadIndexWait>(scene))
    return {{member, wait->read_index.value()}};
  if (const auto* acks = compared<ReadConfirmations>(scene))
    return {{member, acks->read_index.value()}};
  if (const auto* need = compared<SnapshotNeed>(scene))
    return {{need->follower, need->needed.value()}, {need->leader, need->first.value()}};
  if (const auto* last = compared<LastEntries>(scene))
    return {{last->candidate, last->theirs.index.value()}, {member, last->own.index.value()}};
  const auto* check = compared<ConsistencyCheck>(scene);
  if (check == nullptr) return {};
  return {{check->leader, check->previous.index.value()}, {member, check->previous.index.value()}};
}

const narration::StateChange* change_of_member(ShownChanges changes, std::uint32_t no) {
  std::erase_if(changes, [&](const narration::StateChange* one) { return one->member != no; });
  return main_change(changes);
}

// The entries that the row's change removed or refused; both ends are 0 if there are none.
narration::EntrySpan changed_span(const LogRow& row) {
  if (row.change == nullptr) return {};
  if (const auto* removed = row.change->as<narration::EntriesRemoved>()) return removed->span;
  const auto* refused = row.change->as<narration::EntryRefused>();
  return refused == nullptr ? narration::EntrySpan()
                            : narration::EntrySpan{refused->entry.index, refused->entry.index};
}

void fill_row_effects(std::vector<LogRow>& rows, std::uint64_t first) {
  for (LogRow& row : rows) {
    if (row.log.running() != nullptr) row.effects = recent_effects(*row.log.running(), first);
  }
}

}  // namespace

LogWindow::LogWindow(const Scene& scene)
    : scene_(scene), leader_(sim::leader_number(scene.now)), compared_(compared_places(scene)) {
  const ShownChanges changes = shown_changes(scene, ChangeView::Logs);
  for (std::uint32_t no = 1; no <= scene.now.member_count(); ++no) {
    LogRow row{.no = no,
               .id = scene.now.member(no).id(),
               .log = MemberLog(scene.now.member(no)),
               .progress = progress_in(scene.now, leader_, no),
               .divergence = divergence_of(scene.now, no)};
    const LogTouch touch = scene.hides_commit ? LogTouch() : touch_of(scene, row, leader_);
    row.touched = touch.index;
    row.touched_how = touch.how;
    row.change = change_of_member(changes, no);
    last_ = std::max({last_, row.log.last(), changed_span(row).last.value()});
    rows_.push_back(std::move(row));
  }
  for (const LogRow& row : rows_) {
    const std::uint64_t best = followed_ == nullptr ? 0 : followed_->touched;
    const bool wins_tie = row.touched == best && best != 0 && row.no == scene.member;
    if (row.touched > best || wins_tie) followed_ = &row;
  }
}

std::uint64_t LogWindow::unsettled() const {
  std::uint64_t settled = last_;
  for (const LogRow& row : rows_) {
    // A member that is down may have known more than it has stored.
    const bool counts_commit = row.log.running() != nullptr && !scene_.hides_commit;
    settled = std::min(settled, counts_commit ? row.log.committed() : row.log.last());
    if (const Index first = changed_span(row).first; first != Index(0))
      settled = std::min(settled, first.value() - 1);
  }
  return last_ - settled;
}

void LogWindow::choose_columns(std::size_t count, std::uint64_t selected) {
  if (!keep_columns(count, selected)) follow_subject(count, selected);
  if (columns_.empty()) return;
  const std::uint64_t first =
      std::max(columns_.front(), window_end_ - std::min<std::uint64_t>(window_end_, count));
  fill_row_effects(rows_, first);
}

// Back empties the columns of entries that do not exist yet, and Step fills them again.
bool LogWindow::keep_columns(std::size_t count, std::uint64_t selected) {
  const Framing* held = scene_.held_framing();
  if (held == nullptr || scene_.view.column || !scene_.view.filter.empty()) return false;
  std::vector<std::uint64_t> kept(held->columns.begin(), held->columns.end());
  std::erase_if(kept, [&](std::uint64_t index) { return index > last_; });
  if (kept.empty()) return false;
  while (kept.size() < count && kept.back() < last_) kept.push_back(kept.back() + 1);
  std::vector<std::uint64_t> subject = subject_indexes(count);
  if (subject.empty() && followed_ != nullptr) subject.push_back(followed_->touched);
  for (const LogRow& row : rows_) subject.push_back(changed_span(row).last.value());
  subject.push_back(selected);
  const auto is_out_of_sight = [&](std::uint64_t index) {
    return index != 0 && index <= last_ && !std::ranges::binary_search(kept, index);
  };
  if (std::ranges::any_of(subject, is_out_of_sight)) return false;
  columns_ = std::move(kept);
  window_end_ = columns_.back();
  return true;
}

void LogWindow::follow_subject(std::size_t count, std::uint64_t selected) {
  const std::uint64_t touched = followed_ == nullptr ? last_ : followed_->touched;
  const auto typed_index = whole_number<std::uint64_t>(scene_.view.filter);
  window_end_ = column_window_end(scene_, touched, count, last_);
  if (scene_.view.filter.empty() || typed_index) {
    const std::uint64_t first = window_end_ < count ? 1 : window_end_ - count + 1;
    for (std::uint64_t index = first; index <= window_end_; ++index) columns_.push_back(index);
  } else {
    choose_matching(count, window_end_);
  }
  std::vector<std::uint64_t> pinned_indexes;
  if (!scene_.view.column) pinned_indexes = subject_indexes(count);
  if (!scene_.view.column && followed_ != nullptr) pinned_indexes.push_back(touched);
  if (!scene_.view.column && typed_index) pinned_indexes.push_back(*typed_index);
  pinned_indexes.push_back(selected);
  for (const LogRow& row : rows_) {
    if (scene_.view.column) break;
    const narration::EntrySpan changed = changed_span(row);
    pinned_indexes.insert(pinned_indexes.end(), {row.touched, changed.last.value()});
  }
  // However long the logs are, the place where they diverge stays in sight.
  if (const std::uint64_t conflict = first_conflict();
      conflict != 0 && !scene_.view.column && scene_.view.filter.empty())
    pinned_indexes.insert(pinned_indexes.end(), {window_end_, conflict, conflict - 1});
  pin(pinned_indexes, count);
}

// What the sentence names, and what the step compared.
std::vector<std::uint64_t> LogWindow::subject_indexes(std::size_t count) const {
  std::vector<std::uint64_t> out = named_indexes(scene_, count);
  const auto both_ends = static_cast<std::ptrdiff_t>(std::min<std::size_t>(out.size(), 2));
  out.insert_range(out.begin() + both_ends, compared_ | std::views::values);
  return out;
}

// The first index at which a log differs from the leader's; 0 if none does. Conflicts reach to the end of a log.
std::uint64_t LogWindow::first_conflict() const {
  std::uint64_t out = 0;
  for (const LogRow& row : rows_) {
    const auto indexes =
        std::views::iota(row.log.first(), std::max(row.log.first(), row.log.last() + 1));
    const auto found = std::ranges::partition_point(indexes, [&](std::uint64_t index) {
      const raftpb::Entry* entry = row.log.at(index);
      return entry == nullptr || !conflicts(row, *entry);
    });
    if (found != indexes.end() && (out == 0 || *found < out)) out = *found;
  }
  return out;
}

bool LogWindow::is_compared(std::uint32_t member, std::uint64_t index) const {
  return std::ranges::contains(compared_, std::pair(member, index));
}

// Keys and values are stored verbatim in an entry, so it need not be decoded to be searched.
void LogWindow::choose_matching(std::size_t count, std::uint64_t end) {
  const Bytes filter = parse_key_text(scene_.view.filter);
  for (std::uint64_t index = end; index > 0 && end - index < kFilteredEntries; --index) {
    const LogRow* row = row_with(index, leader_);
    if (row != nullptr && matches_filter(row->log.at(index)->data.view(), filter)) {
      columns_.push_back(index);
    }
    if (columns_.size() == count) break;
  }
  std::ranges::reverse(columns_);
}

// Each wanted index takes the place of the oldest column that is not itself wanted.
void LogWindow::pin(const std::vector<std::uint64_t>& pinned_indexes, std::size_t count) {
  std::set<std::uint64_t> chosen;
  for (const std::uint64_t index : pinned_indexes) {
    if (index != 0 && index <= last_ && chosen.size() < count) chosen.insert(index);
  }
  for (std::size_t i = columns_.size(); i > 0 && chosen.size() < count; --i) {
    chosen.insert(columns_[i - 1]);
  }
  columns_.assign(chosen.begin(), chosen.end());
}

const LogRow* LogWindow::row_with(std::uint64_t index, std::uint32_t no) const {
  if (no >= 1 && no <= rows_.size() && rows_[no - 1].log.at(index) != nullptr)
    return &rows_[no - 1];
  const auto found =
      std::ranges::find_if(rows_, [&](const LogRow& row) { return row.log.at(index) != nullptr; });
  return found == rows_.end() ? nullptr : &*found;
}

bool LogWindow::conflicts(const LogRow& row, const raftpb::Entry& entry) const {
  if (leader_ == 0 || row.no == leader_) return false;
  const raft::Raft& leader = rows_[leader_ - 1].log.running()->raft;
  if (entry.index > leader.log().last_index()) return entry.term < leader.term();
  const std::optional<Term> term = leader.log().term(entry.index);
  return term && *term != entry.term;
}

bool LogWindow::was_refused(const LogRow& row, std::uint64_t index) const {
  const raftpb::Entry* entry = row.log.at(index);
  const bool has_failed = entry != nullptr && !scene_.hides_commit &&
                          refusal_at(scene_, row.no, {entry->term, entry->index}) != nullptr;
  if (has_failed) return true;
  const auto own = row.effects.find(index);
  if (own == row.effects.end() || own->second != 0) return false;
  return std::ranges::any_of(rows_, [&](const LogRow& other) {
    // If Raft's safety was violated, the other member may have applied a different entry at this index.
    const raftpb::Entry* others = other.log.at(index);
    if (entry != nullptr && others != nullptr && entry->term != others->term) return false;
    const auto found = other.effects.find(index);
    return found != other.effects.end() && found->second != 0;
  });
}

std::string entry_kind(const raftpb::Entry& entry) {
  if (entry.type != raftpb::EntryType::Normal) return "conf";
  if (entry.data.empty()) return "nop";
  const auto decoded = request_in(entry);
  if (!decoded) return {};
  const rpc::Request& request = decoded->request;
  if (holds_alternative<rpc::PutRequest>(request)) return "put";
  if (holds_alternative<rpc::DeleteRangeRequest>(request)) return "del";
  if (holds_alternative<rpc::TxnRequest>(request)) return "txn";
  if (holds_alternative<rpc::CompactionRequest>(request)) return "cmp";
  if (holds_alternative<rpc::LeaseRequest>(request)) return "lease";
  if (const auto* cluster = get_if<rpc::ClusterRequest>(&request)) {
    if (holds_alternative<rpc::ClusterMemberAttrSetRequest>(*cluster)) return "attr";
    if (holds_alternative<rpc::ClusterVersionSetRequest>(*cluster)) return "ver";
  }
  return holds_alternative<rpc::AuthRequest>(request) ? "auth" : "";
}

std::string entry_summary(const sim::World& world, const raftpb::Entry& entry, BytesView prefix) {
  const auto request = request_in(entry);
  if (!request) return describe_entry(world, entry);
  const std::vector<Interval> ranges = written_ranges(request->request);
  if (ranges.empty()) return narration::with_plain_names(describe_entry(world, entry), world);
  const std::string keys = range_label(ranges.front(), prefix);
  if (const auto* put = get_if<rpc::PutRequest>(&request->request)) {
    if (put->ignore_value) return "put " + keys;
    return text("put {} = {}", keys, value_label(put->value));
  }
  if (holds_alternative<rpc::DeleteRangeRequest>(request->request)) return "delete " + keys;
  return text("txn {}{}", keys, ranges.size() > 1 ? ", \u2026" : "");
}

std::string entry_content(const sim::World& world, const raftpb::Entry& entry, BytesView prefix,
                          const LabelSpace& space) {
  const auto width_of = [&](std::string_view part) {
    return space.measurer.width(part, space.face);
  };
  std::string summary = entry_summary(world, entry, prefix);
  if (width_of(summary) <= space.width) return summary;
  const std::string kind = entry_kind(entry);
  if (kind == "nop") return "no-op";
  if (kind == "attr") return "attributes";
  if (summary.starts_with("authenticate")) return "log in";
  if (kind == "del" || kind == "txn") {
    const std::size_t blank = summary.find(' ');
    if (blank == std::string::npos) return kind;
    const double rest = space.width - width_of(kind + " ");
    return kind + " " + elide_middle(summary.substr(blank + 1), {space.measurer, space.face, rest});
  }
  if (kind != "put") return elide_value(summary, {}, space);
  const std::string pair = summary.substr(summary.find(' ') + 1);
  const std::string key = pair.substr(0, pair.find(" = "));
  if (width_of("put " + key) <= space.width && width_of(pair) > space.width) return "put " + key;
  const bool shows_value =
      width_of(pair) <= space.width || width_of(key + " = 0\u2026") <= space.width;
  return shows_value ? elide_value(pair, {}, space) : elide_middle(key, space);
}

}  // namespace orrery::scene
