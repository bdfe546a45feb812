/** The tables: each node's state at the selected moment, and all events. They are also the diagram's accessible alternative. */
import { useEffect, useMemo, useRef, useState } from "preact/hooks";
import { useVirtualizer } from "@tanstack/react-virtual";
import { usePrinting } from "./print";
import { texts } from "./data";
import type { Run, Span } from "./run";
import { lastAtMost, maxOf } from "./search";
import { describeFlags, ranges, ringName, seconds, EVENT_KINDS, eventText, type EventKind } from "./format";

const STATE_HEADS = ["Node", "Daemon", "Quorum", "Votes", "Needed", "Features", "Ring", "Queued"];
const RING_MAX = 40;
/** A printed table has this many rows, around the selected moment. */
const PRINTED_MAX = 60;

/** The rows to print. */
function printed(count: number, middle: number): { index: number; start: number }[] {
  const from = Math.max(0, Math.min(count - PRINTED_MAX, middle - PRINTED_MAX * 0.75));
  return Array.from({ length: Math.min(count, PRINTED_MAX) }, (_, i) => ({ index: Math.floor(from) + i, start: 0 }));
}

const ringLabel = (run: Run, span: Span) => `${ringName(span.ring!)} {${ranges(span.members, run.nodeName)}}`;

/** The width of this many characters. Not in ch, which is wider in the bold header. */
const rem = (letters: number) => `${(letters * 0.52 + 1.2).toFixed(1)}rem`;

/** Longer names are truncated. */
const NAME_MAX = 18;
const nodeColumn = (run: Run) =>
  `max(3.5rem, ${rem(
    Math.min(
      NAME_MAX,
      maxOf(run.nodes, (id) => run.nodeName(id).length),
    ),
  )})`;

/** Sizes the columns for the widest moment of the run, so that they do not jump. Features and rings wrap if space is short. */
function stateColumns(run: Run): string {
  const spans = run.spans.flat();
  const byRing = new Map(spans.map((span) => [span.ring, span]));
  const ring = maxOf(byRing.values(), (span) => (span.ring ? Math.min(RING_MAX, ringLabel(run, span).length) : 0), 10);
  const flags = Math.max(
    8,
    run.longest((info) => describeFlags(info.flags as number)),
  );
  const votes = run.longest((info) => `${info.total_votes} of ${info.highest_expected}`);
  const daemon = spans.some((span) => span.totem) ? 6.8 : 5;
  return `${nodeColumn(run)} ${daemon}rem 7.6rem ${rem(Math.max(5, votes))} 4.6rem minmax(5.6rem, ${rem(flags)}) minmax(6rem, ${rem(ring)}) minmax(4.8rem, 1fr)`;
}

function stateCells(run: Run, node: number, at: number): string[] {
  const { span, info, pending } = run.stateAt(node, at);
  const daemon = !span.ring ? "down" : span.paused ? "paused" : (span.totem ?? (span.active ? "up" : "syncing"));
  const votes = info ? [`${info.total_votes} of ${info.highest_expected}`, String(info.quorum)] : ["–", "–"];
  return [
    run.nodeName(run.nodes[node]),
    daemon,
    span.ring ? (span.quorate ? "quorate" : "not quorate") : "–",
    ...votes,
    info ? describeFlags(info.flags as number) || "–" : "–",
    span.ring ? ringLabel(run, span) : "–",
    String(pending),
  ];
}

export function StateTable({ run, at, node, onNode }: { run: Run; at: number; node: number; onNode(node: number): void }) {
  const box = useRef<HTMLDivElement>(null);
  const rows = useVirtualizer({ count: run.nodes.length, getScrollElement: () => box.current, estimateSize: () => 34, overscan: 6 });
  useEffect(() => {
    if (node >= 0) rows.scrollToIndex(node, { align: "auto" });
  }, [node, run]);
  const printing = usePrinting();
  const columns = useMemo(() => stateColumns(run), [run]);
  const moment = run.momentOf(at);
  const before = moment > 0 ? run.moments[moment - 1] : -1;
  return (
    <div
      class="table-box state"
      style={{ "--columns": columns }}
      ref={box}
      tabIndex={0}
      role="table"
      aria-label={`State of every node at ${seconds(run.events.t[at] ?? 0)}`}
      aria-rowcount={run.nodes.length + 1}
    >
      <div role="rowgroup" class="head">
        <div role="row" class="row" aria-rowindex={1}>
          {STATE_HEADS.map((head) => (
            <span role="columnheader" key={head}>
              {head}
            </span>
          ))}
        </div>
      </div>
      <div role="rowgroup" style={{ height: rows.getTotalSize(), position: "relative" }}>
        {(printing ? printed(run.nodes.length, node) : rows.getVirtualItems()).map((item) => {
          const cells = stateCells(run, item.index, at);
          const old = before >= 0 ? stateCells(run, item.index, before) : cells;
          return (
            <div
              role="row"
              key={item.index}
              ref={printing ? undefined : rows.measureElement}
              data-index={item.index}
              class={`row${item.index === node ? " chosen" : ""}${cells[1] === "down" ? " down" : ""}`}
              aria-rowindex={item.index + 2}
              style={{ transform: `translateY(${item.start}px)` }}
            >
              {cells.map((cell, i) =>
                i === 0 ? (
                  <span role="rowheader" key={i}>
                    <button class="link" onClick={() => onNode(item.index)} aria-label={`show node ${cell}`}>
                      {cell}
                    </button>
                  </span>
                ) : (
                  <span role="cell" key={i} class={cell !== old[i] ? "changed" : ""} title={cell !== old[i] ? `${cell}; before: ${old[i]}` : cell}>
                    {cell}
                  </span>
                ),
              )}
            </div>
          );
        })}
      </div>
      {printing && run.nodes.length > PRINTED_MAX && <p class="where">{`${PRINTED_MAX} of ${run.nodes.length} nodes`}</p>}
    </div>
  );
}

