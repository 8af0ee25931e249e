#include "script/runs/join_runs.h"

#include <algorithm>
#include <map>
#include <optional>
#include <utility>

#include "base/text.h"
#include "script/runs/message_matching.h"
#include "sim/merged_cluster.h"

namespace orrery::script {

namespace {

// A running member takes a step several times per second.
constexpr Nanos kSilence = seconds(1);

bool is_same(const RecordedMember& a, const RecordedMember& b) {
  return a.member() == b.member() && a.config == b.config && a.begin() == b.begin();
}

// Orders the recordings: each member's first start in the order given, followed by the restarts.
std::vector<RecordedMember> in_order(std::vector<RecordedMember> records) {
  std::vector<NodeId> members;
  for (const RecordedMember& one : records) {
    if (std::ranges::find(members, one.member()) == members.end()) members.push_back(one.member());
  }
  std::ranges::stable_sort(records, {}, &RecordedMember::begin);
  std::vector<RecordedMember> out;
  for (const NodeId member : members) {
    const auto first = std::ranges::find(records, member, &RecordedMember::member);
    out.push_back(std::move(*first));
    records.erase(first);
  }
  std::ranges::move(records, std::back_inserter(out));
  return out;
}

Result<void> check_together(const std::vector<RecordedMember>& records) {
  const RecordedMember& first = records.front();
  for (std::size_t i = 0; i < records.size(); ++i) {
    const RecordedMember& one = records[i];
    if (one.cluster() != first.cluster()) {
      return fail(Errc::InvalidArgument,
                  text("{} belongs to cluster {:x} and {} to cluster {:x}: only "
                       "recordings of the same cluster can be joined",
                       first.file, first.cluster(), one.file, one.cluster()));
    }
    for (std::size_t other = 0; other < i; ++other) {
      const RecordedMember& before = records[other];
      if (is_same(before, one)) {
        return fail(
            Errc::InvalidArgument,
            text("{} and {} are the same recording: name it only once", before.file, one.file));
      }
      const bool overlap = before.member() == one.member() && !before.times.empty() &&
                           !one.times.empty() && before.begin() < one.times.back() &&
                           one.begin() < before.times.back();
      if (overlap) {
        return fail(Errc::InvalidArgument,
                    text("{} and {} both record member {} during the same period", before.file,
                         one.file, one.end.member(1).name()));
      }
    }
  }
  return {};
}

class Joiner {
 public:
  explicit Joiner(std::vector<RecordedMember> records)
      : records_(std::move(records)),
        ahead_(clock_differences(records_)),
        passages_(match(records_, ahead_)),
        timeline_(common_config()),
        done_(records_.size()) {}

  JoinedRuns join() {
    std::string line = "join";
    for (const RecordedMember& one : records_) line += " " + one.file;
    timeline_.begin_command(line);
    while (const auto member = next_member()) take_step(*member);
    return {.timeline = std::move(timeline_),
            .members = members(),
            .gaps = gaps(),
            .differences = std::move(differences_)};
  }

 private:
  const sim::World& world() const { return timeline_.world(); }

  sim::WorldConfig common_config() {
    const sim::WorldConfig& first = records_.front().config;
    sim::WorldConfig out;
    out.seed = first.seed;
    out.version = first.version;
    out.patch = first.patch;
    out.settings.raft.tick = first.settings.raft.tick;
    out.settings.raft.election_ticks = first.settings.raft.election_ticks;
    for (std::size_t i = 0; i < records_.size(); ++i) {
      const RecordedMember& one = records_[i];
      const std::uint32_t no = number_of(one.member());
      if (no > ids_.size()) {
        ids_.push_back(one.member());
        current_.push_back(i);
      }
      sim::WorldConfig world = one.config;
      world.joins_as = no;
      world.ahead = ahead_[i];
      out.worlds.push_back(std::move(world));
    }
    out.members = static_cast<std::uint32_t>(ids_.size());
    return out;
  }

