// Paints the core's pictures on a canvas, as gui/paint/painter.cc does it in the window.
//   used by: page.js    from: core/picture_json.cc (the order of a shape's numbers), `look` (colours, type, icons)
'use strict';

const kLargestLetters = 48; // pixels

class Painter {
  // `look`: the core's answer to "look"; `mode`: 'light' or 'dark'; `percent`: the size of the text.
  constructor(look, mode = 'light', percent = 100) {
    Object.assign(this, { look, inks: look[mode], percent });
    this.faces = [];
    this.icons = look.icons.map((outline) => new Path2D(Painter.svgPath(outline)));
  }

  // The canvas becomes as large as the picture, in pixels of the screen, or `scale` times as large.
  show(canvas, picture, scale = globalThis.devicePixelRatio || 1) {
    const [width, height] = picture.size;
    const size = [Math.round(width * scale), Math.round(height * scale)];
    const isResized = canvas.width !== size[0] || canvas.height !== size[1];
    if (isResized) [canvas.width, canvas.height] = size;
    if (canvas.style.width !== `${width}px`) canvas.style.width = `${width}px`;
    if (canvas.style.height !== `${height}px`) canvas.style.height = `${height}px`;
    const old = canvas.painted;
    canvas.painted = { painter: this, scale, shapes: picture.shapes };
    canvas.oncontextlost ??= () => { canvas.painted = null; };
    const isKept = !isResized && old?.painter === this && old.scale === scale;
    const changed = isKept ? Painter.changedArea(old.shapes, picture.shapes) : [0, 0, width, height];
    if (changed[0] > changed[2]) return;
    // Whole pixels of the screen, so that the edge leaves no seam.
    const [left, top, right, bottom] = changed.map((one, i) => (i < 2 ? Math.floor : Math.ceil)(one * scale));
    const context = canvas.getContext('2d');
    context.resetTransform();
    context.save();
    context.beginPath();
    context.rect(left, top, right - left, bottom - top);
    context.clip();
    context.clearRect(left, top, right - left, bottom - top);
    context.setTransform(scale, 0, 0, scale, 0, 0);
    const touches = (shape) => {
      const reach = Painter.reach(shape);
      return reach[0] * scale < right && reach[1] * scale < bottom && reach[2] * scale > left && reach[3] * scale > top;
    };
    this.paint(context, { shapes: isKept ? picture.shapes.filter(touches) : picture.shapes });
    context.restore();
  }

  // [left, top, right, bottom] of all that a shape can paint, with its pen, the corners of a turned icon, and letters that are too high.
  static reach({ 0: kind, 1: x, 2: y, 3: width, 4: height, 7: line }) {
    const margin = kind === 4 ? kLargestLetters / 2 : 2 + line + (kind === 6 ? width : 0);
    return [x + Math.min(width, 0) - margin, y + Math.min(height, 0) - margin, x + Math.max(width, 0) + margin, y + Math.max(height, 0) + margin];
  }

  // A step changes little of most pictures. This is the reach of the shapes between their equal beginning and their equal end.
  static changedArea(old, now) {
    const same = (a, b) => a.length === b.length && a.every((one, i) => one === b[i]);
    const shorter = Math.min(old.length, now.length);
    let [first, last] = [0, 0];
    while (first < shorter && same(old[first], now[first])) ++first;
    while (first + last < shorter && same(old.at(-1 - last), now.at(-1 - last))) ++last;
    const area = [Infinity, Infinity, -Infinity, -Infinity];
    for (const shapes of [old, now]) {
      for (const shape of shapes.slice(first, shapes.length - last)) {
        Painter.reach(shape).forEach((one, i) => { area[i] = i < 2 ? Math.min(area[i], one) : Math.max(area[i], one); });
      }
    }
    return area;
  }

  paint(context, picture) {
    this.context = context;
    this.tools = {};
    context.save();
    for (const shape of picture.shapes) this.paintShape(Painter.named(shape));
    context.restore();
  }

  // The context parses every color and font that it is given, even the one that it has.
  use(tool, value) {
    if (this.tools[tool] !== value) this.context[tool] = this.tools[tool] = value;
  }

  static named({ 0: kind, 1: x, 2: y, 3: width, 4: height, 5: fill, 6: pen, 7: line, 8: marks, 9: face, 10: align, 11: cut, 12: radius,
    13: share, 14: icon, 15: angle, 16: alpha, 17: drained, 18: words }) {
    return { kind, x, y, width, height, fill, pen, line, marks, face, align, cut, radius, share: share / 100,
      icon, angle, alpha: alpha / 100, drained: drained / 100, words };
  }

  // "E x y rx ry" is an ellipse, which SVG has no letter for.
  static svgPath(outline) {
    return outline.replace(/E (\S+) (\S+) (\S+) (\S+)/g, (_, x, y, rx, ry) =>
      `M ${x - rx} ${y} a ${rx} ${ry} 0 1 0 ${2 * rx} 0 a ${rx} ${ry} 0 1 0 ${-2 * rx} 0`);
  }

  paintShape(shape) {
    if (shape.alpha <= 0 || shape.drained >= 1) return;
    const { context } = this;
    this.takeTools(shape);
    const leavesTraces = shape.drained > 0 || shape.marks & 3 || shape.kind === 6;
    if (leavesTraces) context.save();
    if (shape.marks & 1) context.setLineDash([3 * shape.line, 3 * shape.line]);
    if (shape.marks & 2) context.setLineDash([0.01, 2.4 * shape.line]);
    if (shape.drained > 0) {
      const edge = shape.line;
      const whole = shape.height + 2 * edge;
      context.beginPath();
      context.rect(shape.x - edge, shape.y - edge + whole * shape.drained, shape.width + 2 * edge,
        whole * (1 - shape.drained));
      context.clip();
    }
    Painter.kinds[shape.kind].call(this, shape);
    if (leavesTraces) context.restore();
  }

