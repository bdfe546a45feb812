/** What is said of verdicts and of whole runs. */
import type { Result, Verdict } from "./data";

export const failsRun = (verdict: Verdict) => verdict.kind === "breach" || verdict.kind === "expectation" || verdict.kind === "mistake";

/** What is wrong in a file, of which nothing was run; undefined: it was. */
export const mistakeOf = (result: Result) => result.verdicts.find((verdict) => verdict.kind === "mistake");

/** No failure, and nothing that a cluster does to its users: what a reader may want to know. */
export const isNote = (verdict: Verdict) => verdict.kind === "remark" || verdict.kind === "inert" || verdict.kind === "vacuous";

export type Word = "failed" | "finding" | "hazard" | "warning" | "vacuous" | "held";

/** The one word for a run: the worst that was found. */
export function wordOf(result: Result): Word {
  if (result.failed) return "failed";
  const kinds = new Set(result.verdicts.map((v) => v.kind));
  return kinds.has("finding") ? "finding" : kinds.has("hazard") ? "hazard" : kinds.has("warning") ? "warning" : result.vacuous ? "vacuous" : "held";
}

export const SIGNS: Record<Word, string> = { failed: "✗", finding: "◆", hazard: "▲", warning: "△", vacuous: "○", held: "✓" };
/** Words for people, where those of programs say little. */
export const LABELS: Record<Word, string> = { failed: "failed", finding: "finding", hazard: "hazard", warning: "warning", vacuous: "expects nothing", held: "held" };
export const MEANINGS: Record<Word, string> = {
  failed: "an expectation or a rule failed",
  finding: "shows a known defect of corosync",
  hazard: "shows a hazard that the manual admits",
  warning: "has a check that cannot fail, or an outcome that nothing checks",
  vacuous: "no step expects anything",
  held: "all passed",
};
