#include "debugger/lines/value_text.h"

#include <algorithm>
#include <cstdlib>
#include <map>
#include <set>
#include <span>

#include "base/probes/value_reader.h"
#include "base/strings/ascii.h"
#include "base/strings/plural.h"
#include "base/strings/split.h"
#include "base/text.h"
#include "base/utf8.h"
#include "debugger/source/source_lookup.h"
#include "narration/key_and_entry_format.h"
#include "sim/world_lookups.h"

namespace orrery::debugger {
namespace {

using probes::ValueCopy;

// "N6orrery5watch5PlaceE" is orrery::watch::Place. Every supported compiler spells a type so.
std::string qualified_name(std::string_view type) {
  std::string out;
  if (type.starts_with('N')) type.remove_prefix(1);
  while (const auto length = leading_number<std::size_t>(type)) {
    type.remove_prefix(std::to_string(length).size());
    const std::string_view part = type.substr(0, length);
    if (!part.starts_with("_GLOBAL__N")) out += text("{}{}", out.empty() ? "" : "::", part);
    type.remove_prefix(part.size());
  }
  return out;
}

std::string_view last_name(std::string_view qualified) {
  return qualified.substr(qualified.rfind(':') + 1);
}

// The embedded files that declare each `enum class`, by its last name.
const std::multimap<std::string_view, std::string_view>& files_of_enums() {
  static const auto all = [] {
    constexpr std::string_view kHeading = "enum class ";
    std::multimap<std::string_view, std::string_view> out;
    for (const EmbeddedSource& source : embedded_sources()) {
      for (std::size_t at = 0; (at = source.text.find(kHeading, at)) != std::string_view::npos;) {
        at += kHeading.size();
        out.emplace(source.text.substr(at, source.text.find(' ', at) - at), source.path);
      }
    }
    return out;
  }();
  return all;
}

// Empty if no embedded file declares it.
std::string find_enumerator(std::string_view type, std::int64_t number) {
  const std::string name = qualified_name(type);
  for (auto [file, end] = files_of_enums().equal_range(last_name(name)); file != end; ++file) {
    for (const code_outline::EnumOutline& one : source_file(file->second)->outline().enums) {
      const auto found =
          std::ranges::find(one.enumerators, number, &code_outline::EnumOutline::Enumerator::value);
      if (one.name == name && found != one.enumerators.end()) return found->name;
    }
  }
  return {};
}

// Those that are left out could act on a terminal, break the line or reverse it.
bool is_shown_as_text(const Rune& rune) {
  const auto is_in = [&](std::uint32_t first, std::uint32_t last) {
    return first <= rune.code && rune.code <= last;
  };
  return rune.code >= ' ' && !is_in(0x7f, 0x9f) && !is_in(0x2028, 0x202e) && !is_in(0x2066, 0x2069);
}

std::string recorded_bytes_text(const ValueCopy& value) {
  const auto size = static_cast<std::size_t>(value.number);
  const bool is_cut = size > value.bytes.size();
  std::size_t binary_bytes = 0;
  std::string out = "\"";
  for (std::string_view rest = value.bytes; !rest.empty();) {
    const Rune rune = first_rune(rest);
    const auto byte = static_cast<unsigned char>(rest.front());
    if (is_cut && byte >= 0xc2 && rest.size() < multibyte_length(byte)) break;
    const std::size_t length = is_shown_as_text(rune) ? rune.length : 0;
    const std::size_t blank = std::string_view("\n\r\t").find(rest.front());
    out += rest.substr(0, length);
    if (length == 0) out += text("\\x{:02x}", byte);
    // A key may end in a zero. A message of protobuf often begins with a line break.
    if (length == 0 && (blank == std::string_view::npos || rest.size() == value.bytes.size()))
      ++binary_bytes;
    rest.remove_prefix(std::max<std::size_t>(length, 1));
  }
  if (binary_bytes > 1) return count_text(size, "byte");
  return out + (is_cut ? "\u2026\"" : "\"");
}

bool is_recorded_pair(const ValueCopy& value) {
  return std::string_view(value.type) == probes::kPairType;
}

// A list of pairs whose first halves have different names is a map.
void name_by_keys(ShownValue& list) {
  std::set<std::string_view> keys;
  for (const ShownValue& item : list.parts) {
    if (!is_recorded_pair(*item.recorded) || item.parts.size() != 2) return;
    const std::string& key = item.parts.front().text;
    if (key.empty() || key.ends_with(" bytes") || !keys.insert(key).second) return;
  }
  list.has_keys = !keys.empty();
  for (ShownValue& item : list.parts) {
    ShownValue entry = std::move(item.parts.back());
    entry.name = item.parts.front().text;
    entry.positions.insert(entry.positions.begin(), item.positions.front());
    item = std::move(entry);
  }
  // Members come in the order of their IDs, which means nothing to the user.
  if (std::ranges::all_of(list.parts, [](const ShownValue& one) {
        return one.name.size() == 2 && one.name[0] == 'n';
      }))
    std::ranges::sort(list.parts, {}, &ShownValue::name);
}

// A rounded time would hide a small change.
std::string exact_time_text(std::int64_t nanos) {
  constexpr std::int64_t kSecond = 1'000'000'000;
  const bool is_short = nanos > -kSecond && nanos < kSecond;
  const std::int64_t unit = is_short ? kSecond / 1000 : kSecond;
  std::string out = text("{}{}.{:0{}}", nanos < 0 ? "-" : "", std::abs(nanos / unit),
                         std::abs(nanos % unit), is_short ? 6 : 9);
  out.erase(out.find_last_not_of('0') + 1);
  if (out.ends_with('.')) out.pop_back();
  return out + (is_short && nanos != 0 ? " ms" : " s");
}

// A list of lists or of flags has a slot for each bucket or the like, so its length says nothing.
bool is_table(const ShownValue& value) {
  using Shape = ValueCopy::Shape;
  if (value.recorded->shape != Shape::List || value.has_keys || value.parts.size() < 2)
    return false;
  const Shape first = value.parts.front().recorded->shape;
  return (first == Shape::List || first == Shape::Bool) &&
         value.recorded->number > std::ssize(value.parts);
}

bool is_set(const ShownValue& value) {
  const ValueCopy& recorded = *value.recorded;
  if (is_table(value)) return std::ranges::any_of(value.parts, is_set);
  if (recorded.shape == ValueCopy::Shape::Enum) return true;
  if (recorded.shape != ValueCopy::Shape::Struct) return recorded.number != 0;
  return !value.text.empty();
}

// "n3, leader"
std::string name_of_raft(std::span<const ValueCopy> state, std::uint32_t member) {
  const auto role = std::ranges::find(state, std::string_view("role"), [](const ValueCopy& one) {
    return std::string_view(one.name);
  });
  if (role == state.end() || member == 0) return {};
  std::string name(last_name(qualified_name(role->type)));
  std::ranges::transform(name, name.begin(), lower_case);
  return text("n{}, {}", member, name);
}

std::string part_in_summary(const ShownValue& value, const ShownValue& part) {
  const bool is_plain_list = value.recorded->shape == ValueCopy::Shape::List && !value.has_keys;
  return is_plain_list || is_recorded_pair(*value.recorded) ? part.text
                                                            : text("{} {}", part.name, part.text);
}

}  // namespace

std::string summary_of(const ShownValue& value, std::size_t max_length) {
  const bool is_list = value.recorded->shape == ValueCopy::Shape::List;
  if (!value.earlier.empty()) return text("{} (earlier {})", value.text, value.earlier);
  if (!value.text.empty() && !is_list) return value.text;
  const bool is_small = value.parts.size() <= 2;
  std::string out;
  for (const ShownValue& part : value.parts) {
    if (part.text.empty() || (!is_list && !is_small && !is_set(part))) continue;
    const std::string more = part_in_summary(value, part);
    if (!out.empty() && out.size() + more.size() > max_length)
      return is_list ? value.text : out + ", \u2026";
    out += (out.empty() ? "" : ", ") + more;
  }
  if (!is_list) return out;
  return out.empty() || value.recorded->number > std::ssize(value.parts) ? value.text
                                                                         : "[" + out + "]";
}

std::string path_of_part(const std::string& path, const ShownValue& owner, const ShownValue& part) {
  if (path.empty()) return part.name;
  return owner.recorded->shape == ValueCopy::Shape::List ? text("{}[{}]", path, part.name)
                                                         : text("{}.{}", path, part.name);
}

std::string printed_value(const ShownValue& value) {
  constexpr std::size_t kMaxLength = 80;
  if (value.parts.empty()) return summary_of(value) + "\n";
  const bool is_list = value.recorded->shape == ValueCopy::Shape::List;
  std::string out = is_list || value.text.empty() ? "" : value.text + "\n";
  for (const ShownValue& part : value.parts) {
    const std::string summary = summary_of(part, kMaxLength);
    out += text("{} = {}\n", path_of_part(value.name, value, part),
                summary.empty() ? "\u2026" : summary);
  }
  return value.unread == 0 ? out : out + text("and {} more\n", value.unread);
}

void ValueNamer::add_parts(ShownValue& value) {
  const std::span<const ValueCopy> all(value.recorded, value.recorded->extent);
  const bool was_in_map = std::exchange(is_in_map_, is_recorded_pair(all.front()));
  std::int64_t count = 0;
  for (std::size_t at = 1; at < all.size(); at += all[at].extent, ++count) {
    std::optional<ShownValue> part = shown(all[at]);
    if (!part || part->name.ends_with("digest")) continue;
    if (part->name.empty()) part->name = std::to_string(count);
    value.parts.push_back(*std::move(part));
  }
  is_in_map_ = was_in_map;
  if (all.front().shape != ValueCopy::Shape::List) return;
  value.unread = static_cast<std::size_t>(std::max(all.front().number, count) - count);
  name_by_keys(value);
}

std::optional<ShownValue> ValueNamer::shown(const ValueCopy& value) {
  ShownValue out{.name = value.name,
                 .text = text_of(value),
                 .recorded = &value,
                 .positions = {value.position}};
  if (out.name.ends_with('_')) out.name.pop_back();  // a private member's
  add_parts(out);
  if (is_table(out)) out.text = text("[{}, {}, \u2026]", out.parts.front().text, out.parts[1].text);
  return out.text.empty() && out.parts.empty() ? std::nullopt : std::optional(std::move(out));
}

std::string ValueNamer::text_of(const ValueCopy& value) {
  using Shape = ValueCopy::Shape;
  switch (value.shape) {
    case Shape::Hidden: return {};
    case Shape::Bool: return value.number != 0 ? "true" : "false";
    case Shape::Signed:
    case Shape::Unsigned: return number_text(value);
    case Shape::Enum: return *value.type == '\0' ? "ok" : enumerator(value);
    case Shape::Bytes: return recorded_bytes_text(value);
    case Shape::None: return "none";
    case Shape::Unknown: return "unknown";
    case Shape::Struct: return name_of_struct(value);
    case Shape::List:
      return value.number == 0 ? "empty"
                               : count_text(static_cast<std::size_t>(value.number), "item");
  }
  return {};
}

std::string ValueNamer::number_text(const ValueCopy& value) {
  const auto is = [&](std::string_view tag) { return std::string_view(value.type).contains(tag); };
  const auto unsigned_number = static_cast<std::uint64_t>(value.number);
  if (value.number == INT64_MAX ||
      (value.number == -1 && value.shape == ValueCopy::Shape::Unsigned))
    return is("NanosTag") ? "never" : "max";
  if (is("NanosTag")) return exact_time_text(value.number);
  if (value.number == 0 && (is("NodeIdTag") || is("LeaseIdTag"))) return "none";
  if (is("NodeIdTag")) {
    const std::uint32_t no = narration::number_of(after_, NodeId(unsigned_number));
    return no == 0 ? text("{:x}", unsigned_number) : text("n{}", no);
  }
  if (is("LeaseIdTag")) {
    if (!leases_) leases_.emplace(after_);
    return leases_->name_of(LeaseId(value.number));
  }
  return value.shape == ValueCopy::Shape::Signed ? std::to_string(value.number)
                                                 : std::to_string(unsigned_number);
}

std::string ValueNamer::name_of_struct(const ValueCopy& value) {
  const std::string type = qualified_name(value.type);
  const std::span<const ValueCopy> all(&value, value.extent);
  if (type == "orrery::Error") {
    // An error that was moved elsewhere has only its code left.
    const std::string detail = all.size() > 1 ? recorded_bytes_text(all.back()) : "";
    return detail.size() > 2 ? "error " + detail : "";
  }
  const bool is_tag = value.address == nullptr && type.starts_with("orrery");
  if (all.size() == 1) return is_tag ? std::string(last_name(type)) : "";
  if (type == "orrery::watch::Watcher") return is_in_map_ ? "" : name_of_watcher(all.subspan(1));
  if (type == "orrery::raft::State") return name_of_raft(all, member_);
  if (all.size() != 3) return {};
  if (type == "orrery::mvcc::Revision") return text("{}.{}", all[1].number, all[2].number);
  if (type == "orrery::server::Address") {
    const bool is_client = all[1].number == static_cast<int>(server::Address::Kind::Client);
    return text("{}{}", is_client ? 'c' : 'n', all[2].number);
  }
  if (type != "orrery::watch::WatcherKey") return {};
  return name_of({watch::StreamId(static_cast<std::uint64_t>(all[1].number)), all[2].number});
}

// A Watcher does not have its own key, so it has a name only if no other one was created with the same request.
std::string ValueNamer::name_of_watcher(std::span<const ValueCopy> fields) {
  const server::VolatileState* memory = sim::find_running(after_, member_);
  const auto field = [&](std::string_view name) {
    const auto found =
        std::ranges::find_if(fields, [&](const ValueCopy& one) { return one.name == name; });
    return found == fields.end() ? ValueCopy() : *found;
  };
  if (memory == nullptr) return {};
  const ValueCopy key = field("key");
  const ValueCopy end = field("range_end");
  const std::int64_t start = field("start_revision").number;
  std::optional<watch::WatcherKey> found;
  for (const auto& [watcher_key, one] : memory->watches.watchers()) {
    if (one.start_revision != start || one.key.view() != key.bytes ||
        one.range_end.view() != end.bytes)
      continue;
    if (std::exchange(found, watcher_key)) return {};
  }
  return found ? name_of(*found) : "";
}

std::string ValueNamer::name_of(const watch::WatcherKey& key) {
  for (const sim::World* world : {&after_, &before_}) {
    if (sim::find_running(*world, member_) == nullptr) continue;
    const narration::WatcherOwner owner =
        (world == &after_ ? owners_after_ : owners_before_).find(key);
    if (owner.is_named) return owner.name;
  }
  return to_text(key);
}

const std::string& ValueNamer::enumerator(const ValueCopy& value) {
  const auto [known, is_new] = enumerators_.try_emplace({value.type, value.number});
  if (is_new) known->second = find_enumerator(value.type, value.number);
  return known->second;
}

}  // namespace orrery::debugger
