/** One run, prepared for drawing: spans by node, lanes, and the state at any moment. */
import { data, readEvents, results, texts, type Events, type Result, type TraceEntry, type Verdict } from "./data";
import { ProgramActivity } from "./programs";
import { Requests } from "./requests";
import { DEVICE_EVENT, stepSummary, isEvent, EVENT_KINDS, kinds, type NodeNamer } from "./format";
import { lastAtMost, lowerBound, maxOf } from "./search";
import { groupBy, leadingVerdict } from "./verdicts";

const MESSAGE = EVENT_KINDS.indexOf("message");
const STATE = EVENT_KINDS.indexOf("state");
const REACH = EVENT_KINDS.indexOf("reach");
const DEVICE = EVENT_KINDS.indexOf("device");
/** This and all later kinds concern real programs. */
const RESOURCE = EVENT_KINDS.indexOf("resource");
/** The client name of a simulated corosync-qdevice. It gets no lane: the server's lane shows what matters. */
const DEVICE_NAME = "corosync-qdevice";
/** A bit of a state's flags. */
const QUORATE = 2;

export interface Lane {
  /** -1: the lane of the quorum server or of a resource */
  node: number;
  /** -1: the node's own lane */
  client: number;
  /** an index into the run's resources or programs; absent for other lanes */
  resource?: number;
  program?: number;
  /** the lane of the node's requests */
  requests?: true;
  /** the nodes with identical histories that share this lane; otherwise empty */
  alike: number[];
}

/**
 * A node between two changes of its ring, sync, quorum or process state. Throughout the report a moment is an event's
 * index, and means "after that event". Events at the same virtual time are ordered by index.
 */
export interface Span {
  from: number;
  to: number;
  /** null: down */
  ring: [number, number] | null;
  members: number[];
  active: boolean;
  quorate: boolean;
  paused: boolean;
  /** the checker finds it in a split brain */
  split: boolean;
  /** on the way to its next ring; only real daemons report the last two */
  totem: "starting" | "gathering" | "recovering" | null;
}

/** The quorum server between two changes of its state or its votes. */
export interface ServerSpan {
  from: number;
  to: number;
  state: "up" | "paused" | "gone";
  /** ids of nodes, ascending */
  votes: number[];
}

export interface Reach {
  from: number;
  to: number;
  /** by node: which group; -1: down or none known */
  group: Int32Array;
  groups: number[][];
  whole: boolean;
}

export interface NodeState {
  span: Span;
  info: TraceEntry | null;
  pending: number;
}

const DOWN: Span = { from: 0, to: Infinity, ring: null, members: [], active: false, quorate: false, paused: false, split: false, totem: null };

/** What a node's colour means, in the order of the legend. */
export const STATES = { quorate: "quorate", inquorate: "not quorate", changing: "changing", down: "down", paused: "paused", split: "SPLIT BRAIN" };
export type State = keyof typeof STATES;

export function stateOf(span: Span): State {
  if (span.split) return "split";
  if (!span.ring && !span.totem) return "down";
  if (span.paused) return "paused";
  if (!span.active || span.totem) return "changing";
  return span.quorate ? "quorate" : "inquorate";
}

export class Run {
  readonly result: Result;
  readonly events: Events;
  readonly nodes: number[];
  /** a node's display name */
  readonly nodeName: NodeNamer;
  readonly clients: { name: string; node: number; real?: boolean }[];
  readonly activity: ProgramActivity;
  readonly requests = new Requests();
  readonly steps: { number: string; verb: string; summary: string; name: string | null; line: number; from: number }[];
  readonly spans: Span[][];
  readonly reach: Reach[] = [];
  /** empty if there is no quorum server */
  readonly server: ServerSpan[] = [];
  readonly last: number;
  readonly leftOut: string;
  /** by event: the index of its kind in EVENT_KINDS */
  readonly kind: Uint8Array;
  /** for each (time, step) with an event other than a message: its last event; ascending */
  readonly moments: Uint32Array;
  /** clients with a notification or an error; a real program's other connections get no lane */
  private readonly notable = new Set<number>();
  private readonly infos: { at: number[]; text: number[] }[];
  private readonly queues: { at: number[]; pending: number[] }[];

