#include "cli/fuzz/merge_fuzz_reports.h"

#include <algorithm>
#include <map>
#include <optional>
#include <string_view>
#include <utility>

#include "base/json.h"
#include "base/strings/excerpt.h"
#include "base/strings/plural.h"
#include "base/strings/split.h"
#include "base/text.h"
#include "cli/fuzz/fuzz_premises.h"
#include "platform/files.h"
#include "script/language/text/encoding.h"

namespace orrery::cli {
namespace {

// What all parts of a campaign have in common.
struct Campaign {
  std::string release;
  std::string world;
  std::string seeds;
  std::uint64_t shards = 1;

  friend bool operator==(const Campaign&, const Campaign&) = default;
};

std::string to_text(const Campaign& one) {
  return text("Orrery {}, {}, seeds {}, {}", one.release,
              one.world.empty() ? "default options" : one.world, one.seeds,
              count_text(one.shards, "part"));
}

struct Merge {
  MergedFuzzReport out;
  std::multimap<std::uint64_t, ReportedFind> violations;  // by seed
  std::optional<Campaign> campaign;
  std::string first;                           // the first file, which defined the campaign
  std::map<std::uint64_t, std::string> parts;  // by number: the file
  // The invariants that no shard so far has evaluated; nothing until a shard has run a seed.
  std::optional<std::vector<UnevaluatedInvariant>> unevaluated;
  std::uint64_t unsummed_finds = 0;  // the violations read since the last summary line
  bool has_run = false;  // a search in a script may have jobs, but no fault that strikes
};

// How many of the seeds "A..B" belong to the shard. Returns 0 if the range is not known.
std::uint64_t seeds_in_shard(std::string_view range, const Shard& shard) {
  const std::size_t dots = range.find("..");
  const auto first = whole_number(range.substr(0, dots));
  const auto last = dots == range.npos ? first : whole_number(range.substr(dots + 2));
  if (!first || !last || *last < *first || *last - *first < shard.no - 1) return 0;
  return (*last - *first - (shard.no - 1)) / shard.of + 1;
}

Result<void> take_coverage(Merge& merge, const std::string& file, const Json& line) {
  const Json* object = json_member(line, "coverage");
  const auto coverage = object == nullptr ? CoverageReport() : coverage_from(*object);
  if (!coverage) {
    return fail(Errc::Syntax, text("{}: the report's \"coverage\" field is malformed; expected the "
                                   "format that `orrery fuzz --coverage --json` writes",
                                   file));
  }
  if (!merge.campaign) {
    merge.out.coverage = *coverage;
    return {};
  }
  if (add_coverage(merge.out.coverage, *coverage)) return {};
  return fail(Errc::InvalidArgument,
              text("{} and {} have incompatible coverage data; run every shard with the same build "
                   "of Orrery, and pass --coverage to all shards or to none",
                   merge.first, file));
}

// One shard that evaluated an invariant is enough.
void take_unevaluated(Merge& merge, const Json& line) {
  const Json names = line.value("unevaluated_names", Json::array());
  std::vector<UnevaluatedInvariant> own;
  for (const std::string& sentence : line.value("unevaluated", std::vector<std::string>())) {
    own.push_back({names.at(own.size()).get<std::string>(), sentence});
  }
  if (!merge.unevaluated) merge.unevaluated = own;
  std::erase_if(*merge.unevaluated, [&](const UnevaluatedInvariant& one) {
    return std::ranges::count(own, one.name, &UnevaluatedInvariant::name) == 0;
  });
}

Result<void> take_sum(Merge& merge, const std::string& file, const Json& line) {
  const auto shard = parse_shard(line.value("shard", "1/1"));
  if (!shard) return fail(shard.error());
  const Campaign campaign{.release = line.value("release", ""),
                          .world = line.value("world", ""),
                          .seeds = line.value("range", ""),
                          .shards = shard->of};
  if (merge.campaign && *merge.campaign != campaign) {
    return fail(Errc::InvalidArgument,
                text("{} and {} come from fuzzing runs with different options: {}; {}", merge.first,
                     file, to_text(*merge.campaign), to_text(campaign)));
  }
  const auto [known, is_new] = merge.parts.emplace(shard->no, file);
  if (!is_new) {
    return fail(Errc::InvalidArgument,
                text("{} and {} are both reports of shard {} of {}; give each shard only once",
                     known->second, file, shard->no, shard->of));
  }
  if (const auto taken = take_coverage(merge, file, line); !taken) return taken;
  if (!merge.campaign) merge.first = file;
  merge.campaign = campaign;
  const std::uint64_t done = line.value("seeds", std::uint64_t{0});
  const std::uint64_t due = seeds_in_shard(campaign.seeds, *shard);
  const std::uint64_t violations = line.value("violations", std::uint64_t{0});
  if (const std::uint64_t finds = std::exchange(merge.unsummed_finds, 0); finds < violations) {
    return fail(Errc::Syntax, text("{} counts {}, but lists {}; expected the whole output of "
                                   "`orrery fuzz --json`",
                                   file, count_text(violations, "violation"), finds));
  }
  if (done < due && violations == 0) {
    merge.out.remarks.push_back(text("{} checked only {} of its {} seeds", file, done, due));
  } else if (line.value("interrupted", false)) {
    merge.out.remarks.push_back(text("{} was interrupted", file));
  }
  if (done > 0) take_unevaluated(merge, line);
  merge.out.seeds += done;
  merge.has_run = merge.has_run || line.value("runs", done) > 0;
  merge.out.steps += line.value("steps", std::uint64_t{0});
  merge.out.seconds += line.value("seconds", 0.0);
  return {};
}

std::unexpected<Error> no_line(const std::string& file, std::size_t number, std::string_view line) {
  return fail(Errc::Syntax,
              text("{}:{}: expected a line that `orrery fuzz --json` writes, found {}", file,
                   number, excerpt(line)));
}

Result<void> take_file(Merge& merge, const std::string& file) {
  const auto read = platform::read_file(file);
  if (!read) return fail(read.error());
  const std::string bytes = script::utf8_text(*read);
  const std::vector<std::string_view> lines = lines_in(bytes);
  bool ends = false;
  for (std::size_t i = 0; i < lines.size(); ++i) {
    if (lines[i].empty()) continue;
    const Json line = parse_json(lines[i]);
    const bool is_cut = line.is_discarded() && i + 1 == lines.size() && !bytes.ends_with('\n');
    if (is_cut) break;
    if (!line.is_object() || !(line.contains("claim") || line.contains("seeds"))) {
      return no_line(file, i + 1, lines[i]);
    }
    try {
      if (line.contains("claim")) {
        const std::uint64_t seed = line.value("seed", std::uint64_t{0});
        merge.violations.emplace(
            seed, ReportedFind{seed, line.value("claim", ""), line.value("script", ""),
                               std::string(lines[i])});
        ++merge.unsummed_finds;
        continue;
      }
      if (const auto taken = take_sum(merge, file, line); !taken) return taken;
      ends = true;
    } catch (const Json::exception&) {
      return no_line(file, i + 1, lines[i]);
    }
  }
  merge.unsummed_finds = 0;
  if (!ends) {
    merge.out.remarks.push_back(
        text("{} is truncated: its violations are counted, but the number of seeds that it ran is "
             "unknown",
             file));
  }
  return {};
}

}  // namespace

Result<Shard> parse_shard(const std::string& word) {
  const std::size_t slash = word.find('/');
  const auto no = whole_number(word.substr(0, slash));
  const auto of = whole_number(word.substr(slash + 1));
  if (slash != word.npos && no && of && *no >= 1 && *no <= *of) return Shard{*no, *of};
  return fail(
      Errc::InvalidArgument,
      text("--shard {}: expected K/N, such as 2/8 for the second of eight shards", quoted(word)));
}

Result<MergedFuzzReport> merge_fuzz_reports(const std::vector<std::string>& files) {
  Merge merge;
  for (const std::string& file : files) {
    const auto taken = take_file(merge, file);
    if (!taken) return fail(taken.error());
  }
  for (auto& [seed, find] : merge.violations) merge.out.violations.push_back(std::move(find));
  const std::uint64_t shards = merge.campaign ? merge.campaign->shards : 0;
  for (std::uint64_t no = 1; no <= shards; ++no) {
    if (merge.parts.contains(no)) continue;
    merge.out.remarks.push_back(
        text("the report of shard {} of {} is missing or incomplete", no, shards));
  }
  for (auto& one : merge.unevaluated.value_or(std::vector<UnevaluatedInvariant>())) {
    merge.out.remarks.push_back(std::move(one.sentence));
  }
  if (!merge.has_run && merge.violations.empty() && merge.out.remarks.empty()) {
    merge.out.remarks.push_back(text("nothing was checked: the reports have no {}",
                                     merge.out.seeds == 0 ? "seeds" : "runs"));
  }
  return std::move(merge.out);
}

}  // namespace orrery::cli
