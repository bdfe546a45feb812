/** The programs' account around the selected moment: what they were sent, what they called, and what they printed. */
import { useLayoutEffect, useMemo, useRef, useState } from "preact/hooks";
import { texts, type Verdict } from "./data";
import { kindOfText } from "./format";
import { latestCallback } from "./programs";
import type { Run } from "./run";
import { lastAtMost } from "./search";

/** The rows on each side of the selected moment. A click on one moves that window. */
const ROWS = 100;
/** A program's latest callback is pinned if more rows than this follow it, so that chatter cannot hide it. */
const PINNED_AFTER = 9;
const PINNED_MAX = 3;
/** With an index: the choice that shows the `events` of that failure, as the terminal has them. */
const EVIDENCE = "evidence";

interface ConsoleProps {
  run: Run;
  at: number;
  event: number;
  /** the programs that the open failure is about */
  suspects: number[];
  /** those of its verdicts that have events */
  quoting: Verdict[];
  onMoment(at: number, node: number, event: number): void;
}

function Row({ run, at, event, onMoment, index }: ConsoleProps & { index: number }) {
  const { events } = run;
  const entry = texts[events.text[index]];
  const kind = entry.account ? kindOfText(events.text[index]) : "output";
  return (
    <li class={index > at ? "later" : "past"}>
      <button type="button" class={kind} aria-current={index === event} onClick={() => onMoment(index, events.node[index] - 1, index)}>
        <small>{(Math.floor(events.t[index] / 1e6) / 1e3).toFixed(3)}</small>
        <small>{entry.owner}</small>
        <span>{entry.account ?? ((entry.line ?? entry.error_line) as string)}</span>
      </button>
      {entry.stack && <pre>{entry.stack}</pre>}
    </li>
  );
}

/** A line of a failure's `events`. Its time has only milliseconds, so it selects the last event of that millisecond. */
function EvidenceRow({ run, at, onMoment, line, end }: ConsoleProps & { line: string; end: number }) {
  const [, time, text] = /^(\d+\.\d{3}) s {2}(.*)$/.exec(line) ?? [];
  if (!time) return <li class="past omitted">{line}</li>;
  const ms = Number(time.replace(".", ""));
  return (
    <li class={ms * 1e6 > run.events.t[at] ? "later" : "past"}>
      <button type="button" class="quoted" onClick={() => onMoment(Math.min(end, run.eventAt((ms + 1) * 1e6 - 1)), -1, -1)}>
        <small>{time}</small>
        <span>{text}</span>
      </button>
    </li>
  );
}

/** The account would bury a word's history, or the lines before a handler of a crash, among other events. */
const prefersEvidence = (verdict?: Verdict) => verdict?.follows_word || (verdict?.stack && /, and its handler runs\n\(/.test(verdict.events!));

export function Console(props: ConsoleProps) {
  const { run, at, suspects, quoting } = props;
  const { programs, account, owner } = run.activity;
  const [choice, setChoice] = useState(prefersEvidence(quoting[0]) ? `${EVIDENCE}0` : suspects.join());
  const evidence = quoting.find((_, i) => choice === `${EVIDENCE}${i}`);
  const shown = useMemo(() => (evidence ? [] : choice ? choice.split(",").map(Number) : [...programs.keys()]), [choice]);
  const rows = useMemo(() => (choice ? account.filter((index) => shown.includes(owner[index])) : account), [shown]);
  const now = lastAtMost(rows, at);
  const pinned = shown
    .flatMap((program) => latestCallback(programs[program], at) ?? [])
    .filter((index) => shown.length <= PINNED_MAX && now - lastAtMost(rows, index) > PINNED_AFTER);
  const list = useRef<HTMLOListElement>(null);
  useLayoutEffect(() => {
    const box = list.current!;
    const row = [...box.querySelectorAll<HTMLElement>(".past")].at(-1);
    const bottom = row ? row.offsetTop + row.offsetHeight : 0;
    if (bottom <= box.scrollTop || bottom > box.scrollTop + box.clientHeight) box.scrollTop = bottom + 28 - box.clientHeight;
  }, [at, rows]);
  const nameOf = ({ name, node }: (typeof programs)[0]) => (name === "command" && node >= 0 ? `commands on ${run.nodeName(run.nodes[node])}` : name);
  return (
    <section class="console" aria-labelledby="console-head">
      <div class="tools">
        <h2 id="console-head">Console</h2>
        <select aria-label="programs in the console" value={choice} onChange={(e) => setChoice(e.currentTarget.value)}>
          {quoting.map((_, i) => (
            <option key={`${EVIDENCE}${i}`} value={`${EVIDENCE}${i}`}>
              {quoting.length > 1 ? `events of failure ${i + 1}` : "events of the failure"}
            </option>
          ))}
          <option value="">all programs</option>
          {suspects.length > 1 && <option value={suspects.join()}>those of the failure</option>}
          {programs.map((program, i) => (
            <option key={i} value={i}>
              {nameOf(program)}
            </option>
          ))}
        </select>
      </div>
      {pinned.length > 0 && (
        <ol class="pinned" aria-label="The latest callbacks">
          {pinned.map((index) => (
            <Row key={index} {...props} index={index} />
          ))}
        </ol>
      )}
      <ol ref={list}>
        {evidence?.events?.split("\n").map((line, i) => (
          <EvidenceRow key={i} {...props} line={line} end={run.eventOf(evidence)} />
        ))}
        {evidence?.stack && (
          <li class="past">
            <pre>{evidence.stack}</pre>
          </li>
        )}
        {rows.slice(Math.max(0, now - ROWS), now + ROWS).map((index) => (
          <Row key={index} {...props} index={index} />
        ))}
      </ol>
    </section>
  );
}
