// Reads each number off the four views, as a student would, and compares it with the state that it names. It reads the
// painted text and where it stands, and not the items' names. A number that no rule here accounts for is a failure too.
// The gate takes two labs and a few generated runs. ORRERY_SCENARIOS sets the number of runs, and adds the other labs.
#include <cstdlib>
#include <filesystem>
#include <functional>
#include <iostream>
#include <map>
#include <random>
#include <ranges>
#include <set>

#include "course/lab_catalog.h"
#include "gui/scene/actions/client_connections.h"
#include "gui/scene/base/key_labels.h"
#include "gui/scene/base/utf8_text.h"
#include "gui/scene/changes/tree_nodes.h"
#include "gui/scene/comparisons/comparison_text.h"
#include "gui/scene/queries/entry_effects.h"
#include "gui/scene/queries/member_status.h"
#include "gui/session/panel_scene.h"
#include "narration/watcher_owners.h"
#include "sim/world_lookups.h"
#include "source_dir.h"
#include "tests/gui/scene/shown_run.h"
#include "tests/gui/session/headless_controller.h"

namespace orrery::gui {
namespace {

using scene::Shape;
using DrawnNumbers = std::vector<std::int64_t>;

// A text with # in the place of each number. The digits of a name, such as n3 or s1/0, are no number.
struct NumberedText {
  std::string pattern;
  DrawnNumbers numbers;

  explicit NumberedText(std::string_view words, bool has_names = true) {
    const auto is_digit = [&](std::size_t at) {
      return at < words.size() && words[at] >= '0' && words[at] <= '9';
    };
    for (std::size_t at = 0; at < words.size();) {
      std::string digits;
      const bool is_name = has_names && at > 0 && !std::string_view(" (<").contains(words[at - 1]);
      for (; is_digit(at) || (!digits.empty() && words[at - 1] != ',' && at < words.size() &&
                              words[at] == ',' && is_digit(at + 1));
           ++at)
        digits += is_digit(at) ? std::string(1, words[at]) : "";
      if (digits.empty()) {
        pattern += words[at++];
      } else if (!is_name) {
        pattern += '#';
        numbers.push_back(leading_number<std::int64_t>(digits));
      }
    }
  }
};

template <class Number>
std::int64_t plain_number(Number number) {
  return static_cast<std::int64_t>(number);
}

struct NumberTally {
  std::map<std::string, int> checked;         // by view
  std::map<std::string, std::string> faults;  // an example of each kind
};

// Goes through one picture. Each rule takes the numbers that it knows out of a text.
class NumberReader {
 public:
  NumberReader(const scene::Scene& scene, const scene::Picture& picture, std::string view,
               NumberTally& tally)
      : scene_(scene),
        picture_(picture),
        view_(std::move(view)),
        tally_(tally),
        memory_(sim::find_running(scene.now, scene.member)) {
    for (const Shape& shape : picture.shapes) {
      const std::string part = part_of(shape);
      for (const char* heading : {"index ", "revision ", "axis "}) {
        if (part == heading + shape.text) columns_[std::stoll(shape.text)] = shape.at.centre().x();
      }
    }
  }

  // `stated` has the numbers of the sentence that states the view's comparison.
  void read(const DrawnNumbers& stated) {
    stated_ = stated;
    for (const Shape& shape : picture_.shapes) {
      shape_ = &shape;
      part_ = part_of(shape);
      if (shape.icon == scene::Icon::Arrow && part_.starts_with("watcher ")) read_bookmark();
      const bool is_users = scene::type_of(shape.face).mono || shape.text.starts_with('"');
      if (shape.kind == Shape::Kind::Text && !is_users) read_text();
    }
  }

 private:
  std::string part_of(const Shape& shape) const {
    return shape.part < 0 ? "" : picture_.parts[static_cast<std::size_t>(shape.part)].name;
  }

  void report(const std::string& what) {
    tally_.faults.try_emplace(
        view_ + NumberedText(part_, false).pattern + NumberedText(what, false).pattern,
        text("{}, step {}, [{}] '{}': {}", view_, scene_.now.steps(), part_, shape_->text, what));
  }

