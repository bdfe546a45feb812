/**
 * The horizontal position of events. Virtual time has long idle periods between dense bursts, so each moment with a
 * visible event gets a column, and an idle period gets a width that grows with its logarithm.
 */
import type { Lane, Run } from "./run";
import { lastAtMost } from "./search";
import { EVENT_KINDS, stepLabel, type EventKind } from "./format";
import { texts } from "./data";
import { textWidth } from "./labels";

export const MARK = 14;
export const STACK_MAX = 10;
/** A timer's mark has its name beside it. */
const TIMER_PLACES = 4;
/** The position of a mark that is not drawn, because its lane has too many at once. */
export const HIDDEN = 255;
/** Browsers do not lay out wider elements well. */
const WIDTH_MAX = 12_000_000;
/** The shortest idle period that is marked on the axis, in nanoseconds. */
const GAP = 1e9;
/** The width needed for a gap's symbol and duration. */
const GAP_WIDTH = 50;
/** A step is wide enough for this much of its label. */
const STEP_WIDTH = 120;
export const FLAG = 24;
/** At the first failure, each bar has this much room for its label. */
const LABEL_ROOM = 104;
/** Idle periods shrink or stretch by these factors to fit the window. */
const [SCALE_MIN, SCALE_MAX] = [0.1, 8];
/** These kinds always get a column, because they change the picture. */
const STRUCTURE = new Set<EventKind>(["ring", "quorum", "node", "reach", "step", "device", "resource", "request", "checker"]);
const DEVICE = EVENT_KINDS.indexOf("device");
const RESOURCE = EVENT_KINDS.indexOf("resource");

/** Selects the events that are drawn as marks. `holds` is called only for events of the listed kinds. */
export type Wanted = { kinds: Set<EventKind>; holds(event: number): boolean };

/** The marks and columns, which do not depend on the zoom. */
export class Marks {
  /** events that are drawn as marks, ascending */
  readonly shown: Uint32Array;
  /** each mark's position within its lane and column */
  readonly place: Uint8Array;
  /** the first event of each column, ascending */
  readonly first: Uint32Array;
  /** by column: the number of marks side by side */
  readonly stacked: Uint8Array;
  readonly rowOfNode: Int32Array;
  readonly rowOfClient: Int32Array;
  /** -1: there is no quorum server */
  private rowOfServer = -1;
  private readonly rowOfResource: Int32Array;
  private readonly rowOfProgram: Int32Array;

  /** folded: the events before this one share the first column, and get no marks. */
  constructor(
    readonly run: Run,
    lanes: Lane[],
    wanted: Wanted,
    readonly folded: number,
  ) {
    this.rowOfNode = new Int32Array(run.nodes.length).fill(-1);
    this.rowOfClient = new Int32Array(run.clients.length).fill(-1);
    this.rowOfResource = new Int32Array(run.activity.resources.length).fill(-1);
    this.rowOfProgram = new Int32Array(run.activity.programs.length).fill(-1);
    const others = new Set<number>();
    lanes.forEach((lane, row) => {
      if (lane.requests) return;
      if (lane.resource !== undefined) this.rowOfResource[lane.resource] = row;
      else if (lane.program !== undefined) this.rowOfProgram[lane.program] = row;
      else if (lane.node < 0) this.rowOfServer = row;
      else if (lane.client >= 0) this.rowOfClient[lane.client] = row;
      else for (const node of lane.alike.length ? lane.alike : [lane.node]) this.rowOfNode[node] = row;
      for (const node of lane.alike.slice(1)) others.add(node);
    });
    const { events } = run;
    const structure = Uint8Array.from(EVENT_KINDS, (kind) => Number(STRUCTURE.has(kind)));
    const mark = Uint8Array.from(EVENT_KINDS, (kind) => Number(wanted.kinds.has(kind)));
    const shown: number[] = [];
    const place: number[] = [];
    const first = folded ? [0] : [];
    const stacked = folded ? [0] : [];
    const column = new Int32Array(lanes.length).fill(-1);
    const count = new Uint32Array(lanes.length);
    for (let i = folded; i < events.count; i++) {
      const kind = run.kind[i];
      if (!structure[kind] && !mark[kind]) continue;
      const row = this.row(i);
      const isOther = others.size > 0 && kind !== RESOURCE && others.has(events.node[i] - 1);
      const isMark = row >= 0 && !isOther && mark[kind] === 1 && wanted.holds(i);
      if (!isMark && !(structure[kind] && (row >= 0 || !events.node[i]) && !isOther)) continue;
      const before = first[first.length - 1];
      if (!first.length || events.t[before] !== events.t[i] || events.step[before] !== events.step[i]) {
        let start = i;
        while (start > 0 && events.t[start - 1] === events.t[i] && events.step[start - 1] === events.step[i]) start--;
        first.push(start);
        stacked.push(0);
      }
      if (!isMark) continue;
      const now = first.length - 1;
      if (column[row] !== now) {
        column[row] = now;
        count[row] = 0;
      }
      const at = count[row];
      count[row] += EVENT_KINDS[kind] === "timer" ? TIMER_PLACES : 1;
      shown.push(i);
      place.push(at > STACK_MAX ? HIDDEN : at);
      stacked[now] = Math.max(stacked[now], Math.min(count[row] - 1, STACK_MAX) + 1);
    }
    this.shown = Uint32Array.from(shown);
    this.place = Uint8Array.from(place);
    this.first = Uint32Array.from(first);
    this.stacked = Uint8Array.from(stacked);
  }

