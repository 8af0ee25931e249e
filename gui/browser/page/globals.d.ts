// Declares, for tsc --checkJs, the messages of the core and what the typed scripts use from the untyped ones.
/// <reference path="./address.js" />
/// <reference path="./armed_crashes.js" />
/// <reference path="./bugs.js" />
/// <reference path="./documents.js" />
/// <reference path="./code_history.js" />
/// <reference path="./code_versions.js" />
/// <reference path="./drafts.js" />
/// <reference path="./kept_journal.js" />
/// <reference path="./lab_records.js" />
/// <reference path="./notice.js" />
/// <reference path="./versions.js" />
/// <reference path="./work_store.js" />
/// <reference path="./work_warning.js" />
/// <reference path="./working_copy.js" />
/// <reference path="./editor.js" />
/// <reference path="./figure.js" />
/// <reference path="./figure_parts.js" />
/// <reference path="./forms.js" />
/// <reference path="./mark_exports.js" />
/// <reference path="./marks.js" />
/// <reference path="./missing_font.js" />
/// <reference path="./sharing.js" />
/// <reference path="./panel_host.js" />
/// <reference path="./picture_panel.js" />
/// <reference path="./program_sheet.js" />
/// <reference path="./program_store.js" />
/// <reference path="./router.js" />
/// <reference path="./earlier_work.js" />
/// <reference path="./submission.js" />
/// <reference path="./lab_text.js" />
/// <reference path="./task_text.js" />
/// <reference path="./toolbar.js" />
/// <reference path="./view_controls.js" />
/// <reference path="./visit.js" />
/// <reference path="./scenario.js" />
/// <reference path="./why.js" />
/// <reference path="./zip.js" />
type Ref = [kind: number, member: number, number: string, text: string];
type Area = [left: number, top: number, width: number, height: number];

interface Item {
  at: Area;
  name: string;
  ref?: Ref;
  command?: string;
  button?: boolean;
  view_action?: string;
  drag?: string;
  drop?: string;
}

interface Picture {
  size: [width: number, height: number];
  shapes: unknown[];
  items: Item[];
  subtitle: string;
  moves?: boolean;
  empty?: boolean;
  fields: { at: Area; verb: string; text: string; placeholder: string; sentence: boolean; draft_verb?: string; focus?: boolean }[];
  gestures: Record<string, string>;
}

interface ViewRow { name: string; title: string; help: string; of_one: boolean }
interface LayoutNode { kind: 'stack' | 'row' | 'column'; share: number; panels: string[]; parts: LayoutNode[] }
interface Layout { name: string; root: LayoutNode; host: string; focus: string; granularity: string; text_percent: number; no_cover: Cover;
  scenario_share: number; max_stacks_when_cramped: number; has_program: boolean }
interface Cover { root: LayoutNode | null; answer: string; why_share: number; width_with_scenario: number; width_with_opened_scenario: number }
interface Placement { folded: string[]; strips: string[]; guest: string; room: string; offer: string; offered_panel: string; framed: string }
interface OpenRun { id: number; name: string; edited: boolean; current: boolean; lab: boolean }
interface Sentence { text: string; why: string; tone: number }
interface WhyState { open: boolean; working: boolean; hint: string; featured: string[]; of_violation: boolean; tick_after: number }
interface ScenarioState { offered: boolean; open: boolean; working: boolean; hint: string; featured: string[] }
interface MarksState { presenting: boolean; slide: boolean; tick: number; showings: number; name: string; view: string; chosen: Ref; actions: string[] }
interface ArmedCrash { words: string; tooltip: string; run_to_crash: string; send_put: string[]; cancel: string }
interface Field { name: string; value: string; inside: Field[] }
interface Choice { words: string; command: string; draft: boolean; look: string; more: Choice[] }
interface MenuRow { words: string; icon?: string; then?: string; key?: string; act?: () => unknown; more?: MenuRow[] }

interface Invariant {
  name: string;
  meaning: string;
  state: 'holds' | 'broken' | 'mended' | 'unknown';
  sentence: string;
  since?: number;
  check?: string;
  promise?: Sentence;
}

interface PanelsAnswer {
  breakpoints: { number: number; text: string; hits: number; stopped: boolean }[];
  pins: { number: number; expression: string; before: string; after: string }[];
  next: { words: string; command: string; held: boolean; default: boolean }[];
  members: number;
  members_shown: Record<string, number>;
  has_program: boolean;
}

interface QueuedInput { id: number; label: string; isRunning: boolean }

interface CoreApi {
  inputs: QueuedInput[];
  onQueue?: () => void;
  cancel(id: number): boolean;
  stop(): Promise<void>;
  onEvents?: (events: number) => void;
  onHang?: (why: string) => void;
  ask(request: string, more?: object): Promise<any>;
  install(program: object): Promise<unknown>;
  close(why?: string): void;
  idle(): Promise<void>;
  setAside(): object;
  takeBack(aside: object): void;
  restart(begin?: object): void;
}

