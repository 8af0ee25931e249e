// Compares what the panels show with what the console's `show` and `print` answer, on seeded random runs with
// crashed members, a learner and partitions. The console reads the world through other code than the panels.
#include <map>
#include <sstream>

#include "base/strings/split.h"
#include "tests/gui/scene/glance.h"
#include "tests/gui/scene/shown_run.h"

namespace orrery::scene {
namespace {

class ConsoleAgreement {
 public:
  explicit ConsoleAgreement(ShownRun& run, std::map<std::string, int>& seen)
      : run_(run), seen_(seen) {}

  void check() {
    const Picture cluster = run_.draw("cluster", {1400, 900});
    const std::string network = run_.console.run("show network");
    for (const Item& item : cluster.items) {
      if (item.ref.kind == Ref::Kind::Link && item.ref.text.starts_with('n'))
        check_link(item, network);
      EXPECT_TRUE(item.ref.kind != Ref::Kind::Message || script::has(network, item.ref.text));
    }
    for (const std::string& line : split(run_.console.run("show members"), "\n")) {
      std::istringstream tokens(line);
      const std::vector<std::string> row(std::istream_iterator<std::string>(tokens), {});
      if (!line.starts_with('n')) continue;
      SCOPED_TRACE(line);
      run_.member = static_cast<std::uint32_t>(as_number(row[0].substr(1)));
      if (row[1].starts_with("State")) {
        check_running(row, cluster);
      } else if (row[1] == "down") {
        check_crashed(row[0], cluster);
      }
    }
  }

 private:
  std::string print(const std::string& term) {
    return std::string(trimmed(run_.console.run("print " + term)));
  }

  std::string member_item(const Picture& picture) const {
    const auto found = std::ranges::find_if(picture.items, [&](const Item& item) {
      return item.name.starts_with(text("n{}, ", run_.member));
    });
    return found == picture.items.end() ? "" : found->name;
  }

  void check_link(const Item& item, const std::string& network) {
    const std::vector<std::string> ends = split(item.ref.text, "->");
    for (const auto& [from, to] : {std::pair(ends[0], ends[1]), std::pair(ends[1], ends[0])}) {
      const bool is_cut = script::has(network, text("cut {}->{}:", from, to));
      EXPECT_EQ(is_cut, item.name.ends_with("can't reach each other") ||
                            item.name == text("{} can't send to {}", from, to))
          << item.name << "\n"
          << network;
      if (is_cut) ++seen_["cut link"];
    }
  }

  // The row's columns: name, role, term, lead, last, commit, applied, consistent, rev.
  void check_running(const std::vector<std::string>& row, const Picture& cluster) {
    const std::string& n = row[0];
    const bool is_learner = row[1] == "StateFollower" && script::has(print(n + ".learners"), n);
    const std::string circle = member_item(cluster);
    const std::string metrics = member_item(run_.draw("metrics"));
    EXPECT_EQ(part(circle, " term ", ","), row[2]);
    EXPECT_TRUE(script::has(circle, text(", {} entr", row[4])) &&
                script::has(circle, text(", {} committed", row[5])))
        << circle;
    EXPECT_EQ(script::has(circle, "leader of"), row[1] == "StateLeader");
    EXPECT_TRUE(!is_learner ||
                (circle.starts_with(n + ", learner") && metrics.starts_with(n + ", learner")));
    const std::map<std::string, std::string> figures{{"term", row[2]},
                                                     {"raft index", row[5]},
                                                     {"applied", row[6]},
                                                     {"consistent index", row[7]},
                                                     {"revision", row[8]},
                                                     {"keys", print(n + ".keys")},
                                                     {"db bytes", print(n + ".db_size")}};
    for (const auto& [title, value] : figures) {
      EXPECT_EQ(split(part(metrics, ", " + title + " ", ","), " ").back(), value) << title;
    }
    const Picture logs = run_.draw("raft-logs");
    EXPECT_TRUE(names(
        logs, text("{} {}, term {} commit {} applied {};", n, row[1], row[2], row[5], row[6])));
    for (const Picture& picture : {cluster, logs, run_.draw("storage")}) check_entries(n, picture);
    const Picture revisions = run_.draw("revisions");
    EXPECT_EQ(split(part(revisions.subtitle, "revision ", ","), " ").front(), row[8]);
    check_records(n, revisions, as_number(row[8]));
    ++seen_[is_learner ? "learner" : "voter"];
  }