  constructor(readonly index: number) {
    const history = data.histories[index];
    this.result = results[index];
    this.events = readEvents(history);
    this.nodes = history.nodes;
    const names = new Map(history.nodes.map((id, i) => [id, history.names[i] ?? String(id)]));
    this.nodeName = (id) => names.get(id) ?? String(id);
    this.leftOut = history.left_out ?? "";
    this.clients = history.clients;
    this.activity = new ProgramActivity(this.nodes, this.events);
    const lines = data.sources[this.result.path]?.split("\n") ?? [];
    this.steps = history.steps.map((step, i) => ({
      ...step,
      number: step.number ?? String(i),
      summary: stepSummary(step.verb, lines[step.line - 1] ?? ""),
      from: Infinity,
    }));
    this.last = Math.max(0, this.events.count - 1);
    this.spans = this.nodes.map(() => [{ ...DOWN }]);
    this.infos = this.nodes.map(() => ({ at: [], text: [] }));
    this.queues = this.clients.map(() => ({ at: [], pending: [] }));
    this.kind = new Uint8Array(this.events.count);
    for (let i = 0; i < this.kind.length; i++) this.kind[i] = kinds[this.events.text[i]];
    this.moments = this.read();
  }

  private read(): Uint32Array {
    const { events } = this;
    const moments: number[] = [];
    let t = -1;
    let step = -1;
    for (let i = 0; i < events.count; i++) {
      const text = events.text[i];
      if (this.kind[i] === MESSAGE) {
        if (moments.length && events.t[i] === t && events.step[i] === step) moments[moments.length - 1] = i;
        continue;
      }
      if (events.t[i] !== t || events.step[i] !== step) moments.push(i);
      else moments[moments.length - 1] = i;
      t = events.t[i];
      step = events.step[i];
      if (this.kind[i] >= RESOURCE || texts[text].owner || texts[text].event === "power_lost") this.activity.read(i, events.node[i] - 1);
      if (this.kind[i] >= RESOURCE && texts[text].number !== undefined) this.requests.read(i, events.node[i] - 1, texts[text]);
      if (this.kind[i] === DEVICE) this.readServer(events.node[i] - 1, i, texts[text]);
      else if (events.client[i]) this.readClient(events.client[i] - 1, i, texts[text]);
      else if (this.kind[i] === STATE) this.readState(events.node[i] - 1, i, text);
      else if (events.node[i]) this.readNode(events.node[i] - 1, i, texts[text]);
      else if (this.kind[i] === REACH) this.readReach(i, texts[text]);
      else if (isEvent(text, "step_begin") && events.step[i] < this.steps.length) this.steps[events.step[i]].from = i;
    }
    return Uint32Array.from(moments);
  }

  private change(node: number, at: number, what: Partial<Span>) {
    const spans = this.spans[node];
    const last = spans[spans.length - 1];
    spans.push({ ...last, ...what, from: at, to: Infinity });
    last.to = at;
  }

  private readNode(node: number, at: number, entry: TraceEntry) {
    switch (entry.refused === undefined ? entry.event : "node_down") {
      case "node_up":
        return this.change(node, at, { totem: "starting" });
      case "node_down":
        return this.change(node, at, DOWN);
      case "node_paused":
        return this.change(node, at, { paused: true });
      case "node_resumed":
        return this.change(node, at, { paused: false });
      case "ring":
        return this.enterRing(node, at, entry);
      case "primary":
        return this.setQuorate(node, at, entry.value === 1);
      case "activated":
        return this.change(node, at, { active: true });
      case "split":
        return this.change(node, at, { split: entry.value === 1 });
      case "totem":
        return this.readTotem(node, at, entry);
    }
  }

  private enterRing(node: number, at: number, entry: TraceEntry) {
    const name = entry.ring!.join(".");
    const last = this.spans[node].at(-1);
    if (last?.ring?.join(".") !== name) this.change(node, at, { ring: entry.ring!, members: entry.members!, active: false, totem: null });
  }

  /** A daemon is starting until it serves clients. */
  private readTotem(node: number, at: number, entry: TraceEntry) {
    if (!this.spans[node].at(-1)?.ring) return;
    if (entry.totem === "operational") this.enterRing(node, at, entry);
    else if (entry.totem === "gather") this.change(node, at, { totem: "gathering" });
    else if (entry.totem === "recovery") this.change(node, at, { totem: "recovering" });
  }

