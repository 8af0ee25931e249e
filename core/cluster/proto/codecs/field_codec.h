// Implements a generic protobuf encoder and decoder driven by a message's field list. A field's number is its
// position in fields(), unless the message defines kNumbers. Zero and empty fields are omitted, but a non-optional
// nested struct is always written, as in etcd's Go code. A message whose wire layout differs from its struct has a
// WireAdapter.
//   invariant: decoding an encoded value gives an equal value, and unknown fields are skipped.
//   note: a field with the wrong wire type is rejected, as in etcd; libprotobuf treats it as unknown.
//   from: protobuf's encoding guide
#pragma once

#include <algorithm>
#include <cstring>
#include <optional>
#include <string>
#include <type_traits>
#include <utility>
#include <vector>

#include "base/containers/tagged_union.h"
#include "base/text.h"
#include "proto/codec.h"
#include "proto/codecs/enumerators.h"
#include "proto/wire.h"

namespace orrery::wire {

// The message's name in decoding errors. If it is empty, the caller names the message.
template <class M>
inline constexpr std::string_view kName;

// Specialize this to encode a message M as another struct. That struct is constructed from an M, and its value()
// returns the M. If it can be empty, it starts empty before decoding.
template <class M>
struct WireAdapter {};
template <class M>
concept HasWireAdapter = !std::is_empty_v<WireAdapter<M>>;

// A package that declares writes_zeros() uses proto2, in which etcd encodes numbers and strings even if they are zero
// or empty.
template <class M>
concept WritesZeros = requires(const M* message) { writes_zeros(message); };

template <class T>
inline constexpr bool kIsOptional = false;
template <class T>
inline constexpr bool kIsOptional<std::optional<T>> = true;
template <class T>
inline constexpr bool kIsVector = false;
template <class T>
inline constexpr bool kIsVector<std::vector<T>> = true;
template <class T>
concept IsStrong = requires(const T& value) {
  typename T::rep;
  value.value();
};
template <class T>
concept IsNumber = std::is_enum_v<T> || std::is_integral_v<T> || IsStrong<T>;
template <class T>
concept IsText =
    std::is_same_v<T, std::string> || std::is_same_v<T, Blob> || std::is_same_v<T, BytesView>;

// visit(number, name, field) for each field, in the order of fields().
template <class M, class Visit>
void visit_numbered(const M& message, Visit&& visit) {
  unsigned place = 0;
  message.fields([&](const char* name, const auto& field) {
    if constexpr (requires { M::kNumbers; }) {
      visit(unsigned{M::kNumbers[place++]}, name, field);
    } else {
      visit(++place, name, field);
    }
  });
}

// -- writing, in two passes: one counts the bytes, and one writes them

struct Counted {
  std::size_t size = 0;

  void number(std::uint64_t value) { size += varint_size(value); }
  void bytes(BytesView value) { size += value.size(); }
};

struct WriteEnd {
  char* end;

  void number(std::uint64_t value) {
    for (; value >= 0x80; value >>= 7) *end++ = static_cast<char>(value | 0x80);
    *end++ = static_cast<char>(value);
  }
  void bytes(BytesView value) { end = std::ranges::copy(value, end).out; }
};

template <class Out, class M>
void write_fields(Out& out, const M& message);

template <class Out, bool kZeros>
class FieldWriter {
 public:
  explicit FieldWriter(Out& out) : out_(out) {}

  template <class T>
  void operator()(unsigned number, const char* /*name*/, const T& field) {
    if constexpr (kIsOptional<T>) {
      if (field) put(number, *field);
    } else if constexpr (kIsVector<T>) {
      put_all(number, field);
    } else if constexpr (kIsChoice<T>) {
      put_held(number, field);
    } else {
      if (!is_left_out(field)) put(number, field);
    }
  }

  template <class T>
  void put(unsigned number, const T& field) {
    out_.number(number << 3U | (IsNumber<T> ? 0U : 2U));
    if constexpr (IsNumber<T>) {
      out_.number(raw(field));
    } else if constexpr (IsText<T>) {
      out_.number(field.size());
      out_.bytes(field);
    } else {
      Counted counted;
      write_fields(counted, field);
      out_.number(counted.size);
      write_fields(out_, field);
    }
  }

