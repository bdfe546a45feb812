/** The activity of real programs and Pacemaker resources in a run, prepared for drawing. */
import { texts, type Events, type Role, type TraceEntry } from "./data";
import { lastAtMost } from "./search";

/** A resource between two changes of its placement. */
export interface ResourceSpan {
  from: number;
  to: number;
  /** the ids of its nodes, from the beginning of a start to the end of a stop; ascending */
  on: number[];
  promoted: number[];
  /** the checker finds it on too many nodes */
  twice: boolean;
}

export interface Resource {
  name: string;
  spans: ResourceSpan[];
}

/** A program between two changes of its process or its role. */
export interface ProgramSpan {
  from: number;
  to: number;
  /** absent while its first process runs */
  exit?: number;
  role: Role;
  /** the line with which it took the role */
  line: string;
}

export interface Program {
  name: string;
  node: number;
  spans: ProgramSpan[];
  /** events, ascending */
  callbacks: number[];
  lastLine: string;
}

/** The last callback that it was sent up to a moment. */
export const latestCallback = ({ callbacks }: Program, at: number): number | undefined => callbacks[lastAtMost(callbacks, at)];

const sorted = (ids: number[]) => ids.sort((a, b) => a - b);

/** Consumes the events of one run, in order. */
export class ProgramActivity {
  readonly resources: Resource[] = [];
  readonly programs: Program[] = [];
  /** by event: the index of its resource or program; -1: none */
  readonly owner: Int32Array;
  /** the events of all programs' accounts, ascending */
  readonly account: number[] = [];

  constructor(
    private readonly nodes: number[],
    private readonly events: Events,
  ) {
    this.owner = new Int32Array(events.count).fill(-1);
  }

  read(at: number, node: number) {
    const entry = texts[this.events.text[at]];
    if (entry.resource !== undefined) this.owner[at] = this.readResource(at, this.nodes[node], entry);
    else if (entry.owner !== undefined) this.owner[at] = this.readProgram(at, node, entry);
    else if (entry.event === "power_lost") this.readPower(at, this.nodes[node]);
  }

  private change(resource: Resource, at: number, on: number[], promoted: number[], twice = resource.spans.at(-1)?.twice ?? false) {
    const before = resource.spans.at(-1);
    if (before && before.on.join() === on.join() && before.promoted.join() === promoted.join() && before.twice === twice) return;
    if (before) before.to = at;
    resource.spans.push({ from: at, to: Infinity, on, promoted, twice });
  }

  private readResource(at: number, id: number, entry: TraceEntry): number {
    const name = entry.resource as string;
    let which = this.resources.findIndex((one) => one.name === name);
    if (entry.state === "fails") which = this.resources.findIndex((one) => name.startsWith(`${one.name} `));
    else if (which < 0) which = this.resources.push({ name, spans: [] }) - 1;
    if (which < 0) return -1;
    const resource = this.resources[which];
    const { on, promoted } = resource.spans.at(-1) ?? { on: [], promoted: [] };
    const without = (ids: number[]) => ids.filter((one) => one !== id);
    const withIt = (ids: number[]) => sorted([...without(ids), id]);
    if (entry.event === "twice") this.change(resource, at, on, promoted, entry.value === 1);
    switch (entry.state) {
      case "starts":
      case "runs":
        this.change(resource, at, withIt(on), promoted);
        break;
      case "stopped":
        this.change(resource, at, without(on), without(promoted));
        break;
      case "promotes":
      case "promoted":
        this.change(resource, at, on, withIt(promoted));
        break;
      case "demoted":
        this.change(resource, at, on, without(promoted));
        break;
    }
    return which;
  }

  private readPower(at: number, id: number) {
    for (const resource of this.resources) {
      const last = resource.spans.at(-1);
      if (last?.on.includes(id))
        this.change(
          resource,
          at,
          last.on.filter((one) => one !== id),
          last.promoted.filter((one) => one !== id),
        );
    }
  }

  private readProgram(at: number, node: number, entry: TraceEntry): number {
    const name = entry.owner!;
    let which = this.programs.findIndex((one) => one.name === name && one.node === node);
    if (which < 0) which = this.programs.push({ name, node, spans: [], callbacks: [], lastLine: "" }) - 1;
    const program = this.programs[which];
    const last = program.spans.at(-1) ?? { from: at, to: at, role: "none", line: "" };
    const change = (what: Partial<ProgramSpan>) => {
      last.to = at;
      program.spans.push({ ...last, ...what, from: at, to: Infinity });
    };
    if (entry.role) change({ role: entry.role, line: last.role === "none" ? program.lastLine : last.line });
    else this.account.push(at);
    if (entry.state === "started" || entry.exit !== undefined) change({ exit: entry.exit as number | undefined });
    if (entry.callback) program.callbacks.push(at);
    program.lastLine = (entry.line ?? entry.error_line ?? program.lastLine) as string;
    return which;
  }
}
