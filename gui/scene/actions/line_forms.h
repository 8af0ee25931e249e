// Turns a line of a scenario back into the form that writes it, so that editing the line opens that form.
#pragma once

#include <optional>
#include <string_view>

#include "gui/scene/actions/forms.h"

namespace orrery::scene {

// The form whose defaults give this command in `world`, the one before the line. There is none if the command has
// anything that no field can hold, since submitting the form would then drop it.
std::optional<Form> form_of_line(std::string_view line, const sim::World& world);

}  // namespace orrery::scene