 private:
  template <class T>
  static std::uint64_t raw(const T& number) {
    if constexpr (IsStrong<T>) {
      return static_cast<std::uint64_t>(number.value());
    } else {
      return static_cast<std::uint64_t>(number);
    }
  }

  template <class T>
  static bool is_left_out(const T& field) {
    if constexpr (IsNumber<T>) {
      return !kZeros && raw(field) == 0;
    } else if constexpr (IsText<T>) {
      return field.empty() && !(kZeros && std::is_same_v<T, std::string>);
    } else if constexpr (requires { WireAdapter<T>::is_left_out(field); }) {
      return WireAdapter<T>::is_left_out(field);
    } else {
      return false;
    }
  }

  // Repeated numbers are packed into one field, except in proto2.
  template <class T>
  void put_all(unsigned number, const std::vector<T>& list) {
    if constexpr (IsNumber<T> && !kZeros) {
      if (list.empty()) return;
      Counted counted;
      for (const T& item : list) counted.number(raw(item));
      out_.number(number << 3U | 2U);
      out_.number(counted.size);
      for (const T& item : list) out_.number(raw(item));
    } else {
      for (const T& item : list) put(number, item);
    }
  }

  // A oneof, whose alternatives are numbered from the field's own number on.
  template <class... Ts>
  void put_held(unsigned number, const Choice<Kinds<std::monostate, Ts...>>& field) {
    const auto put_it = [&]<class T>(const T& held) {
      if constexpr (!std::is_same_v<T, std::monostate>) {
        put(number + static_cast<unsigned>(field.index()) - 1, held);
      }
    };
    visit(put_it, field);
  }

  Out& out_;
};

template <class M>
constexpr bool numbers_ascend() {
  if constexpr (requires { M::kNumbers; }) return std::ranges::is_sorted(M::kNumbers);
  return true;
}

template <class M, class Writer>
void visit_in_number_order(const M& message, Writer& writer) {
  for (unsigned next = 1; next <= std::ranges::max(M::kNumbers); ++next) {
    visit_numbered(message, [&](unsigned number, const char* name, const auto& field) {
      if (number == next) writer(number, name, field);
    });
  }
}

template <class Out, class M>
void write_fields(Out& out, const M& message) {
  if constexpr (HasWireAdapter<M>) {
    write_fields(out, WireAdapter<M>(message));
  } else {
    FieldWriter<Out, WritesZeros<M>> writer(out);
    if constexpr (numbers_ascend<M>()) {
      visit_numbered(message, writer);
    } else {
      visit_in_number_order(message, writer);
    }
  }
}

// -- reading

// Keeps the first invalid value in a message that is otherwise well formed.
class FirstFault {
 public:
  void add(Errc code, std::string detail) {
    if (!any()) error_ = Error{.code = code, .detail = std::move(detail)};
  }

  bool any() const { return !error_.detail.empty(); }

  Error error_in(std::string_view message) const {
    return {error_.code, message.empty() ? error_.detail : text("{}: {}", message, error_.detail)};
  }

 private:
  Error error_;
};

// Walks a message's field list and its bytes together. Fields in ascending order, the usual case, take one pass; each
// out-of-order field may take another.
class MessageReader {
 public:
  MessageReader(BytesView bytes, FirstFault& faults, int depth = kMaxDepth)
      : rest_(bytes), faults_(faults), depth_(depth) {}

  // Returns false if the bytes are not a valid message.
  template <class M>
  bool read(M& message) {
    if constexpr (HasWireAdapter<M>) {
      auto adapter = [&] {
        if constexpr (std::is_default_constructible_v<WireAdapter<M>>) {
          return WireAdapter<M>();
        } else {
          return WireAdapter<M>(message);
        }
      }();
      if (!read(adapter)) return false;
      message = adapter.value(faults_);
    } else {
      next();
      while (field_.number != 0) {
        taken_ = false;
        visit_numbered(message, *this);
        if (!taken_) next();
      }
    }
    return fine_;
  }

