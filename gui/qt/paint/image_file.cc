#include "gui/qt/paint/image_file.h"

#include <QBuffer>
#include <QFileInfo>
#include <QImageWriter>

#include "base/text.h"

namespace orrery::gui {

namespace {

QByteArray picture_format_of(const QString& name) {
  return QFileInfo(name).suffix().toLower().toUtf8();
}

}  // namespace

Result<void> check_picture_name(const QString& name) {
  const QByteArray format = picture_format_of(name);
  if (format == "svg" || QImageWriter::supportedImageFormats().contains(format)) return {};
  return fail(Errc::InvalidArgument,
              text("{}: cannot write a picture there; expected a name that ends in .png or .svg",
                   name.toStdString()));
}

Result<std::string> image_file(const QImage& image, const QString& name) {
  if (const auto known = check_picture_name(name); !known) return fail(known.error());
  QBuffer bytes;
  if (image.save(&bytes, picture_format_of(name).constData())) return bytes.data().toStdString();
  return fail(Errc::Io, text("{}: cannot write the picture in this format", name.toStdString()));
}

}  // namespace orrery::gui
