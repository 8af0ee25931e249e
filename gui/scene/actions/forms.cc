#include "gui/scene/actions/forms.h"

#include <algorithm>
#include <array>

#include "base/text.h"
#include "gui/scene/actions/forms_parts.h"

namespace orrery::scene {
namespace {

constexpr std::array kRequestMenu{
    RequestMenuEntry{"put", "Put"},
    RequestMenuEntry{"get", "Get"},
    RequestMenuEntry{"delete", "Delete"},
    RequestMenuEntry{"txn", "Transaction"},
    RequestMenuEntry{"watch", "Watch"},
    RequestMenuEntry{"lease", "Lease", true},
    RequestMenuEntry{"lock", "Lock"},
    RequestMenuEntry{"auth", "Users and roles", true},
    RequestMenuEntry{"members", "Members"},
    RequestMenuEntry{"maintenance", "Maintenance"},
    RequestMenuEntry{"workload", "Sample workload", true},
};

std::vector<FormRow> all_form_rows() {
  std::vector<FormRow> out;
  for (const auto group :
       {cluster_forms(), key_forms(), service_forms(), auth_forms(), fault_forms()}) {
    out.insert(out.end(), group.begin(), group.end());
  }
  return out;
}

Result<FormRow> find_form_row(std::string_view id) {
  std::vector<std::string> known;
  for (const FormRow& row : all_form_rows()) {
    if (row.id == id) return row;
    known.emplace_back(row.id);
  }
  return fail(Errc::NotFound,
              text("there is no form \"{}\"; the forms are {}", id, joined(known, ", ")));
}

Result<Form> form_in_context(std::string_view id, const FormContext& context) {
  const auto row = find_form_row(id);
  if (!row) return fail(row.error());
  Form form{.id = std::string(id),
            .title = row->title,
            .summary = row->summary,
            .submit = row->submit,
            .world = std::make_shared<const sim::World>(context.world)};
  row->add_fields(context, form);
  return form;
}

}  // namespace

std::vector<std::string_view> form_ids() {
  std::vector<std::string_view> out;
  std::ranges::transform(all_form_rows(), std::back_inserter(out), &FormRow::id);
  return out;
}

std::span<const RequestMenuEntry> request_menu() {
  return kRequestMenu;
}

Result<Form> make_form(std::string_view id, const sim::World& world, const Ref& selected) {
  return form_in_context(id, {world, selected});
}

Result<Form> make_form(std::string_view id, const sim::Timeline& run, const Ref& selected) {
  return form_in_context(id, {run.world(), selected, &run});
}

bool field_applies(const Form& form, const FormField& field, const FormValues& values) {
  const auto other = std::ranges::find(form.fields, field.depends_on, &FormField::name);
  if (other == form.fields.end()) return true;
  const auto given = values.find(other->name);
  return std::ranges::count(field.depends_values,
                            given == values.end() ? other->value : given->second) > 0;
}

Result<std::vector<std::string>> form_commands(const Form& form, const FormValues& values) {
  const auto row = find_form_row(form.id);
  if (!row) return fail(row.error());
  FormReader read(form, values);
  FormLines lines = row->lines(read);
  if (read.error()) return fail(*read.error());
  return lines;
}

}  // namespace orrery::scene
