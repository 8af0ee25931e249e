#include "gui/scene/diagram/bands.h"

#include <algorithm>
#include <array>

#include "base/strings/split.h"
#include "base/text.h"
#include "gui/scene/queries/labels_and_tooltips.h"
#include "script/labs/lab_questions.h"

namespace orrery::scene {
namespace {

// A value of a member that is down cannot be computed.
DiagramCell computed_cell(const BandSource& source, std::string_view pattern) {
  auto value = script::fill_in_values(source.run, trimmed(pattern));
  if (!value) return {.text = "down", .tone = DiagramCell::Tone::Absent};
  std::erase_if(*value, [](char c) { return c == '"'; });
  if (value->size() > 1 && value->starts_with('[') && value->ends_with(']'))
    *value = value->substr(1, value->size() - 2);
  if (value->empty()) return {.text = "none", .tone = DiagramCell::Tone::Absent};
  // A duration ends with its milliseconds.
  const bool is_finer = value->ends_with("ns") || value->ends_with("us");
  if (const std::size_t unit = value->find("ms"); is_finer && unit != std::string::npos)
    value->resize(unit + 2);
  return {.text = *value};
}

std::pair<std::string, std::string_view> label_and_rest(std::string_view arguments) {
  const std::size_t colon = std::min(arguments.find(':'), arguments.size());
  return {std::string(trimmed(arguments.substr(0, colon))),
          arguments.substr(std::min(colon + 1, arguments.size()))};
}

// LABEL: HEADING = TEXT | TEXT
Diagram row_bands(const BandSource& source) {
  const auto [label, rest] = label_and_rest(source.arguments);
  DiagramBand band{.label = label};
  for (const std::string_view part : split_fields(rest, "|")) {
    const std::size_t equals = part.substr(0, part.find('{')).find(" = ");
    const bool has_heading = equals != std::string_view::npos;
    band.cells.push_back(computed_cell(source, has_heading ? part.substr(equals + 3) : part));
    if (has_heading) band.cells.back().above = trimmed(part.substr(0, equals));
  }
  return {band};
}

// LABEL: TEXT, in which `m.` stands for each member
Diagram each_bands(const BandSource& source) {
  const auto [label, rest] = label_and_rest(source.arguments);
  DiagramBand band{.label = label};
  for (std::uint32_t no = 1; no <= source.world().member_count(); ++no) {
    std::string pattern(rest);
    for (const char* use : {"{m.", "(m."}) {
      for (std::size_t at = 0; (at = pattern.find(use, at)) != std::string::npos;)
        pattern.replace(at + 1, 1, text("n{}", no));
    }
    const server::Member& member = source.world().member(no);
    band.cells.push_back(member.up() ? computed_cell(source, pattern)
                                     : band_of_stopped({}, member).cells.front());
    band.cells.back().above = text("n{}", no);
  }
  return {band};
}

Diagram channel_bands(const BandSource& source) {
  Diagram out = stream_bands(source);
  out.resize(std::min<std::size_t>(out.size(), 1));
  return out;
}

struct BandKind {
  std::string_view name;
  Diagram (*read)(const BandSource&);
};

constexpr std::array kBandKinds{
    BandKind{"logs", log_bands},        BandKind{"messages", message_bands},
    BandKind{"lanes", lane_bands},      BandKind{"wal", wal_bands},
    BandKind{"keys", key_bands},        BandKind{"records", record_bands},
    BandKind{"index", index_bands},     BandKind{"buffers", buffer_bands},
    BandKind{"pages", page_bands},      BandKind{"files", file_bands},
    BandKind{"calls", call_bands},      BandKind{"watchers", watcher_bands},
    BandKind{"events", event_bands},    BandKind{"stream", stream_bands},
    BandKind{"tree", range_tree_bands}, BandKind{"leases", lease_bands},
    BandKind{"locks", lock_bands},      BandKind{"row", row_bands},
    BandKind{"each", each_bands},       BandKind{"reads", held_read_bands},
    BandKind{"saved", saved_bands},     BandKind{"hashes", hash_bands},
    BandKind{"channel", channel_bands}};

}  // namespace

std::vector<std::uint32_t> BandSource::members() const {
  std::vector<std::uint32_t> named;
  std::vector<std::uint32_t> all;
  for (std::uint32_t no = 1; no <= world().member_count(); ++no) {
    all.push_back(no);
    if (has(text("n{}", no))) named.push_back(no);
  }
  return named.empty() ? all : named;
}

std::uint64_t BandSource::number(std::uint64_t otherwise) const {
  for (const std::string_view word : split_fields(arguments)) {
    if (const auto found = whole_number(word)) return *found;
  }
  return otherwise;
}

bool BandSource::has(std::string_view word) const {
  return std::ranges::count(split_fields(arguments), word) > 0;
}

std::string pair_label(const mvccpb::KeyValue& pair) {
  constexpr std::size_t kLongestValue = 12;
  if (pair.value.empty() || pair.value.size() > kLongestValue) return bytes_text(pair.key, 16);
  return text("{} = {}", bytes_text(pair.key, 16), bytes_text(pair.value));
}

DiagramBand band_of_stopped(std::string label, const server::Member& member) {
  return {.label = std::move(label),
          .cells = {{.text = role_label(member), .tone = DiagramCell::Tone::Absent}}};
}

Result<void> add_bands(Diagram& diagram, std::string_view line, BandSource source) {
  line = trimmed(line);
  const std::string_view name = line.substr(0, line.find(' '));
  const auto kind = std::ranges::find(kBandKinds, name, &BandKind::name);
  if (kind == kBandKinds.end()) {
    std::string names;
    for (const BandKind& one : kBandKinds) names += text("{}, ", one.name);
    return fail(Errc::Syntax, text("expected one of {}found {}", names, quoted(name)));
  }
  source.arguments = line.substr(name.size());
  Diagram bands = kind->read(source);
  if (!bands.empty()) bands.front().begins_group = true;
  std::ranges::move(bands, std::back_inserter(diagram));
  return {};
}

}  // namespace orrery::scene
