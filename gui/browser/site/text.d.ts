// Declares, for tsc --checkJs, what slides.js uses from text.js.
declare function at(id: string): HTMLElement;
declare function play(place: Element, line?: Element): void;
declare const beside: { show(isShown: boolean): void };