  void expect(bool holds, const std::string& otherwise) {
    ++tally_.checked[view_];
    if (!holds) report(otherwise);
  }

  // Takes the phrase's number out of the text, if the text has the phrase.
  std::optional<std::int64_t> take(std::string_view phrase) {
    const std::size_t at = text_.pattern.find(phrase);
    if (at == std::string::npos) return std::nullopt;
    const std::size_t mark = at + phrase.find('#');
    const auto number =
        text_.numbers.begin() + std::ranges::count(text_.pattern.substr(0, mark), '#');
    const std::int64_t out = *number;
    text_.numbers.erase(number);
    text_.pattern[mark] = '_';
    return out;
  }

  void names(std::string_view phrase, const std::function<std::int64_t()>& state) {
    if (const auto drawn = take(phrase))
      expect(*drawn == state(), text("\"{}\" is {}", phrase, state()));
  }

  void states_comparison() {
    while (const auto drawn = take("#"))
      expect(std::ranges::contains(stated_, *drawn), "the comparison has no such number");
  }

  // The number in the heading above a place; 0 if there is none.
  std::int64_t column_at(double x) const {
    const auto found = std::ranges::find_if(
        columns_, [&](const auto& one) { return std::abs(one.second - x) < 4; });
    return found == columns_.end() ? 0 : found->first;
  }

  // comparisons_test.cc, footer_agreement_test.cc and changes_test.cc check the captions' sentences, and
  // steady_views_test.cc a compaction's batches.
  void read_text() {
    // A wrapped note may have its number on a line of its own.
    const bool goes_on =
        part_.starts_with("notes of ") && NumberedText(shape_->text).pattern == "#";
    text_ = NumberedText(goes_on ? last_line_ + " " + shape_->text : shape_->text);
    last_line_ = shape_->text;
    in_part_ = NumberedText(part_, false);
    if (picture_.is_empty() || part_ == "caption" || part_ == "empty state" ||
        part_.starts_with("batch ") || part_.starts_with("ghost in ") || part_.ends_with(" change"))
      return;
    if (in_part_.pattern == "index #" || in_part_.pattern == "revision #" ||
        in_part_.pattern == "axis #")
      names("#", [&] { return in_part_.numbers[0]; });
    const bool is_of_comparison = part_ == "verdict" || part_ == "compared";
    if (is_of_comparison && stated_.empty()) read_standing_fact();
    if (is_of_comparison) states_comparison();
    if (view_ == "raft-logs") read_logs();
    if (view_ == "revisions") read_revisions();
    if (view_ == "watchers" && memory_ != nullptr) read_watchers();
    if (view_ == "interval-tree" && memory_ != nullptr) read_tree();
    if (!text_.numbers.empty()) report("no rule checks this number");
  }

  // -- Raft logs

  const raft::Progress& progress_of(std::uint32_t no) const {
    return *scene_.running(sim::leader_number(scene_.now))
                ->raft.progress()
                ->find(scene_.now.member(no).id());
  }

  void read_logs() {
    if (part_ == "tally" || in_part_.pattern == "copies of #") return read_tally();
    if (!in_part_.pattern.starts_with("n# ")) return;
    const auto no = static_cast<std::uint32_t>(in_part_.numbers[0]);
    const scene::MemberLog log(scene_.now.member(no));
    if (in_part_.pattern == "n# entry # of term #") return read_entry(log);
    if (!scene::divergence_of(scene_.now, no).empty() && shape_->pen == scene::Color::Bad)
      return clear();
    names("term #", [&] { return plain_number(log.running()->raft.term().value()); });
    names("commitIndex #", [&] { return plain_number(log.committed()); });
    names("matchIndex #", [&] { return plain_number(progress_of(no).match.value()); });
    names("nextIndex #", [&] { return plain_number(progress_of(no).next.value()); });
    names("starts at #", [&] { return plain_number(log.first()); });
    names("ends at #", [&] { return plain_number(log.last()); });
    if (in_part_.pattern == "n# absent #") names("#", [&] { return in_part_.numbers[1]; });
  }

