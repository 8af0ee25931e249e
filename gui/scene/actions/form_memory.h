// FormMemory lets a form open with the values that the user last submitted in it. A default that follows the run or
// the selection, such as the revision to compact, takes over again once it has changed. All requests share one
// "Send to".
#pragma once

#include <map>
#include <string>
#include <string_view>
#include <utility>

#include "gui/scene/actions/forms.h"

namespace orrery::scene {

// Of the field that chooses the member to which a request is sent.
inline constexpr std::string_view kEndpointLabel = "Send to";

class FormMemory {
 public:
  void remember(const Form& form, const FormValues& values);
  // The values to open the form with. A selected member takes precedence over the last "Send to".
  FormValues recall(const Form& form, const Ref& selected) const;

 private:
  struct Entry {
    std::string value;
    std::string replaced_default;
  };

  std::map<std::pair<std::string, std::string>, Entry> entries_;  // by form and field
  bool was_partitioned_ = false;  // the endpoint, when it was chosen
  std::string endpoint_;
};

}  // namespace orrery::scene
