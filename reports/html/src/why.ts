/** Context for a failure: the vote arithmetic, the events that led to it, and what the manual says about that state. */
import { CALLBACKS_HEAD, callbacksIn } from "./callbacks";
import type { Verdict, TraceEntry } from "./data";
import { lastAtMost, type Run, type Span } from "./run";
import { isEvent, describeFlags, ranges, ringName, seconds, type NodeNamer } from "./format";
import { texts } from "./data";

const has = (info: TraceEntry, bit: number) => ((info.flags as number) >> bit) % 2 === 1;
const [WAIT_FOR_ALL, LAST_MAN, TIE_BREAKER, REGISTERED, ALIVE] = [2, 3, 4, 6, 7];

/** The history of the node's expected votes, oldest first. */
function expectedVotes(run: Run, node: number, at: number): string {
  const seen: number[] = [];
  for (const info of run.infosUntil(node, at)) if (info.highest_expected !== seen[seen.length - 1]) seen.push(info.highest_expected as number);
  return seen.length > 1 ? `; expected votes went ${seen.join(" → ")}` : "";
}

const named = (ids: number[], nodeName: NodeNamer) => `${ids.length === 1 ? "Node" : "Nodes"} ${ids.length === 2 ? ids.map((id) => nodeName(id)).join(" and ") : ranges(ids, nodeName)}`;

/** A node's rings since it last started, in order. */
function ringsUntil(run: Run, node: number, at: number): Span[] {
  const rings: Span[] = [];
  for (const span of run.spans[node]) {
    if (span.from > at) break;
    if (!span.ring) rings.length = 0;
    else if (!rings.length || ringName(span.ring) !== ringName(rings[rings.length - 1].ring!)) rings.push(span);
  }
  return rings;
}

function lastManRan(run: Run, node: number, from: number, at: number): boolean {
  for (let i = from; i <= at; i++) if (run.events.node[i] === node + 1 && isEvent(run.events.text[i], "timer") && !texts[run.events.text[i]].value) return true;
  return false;
}

/** Explains why last_man_standing did not help: it lowers expected votes only after a loss that keeps quorum. */
function lastMan(run: Run, node: number, at: number): string[] {
  const rings = ringsUntil(run, node, at);
  if (!rings.length || lastManRan(run, node, rings[0].from, at)) return [];
  const rule = "last_man_standing lowers expected votes only when its window has passed after a loss that keeps quorum, and here it never ran";
  for (let i = rings.length - 1; i > 0; i--) {
    const gone = rings[i - 1].members.filter((id) => !rings[i].members.includes(id));
    if (gone.length > 1) return [`${named(gone, run.nodeName)} were lost in one membership change, ${ringName(rings[i - 1].ring!)} to ${ringName(rings[i].ring!)}: ${rule}.`];
    if (gone.length) return [`${named(gone, run.nodeName)} was lost: ${rule}.`];
  }
  return [];
}

function explainFromManual(run: Run, node: number, at: number, info: TraceEntry, quorate: boolean): string[] {
  if (quorate) return [];
  const [votes, quorum, expected] = [info.total_votes as number, info.quorum as number, info.highest_expected as number];
  const lines: string[] = [];
  if (votes >= quorum && has(info, WAIT_FOR_ALL)) lines.push("There are enough votes, but wait_for_all withholds quorum until all nodes have been seen at once since this node started.");
  if (votes < quorum && has(info, LAST_MAN) && !has(info, TIE_BREAKER) && expected === 2) lines.push("last_man_standing goes from two nodes to one only with auto_tie_breaker: votequorum(5).");
  else if (votes < quorum && has(info, LAST_MAN)) lines.push(...lastMan(run, node, at));
  if (has(info, REGISTERED) && !has(info, ALIVE)) lines.push("The quorum device is registered and not alive: it was not polled within its timeout, so it casts no vote.");
  return lines;
}

/** Nodes that join one after the other form a ring each, and each ring causes callbacks. */
function joined(run: Run, node: number, step: number): string[] {
  if (node < 0 || run.steps[step].verb !== "start") return [];
  const began = run.steps[step].from;
  const end = lastAtMost(run.events.step, step);
  const rings = ringsUntil(run, node, end);
  const growing = rings.map((ring, i) => (i && ring.from > began ? ring.members.filter((id) => !rings[i - 1].members.includes(id)) : [])).filter((ids) => ids.length);
  if (growing.length < 2) return [];
  return [`${named(growing.flat().sort((a, b) => a - b), run.nodeName)} joined one after the other, so ${growing.length} rings formed, each with its own callbacks; start: {nodes: [...], together: true} boots them at once.`];
}

export function why(run: Run, verdict: Verdict, at: number): string[] {
  const lines: string[] = [];
  const node = verdict.node === undefined ? -1 : run.nodes.indexOf(verdict.node);
  const { span, info } = node < 0 ? { span: null, info: null } : run.stateAt(node, at);
  if (info && span?.ring && verdict.client === undefined) {
    const flags = describeFlags(info.flags as number);
    lines.push(`Node ${run.nodeName(verdict.node!)} at that time: ${info.total_votes} of ${info.highest_expected} expected votes, quorum ${info.quorum}${expectedVotes(run, node, at)}; ring ${ringName(span.ring)} of ${ranges(span.members, run.nodeName)}${flags ? `; ${flags}` : ""}.`);
    if (!verdict.why) lines.push(...explainFromManual(run, node, at, info, span.quorate));
  }
  if (CALLBACKS_HEAD.test(verdict.expected) && verdict.step !== undefined && run.steps[verdict.step].verb !== "expect") {
    if (verdict.step) {
      const before = callbacksIn(run, verdict.client, verdict.node, verdict.step - 1).length;
      const begin = run.steps[verdict.step].from;
      lines.push(`Counted from the start of step ${run.steps[verdict.step].number}, ${seconds(run.events.t[begin] ?? 0)}${before ? `; ${before} ${before === 1 ? "callback" : "callbacks"} arrived in step ${run.steps[verdict.step - 1].number}` : ""}.`);
    }
    lines.push(...joined(run, node, verdict.step));
  }
  return lines;
}