  void clear() { text_.numbers.clear(); }

  // Without a comparison of the last step, the strip shows a read or a follower that still waits.
  void read_standing_fact() {
    std::map<std::string_view, DrawnNumbers> states;
    for (const server::VolatileState* one : sim::all_running(scene_.now)) {
      const raft::Raft& raft = one->raft;
      states["applied #"].push_back(plain_number(one->applied.value()));
      states["index #"].push_back(plain_number(one->read.index.value()));
      for (const auto* answers : {&one->read_states, &raft.state().read_states}) {
        for (const raft::ReadState& answer : *answers)
          states["index #"].push_back(plain_number(answer.index.value()));
      }
      if (raft.role() == raft::RoleName::Candidate) {
        states["entry: term #"].push_back(plain_number(raft.log().last_entry().term.value()));
        states["index #"].push_back(plain_number(raft.log().last_index().value()));
      }
      if (!raft.is_leader()) continue;
      const auto voters = plain_number(raft.cluster().voters.incoming.size());
      states["starts at #"].push_back(plain_number(raft.log().first_index().value()));
      states["of #"].push_back(voters);
      states["majority is #"] = states["need #"] = {voters / 2 + 1};
      for (const auto& [id, transfer] : one->snap_send.transfers)
        states["through entry #"].push_back(plain_number(transfer.index.value()));
      for (const raft::PendingRead& read : raft.state().leader().reads.queue()) {
        states["index #"].push_back(plain_number(read.index.value()));
        for (const char* phrase : {"# of", "# confirm"})
          states[phrase].push_back(plain_number(read.acks.size()));
      }
    }
    for (std::uint32_t no = 1; no <= scene_.now.member_count(); ++no)
      states["needs #"].push_back(plain_number(scene::MemberLog(scene_.now.member(no)).last() + 1));
    for (const auto& [phrase, numbers] : states | std::views::reverse) {
      if (const auto drawn = take(phrase))
        expect(std::ranges::contains(numbers, *drawn), text("no member has this \"{}\"", phrase));
    }
  }

  // A cell's first text is its term, and the second its request.
  void read_entry(const scene::MemberLog& log) {
    const bool is_ghost =
        scene::item_named(picture_, text("n{} had at index {}, term {}", in_part_.numbers[0],
                                         in_part_.numbers[1], in_part_.numbers[2])) != nullptr;
    if (!entries_.insert(part_).second || is_ghost) return clear();
    const std::int64_t above = column_at(shape_->at.centre().x());
    const raftpb::Entry* entry =
        log.at(static_cast<std::uint64_t>(above != 0 ? above : in_part_.numbers[1]));
    text_ = NumberedText(shape_->text, false);
    names("#", [&] { return entry == nullptr ? 0 : plain_number(entry->term.value()); });
  }

  void read_tally() {
    // A deposed leader goes on counting, so the title says who counts.
    const scene::Item* title = scene::item_named(picture_, "Acknowledged to n");
    if (title == nullptr) return;
    const raft::Raft& raft =
        scene_.running(static_cast<std::uint32_t>(NumberedText(title->name, false).numbers[0]))
            ->raft;
    const Index index(in_part_.numbers.empty() ? 0
                                               : static_cast<std::uint64_t>(in_part_.numbers[0]));
    std::int64_t voters = 0;
    std::int64_t copies = 0;
    for (const auto& [id, one] : *raft.progress()) {
      voters += one.is_learner ? 0 : 1;
      copies += !one.is_learner && one.match >= index ? 1 : 0;
    }
    names("majority is #", [&] { return voters / 2 + 1; });
    for (const char* phrase : {"# of", "#/"}) names(phrase, [&] { return copies; });
    names("of #", [&] { return voters; });
    names("term #", [&] { return plain_number(raft.log().term_or_zero(index).value()); });
    names("\u2260 #", [&] { return plain_number(raft.term().value()); });
  }

  // -- Revisions

