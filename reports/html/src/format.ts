/** Formats events as text, for marks, tooltips, tables and screen readers. */
import { texts, type TraceEntry } from "./data";
import { commandText } from "./requests";

const ERRORS: Record<number, string> = {
  1: "OK",
  2: "LIBRARY",
  6: "TRY_AGAIN",
  7: "INVALID_PARAM",
  8: "NO_MEMORY",
  9: "BAD_HANDLE",
  11: "ACCESS",
  12: "NOT_EXIST",
  14: "EXIST",
  16: "INTERRUPT",
  17: "NAME_NOT_FOUND",
  18: "NO_RESOURCES",
  19: "NOT_SUPPORTED",
  22: "MESSAGE_ERROR",
};
const STATES = ["device", "member", "dead", "leaving"];
const FLAGS = [
  "two_node",
  "quorate",
  "wait_for_all",
  "last_man_standing",
  "auto_tie_breaker",
  "allow_downscale",
  "qdevice registered",
  "qdevice alive",
  "qdevice cast vote",
  "qdevice master wins",
];
const DOWN = ["", "stopped", "crashed", "aborted"];
const TIMERS = ["last_man_standing", "quorum device"];

export const flagNames = (flags: number) => FLAGS.filter((_, bit) => flags & (1 << bit));

/** The flags for display: omits quorate, which has its own column, and spells out a quorum device's state. */
export function describeFlags(flags: number): string {
  const names = flagNames(flags).filter((name) => name !== "quorate" && !name.startsWith("qdevice"));
  const bit = (number: number) => (flags >> number) % 2 === 1;
  if (bit(6))
    names.push(
      `qdevice ${bit(7) ? "alive" : "registered, not alive"}${bit(7) ? (bit(8) ? ", votes" : ", does not vote") : ""}${bit(9) ? ", master wins" : ""}`,
    );
  return names.join(", ");
}

export const plural = (count: number, word: string) => `${String(count).replace(/\B(?=(\d{3})+$)/g, ",")} ${word}${count === 1 ? "" : "s"}`;

