/** The scenario's YAML, with each failure shown at the line of its expectation. */
import { memo } from "preact/compat";
import { useLayoutEffect, useMemo, useRef } from "preact/hooks";
import type * as Tokens from "prismjs";
import Prism from "prismjs/components/prism-core.js";
import "prismjs/components/prism-yaml";
import { data, type Verdict } from "./data";
import { plural } from "./format";
import { Notes } from "./notes";
import type { Run } from "./run";
import { classOf, failsRun, groupBy, headOf } from "./verdicts";

type Piece = [content: string, type: string];

/** Highlights the text line by line; multi-line tokens are split. */
function highlighted(text: string): Piece[][] {
  const lines: Piece[][] = [[]];
  const append = (content: string, type: string) =>
    content.split("\n").forEach((part, i) => {
      if (i) lines.push([]);
      if (part) lines[lines.length - 1].push([part, type]);
    });
  const walk = (tokens: (string | Tokens.Token)[], type: string) => {
    for (const token of tokens)
      if (typeof token === "string") append(token, type);
      else walk(Array.isArray(token.content) ? token.content : [token.content as string], token.type);
  };
  walk(Prism.tokenize(text, Prism.languages.yaml), "");
  return lines;
}

const spans = (pieces: Piece[]) =>
  pieces.map(([content, type], i) =>
    type ? (
      <span key={i} class={`y-${type}`}>
        {content}
      </span>
    ) : (
      content
    ),
  );

/** The pieces from one column to another, both from 0. */
function cut(pieces: Piece[], from: number, to: number): Piece[] {
  let at = 0;
  return pieces.flatMap(([content, type]): Piece[] => {
    const part = content.slice(Math.max(0, from - at), Math.max(0, to - at));
    at += content.length;
    return part ? [[part, type]] : [];
  });
}

/** A line in which the tokens at these columns (from 1) are underlined. */
const Line = memo(({ pieces, plain, columns }: { pieces: Piece[]; plain: string; columns: number[] }) => {
  const indent = /^[ -]*/.exec(plain)![0].length;
  const style = { paddingLeft: `${indent + 2}ch`, textIndent: `${-indent - 2}ch` };
  const parts = [];
  let at = 0;
  for (const column of [...new Set(columns)].sort((a, b) => a - b)) {
    const end = column - 1 + (/^["'\w.-]+/.exec(plain.slice(column - 1))?.[0].length ?? 1);
    parts.push(...spans(cut(pieces, at, column - 1)));
    parts.push(
      <span key={`u${column}`} class="under">
        {spans(cut(pieces, column - 1, end))}
      </span>,
    );
    at = end;
  }
  return (
    <code style={style}>
      {parts}
      {spans(cut(pieces, at, Infinity))}
      {plain ? "" : " "}
    </code>
  );
});

const NONE: number[] = [];

interface SourceProps {
  run: Run;
  at: number;
  /** the verdicts that are shown in full */
  entry: Verdict[];
  /** scroll to them, rather than to the step at `at` */
  atEntry: boolean;
  onStep(step: number): void;
  onVerdict(verdict: Verdict): void;
}

function Heading({ run, entry }: SourceProps) {
  const [first] = entry;
  const step = run.steps[first?.step ?? -1];
  return (
    <h2 id="source-head" class={first && classOf(first)}>
      {first ? headOf(first) : "Scenario"}
      {step && ` in step ${step.number}: ${step.name ?? step.summary}`}{" "}
      <small>
        {entry.length > 1 && failsRun(first) && `${plural(entry.length, "failure")} · `}
        {run.result.path}:{first?.line || run.result.line}
      </small>
    </h2>
  );
}

export function Source(props: SourceProps) {
  const { run, at, entry, onStep } = props;
  const text = data.sources[run.result.path];
  const lines = useMemo(() => (text ? highlighted(text.trimEnd()) : []), [text]);
  const plain = useMemo(() => (text ?? "").split("\n"), [text]);
  const box = useRef<HTMLDivElement>(null);
  const step = run.stepAt(at);
  const begins = run.steps[step]?.line ?? 0;
  // A repeated step maps to its first round, and the next step's line may be an earlier one.
  const stepOfLine = useMemo(() => new Map(run.steps.map((s, i): [number, number] => [s.line, i]).reverse()), [run]);
  const ends = run.steps.reduce((next, { line }) => (line > begins && line < next ? line : next), Infinity);
  // Line 0 has the verdicts that no line shows.
  const lineOf = (verdict: Verdict) => (verdict.line <= lines.length ? verdict.line : 0);
  const notes = useMemo(() => new Map(groupBy(run.result.verdicts, lineOf).map((group) => [lineOf(group[0]), group])), [run]);
  const columns = useMemo(() => new Map(groupBy(entry, lineOf).map((group) => [group[0].line, group.map((v) => v.column).filter(Boolean)])), [entry]);
  const notesOf = (line: number) => notes.has(line) && <Notes run={run} verdicts={notes.get(line)!} entry={entry} onVerdict={props.onVerdict} />;
  const last = useMemo(() => {
    let end = run.steps.length ? run.steps[run.steps.length - 1].line : run.result.line;
    while (end < lines.length && !/^(---|scenario:)/.test(plain[end] ?? "")) end++;
    return end;
  }, [run, plain]);

  const first = useMemo(() => {
    let begin = run.result.line - 1;
    while (begin > 0 && !/^---/.test(plain[begin - 1])) begin--;
    return begin + 1;
  }, [run, plain]);

  // Show the line, then as much of its entry as fits, then the start of its step.
  const wanted = props.atEntry ? lineOf(entry[0]) : begins || run.result.line;
  useLayoutEffect(() => {
    const parent = box.current!;
    const [line, end, start] = [wanted, props.atEntry ? Math.max(...columns.keys()) : wanted, begins].map((number) =>
      parent.querySelector<HTMLElement>(`[data-line="${number}"]`),
    );
    if (!line) return;
    const [top, bottom] = [line.offsetTop, (end ?? line).offsetTop + (end ?? line).offsetHeight + 4];
    if (top >= parent.scrollTop && bottom <= parent.scrollTop + parent.clientHeight) return;
    parent.scrollTop = Math.min(top, Math.max(bottom - parent.clientHeight, Math.min(top, start?.offsetTop ?? top) - parent.clientHeight / 3));
  }, [wanted, entry]);

  return (
    <section aria-labelledby="source-head">
      <Heading {...props} />
      <div class="source" ref={box} tabIndex={0} role="group" aria-label={`Scenario ${run.result.path}`}>
        <div data-line={0}>{notesOf(0)}</div>
        {!lines.length && <p class="where">The file could not be read again, so its text is not shown.</p>}
        <ol>
          {lines.map((line, i) => {
            const number = i + 1;
            const isStep = stepOfLine.get(number);
            const inStep = number >= begins && number < Math.min(ends, last + 1) && begins > 0;
            return (
              <li
                key={number}
                data-line={number}
                class={`${inStep ? "now" : ""}${number >= first && number <= last ? " mine" : ""}${Math.abs(number - wanted) > 40 ? " far" : ""}`}
              >
                {isStep === undefined ? (
                  <span class="number" aria-hidden="true">
                    {number}
                  </span>
                ) : (
                  <button class="number" aria-label={`line ${number}: go to step ${run.steps[isStep].number}`} onClick={() => onStep(isStep)}>
                    {number}
                  </button>
                )}
                <Line pieces={line} plain={plain[i]} columns={columns.get(number) ?? NONE} />
                {notesOf(number)}
              </li>
            );
          })}
        </ol>
      </div>
    </section>
  );
}
