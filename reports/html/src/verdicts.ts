/** Classifies and labels verdicts and runs. */
import type { Result, Verdict } from "./data";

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
export const LABELS: Record<Outcome, string> = { failed: "failed", finding: "finding", hazard: "hazard", warning: "warning", vacuous: "expects nothing", held: "passed" };
export const MEANINGS: Record<Outcome, string> = {
  failed: "an expectation or a rule failed",
  finding: "shows a known defect of corosync",
  hazard: "shows a documented hazard",
  warning: "has a check that cannot fail, or a result that no step checks",
  vacuous: "no step expects anything",
  held: "all passed",
};

/** Groups verdicts that differ only in their node. */
export function groupVerdicts(verdicts: Verdict[]): number[][] {
  const groups = new Map<string, number[]>();
  verdicts.forEach((v, i) => {
    const key = JSON.stringify([v.kind, v.rule, v.step, v.time_ns, v.client, v.came, v.expected.replace(/\bnode \d+\b/, "node")]);
    groups.set(key, [...(groups.get(key) ?? []), i]);
  });
  return [...groups.values()];
}
