/** Context that the checker's own text does not have: missing votes, and which callbacks count. */
import { CALLBACKS_HEAD, callbacksIn } from "./callbacks";
import type { Verdict } from "./data";
import type { Run, Span } from "./run";
import { lastAtMost } from "./search";
import { plural, ranges, ringName } from "./format";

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

/** Nodes that join one after the other form a ring each, and each ring causes callbacks. */
function joined(run: Run, node: number, step: number): string[] {
  if (node < 0 || run.steps[step].verb !== "start") return [];
  const began = run.steps[step].from;
  const end = lastAtMost(run.events.step, step);
  const rings = ringsUntil(run, node, end);
  const growing = rings
    .map((ring, i) => (i && ring.from > began ? ring.members.filter((id) => !rings[i - 1].members.includes(id)) : []))
    .filter((ids) => ids.length);
  if (growing.length < 2) return [];
  return [
    `Nodes ${ranges(
      growing.flat().sort((a, b) => a - b),
      run.nodeName,
    )} joined one after the other, so ${growing.length} rings formed, each with its own callbacks; start: {nodes: [...], together: true} boots them at once.`,
  ];
}

/** Where a node's quorum comes from, and which nodes it lacks. */
function missingVotes(run: Run, node: number, at: number): string[] {
  const { span, info } = run.stateAt(node, at);
  if (!info || span.quorate || (info.total_votes as number) >= (info.quorum as number)) return [];
  const whereIs = (other: number) => {
    const { ring, paused } = run.spanAt(other, at);
    return !ring ? "down" : paused ? "paused" : "in another partition";
  };
  const missing = (where: string) => {
    const ids = run.nodes.filter((id, other) => !span.members.includes(id) && whereIs(other) === where);
    return ids.length ? [`${ids.length > 1 ? "Nodes" : "Node"} ${ranges(ids, run.nodeName)} ${ids.length > 1 ? "are" : "is"} ${where}.`] : [];
  };
  return [`Quorum follows from ${info.highest_expected} expected votes.`, ...["down", "paused", "in another partition"].flatMap(missing)];
}

export function why(run: Run, { expected, step, client, node: id, time_ns, why }: Verdict): string[] {
  const node = run.nodes.indexOf(id ?? -1);
  if (!why && node >= 0 && /^node \d+ is quorate/.test(expected)) return missingVotes(run, node, run.eventAt(time_ns, step));
  if (!CALLBACKS_HEAD.test(expected) || step === undefined || run.steps[step].verb === "expect") return [];
  const before = step ? callbacksIn(run, client, id, step - 1).length : 0;
  const earlier = before ? [`Only this step's callbacks count; ${plural(before, "callback")} arrived in step ${run.steps[step - 1].number}.`] : [];
  return [...earlier, ...joined(run, node, step)];
}
