#include "gui/session/figure/book.h"

#include <array>
#include <cctype>
#include <utility>

#include "base/strings/split.h"
#include "base/text.h"
#include "platform/files.h"
#include "platform/user_directories.h"

namespace orrery::gui {
namespace {

// The first row whose text is in the path applies.
constexpr auto kSectionsOfFiles = std::to_array<std::pair<std::string_view, std::string_view>>({
    {"/election.cc", "02-elections.md#an-election"},
    {"/leader_stability.cc", "02-elections.md#why-ask-before-campaigning"},
    {"/leader_transfer.cc", "02-elections.md#how-long-is-a-cluster-without-a-leader"},
    {"/replication_flow.cc", "03-replication.md#does-the-leader-wait-for-each-reply"},
    {"/raft/log.cc", "03-replication.md#repairing-a-log"},
    {"/reads.cc", "04-reads.md#readindex"},
    {"/read_lane", "04-reads.md#readindex"},
    {"/held_read", "04-reads.md#readindex"},
    {"/serve_read", "08-revisions.md#the-key-index"},
    {"membership", "05-snapshots.md#changing-the-members"},
    {"conf_change", "05-snapshots.md#changing-the-members"},
    {"snapshot", "05-snapshots.md#sending-a-snapshot"},
    {"/raft/st", "02-elections.md#an-election"},
    {"/raft/", "03-replication.md#the-consistency-check"},
    {"/raft_lane", "06-wal.md#sync-before-you-speak"},
    {"/wal/", "06-wal.md#what-is-in-the-file"},
    {"defrag", "10-compaction.md#defragmentation"},
    {"compact", "10-compaction.md#in-the-background-in-batches"},
    {"/backend", "07-backend.md#how-does-bbolt-commit"},
    {"victim", "11-watches.md#slow-clients"},
    {"sync", "11-watches.md#catching-up"},
    {"/catch_up", "11-watches.md#catching-up"},
    {"/containers/", "12-interval-tree.md#looking-up-a-key"},
    {"/watch/", "11-watches.md#notifying"},
    {"/watches/", "11-watches.md#notifying"},
    {"/lock_program", "13-leases.md#locks"},
    {"lease", "13-leases.md#one-clock"},
    {"auth", "14-auth.md#when-is-a-write-checked"},
    {"/mvcc/", "08-revisions.md#one-counter-for-the-whole-store"},
    {"/restart.cc", "09-applying.md#the-consistent-index"},
    {"/recover.cc", "09-applying.md#the-consistent-index"},
    {"/apply", "01-put.md#apply"},
    {"/calls/", "01-put.md#propose"},
    {"/write_call", "01-put.md#propose"},
});

// As GitHub makes it.
std::string anchor_of(std::string_view heading) {
  std::string out;
  for (const char c : trimmed(heading.substr(heading.find_first_not_of('#')))) {
    const auto byte = static_cast<unsigned char>(c);
    if (std::isalnum(byte) != 0 || c == '_') out += static_cast<char>(std::tolower(byte));
    if (c == ' ' || c == '-') out += '-';
  }
  return out;
}

std::string_view text_between(std::string_view text, std::string_view open,
                              std::string_view close) {
  const std::size_t begin = std::min(text.find(open), text.size() - open.size()) + open.size();
  return text.substr(begin, text.find(close, begin) - begin);
}

// A question's answer is in the paragraphs that follow it.
void add_paragraph(std::string_view paragraph, bool& is_in_answer, std::vector<BookBlock>& out) {
  using enum BookBlock::Kind;
  if (paragraph.starts_with("</details>")) {
    is_in_answer = false;
  } else if (is_in_answer) {
    out.back().answer += text("{}\n\n", paragraph);
  } else if (paragraph.starts_with("<details><summary>")) {
    is_in_answer = true;
    out.push_back({Question, std::string(text_between(paragraph, "<summary>", "</summary>"))});
  } else if (paragraph.starts_with("![") && paragraph.ends_with(".svg)")) {
    out.push_back(
        {Figure, text("{}/{}.figure", book_folder(), text_between(paragraph, "](", ".svg)"))});
  } else if (paragraph.ends_with("\n```")) {
    if (paragraph.starts_with(kStepListing) && !out.empty() && out.back().kind == Figure) return;
    paragraph.remove_prefix(paragraph.find("```"));
    out.push_back({Code, std::string(text_between(paragraph, "\n", "\n```"))});
  } else if (paragraph.starts_with('#')) {
    out.push_back(
        {.kind = Heading, .text = std::string(paragraph), .anchor = anchor_of(paragraph)});
  } else {
    out.push_back({paragraph.starts_with('>') ? Aside : Text, std::string(paragraph)});
  }
}

}  // namespace

std::vector<std::string_view> paragraphs_of_chapter(std::string_view markdown) {
  std::vector<std::string_view> out;
  bool is_in_code = false;
  bool continues = false;
  for (const std::string_view line : lines_in(markdown)) {
    if (line.starts_with("```")) is_in_code = !is_in_code;
    if (!line.empty() && !continues) out.push_back(line);
    continues = is_in_code || !line.empty();
    if (!line.empty()) out.back() = {out.back().data(), line.data() + line.size()};
  }
  return out;
}

std::string book_folder() {
  const std::string share = platform::share_folder();
  return share.empty() ? "docs/book" : share + "/docs/book";
}

Result<std::vector<BookBlock>> read_chapter(std::string_view file) {
  const auto contents = platform::read_file(text("{}/{}", book_folder(), file));
  if (!contents) return fail(contents.error());
  std::vector<BookBlock> out;
  bool is_in_answer = false;
  for (const std::string_view paragraph : paragraphs_of_chapter(*contents))
    add_paragraph(paragraph, is_in_answer, out);
  return out;
}

std::string_view section_about(std::string_view source_path) {
  for (const auto& [part, section] : kSectionsOfFiles) {
    if (source_path.contains(part)) return section;
  }
  return {};
}

}  // namespace orrery::gui
