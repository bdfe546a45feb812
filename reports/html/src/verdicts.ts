/** Classifies and labels verdicts and runs. */
import { textOf, type Result, type Verdict } from "./data";

export const failsRun = (verdict: Verdict) => verdict.kind === "breach" || verdict.kind === "expectation" || verdict.kind === "mistake";

/** The error that kept a file from running, if any. */
export const fileErrorOf = (result: Result) => result.verdicts.find((verdict) => verdict.kind === "mistake");

/** Informational: neither a failure nor harm done by the cluster. */
export const isNote = (verdict: Verdict) => verdict.kind === "remark" || verdict.kind === "inert" || verdict.kind === "vacuous";

export type Outcome = "failed" | "finding" | "hazard" | "warning" | "vacuous" | "held";

/** A run's outcome is its most severe verdict. */
export function outcomeOf(result: Result): Outcome {
  if (result.failed) return "failed";
  const kinds = new Set(result.verdicts.map((v) => v.kind));
  return kinds.has("finding") ? "finding" : kinds.has("hazard") ? "hazard" : kinds.has("warning") ? "warning" : result.vacuous ? "vacuous" : "held";
}

export const SIGNS: Record<Outcome, string> = { failed: "✗", finding: "◆", hazard: "▲", warning: "△", vacuous: "○", held: "✓" };
/** Display labels. */
export const LABELS: Record<Outcome, string> = {
  failed: "failed",
  finding: "known finding",
  hazard: "hazard",
  warning: "warning",
  vacuous: "expects nothing",
  held: "passed",
};

export function groupBy<T>(list: T[], keyOf: (item: T) => unknown): T[][] {
  const groups = new Map<unknown, T[]>();
  for (const item of list) {
    const key = keyOf(item);
    if (!groups.get(key)?.push(item)) groups.set(key, [item]);
  }
  return [...groups.values()];
}

const rank = (verdict: Verdict) => (failsRun(verdict) ? 0 : isNote(verdict) ? 2 : 1);

/** One entry has the failures of a step, or its warnings, or its remarks. Failures come first. */
export const entriesOf = (result: Result) => groupBy(result.verdicts, (v) => `${rank(v)} ${v.step}`).sort((a, b) => rank(a[0]) - rank(b[0]));

/** The first failure, else the first hazard, finding or warning. */
export const leadingVerdict = (result: Result) =>
  result.verdicts.find((v) => failsRun(v) && !v.duplicate) ?? result.verdicts.find(failsRun) ?? result.verdicts.find((v) => !isNote(v));

export const classOf = (verdict: Verdict) => ["failed", "warning", "remark"][rank(verdict)];

export function headOf(verdict: Verdict): string {
  if (verdict.warning) return `${failsRun(verdict) ? "Failed:" : "Warning"} ${verdict.warning}`;
  if (verdict.hazard) return `${failsRun(verdict) ? "Unexpected hazard" : "Hazard"} H${verdict.hazard}`;
  if (verdict.rule)
    return failsRun(verdict) ? `Rule ${verdict.rule} was violated` : `${verdict.kind === "finding" ? "Known finding" : "Hazard"} ${verdict.rule}`;
  return verdict.kind === "mistake" ? "Error in the file" : failsRun(verdict) ? "Expectation failed" : "Remark";
}

/** On one line. Only a failure says what was expected. */
export function oneLine(verdict: Verdict): string {
  const { expected, came } = textOf(verdict);
  return (expected && failsRun(verdict) && !verdict.warning ? `expected ${expected}, got ${came}` : came).replace(/:\n/g, ": ").replace(/\n/g, "; ");
}