  void check_entries(const std::string& n, const Picture& picture) {
    for (const Item& item : picture.items) {
      if (item.ref.kind != Ref::Kind::Entry || item.ref.member != run_.member) continue;
      // The file may still hold an entry that a new leader has overwritten in memory.
      if (script::has(item.name, "log file")) continue;
      EXPECT_EQ(std::to_string(as_number(part(item.name, ", term ", ""))),
                print(text("{}.log_term({})", n, item.ref.number)))
          << item.name;
      ++seen_["entry"];
    }
  }

  void check_records(const std::string& n, const Picture& revisions, std::uint64_t current) {
    const std::uint64_t compacted = as_number(print(n + ".compacted"));
    for (const Item& item : revisions.items) {
      const Ref& ref = item.ref;
      const bool is_readable = ref.number >= compacted && ref.number <= current;
      if (ref.kind != Ref::Kind::Revision || !script::has(item.name, " at revision ") ||
          !is_readable)
        continue;
      const std::string value = print(text("{}.value(\"{}\")@{}", n, ref.text, ref.number));
      EXPECT_EQ(value, text("\"{}\"", part(item.name, ", put ", ";"))) << item.name;
      ++seen_["record"];
    }
  }

  // `print` cannot read a crashed member, so its file is compared with a copy of the run in which it restarts.
  void check_crashed(const std::string& n, const Picture& cluster) {
    EXPECT_TRUE(names(cluster, n + ", down"));
    EXPECT_TRUE(names(run_.draw("raft-logs"), n + " is down"));
    const Picture revisions = run_.draw("revisions");
    script::TestConsole restarted{script::Interpreter(run_.timeline())};
    restarted.run("perform restart " + n);
    const auto ask = [&](const std::string& term) {
      return std::string(trimmed(restarted.run(text("print {}.{}", n, term))));
    };
    if (ask("status") != "\"up\"") return;
    EXPECT_TRUE(names(cluster, text("{}, down, {} entr", n, ask("last"))));
    for (const char* key : {"k0", "k1", "k2", "k3"}) {
      if (ask(text("exists(\"{}\")", key)) != "true") continue;
      EXPECT_TRUE(names(
          revisions, text("{} at revision {}, put", key, ask(text("mod_revision(\"{}\")", key)))));
      ++seen_["key of a crashed member"];
    }
  }

  ShownRun& run_;
  std::map<std::string, int>& seen_;
};

TEST(ConsoleAgreement, PanelsAgreeWithTheOutputOfTheShowAndPrintCommands) {
  std::map<std::string, int> seen;
  for (std::uint64_t seed = 1; seed <= 8; ++seed) {
    std::mt19937_64 random(seed);
    ShownRun run(3, seed);
    run.run("put k0 first\nrepeat 40 put filler %");
    if (seed % 2 == 0) run.run(kAddLearner);
    for (int i = 0; i < 50 && !HasFailure(); ++i) {
      const std::string line = random_line(random, run.world().member_count());
      SCOPED_TRACE(text("seed {}, line {}: {}", seed, i, line));
      run.attempt(line);
      ConsoleAgreement(run, seen).check();
    }
  }
  for (const char* kind :
       {"voter", "learner", "cut link", "entry", "record", "key of a crashed member"}) {
    EXPECT_GT(seen[kind], 30) << kind << " was hardly compared";
    RecordProperty(split(kind, " ").back(), seen[kind]);
  }
}

}  // namespace
}  // namespace orrery::scene
