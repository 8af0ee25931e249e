// Declares, for tsc --checkJs, the messages of the core and what the typed scripts use from the untyped ones.
type Ref = [kind: number, member: number, number: string, text: string];
type Area = [left: number, top: number, width: number, height: number];

interface Item {
  at: Area;
  name: string;
  ref?: Ref;
  command?: string;
  press?: boolean;
  button?: boolean;
  view_action?: string;
}

interface Picture {
  size: [width: number, height: number];
  shapes: unknown[];
  items: Item[];
  subtitle: string;
  fields: { at: Area; verb: string; text: string; placeholder: string }[];
  gestures: Record<string, string>;
}

interface RunApi extends EventTarget {
  core: { ask(request: string, more?: object): Promise<any> };
  stand: { step: number; steps: number; refused: string; lines: { kind: string; text: string }[] };
  chosen: Ref | null;
  member: number;
  pending: number;
  act(request: string, more?: object): Promise<boolean>;
  execute(line: string): Promise<boolean>;
  choose(ref: Ref | null): void;
  tell(event: string): void;
  wait<T>(answer: Promise<T>): Promise<T | null>;
}

interface PainterApi {
  percent: number;
}

interface BoardApi {
  place: HTMLElement;
  sheet: HTMLElement;
  canvas: HTMLCanvasElement;
  isOneTabStop: boolean;
  onMenu?: (item: Item, button: HTMLElement) => unknown;
  show(painter: PainterApi, picture: Picture, width: number, chosen: Ref | null): void;
}

interface MenuApi {
  open(title: string, rows: object[], anchor: HTMLElement): void;
}

interface StageApi {
  openMenu(ref: Ref, anchor: HTMLElement, values?: boolean): Promise<void>;
}

interface ConsoleApi {
  draft(line: string): void;
  revealOutput(): void;
}

interface PageApi {
  run: RunApi;
  workspace: Debugger;
  guide: { lab: { part: number } | null; name: string; leave(): Promise<void>; tell(request: object): Promise<boolean> };
  showStart(): Promise<void>;
  beginLab(lab: object): Promise<boolean>;
  enter(title: string, begin: () => Promise<boolean>): Promise<boolean>;
  loadText(path: string, text: string): Promise<boolean>;
}

declare const Board: new (place: HTMLElement, onPress: (item: Item, button: HTMLElement) => unknown) => BoardApi;
declare const Icons: { make(name: string): SVGElement | null };
declare const Kept: { get(name: string): string | null };
declare function at(id: string): HTMLElement;
declare function make<Tag extends keyof HTMLElementTagNameMap>(
  tag: Tag, properties?: object, ...children: (Node | string | null)[]): HTMLElementTagNameMap[Tag];
declare function openSheet(title: string, ...children: (Node | string)[]): void;
