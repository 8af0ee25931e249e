#include "sim/linearizability/value_types.h"

#include <utility>

#include "base/strings/split.h"

namespace orrery::linearizability {
namespace {

using Form = Edn::Kind;

std::optional<std::int64_t> number_of(const Edn& value) {
  return value.kind == Form::Word ? whole_number<std::int64_t>(value.text) : std::nullopt;
}

// Whether the value is [key value] or [version value]. For a compare-and-set, `value` is itself a pair.
bool has_two_parts(const ClientEvent& event, const Edn& value) {
  if (!value.is_pair()) return false;
  return !is_swap(event) || value.items[1].is_pair();
}

}  // namespace

bool is_swap(const ClientEvent& event) {
  return event.what == "cas" || event.what == "compare-and-set" || event.what == "compare-and-swap";
}

ValueParts parts_of(const ClientEvent& event, const ValueTypes& shape) {
  ValueParts out{.key = event.key.value_or(""), .version = {}, .value = event.value};
  const auto inner = [&] {
    Edn value = std::move(out.value.items[1]);
    out.value = std::move(value);
  };
  if (!event.key && shape.has_keys && has_two_parts(event, out.value)) {
    out.key = to_text(out.value.items[0]);
    inner();
  }
  if (shape.has_versions && has_two_parts(event, out.value)) {
    out.version = number_of(out.value.items[0]);
    inner();
  }
  return out;
}

void ValueTypeInference::see(const ClientEvent& event) {
  if (event.what == "txn") return see_transaction(event);
  if (event.type == ClientEvent::Type::Invoke) see_question(event);
  if (event.type == ClientEvent::Type::Ok) see_answer(event);
}

void ValueTypeInference::see_transaction(const ClientEvent& event) {
  for (const Edn& step : event.value.items) {
    const bool appends = !step.items.empty() && step.items[0].text == "append";
    has_list_appends_ = has_list_appends_ || appends;
  }
}

void ValueTypeInference::see_question(const ClientEvent& event) {
  const Edn* value = &event.value;
  const bool is_versioned = has_two_parts(event, *value) && value->items[0].kind == Form::Nil;
  const bool has_key = !event.key && has_two_parts(event, *value) && !is_versioned;
  invoked_by_key_[event.process] = has_key;
  if (!event.key) ++(has_key ? invoked_with_key_ : invoked_without_key_);
  if (has_key || is_versioned) value = &value->items[1];
  const bool is_inside =
      has_key && has_two_parts(event, *value) && value->items[0].kind == Form::Nil;
  if (is_versioned || is_inside) ++version_requests_;
  if (is_inside) value = &value->items[1];
  has_texts_ = has_texts_ || event.what == "get" || event.what == "put" || event.what == "append";
  if (event.what == "append") ++appends_;
  if (event.is_read() || is_swap(event)) return;
  ++(value->is_many() ? many_writes_ : single_writes_);
}

void ValueTypeInference::see_answer(const ClientEvent& event) {
  if (!event.is_read()) return;
  const Edn* value = &event.value;
  if (invoked_by_key_[event.process] && value->is_pair()) value = &value->items[1];
  if (value->kind == Form::Nil) return;
  ++reads_;
  const bool has_version = value->is_pair() && (value->items[0].kind == Form::Nil ||
                                                number_of(value->items[0]).has_value());
  if (has_version) ++pairs_read_;
  if (!value->is_many()) return;
  ++many_read_;
  if (first_many_ == 0) first_many_ = event.line;
}

ValueTypes ValueTypeInference::shape() const {
  ValueTypes out;
  out.has_keys = invoked_with_key_ > 0 && invoked_without_key_ == 0;
  const bool only_pairs = pairs_read_ > 0 && pairs_read_ == reads_;
  const bool only_answers = only_pairs && single_writes_ > 0 && many_writes_ + appends_ == 0;
  out.has_versions = version_requests_ > 0 || only_answers;
  out.appends_to_lists = has_list_appends_ || (appends_ > 0 && many_read_ > 0);
  out.begins_with_texts = has_texts_;
  const bool is_explained = out.has_versions || appends_ > 0 || many_writes_ > 0;
  out.is_odd = many_read_ > 0 && !is_explained;
  out.odd_line = first_many_;
  return out;
}

}  // namespace orrery::linearizability
