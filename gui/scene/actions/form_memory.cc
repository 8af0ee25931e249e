#include "gui/scene/actions/form_memory.h"

#include <algorithm>

#include "base/strings/split.h"
#include "gui/scene/queries/member_status.h"
#include "script/console/show/world_terms.h"

namespace orrery::scene {
namespace {

// A member may have crashed since, or a lease may have expired.
bool field_offers(const FormField& field, const std::string& value) {
  const auto is_option = [&](std::string_view one) {
    return std::ranges::find(field.options, one, &FormOption::value) != field.options.end();
  };
  if (field.kind == FormField::Kind::One) return is_option(value);
  return field.kind != FormField::Kind::Many ||
         std::ranges::all_of(split_fields(value, ","), is_option);
}

}  // namespace

void FormMemory::remember(const Form& form, const FormValues& values) {
  for (const FormField& field : form.fields) {
    const auto given = values.find(field.name);
    const std::string& value = given == values.end() ? field.value : given->second;
    if (field.label == kEndpointLabel) {
      endpoint_ = value;
      was_partitioned_ =
          !value.empty() && is_partitioned(*form.world, script::member_number(*form.world, value));
    } else {
      entries_[{form.id, field.name}] = {.value = value, .replaced_default = field.value};
    }
  }
}

FormValues FormMemory::recall(const Form& form, const Ref& selected) const {
  FormValues out;
  for (const FormField& field : form.fields) {
    const auto last = entries_.find({form.id, field.name});
    if (last != entries_.end() && last->second.replaced_default == field.value &&
        field_offers(field, last->second.value)) {
      out[field.name] = last->second.value;
    }
    // A request to a partitioned member would only time out, unless the user has chosen it for that reason.
    if (field.label == kEndpointLabel && selected.member == 0 && !endpoint_.empty() &&
        field_offers(field, endpoint_) &&
        (was_partitioned_ ||
         !is_partitioned(*form.world, script::member_number(*form.world, endpoint_)))) {
      out[field.name] = endpoint_;
    }
  }
  return out;
}

}  // namespace orrery::scene
