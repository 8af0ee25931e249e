#include "session/student_variant.h"

#include <algorithm>
#include <optional>
#include <span>

#include "base/digest.h"
#include "base/seeded_random.h"
#include "base/strings/ascii.h"
#include "base/strings/split.h"
#include "base/text.h"
#include "platform/files.h"
#include "script/language/text/encoding.h"
#include "script/language/text/source_location.h"
#include "session/script_player.h"

namespace orrery::course {

namespace {

constexpr std::uint64_t kMaxTries = 8;
constexpr std::string_view kBlanks = " \t";
constexpr std::string_view kSeedFlag = "--seed";
constexpr std::string_view kHandedTo = "# Handed out to: ";
constexpr std::string_view kOfLab = "# Lab: ";

bool is_word_letter(char c) {
  return is_letter(c) || is_digit(c) || c == '_';
}

// The arguments of a `cluster` line, or nothing for any other line.
std::optional<std::string_view> cluster_in(std::string_view line) {
  const std::vector<std::string_view> words = split_fields(line, kBlanks);
  const std::size_t at = !words.empty() && words.front() == "quietly" ? 1 : 0;
  if (at >= words.size() || words[at] != "cluster") return std::nullopt;
  return at + 1 < words.size() ? words[at + 1] : std::string_view();
}

// Replaces the seed of a line such as "cluster 3 --seed 1" with one derived from it.
std::string with_seed(std::string line, std::uint64_t seed) {
  const auto other = [&](std::uint64_t old) {
    return std::to_string(1 + below(orrery::combine(seed, old), 1'000'000));
  };
  const std::size_t flag = line.find(kSeedFlag);
  if (flag == std::string::npos) return line + text(" --seed {}", other(1));
  const std::size_t begin = line.find_first_not_of(" =", flag + kSeedFlag.size());
  if (begin == std::string::npos) return line;
  const std::size_t end = std::min(line.find_first_not_of("0123456789", begin), line.size());
  return line.replace(begin, end - begin, other(leading_number(line.substr(begin, end - begin))));
}

std::string with_replacements(std::string_view line, const Variation& variation) {
  std::string out;
  while (!line.empty()) {
    const auto end = std::ranges::find_if_not(line, is_word_letter);
    const auto size = std::max<std::size_t>(1, static_cast<std::size_t>(end - line.begin()));
    const std::string_view word = line.substr(0, size);
    const auto found = std::ranges::find(
        variation.replacements, word, [](const auto& one) { return std::string_view(one.first); });
    out += found == variation.replacements.end() ? word : std::string_view(found->second);
    line.remove_prefix(size);
  }
  return out;
}

// Random values seeded by the student's ID.
class Rng {
 public:
  explicit Rng(std::uint64_t seed) : seed_(seed) {}

  std::size_t below(std::size_t bound) {
    return orrery::below(draw(seed_, Purpose::TestData, 0, ++count_), bound);
  }

  void shuffle(std::span<std::string> all) {
    for (std::size_t i = all.size(); i > 1; --i) std::swap(all[i - 1], all[below(i)]);
  }