  /** -1: its lane is not shown */
  row(event: number): number {
    const { events, kind, activity } = this.run;
    if (kind[event] === DEVICE) return this.rowOfServer;
    if (activity.owner[event] >= 0 || kind[event] === RESOURCE) {
      const rows = texts[events.text[event]].owner ? this.rowOfProgram : this.rowOfResource;
      return rows[activity.owner[event]] ?? -1;
    }
    if (events.client[event]) return this.rowOfClient[events.client[event] - 1];
    return events.node[event] ? this.rowOfNode[events.node[event] - 1] : -1;
  }
}

/** The positions of the columns at one zoom level. */
export class Axis {
  readonly x: Float64Array;
  readonly width: number;
  readonly run: Run;
  readonly shown: Uint32Array;
  readonly place: Uint8Array;
  readonly first: Uint32Array;
  readonly rowOfNode: Int32Array;
  readonly rowOfClient: Int32Array;
  /** by column */
  private readonly widths: Float32Array;
  private found: { left: number; right: number; ns: number }[] | undefined;

  /** availableWidth: the width to fill; flags: events that a failure flag follows, the leading one first. */
  constructor(
    private readonly marks: Marks,
    zoom: number,
    availableWidth: number,
    flags: number[],
  ) {
    const { run, first } = marks;
    this.run = run;
    this.shown = marks.shown;
    this.place = marks.place;
    this.first = first;
    this.rowOfNode = marks.rowOfNode;
    this.rowOfClient = marks.rowOfClient;
    this.widths = Float32Array.from(marks.stacked, (count) => count * MARK + 2);
    for (const column of new Set(flags.map((flag) => this.column(flag)))) this.widths[column] += FLAG;
    if (flags.length) this.widths[this.column(flags[0])] += LABEL_ROOM;
    this.x = new Float64Array(first.length);
    const labels = run.steps.map((_, step) => Math.min(STEP_WIDTH, textWidth(stepLabel(run, step)) + 12) * Math.min(1, zoom));
    let [scale, high] = [SCALE_MIN, SCALE_MAX];
    if (this.layOut(scale, labels) > availableWidth) scale = high = 0.3;
    while (high - scale > 0.004) {
      const middle = (scale + high) / 2;
      if (this.layOut(middle, labels) > availableWidth) high = middle;
      else scale = middle;
    }
    this.width = this.layOut(scale * zoom, labels, zoom);
    if (this.width > WIDTH_MAX) {
      for (let i = 0; i < this.x.length; i++) this.x[i] *= WIDTH_MAX / this.width;
      this.width = WIDTH_MAX;
    }
  }

  /** In nanoseconds. */
  private idleBefore(column: number): number {
    const { t } = this.run.events;
    return column ? t[this.first[column]] - t[Math.max(this.first[column - 1], this.marks.folded - 1)] : 0;
  }

  /** labels: by step, the width that its label needs. */
  private layOut(scale: number, labels: number[], zoom = 1): number {
    const { step } = this.run.events;
    let [at, labelEnd] = [8, 0];
    for (let i = 0; i < this.first.length; i++) {
      const [event, before] = [this.first[i], this.first[i - 1]];
      const idleNs = this.idleBefore(i);
      if (i) at += Math.max((4 + 6 * Math.log10(1 + idleNs / 1e4)) * scale, idleNs >= GAP ? GAP_WIDTH * Math.min(1, zoom) : 0);
      if (step[event] !== step[before]) {
        at = Math.max(at, labelEnd);
        labelEnd = at + (labels[step[event]] ?? 0);
      }
      this.x[i] = at;
      at += this.widths[i];
    }
    return Math.max(at + 24, labelEnd);
  }

  /** Idle periods of a second or more. */
  get gaps(): { left: number; right: number; ns: number }[] {
    this.found ??= [...this.first].flatMap((_, i) => {
      const ns = this.idleBefore(i);
      return ns >= GAP ? [{ left: this.after(this.first[i - 1]), right: this.x[i], ns }] : [];
    });
    return this.found;
  }

  /** -1: its lane is not shown */
  row(event: number): number {
    return this.marks.row(event);
  }

  private column(event: number): number {
    return Math.max(0, lastAtMost(this.first, event));
  }

  /** The left edge of the event's column. */
  at(event: number): number {
    return this.x[this.column(event)] ?? 0;
  }

  /** Its right edge. */
  after(event: number): number {
    const i = this.column(event);
    return this.x[i] + this.widths[i] || 0;
  }

  /** The right edge of a span that lasts until this event; an unfinished span extends to the edge of the diagram. */
  end(event: number): number {
    return event === Infinity ? this.width : this.at(event);
  }

  /** The last event of the column at x. */
  eventAt(x: number): number {
    const i = Math.max(0, lastAtMost(this.x, x + 3));
    return i + 1 < this.first.length ? this.first[i + 1] - 1 : this.run.last;
  }

  /** The index of the first shown event whose column ends to the right of x. */
  firstShownAt(x: number): number {
    const column = Math.max(0, lastAtMost(this.x, x) - 1);
    return Math.max(0, lastAtMost(this.shown, (this.first[column] ?? 0) - 1) + 1);
  }
}
