/** Verdicts as they stand under their line of the scenario. */
import type { ComponentChildren } from "preact";
import { useMemo } from "preact/hooks";
import { callbackPairs } from "./callbacks";
import { Command } from "./command";
import { textOf, type Verdict } from "./data";
import { plural, ranges } from "./format";
import { Instances } from "./instances";
import type { Run } from "./run";
import { classOf, groupBy, headOf, oneLine } from "./verdicts";
import { why } from "./why";

/** Further results of one line are folded. */
const RESULTS_SHOWN = 3;

/** Highlights what follows the arrow in "1. nodelist: {members: [1, 2]}   <- different members". */
const annotated = (text: string) => text.split(/ +<- (.*)/).map((part, i) => (i % 2 ? <mark>{part}</mark> : part));

/** One result, which `same` have in common. Callbacks are aligned side by side. */
function Result({ run, same, brief }: { run: Run; same: Verdict[]; brief: boolean }) {
  const [verdict] = same;
  const text = textOf(verdict);
  const pairs = useMemo(() => callbackPairs(run, verdict), [run, verdict]);
  const others = [...new Set(same.map((one) => one.node!))].slice(1);
  const row = (label: string, content: ComponentChildren, kind = "") =>
    content ? (
      <>
        <dt>{label}</dt>
        <dd class={kind}>{content}</dd>
      </>
    ) : null;
  return (
    <dl>
      {row(
        "expected",
        pairs?.length ? (
          <table class="compared">
            <thead>
              <tr>
                <th scope="col">{text.expected.split("\n")[0]}</th>
                <th scope="col" class="got">
                  got
                </th>
              </tr>
            </thead>
            <tbody>
              {pairs.map(({ expected, came, remark }) => (
                <tr class={remark ? "came" : "fits"}>
                  <td>{expected || "–"}</td>
                  <td>
                    {came || "–"}
                    {remark && <mark>{remark}</mark>}
                  </td>
                </tr>
              ))}
            </tbody>
          </table>
        ) : (
          text.expected
        ),
        "pre",
      )}
      {row(text.expected ? "got" : "note", !pairs?.length && annotated(text.came), "pre came")}
      {row("where", verdict.client && verdict.node !== undefined && `node ${run.nodeName(verdict.node)}, client ${verdict.client}`)}
      {row("power", verdict.power, "pre")}
      {row("faults", verdict.faults)}
      {row("instances", verdict.instances && <Instances table={verdict.instances} />)}
      {row("also", others.length && `the same at node${others.length > 1 ? "s" : ""} ${ranges(others, run.nodeName)}`)}
      {row("then", verdict.then, "pre")}
      {row(verdict.warning ? "fix" : "why", text.why)}
      {row("fix", verdict.fix)}
      {row("also", verdict.other_runs && `in ${plural(verdict.other_runs, "more scenario")}`)}
      {row("debug", verdict.debug && <Command text={verdict.debug} />)}
      {row("accept", verdict.accept && <Command text={verdict.accept} />)}
      {!brief &&
        row(
          "rule",
          verdict.says && (
            <>
              {verdict.rule}: {verdict.says} <small>{verdict.source}</small>
            </>
          ),
        )}
      {!brief && row(text.why ? "hint" : "why", why(run, verdict).join(" "))}
    </dl>
  );
}

/** The verdicts of one line. Those of the open entry are shown in full, and the others are folded into a button. */
export function Notes({ run, verdicts, entry, onVerdict }: { run: Run; verdicts: Verdict[]; entry: Verdict[]; onVerdict(verdict: Verdict): void }) {
  const open = verdicts.filter((verdict) => entry.includes(verdict));
  const folded = verdicts.filter((verdict) => !entry.includes(verdict));
  const results = groupBy(open, (v) => `${v.rule} ${v.client} ${v.came} ${v.expected.replace(/\bnode \d+\b/, "")}`).map((same, i) => (
    <Result key={i} run={run} same={same} brief={i > 0} />
  ));
  return (
    <>
      {open.length > 0 && (
        <div class={`note ${classOf(open[0])}`}>
          {results.slice(0, RESULTS_SHOWN)}
          {results.length > RESULTS_SHOWN && (
            <details>
              <summary>{plural(results.length - RESULTS_SHOWN, "other result")}</summary>
              {results.slice(RESULTS_SHOWN)}
            </details>
          )}
        </div>
      )}
      {folded.length > 0 && (
        <button class={`folded ${classOf(folded[0])}`} onClick={() => onVerdict(folded[0])}>
          <b>{headOf(folded[0])}</b> {oneLine(folded[0])}
        </button>
      )}
    </>
  );
}