 private:
  std::uint64_t seed_;
  std::uint64_t count_ = 0;
};

// Shuffles a question whose correct choice is marked. The interpreter shuffles those that the simulation answers.
void shuffle_choices(std::vector<std::string>& lines, std::size_t question, std::uint64_t seed) {
  const auto is_choice = [](const std::string& line) {
    return line.starts_with("- ") || line.starts_with("+ ");
  };
  std::size_t end = question + 1;
  while (end < lines.size() && is_choice(lines[end])) ++end;
  const auto choices = std::span(lines).first(end).subspan(question + 1);
  while (end < lines.size() && lines[end].starts_with('=')) ++end;
  const bool is_reworded = end < lines.size() && lines[end].starts_with("~ ");
  std::vector<std::string> original;
  if (is_reworded) original = script::original_wording(lines[end]);
  // The original wording seeds the order, so that a numbered answer keeps its meaning.
  const Rng rng(orrery::combine(
      seed, digest_bytes(is_reworded ? "ask " + original.front() : lines[question])));
  Rng(rng).shuffle(choices);
  if (original.size() != choices.size() + 1) return;
  Rng(rng).shuffle(std::span(original).subspan(1));
  lines[end] = "~ " + joined(original, " | ");
}

// Permutes only the members that every cluster in the script has.
void exchange_members(const std::vector<script::SourceLine>& lines, Rng& rng, Variation& out) {
  std::uint64_t members = 9;
  for (const script::SourceLine& line : lines) {
    const auto size = cluster_in(line.text);
    if (size) members = std::min(members, std::max<std::uint64_t>(1, leading_number(*size)));
  }
  std::vector<std::string> names;
  for (std::uint64_t i = 1; i <= members && members < 9; ++i) names.push_back(text("n{}", i));
  std::vector<std::string> others = names;
  rng.shuffle(others);
  for (std::size_t i = 0; i < names.size(); ++i) out.replacements.emplace_back(names[i], others[i]);
}

// vary hello greeting motto
void choose_replacements(const std::vector<script::SourceLine>& lines, Rng& rng, Variation& out) {
  for (const script::SourceLine& line : lines) {
    const std::vector<std::string_view> words = split_fields(line.text, kBlanks);
    if (words.size() < 2 || words.front() != "vary") continue;
    const std::string_view other = words[1 + rng.below(words.size() - 1)];
    out.replacements.emplace_back(words[1], other);
  }
}

// Variants are made line by line, which UTF-16 and lone carriage returns would defeat.
std::string with_plain_lines(std::string_view bytes) {
  const bool is_plain = !bytes.contains('\0') && bytes.contains('\n');
  return is_plain ? std::string(bytes) : script::utf8_text(bytes);
}

// Follows includes, because worlds may be defined in separate files.
std::vector<script::SourceLine> all_lines(const std::string& file, std::string_view bytes) {
  std::vector<script::SourceLine> out = script::lines_of(file, with_plain_lines(bytes));
  const std::vector<script::SourceLine> own = out;
  for (const script::SourceLine& line : own) {
    const std::vector<std::string_view> words = split_fields(line.text, kBlanks);
    if (words.size() < 2 || words[words.size() - 2] != "include") continue;
    const auto more = platform::read_file(platform::folder_of(file) + std::string(words.back()));
    if (!more) continue;
    for (script::SourceLine& one : script::lines_of(file, with_plain_lines(*more)))
      out.push_back(std::move(one));
  }
  return out;
}

}  // namespace

std::string varied(std::string_view text, const Variation& variation) {
  if (variation == Variation()) return std::string(text);
  std::vector<std::string> lines;
  const std::string plain = with_plain_lines(text);
  for (const std::string_view written : lines_in(plain)) {
    std::string line = with_replacements(written, variation);
    if (variation.seed != 0 && cluster_in(line)) line = with_seed(std::move(line), variation.seed);
    lines.push_back(std::move(line));
  }
  for (std::size_t i = 0; i < lines.size(); ++i) {
    if (lines[i].starts_with("ask ")) shuffle_choices(lines, i, variation.seed);
  }
  std::string out;
  for (const std::string& line : lines) out += line + "\n";
  return out;
}

std::string mark_of(std::string_view student, std::string_view lab) {
  return text("{}{}\n{}{}\n", kHandedTo, student, kOfLab, lab);
}

std::optional<std::string> student_in(const std::string& file) {
  const auto bytes = platform::read_file(file).transform(script::utf8_text);
  if (!bytes || !bytes->starts_with(kHandedTo)) return std::nullopt;
  return bytes->substr(kHandedTo.size(), bytes->find_first_of("\r\n") - kHandedTo.size());
}

std::optional<std::string> lab_named_in(const std::string& file) {
  const auto bytes = platform::read_file(file).transform(script::utf8_text);
  if (!bytes || !bytes->starts_with(kHandedTo)) return std::nullopt;
  const std::vector<script::SourceLine> lines = script::lines_of(file, *bytes);
  if (lines.size() < 2 || !lines[1].text.starts_with(kOfLab)) return std::nullopt;
  return lines[1].text.substr(kOfLab.size());
}

Variation variation_for(const std::string& file, std::string_view student, std::uint32_t model,
                        std::string* why) {
  const auto bytes = platform::read_file(file);
  if (student.empty() || !bytes || student_in(file)) return {};
  // Up to 0.4.3, a lab in UTF-16 had no variants, and its records must replay without one.
  if (model <= server::server_model_of("0.4.3") && bytes->contains('\0')) return {};
  const std::vector<script::SourceLine> lines = all_lines(file, *bytes);
  for (std::uint64_t attempt = 0; attempt < kMaxTries; ++attempt) {
    Variation out{.seed = orrery::combine(digest_bytes(student), attempt), .replacements = {}};
    Rng rng(out.seed);
    choose_replacements(lines, rng, out);
    // The last attempts keep the members' names, which may appear in IDs and addresses.
    if (attempt + 2 < kMaxTries) exchange_members(lines, rng, out);
    auto play = ScriptPlayer::open(file, out);
    if (play && model != server::kServerModel) play->session().interpreter().use_model(model);
    const auto played = play ? play->to_end() : fail(play.error());
    if (played) return out;
    if (why != nullptr && attempt == 0) *why = played.error().detail;
  }
  return {};
}

}  // namespace orrery::course