  takeTools({ kind, fill, pen, line, marks, face, alpha }) {
    const { inks } = this;
    this.use('globalAlpha', alpha);
    if (kind === 4) {
      this.use('fillStyle', inks[pen]);
      this.use('font', this.face(face).font);
      return;
    }
    if (fill) this.use('fillStyle', inks[fill]);
    if (!pen && kind < 3) return;
    this.use('strokeStyle', inks[pen]);
    this.use('lineWidth', line || 1);
    const isRound = (line >= 2.5 && kind === 3) || kind === 5 || marks & 2;
    this.use('lineCap', isRound ? 'round' : 'butt');
  }

  finish({ fill, pen, line }) {
    if (fill) this.context.fill();
    if (pen && line > 0) this.context.stroke();
  }

  // On pixel centres, so that a line of one pixel is one pixel.
  static crisp({ x, y, width, height }) {
    return [Math.floor(x) + 0.5, Math.floor(y) + 0.5, Math.max(Math.round(width), 0), Math.max(Math.round(height), 0)];
  }

  paintBox(shape) {
    const { context } = this;
    const at = shape.pen ? Painter.crisp(shape) : [shape.x, shape.y, shape.width, shape.height];
    if (shape.fill) context.fillRect(...at);
    if (shape.pen && shape.line > 0) context.strokeRect(...at);
  }

  paintRound(shape) {
    const at = shape.pen ? Painter.crisp(shape) : [shape.x, shape.y, Math.max(shape.width, 0), Math.max(shape.height, 0)];
    this.context.beginPath();
    this.context.roundRect(...at, Math.max(Math.min(shape.radius, shape.width / 2, shape.height / 2), 0));
    this.finish(shape);
  }

  paintEllipse(shape) {
    const [rx, ry] = [Math.abs(shape.width / 2), Math.abs(shape.height / 2)];
    this.context.beginPath();
    this.context.ellipse(shape.x + shape.width / 2, shape.y + shape.height / 2, rx, ry, 0, 0, 2 * Math.PI);
    this.finish(shape);
  }

  paintLine({ x, y, width, height }) {
    this.context.beginPath();
    this.context.moveTo(x, y);
    this.context.lineTo(x + width, y + height);
    this.context.stroke();
  }

  paintArc(shape) {
    const [rx, ry] = [Math.abs(shape.width / 2), Math.abs(shape.height / 2)];
    const from = -Math.PI / 2;
    this.context.beginPath();
    this.context.ellipse(shape.x + shape.width / 2, shape.y + shape.height / 2, rx, ry, 0, from,
      from + shape.share * 2 * Math.PI);
    this.context.stroke();
  }

  paintIcon(shape) {
    const { context, look } = this;
    const scale = shape.width / 16;
    context.translate(shape.x + shape.width / 2, shape.y + shape.height / 2);
    context.rotate(shape.angle * Math.PI / 180);
    context.scale(scale, scale);
    context.translate(-8, -8);
    context.fillStyle = context.strokeStyle;
    context.lineWidth = shape.line / scale;
    context.lineCap = context.lineJoin = 'round';
    if (shape.icon >= look.solid) context.fill(this.icons[shape.icon]);
    else context.stroke(this.icons[shape.icon]);
  }

  // -- words

  font(face) {
    const [pixels, weight, mono] = this.look.faces[face];
    const family = mono ? '"DejaVu Sans Mono", monospace' : 'Inter, "DejaVu Sans", system-ui, sans-serif';
    return `${weight} ${Math.floor(pixels * this.percent / 100)}px ${family}`;
  }

  face(number) {
    return this.faces[number] ??= { font: this.font(number), widths: new Map(), drop: null };
  }

  width(words, { widths }) {
    let known = widths.get(words);
    if (known === undefined) {
      if (widths.size > 20000) widths.clear();
      known = this.context.measureText(words).width;
      widths.set(words, known);
    }
    return known;
  }

  // The longest that fits, with three dots at its end, or in its middle.
  fitted(words, face, room, inMiddle) {
    if (this.width(words, face) <= room + 0.5) return words;
    const letters = [...words];
    const cut = (kept) => (inMiddle
      ? [...letters.slice(0, Math.ceil(kept / 2)), '…', ...letters.slice(letters.length - Math.floor(kept / 2))]
      : [...letters.slice(0, kept), '…']).join('');
    let [fits, most] = [0, letters.length];
    while (fits < most) {
      const middle = Math.ceil((fits + most) / 2);
      if (this.width(cut(middle), face) <= room) fits = middle;
      else most = middle - 1;
    }
    return cut(fits);
  }

  paintWords(shape) {
    const { context } = this;
    const face = this.face(shape.face);
    const words = this.fitted(shape.words.replaceAll('\n', ' '), face, shape.width, shape.cut === 1);
    const spare = shape.width - this.width(words, face);
    if (face.drop === null) {
      const sizes = context.measureText('x');
      face.drop = (sizes.fontBoundingBoxAscent - sizes.fontBoundingBoxDescent) / 2;
    }
    context.fillText(words, shape.x + spare * shape.align / 2, shape.y + shape.height / 2 + face.drop);
  }
}

// In the order of Shape::Kind.
Painter.kinds = [Painter.prototype.paintBox, Painter.prototype.paintRound, Painter.prototype.paintEllipse,
  Painter.prototype.paintLine, Painter.prototype.paintWords, Painter.prototype.paintArc, Painter.prototype.paintIcon];
