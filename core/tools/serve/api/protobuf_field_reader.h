// FieldReader iterates over the fields of a protobuf message without a schema.
#pragma once

#include "proto/wire.h"

namespace orrery::net {

using wire::Field;

// Takes fields from the front of a message.
class FieldReader {
 public:
  explicit FieldReader(BytesView bytes) : rest_(bytes) {}

  bool at_end() const { return rest_.empty() || broken_; }
  bool broken() const { return broken_; }

  Field next() {
    Field field;
    broken_ = !wire::take_field(rest_, field);
    return field;
  }

 private:
  BytesView rest_;
  bool broken_ = false;
};

}  // namespace orrery::net