/** "stop 3" or "partition 1, 2 | 3": a step's verb as written and, if it is short, its value from the scenario's line. */
export function stepSummary(verb: string, line: string): string {
  const [, written, value] = /^[\s-]*(?!name|at:|after|expect|settle)(\w+): *([^{}$#]{1,24}?) *(#.*)?$/.exec(line) ?? [];
  return value ? `${written} ${value.replace(/\], *\[/g, " | ").replace(/[[\]"]/g, "")}` : verb;
}

/** The label of a step on the time axis. */
export function stepLabel(run: { steps: { number: string; summary: string; name: string | null }[] }, step: number): string {
  const { number, summary, name } = run.steps[step];
  return `${number} ${name ?? summary}`;
}

/** "8.5808 s", without trailing zeros. */
export const seconds = (ns: number) => `${(ns / 1e9).toFixed(9).replace(/\.?0+$/, "")} s`;

/** Maps a node id to its display name. */
export type NodeNamer = (id: number) => string;
/** At least this many consecutive names are shown as a range. */
const NAMES_MIN = 8;

/** Are the names consecutive, such as db2 and db3? */
function follows(name: string, next: string): boolean {
  let shared = 0;
  while (shared < name.length && name[shared] === next[shared]) shared++;
  while (shared > 0 && /\d/.test(name[shared - 1])) shared--;
  const [a, b] = [name, next].map((one) => /^(\d+)(.*)$/.exec(one.slice(shared)));
  return a !== null && b !== null && Number(a[1]) + 1 === Number(b[1]) && a[2] === b[2];
}

/** "1–3, 7". Names are listed individually unless there are many. */
export function ranges(ids: number[], nodeName: NodeNamer = String): string {
  const parts: string[] = [];
  for (let i = 0; i < ids.length;) {
    let end = i;
    while (end + 1 < ids.length && ids[end + 1] === ids[end] + 1 && follows(nodeName(ids[end]), nodeName(ids[end + 1]))) end++;
    const long = end - i >= (nodeName(ids[i]) === String(ids[i]) ? 2 : NAMES_MIN - 1);
    parts.push(
      long
        ? `${nodeName(ids[i])}–${nodeName(ids[end])}`
        : ids
            .slice(i, end + 1)
            .map((id) => nodeName(id))
            .join(", "),
    );
    i = end + 1;
  }
  return parts.join(", ");
}

export const ringName = (ring: [number, number]) => `${ring[0]}.${ring[1]}`;

function states(nodes: [number, number][], nodeName: NodeNamer): string {
  const groups = [1, 2, 3, 0].map((state) => {
    const ids = nodes
      .filter(([, s]) => s === state)
      .map(([id]) => id)
      .sort((a, b) => a - b);
    return ids.length ? `${STATES[state]} ${ranges(ids, nodeName)}` : "";
  });
  return groups.filter(Boolean).join("; ");
}

/** An event's kind selects its filter, symbol and label. */
export type EventKind =
  | "callback"
  | "call"
  | "reply"
  | "error"
  | "refused"
  | "node"
  | "ring"
  | "quorum"
  | "notice"
  | "queue"
  | "message"
  | "timer"
  | "step"
  | "reach"
  | "state"
  | "device"
  | "echo"
  | "resource"
  | "program"
  | "request"
  | "log"
  | "read"
  | "checker";

/** The values of a "device" event, about quorum devices and their server. */
export const DEVICE_EVENT = {
  ends: 1,
  loses: 3,
  dropped: 4,
  given: 5,
  refused: 6,
  casts: 7,
  castsNot: 8,
  serverStarts: 9,
  serverEnds: 10,
  serverPauses: 11,
  serverResumes: 12,
  heard: 13,
};
/** Events that merely follow another one immediately. */
const ECHOES = [DEVICE_EVENT.casts, DEVICE_EVENT.castsNot, DEVICE_EVENT.heard];

const TOTEM_STATES = ["gather", "recovery", "operational"];

const KIND_OF_EVENT: Record<string, EventKind> = {
  step_begin: "step",
  step_end: "step",
  run_end: "step",
  deadline: "step",
  check: "step",
  signal: "program",
  node_up: "node",
  node_down: "node",
  node_paused: "node",
  power_lost: "node",
  node_resumed: "node",
  reloaded: "node",
  cancel_wait_for_all: "node",
  client_died: "node",
  reach: "reach",
  ring: "ring",
  activated: "ring",
  held: "ring",
  primary: "quorum",
  notice: "notice",
  stored: "notice",
  call: "call",
  fault: "error",
  queued: "queue",
  consumed: "queue",
  sent: "message",
  delivered: "message",
  timer: "timer",
  state: "state",
};

function kindOf(entry: TraceEntry): EventKind {
  if (entry.event === "role" || entry.event === "twice" || entry.event === "split" || entry.event === "blamed") return "checker";
  if (entry.command) return "request";
  if (entry.event === "read") return "read";
  if (entry.stack) return "error";
  if (entry.callback) return "callback";
  if (entry.reply) return entry.error === 1 ? "reply" : "error";
  if (entry.refused !== undefined) return "refused";
  if (entry.resource !== undefined) return "resource";
  if (entry.program !== undefined) return "program";
  if (entry.fenced !== undefined) return "node";
  if (entry.event === "log") return "log";
  if (entry.totem) return !TOTEM_STATES.includes(entry.totem) ? "echo" : entry.text ? "node" : "ring";
  if (entry.event === "device") return ECHOES.includes(entry.value!) ? "echo" : "device";
  return KIND_OF_EVENT[entry.event!] ?? "notice";
}

export const EVENT_KINDS: EventKind[] = [
  "callback",
  "call",
  "reply",
  "error",
  "refused",
  "node",
  "ring",
  "quorum",
  "notice",
  "queue",
  "message",
  "timer",
  "step",
  "reach",
  "state",
  "device",
  "echo",
  "resource",
  "program",
  "request",
  "log",
  "read",
  "checker",
];
/** By text: the index of its kind in EVENT_KINDS. */
export const kinds = Uint8Array.from(texts, (entry) => EVENT_KINDS.indexOf(kindOf(entry)));
export const kindOfText = (text: number) => EVENT_KINDS[kinds[text]];
export const isEvent = (text: number, ...names: string[]) => names.includes(texts[text].event ?? "");

/** The joined and left lists of libquorum's nodelist. */
const changes = (entry: TraceEntry, nodeName: NodeNamer) =>
  (entry.joined?.length ? `, joined ${ranges(entry.joined, nodeName)}` : "") + (entry.left?.length ? `, left ${ranges(entry.left, nodeName)}` : "");

function notification(kind: string, entry: TraceEntry, nodeName: NodeNamer): string {
  if (kind === "nodelist") return `nodelist: ring ${ringName(entry.ring!)}, members ${ranges(entry.members!, nodeName)}${changes(entry, nodeName)}`;
  if (kind === "quorum")
    return `quorum: ${entry.quorate ? "quorate" : "not quorate"}; ${entry.nodes ? states(entry.nodes, nodeName) : `members ${ranges(entry.members!, nodeName)}`}`;
  return `expected votes: ${entry.expected_votes}`;
}

const withNames = (text: string, nodeName: NodeNamer) => text.replace(/(?<=node )[1-9]\d*/gi, (id) => nodeName(Number(id)));

function totemText(entry: TraceEntry, nodeName: NodeNamer): string {
  switch (entry.totem) {
    case "gather":
      return entry.text ? `gathers: ${withNames(entry.text, nodeName)}` : "gathers";
    case "recovery":
      return `recovers for ring ${ringName(entry.ring!)}: members ${ranges(entry.members!, nodeName)}`;
    case "operational":
      return `operational on ring ${ringName(entry.ring!)}`;
    case "leave":
      return "sends its leave message";
    case "token_start":
      return `starts the token of ring ${ringName(entry.ring!)}`;
    case "delivered":
      return "the rings have delivered all messages";
    default:
      return "the wait for the rings has timed out";
  }
}

function internalEventText(entry: TraceEntry, nodeName: NodeNamer): string {
  switch (entry.event) {
    case "step_begin":
      return "step begins";
    case "step_end":
      return entry.settled ? "settled" : "step ends, not settled";
    case "run_end":
      return "the run ends";
    case "check":
      return "a check fails";
    case "deadline":
      return "a deadline is missed";
    case "node_up":
      return "daemon starts";
    case "node_down":
      return `node ${DOWN[entry.value ?? 0]}${entry.text ? `: ${entry.text}` : ""}`;
    case "node_paused":
      return "daemon paused";
    case "node_resumed":
      return "daemon resumed";
    case "reloaded":
      return "configuration reloaded";
    case "cancel_wait_for_all":
      return "cancel_wait_for_all set";
    case "client_died":
      return "client process died";
    case "reach":
      return entry.groups!.length > 1 ? `network: ${entry.groups!.map((ids) => ranges(ids, nodeName)).join(" | ")}` : "network: all reach each other";
    case "ring":
      return `new ring ${ringName(entry.ring!)}: members ${ranges(entry.members!, nodeName)}`;
    case "activated":
      return `ring ${ringName(entry.ring!)} active: its sync has ended`;
    case "held":
      return entry.value ? "the device holds the sync" : "the device releases the sync";
    case "primary":
      return entry.value ? "quorate" : "not quorate";
    case "notice":
      return `log: ${entry.text ?? entry.value}`;
    case "stored":
      return `expected votes stored: ${entry.value}`;
    case "call":
      return `calls ${entry.function}${entry.arguments ? `(${entry.arguments})` : ""}`;
    case "fault":
      return `${entry.function} gets the injected transport error ${entry.error}`;
    case "queued":
      return `queued: ${notification(entry.notification!, entry, nodeName)}`;
    case "consumed":
      return `dropped, callback is NULL: ${notification(entry.notification!, entry, nodeName)}`;
    case "sent":
      return `sends ${entry.size} bytes`;
    case "delivered":
      return `message from node ${nodeName(entry.sender!)}, ${entry.size} bytes`;
    case "device":
      return entry.value! >= DEVICE_EVENT.serverStarts && entry.value! <= DEVICE_EVENT.serverResumes ? entry.text! : `its device ${entry.text}`;
    case "log":
      return `log: ${entry.text}`;
    case "power_lost":
      return "power lost: all its processes are killed";
    case "remark":
      return `remark: ${withNames(entry.text!, nodeName)}`;
    case "totem":
      return totemText(entry, nodeName);
    case "split":
      return entry.value ? "split brain: another partition is quorate too" : "no split brain";
    case "role":
      return `role of ${entry.owner}: ${entry.role}`;
    case "blamed":
      return `a command violates ${entry.text}`;
    case "twice":
      return `${entry.resource} is ${entry.value ? "" : "no longer "}on too many nodes`;
    case "timer":
      return `timer: ${TIMERS[entry.value ?? 0]}`;
    case "state":
      return `votes ${entry.total_votes}, expected ${entry.highest_expected}, quorum ${entry.quorum}; ${flagNames(entry.flags as number).join(", ") || "no flags"}`;
    default:
      return JSON.stringify(entry);
  }
}

/** Describes an event in one sentence. */
export function eventText(text: number, nodeName: NodeNamer): string {
  const entry = texts[text];
  if (entry.account) return `${entry.owner} ${entry.account}`;
  if (kindOfText(text) === "checker") return internalEventText(entry, nodeName);
  if (entry.command) return commandText(entry);
  if (entry.callback) return notification(entry.callback, entry, nodeName) + (entry.context === undefined ? "" : `; context ${entry.context}`);
  if (entry.reply) {
    const info =
      entry.total_votes === undefined
        ? ""
        : `; node ${nodeName(entry.node_id as number)}: votes ${entry.node_votes}, total ${entry.total_votes}, expected ${entry.highest_expected}, quorum ${entry.quorum}; ${flagNames(entry.flags as number).join(", ")}`;
    const quorate = entry.quorate === undefined ? "" : entry.quorate ? "; quorate" : "; not quorate";
    return `${entry.reply} returns ${ERRORS[entry.error as number] ?? entry.error}${info}${quorate}`;
  }
  if (entry.refused !== undefined) return `does not start: ${entry.refused}`;
  if (entry.resource !== undefined) return `${entry.resource} ${entry.state}`;
  if (entry.program !== undefined) return `${entry.program}: ${entry.line ?? entry.error_line}`;
  if (entry.fenced !== undefined) return `fenced: ${entry.fenced}`;
  return internalEventText(entry, nodeName);
}

/** All fields of the event, as in the trace. */
export function fields(text: number): [string, string][] {
  return Object.entries(texts[text])
    .filter(([key]) => key !== "account")
    .map(([key, value]) => {
      if (key === "nodes") return [key, (value as [number, number][]).map(([id, s]) => `${id}:${STATES[s] ?? s}`).join(" ")];
      if (key === "members") return [key, (value as number[]).join(" ")];
      if (key === "ring") return [key, ringName(value as [number, number])];
      if (key === "flags") return [key, `${value} (${flagNames(value as number).join(", ") || "none"})`];
      if (key === "error" && typeof value === "number") return [key, `${value} (${ERRORS[value] ?? "?"})`];
      if (key === "groups") return [key, (value as number[][]).map((ids) => ranges(ids)).join(" | ")];
      return [key, String(value)];
    });
}