  private setQuorate(node: number, at: number, quorate: boolean) {
    if (quorate !== this.spans[node].at(-1)!.quorate) this.change(node, at, { quorate });
  }

  /** The node's getinfo counts as well as its reports to the quorum service, which a sync that never ends holds back. */
  private readState(node: number, at: number, text: number) {
    this.setQuorate(node, at, ((texts[text].flags as number) & QUORATE) !== 0);
    this.infos[node].at.push(at);
    this.infos[node].text.push(text);
  }

  private readClient(client: number, at: number, entry: TraceEntry) {
    if (entry.event === "queued" || entry.event === "fault" || (entry.reply && entry.error !== 1)) this.notable.add(client);
    const queue = this.queues[client];
    const pending = queue.pending[queue.pending.length - 1] ?? 0;
    const next =
      entry.event === "queued"
        ? pending + 1
        : entry.callback || entry.event === "consumed"
          ? Math.max(0, pending - 1)
          : entry.event === "client_died"
            ? 0
            : pending;
    if (next === pending) return;
    queue.at.push(at);
    queue.pending.push(next);
  }

  /** Tracks the nodes that hold the server's vote: granted, not refused since, and with a connected device. */
  private readServer(node: number, at: number, entry: TraceEntry) {
    const last = this.server.at(-1) ?? { from: 0, to: Infinity, state: "up" as const, votes: [] };
    const id = this.nodes[node];
    const others = last.votes.filter((one) => one !== id);
    const next = { ...last, from: at, to: Infinity };
    switch (entry.value) {
      case DEVICE_EVENT.given:
        next.votes = [...others, id].sort((a, b) => a - b);
        break;
      case DEVICE_EVENT.refused:
      case DEVICE_EVENT.ends:
      case DEVICE_EVENT.loses:
      case DEVICE_EVENT.dropped:
        next.votes = others;
        break;
      case DEVICE_EVENT.serverStarts:
      case DEVICE_EVENT.serverResumes:
        next.state = "up";
        break;
      case DEVICE_EVENT.serverPauses:
        next.state = "paused";
        break;
      case DEVICE_EVENT.serverEnds:
        next.state = "gone";
        next.votes = [];
        break;
    }
    if (this.server.length && next.state === last.state && next.votes.join() === last.votes.join()) return;
    if (this.server.length) last.to = at;
    this.server.push(next);
  }

  private readReach(at: number, entry: TraceEntry) {
    const group = new Int32Array(this.nodes.length).fill(-1);
    const place = new Map(this.nodes.map((id, i) => [id, i]));
    for (const [number, ids] of entry.groups!.entries()) for (const id of ids) group[place.get(id)!] = number;
    if (this.reach.length) this.reach[this.reach.length - 1].to = at;
    this.reach.push({ from: at, to: Infinity, group, groups: entry.groups!, whole: entry.whole === 1 });
  }

  spanAt(node: number, at: number): Span {
    const spans = this.spans[node];
    return spans[lowerBound(spans, (span) => span.from > at) - 1] ?? DOWN;
  }

  stateAt(node: number, at: number): NodeState {
    const span = this.spanAt(node, at);
    const infos = this.infos[node];
    const last = lastAtMost(infos.at, at);
    let pending = 0;
    this.clients.forEach((client, i) => {
      if (client.node === node) pending += this.queues[i].pending[lastAtMost(this.queues[i].at, at)] ?? 0;
    });
    return { span, info: last >= 0 && span.ring ? texts[infos.text[last]] : null, pending };
  }

  /** A node's getinfo results from one moment to another, in order. */
  infosBetween(node: number, from: number, at: number): TraceEntry[] {
    const infos = this.infos[node];
    return infos.text.slice(Math.max(0, lastAtMost(infos.at, from)), lastAtMost(infos.at, at) + 1).map((text) => texts[text]);
  }

  /** The length of the longest text that `format` returns for any state of any node. */
  longest(format: (info: TraceEntry) => string): number {
    const seen = new Set(this.infos.flatMap((infos) => infos.text));
    return maxOf(seen, (text) => format(texts[text]).length);
  }

  /** The first event after booting; 0: the run does not begin by booting, or that has a split brain. */
  bootEnd(): number {
    const end = this.steps[0]?.verb === "start" ? (this.steps[1]?.from ?? Infinity) : Infinity;
    return end === Infinity || this.spans.some((spans) => spans.some((span) => span.split && span.from < end)) ? 0 : end;
  }

