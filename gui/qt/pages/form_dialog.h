// A FormDialog shows one of the forms of gui/scene/actions/forms.h: a widget for each field, and below them the
// commands that submitting it will run. It knows no particular form.
#pragma once

#include <vector>

#include <QDialog>
#include <QScrollArea>

#include "gui/qt/controls/button.h"
#include "gui/qt/controls/label.h"
#include "gui/qt/session/session.h"
#include "gui/scene/actions/forms.h"

namespace orrery::gui {

// It deletes itself when it is closed. Each field's widget has the field's name as its object name.
class FormDialog : public QDialog {
 public:
  // `values` replace the defaults of their fields.
  FormDialog(Form form, FormValues values, Session* session, const Theme* theme, QWidget* parent);

  // Makes submitting the form replace the scenario's line that is in its form, and offers to edit that as text.
  void set_changes_line();

  const Form& form() const { return form_; }
  const FormValues& values() const { return values_; }
  // The commands that the form will run, one a line, or the reason why it cannot be submitted.
  QString preview() const { return preview_->text(); }
  // The error of the command that failed, if any.
  QString error() const { return error_->text(); }
  Button* submit_button() { return submit_; }

 protected:
  void keyPressEvent(QKeyEvent* event) override;

 private:
  struct FieldRow {
    QWidget* label;
    QWidget* editor;
  };

  QWidget* make_editor(const FormField& field);
  QWidget* make_line_edit(const FormField& field);
  QWidget* make_combo_box(const FormField& field);
  QWidget* make_check_boxes(const FormField& field);
  QWidget* make_check_list(const FormField& field);
  QString value_of(const FormField& field) const;
  void set_value(const std::string& name, const QString& value);
  void refresh();
  void fit_screen();
  void submit();

  Form form_;
  FormValues values_;
  Session* session_;
  const Theme* theme_;
  std::vector<FieldRow> rows_;  // in the order of form_.fields
  QScrollArea* scroll_;         // everything above the error and the buttons
  Label* preview_;
  Label* error_;
  Button* cancel_;
  Button* submit_;
  Button* as_text_;
};

}  // namespace orrery::gui
