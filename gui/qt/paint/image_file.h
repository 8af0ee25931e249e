// Encodes an image in memory, because Qt's own writers would bypass the replacement rule (platform/output_file.h).
#pragma once

#include <string>

#include <QImage>
#include <QString>

#include "base/result.h"

namespace orrery::gui {

// Errors: the name's ending is no format that can be written.
Result<void> check_picture_name(const QString& name);
// The bytes of a file with this name, whose ending selects the format.
Result<std::string> image_file(const QImage& image, const QString& name);

}  // namespace orrery::gui