  void read_revisions() {
    if (part_ == "earlier") names("#", [&] { return columns_.begin()->first; });
    if (part_.starts_with("record ")) return clear();
    // Two members side by side: divergence_test.cc.
    if (scene_.evidence.compared_with != 0 && columns_.empty()) return clear();
    if (part_ == "change mark") return states_comparison_or_change();
    if (memory_ == nullptr) return clear();
    const std::int64_t compacted = memory_->compact.jobs.empty()
                                       ? memory_->store.compact_revision()
                                       : memory_->compact.jobs.front().job.revision;
    names("compacted below #", [&] { return memory_->store.compact_revision(); });
    for (const char* phrase :
         {"Compact at #", "before #", "value at #", "at # itself", "kept: at #"})
      names(phrase, [&] { return compacted; });
    names("from #", [&] { return memory_->sync.round.min_revision; });
    if (part_ == "scan") names("to #", [&] { return memory_->sync.round.current_revision; });
    if (part_.starts_with("notes of ")) read_replacement();
    if (part_.starts_with("result of ")) states_result();
  }

  // After a command, the view draws the read that the command made, which is no longer a comparison.
  void states_comparison_or_change() {
    if (const auto keys = take("# key"))
      expect(scene::item_named(picture_, text("finds {} key", *keys)) != nullptr,
             "the read found another number");
    if (!stated_.empty()) return states_comparison();
    const scene::Item* caption = scene::item_named(picture_, " at revision ");
    if (caption != nullptr) clear();
  }

  void read_replacement() {
    const auto drawn = take("at #");
    if (!drawn) return;
    const auto has_it = [&](const server::VolatileState* memory) {
      return memory != nullptr &&
             std::ranges::any_of(scene::changes_of(memory->backend, *drawn, 128),
                                 [&](const mvccpb::KeyValue& kv) {
                                   return part_ == "notes of " + scene::key_text(kv.key);
                                 });
    };
    const bool is_drawn_as_gone =
        scene::item_named(picture_, text("{} at revision {},", part_.substr(9), *drawn)) != nullptr;
    expect(has_it(memory_) || is_drawn_as_gone, "the key has no record there");
  }

  // The events of a catch-up are those that wait in its round.
  void states_result() {
    names("# event", [&] {
      std::set<std::int64_t> revisions;
      for (const watch::PendingSend& send : memory_->sync.round.sends) {
        for (const mvccpb::Event& event : *send.events) {
          if (part_ == "result of " + scene::key_text(event.kv.key))
            revisions.insert(event.kv.mod_revision);
        }
      }
      return plain_number(revisions.size());
    });
    clear();  // what is left is a value
  }

  // -- Watcher groups

  std::optional<watch::WatcherKey> watcher_key() const {
    return scene::parse_watcher_key(part_.substr(part_.rfind(' ') + 1));
  }
  const watch::Watcher* watcher() const {
    return watcher_key() ? memory_->watches.find(*watcher_key()) : nullptr;
  }

  // The arrow points at the next column, or past the last one.
  void read_bookmark() {
    if (watcher() == nullptr || watcher()->place == watch::Place::Synced) return;
    const auto next = std::ranges::find_if(
        columns_, [&](const auto& one) { return one.second > shape_->at.centre().x(); });
    const std::int64_t min_revision = std::max<std::int64_t>(1, watcher()->min_revision);
    const bool is_folded = !columns_.contains(min_revision) &&
                           (next == columns_.end() || next->first > min_revision) &&
                           (next == columns_.begin() || std::prev(next)->first < min_revision);
    expect(is_folded || (next != columns_.end() && next->first == min_revision),
           text("the arrow is at {}, but minRev is {}", next == columns_.end() ? 0 : next->first,
                min_revision));
  }

  std::int64_t watchers_in(std::string_view group) const {
    std::int64_t out = 0;
    for (const auto& [key, one] : memory_->watches.watchers())
      out += narration::group_name(one.place) == group ? 1 : 0;
    return out;
  }

