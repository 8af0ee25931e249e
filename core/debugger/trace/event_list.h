// EventList stores the events of a long run in about ten bytes each. Most texts differ from an earlier one only in
// their numbers, as those of two heartbeats do. So each wording is stored once, and an event keeps only the numbers.
//   invariant: list[i] equals the i-th event that was appended
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "base/containers/ordered_map.h"
#include "base/digest.h"
#include "trace/step_event.h"

namespace orrery::trace {

class EventList {
 public:
  std::size_t size() const { return size_; }
  // Reading neighbors in turn is fastest. requires: place < size()
  TraceEvent operator[](std::size_t place) const;
  // The same without the text, which takes most of the time.
  TraceEvent outline(std::size_t place) const;
  // How many events have happened by `position`.
  std::size_t count(std::size_t position) const;
  // The request of the last event up to `position` that has one, or 0.
  RequestNumber last_request(std::size_t position) const;

  // requires: no event in the list has a later step or time
  void push_back(const TraceEvent& event);
  void forget_after(std::size_t position);

  // Tests whether events contain a text, ignoring case. It reads each wording once, and few events' numbers.
  //   requires: the list outlives it
  class TextSearch {
   public:
    TextSearch(const EventList& list, std::string_view query);
    bool finds(std::size_t place);

   private:
    enum class Verdict : std::uint8_t { Unknown, Absent, Possible };

    const EventList* list_;
    std::string query_;
    std::string wording_;  // of the query
    bool has_digits_;
    std::vector<Verdict> verdicts_;  // by shape
  };

 private:
  // All that events may have in common.
  struct Shape {
    EventKind kind = EventKind::Step;
    server::Address at = {};
    server::Address from = {};
    std::size_t numbers = 0;
    std::string wording = {};  // a 0 stands for each number

    friend bool operator==(const Shape&, const Shape&) = default;
  };
  struct Row {
    std::size_t shape = 0;
    std::size_t step = 0;
    Nanos when = {};
    RequestNumber request = 0;
    std::size_t numbers = 0;  // their offset in the block
    std::size_t end = 0;
  };
  // Each row has varints: its shape, its step and time less those of the row before, its request, and its numbers.
  struct Block {
    std::size_t first_step = 0;
    RequestNumber earlier_request = 0;  // the last one before the block
    std::string bytes = {};
  };

  std::size_t number_of(Shape shape);
  const std::vector<Row>& rows_of(std::size_t block) const;
  const Row& row(std::size_t place) const;

  std::vector<Shape> shapes_;
  OrderedMap<Digest, std::size_t> shapes_by_digest_;
  std::vector<Block> blocks_;
  std::size_t size_ = 0;
  Row last_;  // its request is the last one that any event had
  // The block that was read last.
  mutable std::size_t decoded_block_ = SIZE_MAX;
  mutable std::vector<Row> decoded_;
};

}  // namespace orrery::trace
