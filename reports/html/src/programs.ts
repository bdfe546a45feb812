/** The activity of real programs and Pacemaker resources in a run, prepared for drawing. */
import { texts, type Events, type TraceEntry } from "./data";

/** A resource between two changes of its placement. */
export interface ResourceSpan {
  from: number;
  to: number;
  /** the ids of its nodes, from the beginning of a start to the end of a stop; ascending */
  on: number[];
  promoted: number[];
  /** active on more nodes than allowed */
  twice: boolean;
}

export interface Resource {
  name: string;
  spans: ResourceSpan[];
}

export interface Program {
  name: string;
  node: number;
  /** its start and exit events; `to` is Infinity while it runs */
  lives: { from: number; to: number; exit?: number }[];
}

const sorted = (ids: number[]) => ids.sort((a, b) => a - b);

/** Consumes the events of one run, in order. */
export class ProgramActivity {
  readonly resources: Resource[] = [];
  readonly programs: Program[] = [];
  /** by event: the index of its resource or program; -1: none */
  readonly owner: Int32Array;
  private readonly copies = new Map<string, number>();

  constructor(private readonly nodes: number[], private readonly events: Events) {
    this.owner = new Int32Array(events.count).fill(-1);
  }

  read(at: number, node: number) {
    const entry = texts[this.events.text[at]];
    if (entry.resource !== undefined) this.owner[at] = this.readResource(at, this.nodes[node], entry);
    else if (entry.program !== undefined) this.owner[at] = this.readProgram(at, node, entry);
    else if (entry.event === "power_lost") this.readPower(at, this.nodes[node]);
  }

  private change(resource: Resource, at: number, on: number[], promoted: number[]) {
    const before = resource.spans.at(-1);
    if (before && before.on.join() === on.join() && before.promoted.join() === promoted.join()) return;
    const limit = (what: string) => this.copies.get(`${what} ${resource.name}`) ?? Infinity;
    if (before) before.to = at;
    resource.spans.push({ from: at, to: Infinity, on, promoted, twice: on.length > limit("on") || promoted.length > limit("promoted") });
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
    if (entry.state === "starts") this.copies.set(`on ${name}`, entry.copies as number);
    if (entry.state === "promotes") this.copies.set(`promoted ${name}`, entry.copies as number);
    switch (entry.state) {
      case "starts": case "runs": this.change(resource, at, withIt(on), promoted); break;
      case "stopped": this.change(resource, at, without(on), without(promoted)); break;
      case "promotes": case "promoted": this.change(resource, at, on, withIt(promoted)); break;
      case "demoted": this.change(resource, at, on, without(promoted)); break;
    }
    return which;
  }

  private readPower(at: number, id: number) {
    for (const resource of this.resources) {
      const last = resource.spans.at(-1);
      if (last?.on.includes(id)) this.change(resource, at, last.on.filter((one) => one !== id), last.promoted.filter((one) => one !== id));
    }
  }

  private readProgram(at: number, node: number, entry: TraceEntry): number {
    const name = entry.program as string;
    let which = this.programs.findIndex((one) => one.name === name && one.node === node);
    if (which < 0) which = this.programs.push({ name, node, lives: [] }) - 1;
    const { lives } = this.programs[which];
    if (entry.state === "started") lives.push({ from: at, to: Infinity });
    const last = lives.at(-1);
    if (entry.exit !== undefined && last) {
      last.to = at;
      last.exit = entry.exit as number;
    }
    return which;
  }
}