export const KIND_LABELS: Partial<Record<EventKind, string>> = {
  callback: "callbacks",
  call: "calls",
  reply: "replies",
  node: "nodes",
  ring: "rings",
  quorum: "quorum",
  notice: "log",
  request: "requests",
  message: "messages",
  step: "steps",
  state: "states",
  queue: "queue",
  reach: "network",
  timer: "timers",
  error: "errors",
  refused: "refused",
  resource: "resources",
  program: "programs",
  log: "nodes' logs",
  device: "quorum devices",
  echo: "devices' votes",
  read: "reads",
  checker: "checker",
};

export function EventTable({ run, at, onMoment }: { run: Run; at: number; onMoment(at: number, node: number, event: number): void }) {
  const [hidden, setHidden] = useState<Set<EventKind>>(new Set(["message", "queue", "state", "log"]));
  const [text, setText] = useState("");
  const box = useRef<HTMLDivElement>(null);
  const { events } = run;
  const present = useMemo(() => {
    const found = new Uint8Array(EVENT_KINDS.length);
    for (const kind of run.kind) found[kind] = 1;
    return EVENT_KINDS.filter((_, kind) => found[kind]);
  }, [run]);
  const unhidden = useMemo(() => {
    const hides = EVENT_KINDS.map((kind) => hidden.has(kind));
    const found = new Uint32Array(events.count);
    let count = 0;
    for (let i = 0; i < events.count; i++) if (!hides[run.kind[i]]) found[count++] = i;
    return found.slice(0, count);
  }, [run, hidden]);
  const list = useMemo(() => {
    const wanted = text.toLowerCase();
    if (!wanted) return unhidden;
    const matches = new Map<number, boolean>();
    const clients = run.clients.map((client) => client.name.toLowerCase().includes(wanted));
    const node = /^node (\S+)$/.exec(wanted);
    const one = node ? run.nodes.findIndex((id) => String(id) === node[1] || run.nodeName(id).toLowerCase() === node[1]) + 1 : 0;
    return unhidden.filter((i) => {
      if ((one && events.node[i] === one) || (events.client[i] && clients[events.client[i] - 1])) return true;
      const textIndex = events.text[i];
      if (!matches.has(textIndex)) matches.set(textIndex, eventText(textIndex, run.nodeName).toLowerCase().includes(wanted));
      return matches.get(textIndex);
    });
  }, [run, unhidden, text]);
  const printing = usePrinting();
  const chosen = list[lastAtMost(list, at)];
  const rows = useVirtualizer({ count: list.length, getScrollElement: () => box.current, estimateSize: () => 30, overscan: 10 });
  useEffect(() => {
    if (list.length) rows.scrollToIndex(Math.max(0, lastAtMost(list, at)), { align: "center" });
  }, [list, at]);
  return (
    <>
      <div class="tools">
        <label>
          Find <input type="search" value={text} onInput={(e) => setText(e.currentTarget.value)} placeholder="text, a client, node 3" />
        </label>
        {present.map((kind) => (
          <label key={kind} class="tick">
            <input
              type="checkbox"
              checked={!hidden.has(kind)}
              onChange={(e) => {
                const next = new Set(hidden);
                if (e.currentTarget.checked) next.delete(kind);
                else next.add(kind);
                setHidden(next);
              }}
            />{" "}
            {KIND_LABELS[kind]}
          </label>
        ))}
        <span role="status">{`${list.length.toLocaleString("en")} of ${events.count.toLocaleString("en")} events`}</span>
      </div>
      <div
        class="table-box events"
        style={{ "--node": nodeColumn(run) }}
        ref={box}
        tabIndex={0}
        role="table"
        aria-label="Events"
        aria-rowcount={list.length + 1}
      >
        <div role="rowgroup" class="head">
          <div role="row" class="row" aria-rowindex={1}>
            {["Time", "Step", "Node", "Client", "Event"].map((head) => (
              <span role="columnheader" key={head}>
                {head}
              </span>
            ))}
          </div>
        </div>
        <div role="rowgroup" style={{ height: rows.getTotalSize(), position: "relative" }}>
          {(printing ? printed(list.length, lastAtMost(list, at)) : rows.getVirtualItems()).map((item) => {
            const e = list[item.index];
            return (
              <div
                role="row"
                key={e}
                class={`row${e === chosen ? " chosen" : ""}`}
                onClick={() => onMoment(e, events.node[e] - 1, e)}
                aria-rowindex={item.index + 2}
                style={{ transform: `translateY(${item.start}px)` }}
              >
                <span role="rowheader">
                  <button class="link">{seconds(events.t[e])}</button>
                </span>
                <span role="cell">{run.steps[Math.min(events.step[e], run.steps.length - 1)]?.number}</span>
                <span role="cell">{events.node[e] ? run.nodeName(run.nodes[events.node[e] - 1]) : ""}</span>
                <span role="cell">{events.client[e] ? run.clients[events.client[e] - 1].name : texts[events.text[e]].owner}</span>
                <span role="cell" title={eventText(events.text[e], run.nodeName)}>
                  {eventText(events.text[e], run.nodeName)}
                </span>
              </div>
            );
          })}
        </div>
        {printing && list.length > PRINTED_MAX && (
          <p class="where">{`${PRINTED_MAX} of ${list.length.toLocaleString("en")} events, around the selected moment`}</p>
        )}
      </div>
    </>
  );
}