  void read_watchers() {
    for (const char* group : {"unsynced", "synced", "victims"})
      names(text("{}: #", group), [&] { return watchers_in(group); });
    if (shape_->text == part_ + ": none") expect(watchers_in(part_) == 0, "the group has watchers");
    if (part_ == "canceled") return clear();  // it counts those that the command removed, too
    if (const auto more = take("# more")) {
      const auto rows = std::ranges::count_if(picture_.items, [&](const scene::Item& one) {
        const auto key = scene::parse_watcher_key(one.ref.text);
        const watch::Watcher* shown = key ? memory_->watches.find(*key) : nullptr;
        return shown != nullptr && narration::group_name(shown->place) == part_;
      });
      expect(*more + rows == watchers_in(part_), "the rows and the rest are not the group");
    }
    for (const char* phrase : {"compacted below #", "history begins at #"})
      names(phrase, [&] { return memory_->store.compact_revision(); });
    if (part_.starts_with("buffers ")) return read_buffers();
    if (watcher() == nullptr) return;
    const bool is_compared = text_.pattern.contains("store") || text_.pattern.contains("# >") ||
                             text_.pattern.contains("# \u2264");
    if (is_compared) return states_comparison();
    names("minRev #", [&] { return watcher()->min_revision; });
    names("needs #", [&] { return watcher()->min_revision; });
    read_client();
  }

  void read_client() {
    const narration::WatcherOwner owner =
        narration::WatcherOwners(scene_.now, scene_.member).find(*watcher_key());
    if (owner.watch == nullptr) return;
    const client::Watch& watch = *owner.watch;
    for (const char* phrase : {"began at #", "starts at #"}) {
      names(phrase, [&] {
        return watch.request.start_revision > 0 ? watch.request.start_revision
                                                : watch.responses.front().header.revision + 1;
      });
    }
    names("# buffered", [&] { return plain_number(watch.buffered_events); });
    if (const auto drawn = take("up to #")) {
      const auto is_that_read = [&](const auto& call) {
        const auto* range = get_if<rpc::RangeRequest>(&call.second.request);
        const auto* answer = call.second.answer
                                 ? get_if<rpc::RangeResponse>(&call.second.answer->response)
                                 : nullptr;
        return range != nullptr && answer != nullptr &&
               (range->revision > 0 ? range->revision : answer->header.revision) == *drawn;
      };
      bool has_read = false;
      for (const auto& call : sim::find_client(scene_.now, owner.client)->calls())
        has_read = has_read || is_that_read(call);
      expect(has_read, "the client has made no such read");
    }
    if (const auto drawn = take("revision #")) {
      const auto has_it = [&](const rpc::WatchResponse& one) {
        return (one.events.empty() ? one.header.revision : one.events.back().kv.mod_revision) ==
               *drawn;
      };
      expect(std::ranges::any_of(watch.responses, has_it), "the client has no such response");
    }
  }

  // The last revision of each response in one of the stream's buffers.
  DrawnNumbers revisions_in(std::string_view buffer) const {
    DrawnNumbers out;
    const auto add = [&](const auto& events) {
      if (!events.empty()) out.push_back(events.back().kv.mod_revision);
    };
    const watch::StreamId id = watcher_key()->stream;
    const server::StreamLane& lane = *memory_->streams.find(id.value());
    if (buffer == "channel") {
      for (const auto& batch : memory_->watches.streams().find(id)->events.queue())
        add(*batch.events);
    } else if (buffer == "send queue") {
      for (const rpc::WatchResponse& one : lane.stream.outbox) add(one.events);
      for (const auto& one :
           memory_->connections.find(lane.client.no)->streams().find(lane.client_stream)->queue)
        add(one.response.events);
    } else if (buffer == "held") {
      out.push_back(watcher()->min_revision - 1);
    }
    for (const auto& [no, watch] : sim::find_client(scene_.now, lane.client.no)->watches()) {
      if (watch.stream != lane.client_stream) continue;
      for (const auto& one : buffer == "window" ? watch.unread : watch.buffered) add(one.events);
      if (buffer == "window")
        out.append_range(scene::revisions_under_way(scene_.now, lane.client.no, watch));
    }
    return out;
  }

