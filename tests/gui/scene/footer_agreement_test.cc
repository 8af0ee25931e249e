// Checks each statement of a panel's footer about who has what against the console, on seeded random runs with
// conflicting logs, partitions, crashes and snapshots.
#include "base/strings/split.h"
#include "gui/scene/base/utf8_text.h"
#include "tests/gui/scene/shown_run.h"

namespace orrery::scene {
namespace {

std::string printed_value(script::TestConsole& console, const std::string& term) {
  return std::string(trimmed(console.run("print " + term)));
}

std::string text_after(const std::string& all, std::string_view start) {
  const std::size_t at = all.find(start);
  return at == all.npos ? "" : all.substr(at + start.size());
}

class FooterAgreement {
 public:
  // The console reads a disk by restarting its member, in a copy of the run.
  FooterAgreement(ShownRun& run, std::map<std::string, int>& seen)
      : run_(run), seen_(seen), disks_{script::Interpreter(run.timeline())} {
    for (std::uint32_t no = 1; no <= run.world().member_count(); ++no) {
      const std::string n = text("n{}", no);
      is_up_[n] = printed_value(run.console, n + ".status") == "\"up\"";
      if (is_up_[n]) disks_.run("crash " + n);
      disks_.run("perform restart " + n);
    }
  }

  void check() {
    for (run_.member = 1; run_.member <= run_.world().member_count(); ++run_.member) {
      const std::string n = text("n{}", run_.member);
      run_.selected = {};
      check_entry();
      EXPECT_EQ(
          item_named(run_.draw("cluster", {6000, 400}), text("{} crashed at step", n)) == nullptr,
          is_up_[n]);
      if (!is_up_[n]) continue;
      check_key(n);
      check_watchers();
      run_.selected = {Ref::Kind::Entry, run_.member, number(run_.console, n + ".last")};
      check_entry();
    }
  }

 private:
  static std::uint64_t number(script::TestConsole& console, const std::string& term) {
    return leading_number(printed_value(console, term));
  }

  // "Entry 7, term 2: put k = v; just appended on n1, n3; on 1 of 3 disks"
  void check_entry() {
    const Picture logs = run_.draw("raft-logs");
    const Item* footer = item_named(logs, "Entry ");
    if (footer == nullptr) return;
    SCOPED_TRACE(footer->name);
    const std::uint64_t index = leading_number(text_after(footer->name, "Entry "));
    const std::uint64_t term = leading_number(text_after(footer->name, ", term "));
    const std::string touch(until(text_after(footer->name, "; just "), ";"));
    std::uint64_t on_disk = 0;
    std::uint64_t in_snapshot = 0;
    bool is_committed = false;
    for (const auto& [n, is_up] : is_up_) {
      const std::string log_term = text("{}.log_term({})", n, index);
      script::TestConsole& console = is_up ? run_.console : disks_;
      const std::uint64_t own = number(console, log_term);
      const bool is_compacted = number(console, n + ".first") > index;
      if (own != 0 && own != term) ++seen_["conflict"];
      is_committed |= own == term && number(console, n + ".commit") >= index;
      if (script::has(touch, n)) {
        EXPECT_TRUE(own == term || (own == 0 && is_compacted)) << n;
        EXPECT_TRUE(!touch.starts_with("applied") || number(console, n + ".applied") == index) << n;
        EXPECT_TRUE(!touch.starts_with("committed") || number(console, n + ".commit") == index)
            << n;
        ++seen_["touch"];
      }
      if (number(disks_, n + ".first") > index) {
        ++in_snapshot;
      } else if (number(disks_, log_term) == term) {
        ++on_disk;
      }
    }
    const std::string at_least = text_after(footer->name, "; on at least ");
    const std::uint64_t count = on_disk + (is_committed ? in_snapshot : 0);
    if (at_least.empty()) {
      EXPECT_EQ(leading_number(text_after(footer->name, "; on ")), count);
    } else {
      EXPECT_LE(leading_number(at_least), count);
    }
    ++seen_[in_snapshot > 0 ? "snapshot" : "disks"];
  }

  void check_key(const std::string& n) {
    const Picture revisions = run_.draw("revisions");
    const Item* footer = item_named(revisions, ": create_revision ");
    if (footer == nullptr || !footer->name.starts_with('k')) return;
    // The console cannot read a write that is still being applied.
    if (leading_number(text_after(footer->name, "mod_revision ")) >
        number(run_.console, n + ".rev"))
      return;
    for (const std::string field : {"create_revision", "mod_revision", "version"}) {
      EXPECT_EQ(leading_number(text_after(footer->name, field + " ")),
                number(run_.console, text("{}.{}(\"{}\")", n, field, until(footer->name, " "))))
          << footer->name;
    }
    ++seen_["key"];
  }

  void check_watchers() {
    const Picture watchers = run_.draw("watchers");
    const Item* notice = item_named(watchers, "No watchers on");
    for (const auto& [n, is_up] : is_up_) {
      if (notice == nullptr || !is_up) continue;
      // No reader is paused in these runs, so there are no victims.
      const std::uint64_t count =
          number(run_.console, text("{0}.watchers(synced) + {0}.watchers(unsynced)", n));
      EXPECT_EQ(leading_number(text_after(notice->name, n + " has ")), count) << notice->name;
      if (count > 0) ++seen_["watchers"];
    }
  }

  ShownRun& run_;
  std::map<std::string, int>& seen_;
  script::TestConsole disks_;
  std::map<std::string, bool> is_up_;
};

TEST(FooterAgreement, StatementsAboutWhoHasWhatAgreeWithTheConsole) {
  std::map<std::string, int> seen;
  for (std::uint64_t seed = 1; seed <= 8 && !HasFailure(); ++seed) {
    std::mt19937_64 random(seed);
    ShownRun run;
    run.run(text("cluster {} --seed {}{}\nuntil leader != none\nsettle\nput k0 v\nsettle",
                 seed % 4 < 2 ? 3 : 5, seed,
                 seed % 2 == 0 ? " --snapshot-count=2 --snapshot-catchup-entries=1" : ""));
    // The old leader and the new one append different entries at one index.
    const std::string old = printed_value(run.console, "leader").substr(1, 2);
    run.run(text(
        "partition {0}\nput k1 lost --via {0} &\nuntil leader != none and leader != {0} within 10s",
        old));
    FooterAgreement(run, seen).check();
    for (int i = 0; i < 50 && !HasFailure(); ++i) {
      const std::string line = random_line(random, run.world().member_count());
      SCOPED_TRACE(text("seed {}, line {}: {}", seed, i, line));
      run.attempt(line);
      FooterAgreement(run, seen).check();
    }
  }
  for (const char* kind : {"conflict", "touch", "disks", "snapshot", "key", "watchers"}) {
    EXPECT_GT(seen[kind], 30) << kind << " was hardly compared";
    RecordProperty(kind, seen[kind]);
  }
}

}  // namespace
}  // namespace orrery::scene
