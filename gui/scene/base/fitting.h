// The one way in which the Debugger's views fit their panels. A view says how large it is by nature, and is then drawn
// at the largest scale that fits, text included. Text is never smaller than the user has set it. If the view does not
// fit even then, it hands out its room to its parts in the order of their importance, and folds the rest.
#pragma once

#include <vector>

#include "gui/scene/base/scene.h"

namespace orrery::scene {

// In the pixels of the scene that was measured.
struct NaturalSize {
  // With nothing folded, the most complete form first. Empty if the view has far more than any panel could show.
  std::vector<Size> whole = {};
  // What the step is about. A step keeps the scale as long as this fits.
  Size subject = {};
};

struct FittedView {
  NaturalSize (*measure)(const Scene& scene);
  Picture (*draw)(const Scene& scene);  // gets a scene with larger metrics
};

Picture draw_fitted(const Scene& scene, FittedView view);

// The height or the width of a panel, while a view hands it out.
class ViewRoom {
 public:
  explicit ViewRoom(double length) : left_(length) {}

  // For a part that is drawn in any case.
  void need(double length) { left_ -= length; }
  // For a part that is left out if it does not fit.
  bool take(double length) {
    const bool fits = length <= left_ + 1e-6;
    if (fits) left_ -= length;
    return fits;
  }
  double left() const { return left_; }

 private:
  double left_;
};

}  // namespace orrery::scene
