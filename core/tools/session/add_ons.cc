#include "session/add_ons.h"

#include "base/text.h"

namespace orrery::course {
namespace {

// It is made on first use, because the add-ons register in no particular order.
AddOns& registered_add_ons() {
  static AddOns all;
  return all;
}

}  // namespace

AddOn::AddOn(void (*add_to)(AddOns& all)) {
  add_to(registered_add_ons());
}

const AddOns& add_ons() {
  return registered_add_ons();
}

const FileType* file_type_of(const std::string& path) {
  for (const FileType& type : add_ons().file_types) {
    if (type.is_of_type(path)) return &type;
  }
  return nullptr;
}

std::unexpected<Error> lacks_add_on(std::string_view what) {
  return fail(Errc::Unsupported,
              text("this build of Orrery cannot {}; configure it with -DORRERY_ADD_ONS=ON", what));
}

}  // namespace orrery::course
