// Declares, for tsc --checkJs, what slides.js uses from text.js.
/// <reference path="../page/globals.d.ts" />
declare function liveFigure(element: Element): Promise<LiveFigure | null>;