interface RunApi extends EventTarget {
  core: CoreApi;
  stand: { step: number; steps: number; refused: string; told: Sentence & { more: Sentence[]; step: number; moment: string; offers: { words: string; command: string }[] };
    generation: number; branch: string; checking: boolean; why: WhyState; marks: MarksState; scenario: ScenarioState; armed: ArmedCrash[]; runs: OpenRun[]; saved?: string[]; source_action?: string;
    requestedAt?: number };
  defersButtons: boolean;
  chosen: Ref | null;
  member: number;
  pinned: number;
  pending: number;
  stopped: Promise<null>;
  letGo(answer: null): void;
  beginAnew(): void;
  act(request: string, more?: object): Promise<boolean>;
  execute(line: string): Promise<boolean>;
  choose(ref: Ref | null, pins?: boolean): void;
  pin(member: number): void;
  goToViolation(step: number): Promise<void>;
  tell(event: string): void;
  complain(words: string): void;
  together<T>(answer: Promise<T>): Promise<T | null>;
  wait<T>(answer: Promise<T>): Promise<T | null>;
}

interface TextOrigin { url: string; title: string }

interface PainterApi {
  inks: string[];
  percent: number;
  look: { motion: [motionMillis: number, ringMillis: number] };
  show(canvas: HTMLCanvasElement, picture: Picture): void;
}

interface BoardApi {
  place: HTMLElement;
  sheet: HTMLElement;
  canvas: HTMLCanvasElement;
  buttons: Map<string, HTMLElement & { item: Item }>;
  onMenu?: (item: Item, button: HTMLElement) => unknown;
  show(painter: PainterApi, picture: Picture, width: number, chosen: Ref | null, paints: boolean): void;
  showPicture(painter: PainterApi, picture: Picture, width: number, paints: boolean): void;
  showThings(items: Item[], chosen: Ref | null): void;
}

interface PageApi {
  run: RunApi;
  host: PanelHost;
  documents: Documents;
  visit: Visit;
  work: WorkStore;
  records: LabRecords;
  submission: Submission;
  openRecord(lab: { name: string }, text: string): Promise<boolean>;
  beginLab(lab: { name: string }): Promise<boolean>;
  leaveVisit(): Promise<void>;
  toolbar: Toolbar;
  itemMenu: ItemMenu;
  why: Why;
  marks: Marks;
  scenario: Scenario;
  timeline: { draw(): Promise<void> };
  isOpening?: boolean;
  router?: Router;
  program?: ProgramSheet;
  painter: PainterApi;
  menu: { open(title: string, rows: MenuRow[], anchor: HTMLElement): void };
  headline: { show(): Promise<void> };
  console: { draft(line: string): void; revealOutput(): void; print(lines: { kind: string; text: string }[]): void };
  crank: { pause(): void; followLayout(): Promise<boolean> };
  look: { mode: string; turn(): void; resize(by: number): void };
  guide: { lab: { part: number; task: string; question: object | null; closing: string[]; over: boolean } | null; name: string; number: number; folder: string; keepsSecret: boolean; show(): unknown;
    codePoints(): Promise<{ points: number; of: number; note: string } | null>; leave(): Promise<void>;
    tell(request: object): Promise<boolean>;
    open(lab: object, where?: { isAnew?: boolean; part?: number }): Promise<boolean> };
  start: { gallery: BugGallery; figure: { queue: Promise<unknown> } | null };
  showRun(isShown: boolean): void;
  showStart(place?: 'front' | 'lab-map' | 'gallery' | 'story', query?: string): Promise<void>;
  beginFree(isEmpty?: boolean): Promise<boolean>;
  goOn(key: string): Promise<boolean>;
  enter(begin: () => Promise<boolean>, layout?: string): Promise<boolean>;
  open(): void;
  load(file: File): Promise<unknown>;
  loadText(path: string, text: string, options?: { isDraft?: boolean; name?: string }): Promise<boolean>;
}

declare function arrangeChildren(parent: HTMLElement, children: HTMLElement[]): void;
declare const Board: new (place: HTMLElement, onPress: (item: Item, button: HTMLElement, event: MouseEvent) => unknown, smallest?: number) => BoardApi;
declare const Painter: new (look: object, mode: string, percent: number) => PainterApi;
declare const Files: { save(name: string, text: BlobPart): void; read(file: File): Promise<string>;
  png(painter: PainterApi, picture: Picture, scale: number, ground: string): Promise<Blob>;
  savePicture(name: string, painter: PainterApi, picture: Picture | null): void };
declare const fflate: { zipSync(files: Record<string, Uint8Array>, options: { mtime: Date }): Uint8Array<ArrayBuffer>;
  unzipSync(zip: Uint8Array, options: { filter(file: { name: string, size: number, originalSize: number }): boolean }): Record<string, Uint8Array<ArrayBuffer>> };
declare const Console: { offerFocus(element: HTMLElement): void; typingEnded(): Promise<void> };
declare const Words: { page(markdown: string): HTMLElement[]; withCode(text: string): (HTMLElement | string)[] };
declare const Core: { ofPage(): CoreApi };
declare const Icons: { make(name: string): SVGElement | null };
declare const Kept: { get(name: string, otherwise?: unknown): any; set(name: string, value: unknown): boolean };
declare function showHelp(page: PageApi): void;
declare function at(id: string): HTMLElement;
declare function make<Tag extends keyof HTMLElementTagNameMap>(
  tag: Tag, properties?: object, ...children: (Node | string | null)[]): HTMLElementTagNameMap[Tag];
declare function sheetForm(apply: () => unknown, ...rows: (Node | string)[]): HTMLFormElement;
declare function openSheet(title: string, ...children: (Node | string)[]): void;