  std::uint32_t number_of(NodeId id) const {
    return static_cast<std::uint32_t>(std::ranges::find(ids_, id) - ids_.begin()) + 1;
  }

  // The step's time on the common clock. Steps before a process's clock started get its start time.
  Nanos time_of(std::size_t record, std::size_t step) const {
    const RecordedMember& one = records_[record];
    return std::max(one.times[step], one.begin()) + ahead_[record].value();
  }

  std::optional<std::size_t> next_start(std::uint32_t no) const {
    for (std::size_t i = current_[no - 1] + 1; i < records_.size(); ++i) {
      if (records_[i].member() == ids_[no - 1]) return i;
    }
    return std::nullopt;
  }

  // The member's next step, or nothing once all of its recordings are consumed.
  std::optional<RecordStep> next_of(std::uint32_t no) const {
    const std::size_t record = current_[no - 1];
    if (done_[record] < records_[record].actions.size()) return RecordStep{record, done_[record]};
    const auto later = next_start(no);
    return later ? std::optional(RecordStep{*later, 0}) : std::nullopt;
  }

  // Whether the step receives a message that has not been sent yet.
  bool is_early(const RecordStep& at) const {
    if (!holds_alternative<sim::Arrive>(records_[at.record].actions[at.step])) return false;
    const auto sent = passages_.sent_at.find(at);
    return sent != passages_.sent_at.end() && done_[sent->second.record] <= sent->second.step;
  }

  // The member whose next enabled step is earliest on the common clock.
  std::optional<std::uint32_t> next_member() const {
    std::optional<std::uint32_t> out;
    std::pair<bool, Nanos> least;
    for (std::uint32_t no = 1; no <= ids_.size(); ++no) {
      const auto at = next_of(no);
      if (!at) continue;
      const std::pair when(is_early(*at), time_of(at->record, at->step));
      if (out && !(when < least)) continue;
      out = no;
      least = when;
    }
    return out;
  }

  void take_step(std::uint32_t no) {
    const RecordStep at = *next_of(no);
    if (at.record != current_[no - 1]) {
      current_[no - 1] = at.record;
      act(sim::Join{.member = no});
    }
    if (is_early(at)) ++unsent_;
    set_links(no, at);
    const sim::Action action =
        sim::MergedCluster::common_action(world(), no, records_[at.record].actions[at.step]);
    const auto done = timeline_.perform(action);
    if (!done) return give_up(no, at, done.error());
    ++done_[at.record];
    lose(no, at);
    if (done_[at.record] == records_[at.record].actions.size()) end_of(no, at.record);
  }

  void act(const sim::Action& action) {
    const auto done = timeline_.perform(action);
    if (!done) differences_.push_back(text("{}: {}", sim::to_text(action), done.error().detail));
  }

  void give_up(std::uint32_t no, const RecordStep& at, const Error& why) {
    const RecordedMember& record = records_[at.record];
    differences_.push_back(text("n{} diverges from its recording {} at step {}: {}", no,
                                record.file, at.step + 1, why.detail));
    done_[at.record] = record.actions.size();
  }

  // Heals a link if some message sent over it arrives, and cuts it if all are lost.
  void set_links(std::uint32_t no, const RecordStep& at) {
    for (std::uint32_t other = 1; other <= ids_.size(); ++other) {
      const server::Address from = server::member_address(no);
      const server::Address to = server::member_address(other);
      const bool is_cut = world().network().is_cut(from, to);
      const bool comes = passages_.came.contains({at, ids_[other - 1]});
      if (is_cut && comes) act(sim::HealLink{from, to});
      if (is_cut || comes || !world().member(other).up()) continue;
      const auto lost = passages_.lost.find(at);
      if (lost == passages_.lost.end()) continue;
      if (std::ranges::find(lost->second, ids_[other - 1], &Passage::to) != lost->second.end()) {
        act(sim::Cut{from, to});
      }
    }
  }

