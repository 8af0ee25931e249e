#include "trace/event_list.h"

#include <algorithm>
#include <utility>

#include "base/assert.h"
#include "base/strings/ascii.h"
#include "proto/wire.h"

namespace orrery::trace {
namespace {

constexpr std::size_t kEventsInBlock = 128;
// A longer run of digits is stored as several numbers.
constexpr int kMaxDigitsOfANumber = 18;

std::uint64_t next_varint(const char*& at) {
  std::uint64_t out = 0;
  for (unsigned shift = 0;; shift += 7) {
    const auto byte = static_cast<unsigned char>(*at++);
    out |= std::uint64_t{byte & 0x7fU} << shift;
    if (byte < 0x80U) return out;
  }
}

// Puts a 0 in the place of each number, and appends the numbers. They get a 1 in front, to keep their leading zeros.
// Returns how many there were.
std::size_t take_numbers(std::string& words, std::string& numbers) {
  std::size_t count = 0;
  char* const begin = words.data();
  const char* const end = begin + words.size();
  char* to = begin;
  for (const char* from = begin; from != end;) {
    if (*from < '0' || *from > '9') {
      *to++ = *from++;
      continue;
    }
    std::uint64_t number = 1;
    for (int i = 0; i < kMaxDigitsOfANumber && from != end && is_digit(*from); ++i)
      number = 10 * number + static_cast<std::uint64_t>(*from++ - '0');
    wire::append_varint(numbers, number);
    *to++ = '0';
    ++count;
  }
  words.resize(static_cast<std::size_t>(to - begin));
  return count;
}

std::string in_lower_case(std::string_view words) {
  std::string out(words);
  for (char& letter : out) letter = lower_case(letter);
  return out;
}

// If one text contains another, the same is true of these.
std::string without_numbers(std::string_view words) {
  std::string out;
  for (const char letter : words) {
    if (!is_digit(letter)) {
      out += lower_case(letter);
    } else if (!out.ends_with('0')) {
      out += '0';
    }
  }
  return out;
}

}  // namespace

std::size_t EventList::number_of(Shape shape) {
  const Digest parties = combine(digest_of(shape.at), digest_of(shape.from));
  const Digest digest =
      combine(combine(digest_of(shape.wording), parties), static_cast<std::uint64_t>(shape.kind));
  const std::size_t* known = shapes_by_digest_.find(digest);
  if (known != nullptr && shapes_[*known] == shape) return *known;
  shape.wording.shrink_to_fit();
  shapes_by_digest_.put(digest, shapes_.size());
  shapes_.push_back(std::move(shape));
  return shapes_.size() - 1;
}

void EventList::push_back(const TraceEvent& event) {
  if (size_ % kEventsInBlock == 0) {
    if (!blocks_.empty()) blocks_.back().bytes.shrink_to_fit();
    blocks_.push_back({.first_step = event.step, .earlier_request = last_.request});
    last_ = {.step = event.step, .request = last_.request};
  }
  Shape shape{.kind = event.kind, .at = event.at, .from = event.from, .wording = event.text};
  std::string numbers;
  shape.numbers = take_numbers(shape.wording, numbers);
  std::string& bytes = blocks_.back().bytes;
  wire::append_varint(bytes, number_of(std::move(shape)));
  wire::append_varint(bytes, event.step - last_.step);
  wire::append_varint(bytes, static_cast<std::uint64_t>(event.when.value() - last_.when.value()));
  wire::append_varint(bytes, event.request);
  bytes += numbers;
  last_.step = event.step;
  last_.when = event.when;
  if (event.request != 0) last_.request = event.request;
  if (decoded_block_ == blocks_.size() - 1) decoded_block_ = SIZE_MAX;
  ++size_;
}

void EventList::forget_after(std::size_t position) {
  const std::size_t kept = count(position);
  if (kept == size_) return;
  Row last = kept == 0 ? Row() : row(kept - 1);
  last.request = last_request(position);
  blocks_.resize((kept + kEventsInBlock - 1) / kEventsInBlock);
  if (kept > 0) blocks_.back().bytes.resize(last.end);
  size_ = kept;
  last_ = last;
  decoded_block_ = SIZE_MAX;
}

const std::vector<EventList::Row>& EventList::rows_of(std::size_t block) const {
  if (std::exchange(decoded_block_, block) == block) return decoded_;
  decoded_.clear();
  const char* const begin = blocks_[block].bytes.data();
  const char* const end = begin + blocks_[block].bytes.size();
  Row one{.step = blocks_[block].first_step};
  for (const char* at = begin; at != end;) {
    one.shape = static_cast<std::size_t>(next_varint(at));
    one.step += static_cast<std::size_t>(next_varint(at));
    one.when = one.when + static_cast<std::int64_t>(next_varint(at));
    one.request = static_cast<RequestNumber>(next_varint(at));
    one.numbers = static_cast<std::size_t>(at - begin);
    for (std::size_t i = shapes_[one.shape].numbers; i > 0; --i) next_varint(at);
    one.end = static_cast<std::size_t>(at - begin);
    decoded_.push_back(one);
  }
  return decoded_;
}

const EventList::Row& EventList::row(std::size_t place) const {
  check(place < size_, "an event that is asked for exists");
  return rows_of(place / kEventsInBlock)[place % kEventsInBlock];
}

TraceEvent EventList::outline(std::size_t place) const {
  const Row& one = row(place);
  const Shape& shape = shapes_[one.shape];
  return {.step = one.step,
          .when = one.when,
          .kind = shape.kind,
          .at = shape.at,
          .from = shape.from,
          .request = one.request};
}

TraceEvent EventList::operator[](std::size_t place) const {
  TraceEvent out = outline(place);
  const Row& one = row(place);
  const char* numbers = blocks_[place / kEventsInBlock].bytes.data() + one.numbers;
  std::string_view rest = shapes_[one.shape].wording;
  for (std::size_t at = rest.find('0'); at != std::string_view::npos; at = rest.find('0')) {
    out.text += rest.substr(0, at);
    out.text.append(std::to_string(next_varint(numbers)), 1);
    rest.remove_prefix(at + 1);
  }
  out.text += rest;
  return out;
}

std::size_t EventList::count(std::size_t position) const {
  const auto later = std::ranges::upper_bound(blocks_, position, {}, &Block::first_step);
  if (later == blocks_.begin()) return 0;
  const auto block = static_cast<std::size_t>(later - blocks_.begin()) - 1;
  const std::vector<Row>& rows = rows_of(block);
  const auto next = std::ranges::upper_bound(rows, position, {}, &Row::step);
  return block * kEventsInBlock + static_cast<std::size_t>(next - rows.begin());
}

RequestNumber EventList::last_request(std::size_t position) const {
  const std::size_t end = count(position);
  if (end == 0) return 0;
  const std::size_t block = (end - 1) / kEventsInBlock;
  for (std::size_t place = end; place > block * kEventsInBlock; --place) {
    if (const RequestNumber request = row(place - 1).request) return request;
  }
  return blocks_[block].earlier_request;
}

EventList::TextSearch::TextSearch(const EventList& list, std::string_view query)
    : list_(&list),
      query_(in_lower_case(query)),
      wording_(without_numbers(query)),
      has_digits_(wording_.contains('0')) {}

bool EventList::TextSearch::finds(std::size_t place) {
  const std::size_t shape = list_->row(place).shape;
  if (shape >= verdicts_.size()) verdicts_.resize(list_->shapes_.size());
  Verdict& verdict = verdicts_[shape];
  if (verdict == Verdict::Unknown) {
    const bool fits = without_numbers(list_->shapes_[shape].wording).contains(wording_);
    verdict = fits ? Verdict::Possible : Verdict::Absent;
  }
  if (verdict == Verdict::Absent) return false;
  return !has_digits_ || in_lower_case((*list_)[place].text).contains(query_);
}

}  // namespace orrery::trace
