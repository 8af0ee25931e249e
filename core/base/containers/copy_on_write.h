// CopyOnWrite<T> is a copy-on-write box, which makes copying a World cost only a few reference counts. Read through *
// and write through edit(), which first copies the value if it is shared. The digest is cached until the next edit. To
// compile a large T's operations only once, put `extern template class orrery::CopyOnWrite<T>` in its header and
// `template class orrery::CopyOnWrite<T>` in its source file.
//   invariant: equality and digest are those of the value; sharing is not observable.
#pragma once

#include <cstddef>
#include <utility>

#include "base/digest.h"

namespace orrery {

template <class T>
class CopyOnWrite {
 public:
  CopyOnWrite() : box_(new Box{}) {}
  explicit CopyOnWrite(T value) : box_(new Box{.value = std::move(value)}) {}
  CopyOnWrite(const CopyOnWrite& other) : box_(other.box_) { ++box_->count; }
  CopyOnWrite(CopyOnWrite&& other) noexcept : box_(other.box_) {
    ++box_->count;
  }  // NOLINT: never leaves a null box
  ~CopyOnWrite() { release(); }

  CopyOnWrite& operator=(const CopyOnWrite& other) {
    CopyOnWrite copy(other);
    std::swap(box_, copy.box_);
    return *this;
  }

  CopyOnWrite& operator=(CopyOnWrite&& other) noexcept {
    std::swap(box_, other.box_);
    return *this;
  }

  const T& operator*() const { return box_->value; }

  const T* operator->() const { return &box_->value; }

  // The value for editing; valid until this CopyOnWrite is next copied or its digest read.
  T& edit() {
    if (box_->count > 1) take_own();
    box_->digest = 0;
    return box_->value;
  }

  // Reports whether both share one box, in which case they are equal.
  bool same_box(const CopyOnWrite& other) const { return box_ == other.box_; }

  Digest digest() const {
    if (box_->digest == 0) remember_digest();
    return box_->digest;
  }

  friend bool operator==(const CopyOnWrite& a, const CopyOnWrite& b) {
    return a.box_ == b.box_ || a.has_equal_value(b);
  }

 private:
  struct Box {
    std::size_t count = 1;
    Digest digest = 0;  // 0 = not computed since the last edit
    T value{};
  };

  void release() {
    if (--box_->count == 0) drop(box_);
  }

  void take_own();
  void remember_digest() const;
  bool has_equal_value(const CopyOnWrite& other) const;
  // Not inlined, because it is seldom reached, and g++ can mistake two handles to one box for a use after free.
  [[gnu::noinline]] static void drop(Box* box);

  Box* box_;
};

template <class T>
void CopyOnWrite<T>::take_own() {
  Box* own = new Box{.value = box_->value};
  --box_->count;
  box_ = own;
}

template <class T>
void CopyOnWrite<T>::remember_digest() const {
  const Digest computed = digest_of(box_->value);
  box_->digest = computed == 0 ? 1 : computed;
}

template <class T>
bool CopyOnWrite<T>::has_equal_value(const CopyOnWrite& other) const {
  return box_->value == other.box_->value;
}

template <class T>
void CopyOnWrite<T>::drop(Box* box) {
  delete box;
}

}  // namespace orrery
