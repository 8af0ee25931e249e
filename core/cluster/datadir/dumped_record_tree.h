// Tree is the generic form of a dumped WAL or backend record: a named value with children in on-disk order. One
// printer can therefore render everything in a data directory.
// As text: KIND name=value name={name=value} name=[value value], with bytes quoted like Go's %q.
// As JSON: {"kind":"KIND","name":value,...}, with bytes in base64 as in etcdctl.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "base/blob.h"

namespace orrery::datadir {

struct Tree {
  enum class Kind : std::uint8_t {
    Bool,
    Int,
    Uint,
    Id,    // Uint, shown in hex
    Text,  // text for display, printed without quotes
    Bytes,
    Json,  // bytes that are already JSON
    Object,
    List,
  };
  std::string name;  // the field name; the record's kind at the top; "" in a list
  Kind kind = Kind::Object;
  std::uint64_t number = 0;  // Bool, Int (two's complement), Uint, Id
  Bytes bytes;               // Words, Bytes, Json
  std::vector<Tree> children;

  // Adds a child, and returns this tree so that calls can be chained.
  Tree& add(Tree child) & {
    children.push_back(std::move(child));
    return *this;
  }

  // Adds all children of another tree.
  Tree& add_all(Tree other) &;

  // Returns the child with this name, or null.
  const Tree* find(std::string_view member) const;

  friend bool operator==(const Tree&, const Tree&) = default;
};

Tree object(std::string name, std::vector<Tree> members = {});
Tree list(std::string name);
Tree boolean(std::string name, bool value);
Tree integer(std::string name, std::int64_t value);
Tree number(std::string name, std::uint64_t value);
Tree id(std::string name, std::uint64_t value);
Tree text_node(std::string name, std::string_view value);
Tree bytes(std::string name, BytesView value);
// Returns a node that shows the bytes as they are if they are valid JSON, and quoted otherwise.
Tree json(std::string name, BytesView value);

std::string to_text(const Tree& tree);
std::string to_json(const Tree& tree);

}  // namespace orrery::datadir