  // Drops the messages that were lost although others from the same step arrived.
  void lose(std::uint32_t no, const RecordStep& at) {
    const auto lost = passages_.lost.find(at);
    if (lost == passages_.lost.end()) return;
    for (const Passage& one : lost->second) {
      const sim::ChannelId id{server::member_address(no), server::member_address(number_of(one.to)),
                              one.channel};
      const auto* channel = world().network().channels().find(id);
      if (channel == nullptr || world().network().is_cut(id.from, id.to)) continue;
      if (!world().member(id.to.no).up()) continue;
      std::optional<std::uint64_t> number;
      for (const sim::InFlight& message : channel->queue) {
        if (payload_digest(message.payload) == one.digest) number = message.number;
      }
      if (number) act(sim::Drop{{id.from, id.to, id.channel, *number}});
    }
  }

  void end_of(std::uint32_t no, std::size_t record) {
    compare(no, records_[record]);
    const Nanos silent = time_of(record, records_[record].times.size() - 1) + kSilence.value();
    bool goes_on = false;
    for (std::size_t i = 0; i < records_.size(); ++i) {
      goes_on = goes_on || time_of(i, records_[i].times.size() - 1) > silent;
    }
    if (goes_on && world().member(no).up()) act(sim::Crash{.member = no, .survivors = {}});
  }

  // Reports the first difference from the recording.
  void compare(std::uint32_t no, const RecordedMember& record) {
    const server::Member& is = world().member(no);
    const server::Member& was = record.end.member(1);
    std::string what;
    if (is.status() != was.status()) {
      what = "its up/down status";
    } else if (is.up() && !(is.running().raft.log() == was.running().raft.log())) {
      what = "its log";
    } else if (is.up() && !(is.running().store == was.running().store)) {
      what = "its store";
    } else if (!(is.disk() == was.disk())) {
      what = "its files";
    }
    if (what.empty()) return;
    differences_.push_back(
        text("n{} does not end in the same state as in {}: {} differs", no, record.file, what));
  }

  std::vector<std::string> members() const {
    std::vector<std::string> out;
    for (const NodeId id : ids_) {
      std::string line;
      for (const RecordedMember& one : records_) {
        if (one.member() != id) continue;
        line += (line.empty() ? one.end.member(1).name() + ": " : ", ") + one.file;
      }
      out.push_back(std::move(line));
    }
    return out;
  }

  std::vector<std::string> gaps() const {
    std::vector<std::string> out;
    for (const RecordedMember& one : records_) {
      if (!one.broken.empty())
        out.push_back(one.broken + "; the recordings were joined up to that point");
    }
    for (const auto& [id, member] : records_.front().end.member(1).running().membership.members()) {
      if (std::ranges::find(ids_, id) != ids_.end()) continue;
      out.push_back(
          text("there is no recording of member {} ({:x}), so only its messages are shown",
               member.name.empty() ? "a member" : member.name, id.value()));
    }
    if (const std::size_t count = passages_.from_nobody + unsent_; count > 0) {
      out.push_back(
          text("{} message(s) were received, but no recording shows them being sent", count));
    }
    return out;
  }

  std::vector<RecordedMember> records_;
  std::vector<Nanos> ahead_;
  MatchedMessages passages_;
  std::vector<NodeId> ids_;           // n1 first
  std::vector<std::size_t> current_;  // each member's current record
  sim::Timeline timeline_;
  std::vector<std::size_t> done_;  // of each record: steps performed
  std::size_t unsent_ = 0;
  std::vector<std::string> differences_;
};

}  // namespace

Result<JoinedRuns> join_runs(std::vector<RecordedMember> records) {
  if (records.empty()) {
    return fail(Errc::InvalidArgument,
                "there are no member recordings to merge into one run; name at least one file");
  }
  if (const auto together = check_together(records); !together) return fail(together.error());
  return Joiner(in_order(std::move(records))).join();
}

}  // namespace orrery::script