  template <class T>
  void operator()(unsigned number, const char* name, const T& field) {
    // fields() passes const references, but the message being read is this reader's own, so the cast is safe.
    T& mine = const_cast<T&>(field);  // NOLINT(cppcoreguidelines-pro-type-const-cast)
    if constexpr (kIsChoice<T>) {
      take_one_of(number, name, mine);
    } else {
      while (number == field_.number) take(name, mine);
    }
  }

 private:
  void next() {
    taken_ = true;
    if (fine_ && !rest_.empty()) {
      fine_ = take_field(rest_, field_, depth_);
      if (fine_) return;
    }
    field_.number = 0;
  }

  template <class T>
  void take(const char* name, T& value) {
    store(name, value);
    next();
  }

  template <class... Ts>
  void take_one_of(unsigned number, const char* name, Choice<Kinds<std::monostate, Ts...>>& field) {
    const auto take_as = [&]<class T>(const T* /*kind*/) {
      for (; number == field_.number; next()) {
        if (!field.template holds<T>()) field = T();
        store(name, field.template as<T>());
      }
      ++number;
    };
    (take_as(static_cast<const Ts*>(nullptr)), ...);
  }

  template <class T>
  void store(const char* name, T& value) {
    if constexpr (kIsOptional<T>) {
      store(name, value ? *value : value.emplace());
    } else if constexpr (kIsVector<T>) {
      if (!IsNumber<typename T::value_type> || field_.type == WireType::Number) {
        return store(name, value.emplace_back());
      }
      if constexpr (IsNumber<typename T::value_type>) store_all(name, value);
    } else if constexpr (IsNumber<T>) {
      if (is(WireType::Number, name)) value = number_as<T>();
    } else if (!is(WireType::Bytes, name)) {
      return;
    } else if constexpr (IsText<T>) {
      value = T(field_.bytes);
    } else {
      fine_ = depth_ > 0 && MessageReader(field_.bytes, faults_, depth_ - 1).read(value);
    }
  }

  // Reads a packed repeated field.
  template <class T>
  void store_all(const char* name, std::vector<T>& list) {
    if (!is(WireType::Bytes, name)) return;
    while (fine_ && !field_.bytes.empty()) {
      fine_ = take_varint(field_.bytes, field_.value);
      list.push_back(number_as<T>());
    }
  }

  template <class T>
  T number_as() {
    if constexpr (std::is_enum_v<T>) {
      constexpr const Enumerators<T>& known = kEnumerators<T>;
      const auto number = static_cast<std::int32_t>(field_.value);
      if (number >= 0 && number <= static_cast<std::int32_t>(known.last))
        return static_cast<T>(number);
      faults_.add(known.beyond, text("{} {} is unknown", known.name, number));
      return T{};
    } else if constexpr (IsStrong<T>) {
      return T(static_cast<typename T::rep>(field_.value));
    } else {
      return static_cast<T>(field_.value);
    }
  }

  bool is(WireType type, const char* name) {
    if (field_.type == type) return true;
    faults_.add(Errc::Corrupt,
                text("the protobuf field {} is encoded with the wrong wire type", name));
    return false;
  }

  BytesView rest_;
  FirstFault& faults_;
  int depth_;
  Field field_{};  // the next one; number 0 = none is left
  bool taken_ = false;
  bool fine_ = true;
};

// -- a whole message

template <class M>
std::size_t Codec<M>::size(const M& message) {
  Counted counted;
  write_fields(counted, message);
  return counted.size;
}

template <class M>
void Codec<M>::append(Bytes& out, const M& message) {
  const std::size_t at = out.size();
  out.resize(at + size(message));
  WriteEnd written{out.data() + at};
  write_fields(written, message);
}

template <class M>
Result<M> Codec<M>::decode(BytesView bytes) {
  M message{};
  FirstFault faults;
  if (!MessageReader(bytes, faults).read(message)) {
    return fail(Errc::Corrupt, text("the data ({} bytes) cannot be decoded as a protobuf {}",
                                    bytes.size(), kName<M>.empty() ? "message" : kName<M>));
  }
  if (faults.any()) return fail(faults.error_in(kName<M>));
  return message;
}

}  // namespace orrery::wire
