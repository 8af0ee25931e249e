// Describes the debugger's small forms (New cluster, Put, Watch, Compact, ...) without a toolkit, and turns their
// values into console commands. The Qt application and the web app render the same descriptions, so a form has the
// same fields, defaults and errors in both, and everything that it does can be replayed from a script.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "base/result.h"
#include "gui/scene/base/picture.h"
#include "sim/timeline.h"
#include "sim/world.h"

namespace orrery::scene {

struct FormOption {
  std::string value;
  std::string label;
  std::string hint = {};  // a tooltip
};

struct FormField {
  enum class Kind : std::uint8_t {
    Text,
    Number,  // decimal digits; may be empty if the field has a placeholder
    Toggle,  // "1" or ""
    One,     // the value of one option
    Many,    // the values of any number of options, separated by commas
  };

  std::string name;
  std::string label;
  Kind kind = Kind::Text;
  std::string value = {};  // the default
  std::vector<FormOption> options = {};
  std::string placeholder = {};  // what an empty value means
  std::string hint = {};         // a tooltip
  // The field applies only while the field `depends_on` has one of the values `depends_values`.
  std::string depends_on = {};
  std::vector<std::string> depends_values = {};
};

struct Form {
  std::string id;
  std::string title;    // "Compact"
  std::string summary;  // one sentence that says what the form does
  std::string submit;   // the label of its button
  std::vector<FormField> fields = {};
  // The world in which the form was opened. It decides which commands are needed, such as `role add` for a new role.
  std::shared_ptr<const sim::World> world = {};
};

// Values by field name. A field that is missing has its default.
using FormValues = std::map<std::string, std::string, std::less<>>;

// "cluster", "put", "txn", "crash", ...
std::vector<std::string_view> form_ids();

struct RequestMenuEntry {
  std::string_view form;      // its id
  const char* label;          // without an ellipsis
  bool starts_group = false;  // a separator precedes it
};

// The toolbar's Request menu.
std::span<const RequestMenuEntry> request_menu();

// Builds a form with defaults from the world and from the selected member, key or revision. Fails for an unknown id.
Result<Form> make_form(std::string_view id, const sim::World& world, const Ref& selected = {});
// The same at a run's cursor. Its later steps and its other branches can rule out a command too.
Result<Form> make_form(std::string_view id, const sim::Timeline& run, const Ref& selected);

// Whether the field applies with these values. Front ends hide the fields that do not.
bool field_applies(const Form& form, const FormField& field, const FormValues& values);

// Returns the console lines that submitting the form runs, in order; most forms have one. An error names the field
// and says what would be valid. It is cheap enough to call on every keystroke for the preview.
Result<std::vector<std::string>> form_commands(const Form& form, const FormValues& values);

}  // namespace orrery::scene
