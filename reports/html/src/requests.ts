/** The commands of `requests` and `agree` in a run, prepared for drawing. */
import type { TraceEntry } from "./data";

/** By the class of a bar: its name in the legend. */
export const RESULTS = { acknowledged: "request acknowledged", rejected: "request failed", unanswered: "no answer", violated: "request violates a rule" };

export interface RequestBar {
  from: number;
  to: number;
  result: keyof typeof RESULTS;
  /** its word, or "state" or "setup" */
  name: string;
  isRequest: boolean;
  outcome: string;
  /** bars that overlap lie on different tracks of their lane */
  track: number;
}

function outcomeOf({ word, status, text }: TraceEntry): string {
  if (status === undefined) return "begins";
  if (status === 0) return word ? "is acknowledged" : "succeeds";
  return `fails with status ${status}${text ? `: ${text}` : ""}`;
}

export const commandText = (entry: TraceEntry) => `${entry.word ? `request ${entry.word}` : `the ${entry.command} command`} ${outcomeOf(entry)}`;

/** Consumes the events of one run, in order. */
export class Requests {
  private readonly byNode = new Map<number, RequestBar[]>();
  private readonly byNumber = new Map<number, RequestBar>();

  /** A state or setup command that succeeds has no bar. */
  barsOf(node: number): RequestBar[] {
    return this.byNode.get(node)?.filter((bar) => bar.isRequest || bar.result !== "acknowledged") ?? [];
  }

  read(at: number, node: number, entry: TraceEntry) {
    const bar = this.byNumber.get(entry.number!);
    if (!bar) {
      if (entry.command) this.begin(at, node, entry);
    } else if (entry.event === "blamed") {
      bar.result = "violated";
      bar.outcome += entry.text === "lost-write" ? ", then lost" : ` (${entry.text})`;
    } else {
      bar.to = at;
      if (bar.result === "violated") return;
      bar.result = entry.status ? "rejected" : "acknowledged";
      bar.outcome = outcomeOf(entry);
    }
  }

  private begin(at: number, node: number, { word, command, number }: TraceEntry) {
    const bars = this.byNode.get(node) ?? [];
    const taken = new Set(bars.filter((one) => one.to === Infinity).map((one) => one.track));
    const bar: RequestBar = { from: at, to: Infinity, result: "unanswered", name: word ?? command!, isRequest: !!word, outcome: "has no answer", track: 0 };
    while (taken.has(bar.track)) bar.track++;
    bars.push(bar);
    this.byNode.set(node, bars);
    this.byNumber.set(number!, bar);
  }
}