  stepAt(at: number): number {
    return this.events.count && this.steps.length ? Math.min(this.steps.length - 1, this.events.step[at]) : -1;
  }

  /** The last event at or before a virtual time, and in or before `step`. */
  eventAt(t: number, step = Infinity): number {
    let at = Math.max(0, lastAtMost(this.events.t, t));
    while (at > 0 && this.events.step[at] > step) at--;
    return at;
  }

  eventOf(verdict: Verdict): number {
    const isLate = this.result.verdicts.indexOf(verdict) >= (data.histories[this.index].verdicts_of_steps ?? Infinity);
    return this.eventAt(verdict.moment_ns ?? verdict.time_ns, isLate && verdict.step === this.steps.length - 1 ? Infinity : verdict.step);
  }

  /** The number of the moment that an event belongs to. */
  momentOf(at: number): number {
    return Math.min(this.moments.length - 1, lastAtMost(this.moments, at - 1) + 1);
  }

  /** If `together` is set, nodes without clients that have identical histories share one lane. */
  lanes(wanted: (node: number) => boolean, together: boolean): Lane[] {
    const byNode: number[][] = this.nodes.map(() => []);
    const served = this.server.length > 0;
    this.clients.forEach((client, i) => {
      if (client.real && !this.notable.has(i)) return;
      if (!served || client.name !== DEVICE_NAME) byNode[client.node]?.push(i);
    });
    const found = new Map<string, Lane>();
    const lanes: Lane[] = served ? [{ node: -1, client: -1, alike: [] }] : [];
    this.activity.programs.forEach(({ node }, program) => {
      if (node < 0) lanes.push({ node, client: -1, program, alike: [] });
    });
    for (const resource of this.activity.resources.keys()) lanes.push({ node: -1, client: -1, resource, alike: [] });
    this.byPartition().forEach((node) => {
      if (!wanted(node)) return;
      const lane = { node, client: -1, alike: [] as number[] };
      const programs = this.activity.programs.flatMap((program, i) => (program.node === node ? [i] : []));
      const key = together && !byNode[node].length && !programs.length ? this.historyKey(node) : "";
      const same = found.get(key);
      if (same) {
        if (!same.alike.length) same.alike.push(same.node);
        same.alike.push(node);
        return;
      }
      if (key) found.set(key, lane);
      lanes.push(lane, ...byNode[node].map((client) => ({ node, client, alike: [] })));
      lanes.push(...programs.map((program) => ({ node, client: -1, program, alike: [] })));
      if (this.requests.barsOf(node).length) lanes.push({ node, client: -1, requests: true, alike: [] });
    });
    return lanes;
  }

  /** The nodes, with those of each partition at the leading verdict next to each other. */
  private byPartition(): number[] {
    const verdict = leadingVerdict(this.result);
    const at = verdict ? this.eventOf(verdict) : -1;
    const order = this.nodes.map((_, node) => node);
    const groups = groupBy(order, (node) => this.spanAt(node, at).members[0]);
    return groups.filter(([node]) => this.spanAt(node, at).ring).length > 1 ? groups.flat() : order;
  }

  /**
   * A key that is equal for nodes with the same rings, syncs and quorum at the same times. All single-node rings count as
   * equal. Only the result of the first start counts, since nodes boot one after the other.
   */
  private historyKey(node: number): string {
    const { events, result, nodes } = this;
    const boot = this.steps[0]?.verb === "start" ? this.spans[node].findLastIndex((span) => events.step[span.from] === 0) : -1;
    const spans = this.spans[node].map((span, i) => {
      if (i < boot) return "";
      const ring = span.members.length === 1 ? "alone" : (span.ring?.join(".") ?? "");
      return `${i === boot ? "" : `${events.t[span.from]} ${events.step[span.from]}`} ${ring} ${Number(span.active)}${Number(span.quorate)}${Number(span.paused)}${Number(span.split)}${span.totem ?? ""}`;
    });
    const ownVerdict = result.verdicts.some((verdict) => verdict.node === nodes[node]) ? "verdict" : "";
    return `${ownVerdict};${spans.filter(Boolean).join(";")};`;
  }
}

let cached: Run | null = null;

/** Caches the most recently opened run. */
export function openRun(index: number): Run {
  if (cached?.index !== index) cached = new Run(index);
  return cached;
}