  // The part is named "buffers BUFFER of WATCHER".
  void read_buffers() {
    if (!part_.contains(" of ")) return;
    const std::string buffer = part_.substr(8, part_.find(" of ") - 8);
    const auto channel = [&] {
      return memory_->watches.streams().find(watcher_key()->stream)->events;
    };
    names("# of", [&] { return plain_number(channel().used()); });
    names("# slots", [&] { return plain_number(channel().slots()); });
    const auto drawn = take("#");
    if (!drawn) return;
    // A catch-up's held events may end before the revision that its scan reached.
    const DrawnNumbers all = revisions_in(buffer);
    expect(buffer == "held" ? *drawn <= all.front() : std::ranges::contains(all, *drawn),
           "the buffer has no such response");
  }

  // -- Interval tree

  void read_tree() {
    // These show ranges and ends, which are keys. tree_moves_test.cc checks them, and watch_pictures_test.cc the folds.
    for (const char* kind : {"node ", "before ", "fold ", "path to ", "tag ", "bar ", "tools"}) {
      if (part_.starts_with(kind)) clear();
    }
    if (part_.starts_with("node ") && shape_->text.starts_with("max ")) read_max();
    names("map: #", [&] {
      std::int64_t synced = 0;
      std::int64_t unsynced = 0;
      for (const auto& [key, one] : memory_->watches.watchers()) {
        synced += one.is_single() && one.place == watch::Place::Synced ? 1 : 0;
        unsynced += one.is_single() && one.place == watch::Place::Unsynced ? 1 : 0;
      }
      return picture_.subtitle.starts_with("unsynced") ? unsynced : synced;
    });
  }

  void read_max() {
    const watch::WatchStore& watches = memory_->watches;
    const bool is_unsynced = picture_.subtitle.starts_with("unsynced");
    const std::string drawn(
        scene::until(scene::behind_last(shape_->text.substr(4), "\u2192 "), " "));
    for (const char* sign : {"\u2026", "\u2264", "\u2192", ">", "changed"}) {
      if (drawn.contains(sign)) return;
    }
    for (const scene::TreeNode& node :
         scene::flatten((is_unsynced ? watches.unsynced() : watches.synced()).ranges())) {
      if (part_ != "node " + scene::range_label(node.entry->range)) continue;
      const std::string max = scene::range_end_label(node.place.largest_end, {});
      expect(max.ends_with(drawn), "its max is " + max);
    }
  }

  const scene::Scene& scene_;
  const scene::Picture& picture_;
  std::string view_;
  NumberTally& tally_;
  const server::VolatileState* memory_;
  std::map<std::int64_t, double> columns_;  // the middle of each heading
  std::set<std::string> entries_;
  DrawnNumbers stated_;
  const Shape* shape_ = nullptr;
  std::string part_;
  std::string last_line_;
  NumberedText in_part_{""};
  NumberedText text_{""};
};

class DrawnNumbersAgree : public ::testing::Test {
 protected:
  void TearDown() override {
    for (const auto& [kind, example] : tally_.faults) ADD_FAILURE() << example;
    for (const char* view : kViews) {
      std::cout << text("{}: {} numbers\n", view, tally_.checked[view]);
      EXPECT_GT(tally_.checked[view], 0) << view;
    }
  }

  // In a lab's panel and in the large view.
  void look(HeadlessController& on) {
    while (on.run_deferred()) {
    }
    for (const char* view : kViews) {
      const scene::PictureRow& row = scene::picture_row(view);
      const scene::Size size = ++looks_ % 3 == 0 ? scene::Size(434, 230) : scene::Size(830, 480);
      const scene::Scene input =
          panel_scene(on, {.name = view,
                           .visible = scene::Rect({}, size),
                           .member = on.view_members().member_for(row.topic)});
      const scene::Picture picture = row.draw(on, input);
      NumberReader(input, picture, view, tally_).read(stated_numbers(on, picture));
    }
  }

  static constexpr std::array kViews{"raft-logs", "revisions", "watchers", "interval-tree"};
  NumberTally tally_;

