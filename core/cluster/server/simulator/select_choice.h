// Makes Go's `select` a choice of the simulation where etcd has a race.
//
// When several cases of a select are ready, Go takes one at random. A lane takes the first ready case in the order of
// select_table(), unless a script, the debugger or the fuzzer has chosen another one for that member. The cases of a
// watch stream's send loop are not listed here, because each of them is an action of its own (lane.h).
//   from: etcd server/etcdserver/v3_server.go (requestCurrentIndex, processInternalRaftRequestOnce)
#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <span>
#include <string_view>

namespace orrery::server {

enum class Select : std::uint8_t { Read, Proposal };

// The cases of each select. The first is the default.
enum class ReadCase : std::uint8_t { LeaderChanged, Answer, Timeout };
enum class ProposalCase : std::uint8_t { Result, Timeout };

struct SelectRow {
  Select select = {};
  std::string_view name;
  std::span<const std::string_view> cases;  // in the order of the enumerators
  std::string_view sentence;                // what waits in the select, as a noun phrase

  std::optional<std::uint8_t> find_case(std::string_view word) const;
};

std::span<const SelectRow> select_table();
const SelectRow& row_of(Select select);

// The case that one member takes in each select, whenever that case is ready.
class SelectChoices {
 public:
  std::uint8_t of(Select select) const { return cases_[static_cast<std::size_t>(select)]; }
  void set(Select select, std::uint8_t choice) {
    cases_[static_cast<std::size_t>(select)] = choice;
  }
  bool are_default() const { return *this == SelectChoices(); }

  ReadCase read() const { return static_cast<ReadCase>(of(Select::Read)); }
  ProposalCase proposal() const { return static_cast<ProposalCase>(of(Select::Proposal)); }

  template <class F>
  void fields(F&& f) const {
    f("read", of(Select::Read)), f("proposal", of(Select::Proposal));
  }
  friend bool operator==(const SelectChoices&, const SelectChoices&) = default;

 private:
  std::array<std::uint8_t, 2> cases_{};
};

}  // namespace orrery::server