 private:
  // A view that draws the headline's comparison has the same sentence as its caption.
  static DrawnNumbers stated_numbers(HeadlessController& on, const scene::Picture& picture) {
    const auto& comparison = on.cursor_narration().comparison;
    const std::string sentence = comparison ? describe_comparison(*comparison) : "";
    if (comparison && scene::item_named(picture, sentence) != nullptr)
      return NumberedText(sentence, false).numbers;
    return {};
  }

  int looks_ = 0;
};

bool takes_all_numbers() {
  return std::getenv("ORRERY_SCENARIOS") != nullptr;
}

// A reader stops at each task, and the script goes on to play its solution.
TEST_F(DrawnNumbersAgree, AtEveryTaskOfTheLabs) {
  int tasks = 0;
  const auto play = [&](const course::Lab& lab, Stepping stepping) {
    HeadlessController on({.confirms_skipping_task = false});
    ASSERT_TRUE(on.files().open_lab(lab.folder, stepping)) << lab.folder;
    CursorPosition seen;
    do {
      if (on.lab().waits_for_answer()) on.lab_player().answer_lab(0);
      tasks += on.lab().task ? 1 : 0;
      if (std::exchange(seen, on.stand()) != on.stand() || on.lab().task) look(on);
    } while (on.lab_player().continue_lab());
    EXPECT_TRUE(on.lab().is_over()) << lab.folder;
  };
  for (const course::Lab& lab : course::labs_in(ORRERY_SOURCE_DIR "/labs")) {
    const bool is_sample = lab.folder.contains("/09-") || lab.folder.contains("/10-");
    if (!std::filesystem::exists(lab.scenario()) || !(is_sample || takes_all_numbers())) continue;
    for (const Stepping stepping : {Stepping::Reader, Stepping::Script}) play(lab, stepping);
  }
  EXPECT_GT(tasks, 0);
  std::cout << tasks << " tasks\n";
}

// Lines that fill buffers, leave gaps, compact and need snapshots, between the faults of random_line().
std::string numbering_line(std::mt19937_64& random, std::uint32_t members) {
  const std::uint64_t k = random() % 4;
  const std::uint64_t revision = 2 + random() % 12;
  const std::vector<std::string> lines{
      text("repeat 6 put k{} v% &", k),
      text("repeat 3 put k{} v% &", k),
      text("del k{} &", k),
      text("get k --prefix --rev={} --via n1 &", revision),
      text("get k --prefix --via n{} --client c8 &", 1 + random() % members),
      "watch k --prefix --via n1 --client c8 &",
      text("watch k{} k{} --rev={} --via n1 &", k, k + 1 + random() % 3, revision),
      text("watch k{} --with=slow --client c9 &", k),
      text("compact {} &", revision),
      k == 0 ? "resume slow" : "run 120ms"};
  return lines[random() % lines.size()];
}

TEST_F(DrawnNumbersAgree, InGeneratedRuns) {
  const std::uint64_t runs = takes_all_numbers() ? std::stoul(std::getenv("ORRERY_SCENARIOS")) : 8;
  for (std::uint64_t seed = 1; seed <= runs; ++seed) {
    std::mt19937_64 random(seed);
    const std::uint32_t members = seed % 4 == 0 ? 5 : 3;
    HeadlessController on;
    on.type(text("cluster {} --seed {}{}|until leader != none|settle", members, seed,
                 seed % 3 == 0 ? " --snapshot-count=5 --snapshot-catchup-entries=2" : ""));
    on.type("watch k --prefix --name slow --slow --small-buffers --via n1 --client c9");
    for (int i = 0; i < 12; ++i) {
      on.execute(random() % 4 == 0 ? scene::random_line(random, members)
                                   : numbering_line(random, members));
      on.execute(text("step {}", 5 + random() % 60));
      if (i % 2 == 0) look(on);
      on.execute("run 8ms");
      if (i % 2 == 1) look(on);
    }
  }
}

}  // namespace
}  // namespace orrery::gui
