/** The space-time diagram: time runs left to right, with a lane for each node and client. Only the visible part is drawn. */
import { useLayoutEffect, useMemo, useRef, useState } from "preact/hooks";
import { Axis, FLAG, HIDDEN, MARK, Marks as MarkLayout, STACK_MAX, type Wanted } from "./axis";
import { texts } from "./data";
import { placeLabel, textWidth, truncate, type Interval } from "./labels";
import type { ProgramSpan } from "./programs";
import { lastAtMost, lowerBound, maxOf } from "./search";
import { stateOf, STATES, type Lane, type Run } from "./run";
import { ranges, ringName, seconds, kindOfText, stepLabel, eventText, type EventKind } from "./format";
import { Flag, Legend, symbolOf } from "./symbols";
import { hideTip, showTip } from "./tip";

const ROW = 30;
const MARK_Y = ROW / 2;
const HEAD = 46;
const REQUEST_WIDTH_MIN = 6;
const ARROWS_MAX = 4000;
const MARKS_MAX = 4000;

export interface DiagramProps {
  run: Run;
  lanes: Lane[];
  kinds: Set<EventKind>;
  messages: "none" | "node" | "all";
  /** bars name their rings */
  rings: boolean;
  zoom: number;
  /** the events before this one are folded */
  folded: number;
  /** the selected moment: after this event */
  at: number;
  node: number;
  event: number;
  failures: { at: number; node: number; client: number; program: number; fails: boolean }[];
  onMoment(at: number, node: number, event: number): void;
}

function wantedEvents(run: Run, kinds: Set<EventKind>, messages: string, node: number): Wanted {
  const { events } = run;
  const all = new Set(kinds);
  if (messages !== "none") all.add("message");
  return {
    kinds: all,
    holds: (event) =>
      messages !== "node" ||
      kindOfText(events.text[event]) !== "message" ||
      events.node[event] - 1 === node ||
      texts[events.text[event]].sender === run.nodes[node],
  };
}

function useWindow() {
  const ref = useRef<HTMLDivElement>(null);
  const [view, setView] = useState({ left: 0, top: 0, width: 800, height: 400 });
  const read = () => {
    const box = ref.current!;
    setView({ left: box.scrollLeft, top: box.scrollTop, width: box.clientWidth, height: box.clientHeight });
  };
  useLayoutEffect(() => {
    const box = ref.current!;
    let frame = 0;
    const readOnce = () => {
      frame = 0;
      read();
    };
    const scheduleRead = () => (frame ||= requestAnimationFrame(readOnce));
    const observer = new ResizeObserver(scheduleRead);
    observer.observe(box);
    box.addEventListener("scroll", scheduleRead, { passive: true });
    read();
    return () => {
      observer.disconnect();
      box.removeEventListener("scroll", scheduleRead);
      cancelAnimationFrame(frame);
    };
  }, []);
  return { ref, view, read };
}

export function Diagram(props: DiagramProps) {
  const { run, lanes, kinds, messages, zoom, at, event } = props;
  const { ref, view, read } = useWindow();
  const messageNode = messages === "node" ? props.node : 0;
  const labels = view.width < 500 ? 96 : 140;
  const availableWidth = view.width - labels - 1;
  const flags = props.failures.map((failure) => failure.at);
  const marks = useMemo(
    () => new MarkLayout(run, lanes, wantedEvents(run, kinds, messages, messageNode), props.folded),
    [run, lanes, kinds, messages, messageNode, props.folded],
  );
  const axis = useMemo(() => new Axis(marks, zoom, availableWidth, flags), [marks, zoom, availableWidth]);
  const height = lanes.length * ROW;
  const [focusWanted, setFocusWanted] = useState(false);

  // Scroll the selected moment and lane into view, and draw them before the next key press.
  useLayoutEffect(() => {
    const box = ref.current!;
    const { scrollLeft, scrollTop } = box;
    const x = axis.at(at);
    const visibleWidth = box.clientWidth - labels;
    if (x < box.scrollLeft + 30 || x > box.scrollLeft + visibleWidth - 160) box.scrollLeft = Math.max(0, x - visibleWidth * 0.6);
    const row = event >= 0 ? axis.row(event) : (axis.rowOfNode[props.node] ?? -1);
    const y = row * ROW;
    const lanesHeight = box.clientHeight - HEAD - ROW;
    if (row >= 0 && (y < box.scrollTop || y > box.scrollTop + lanesHeight - ROW)) box.scrollTop = Math.max(0, y - lanesHeight * 0.4);
    if (box.scrollLeft !== scrollLeft || box.scrollTop !== scrollTop) read();
  }, [axis, at, event, props.node, labels]);

  useLayoutEffect(() => {
    if (!focusWanted) return;
    const mark = ref.current!.querySelector<SVGElement>(`[data-event="${event}"]`);
    if (!mark) return;
    mark.focus({ preventScroll: true });
    setFocusWanted(false);
  });

  const choose = (index: number, focus: boolean) => {
    const e = axis.shown[index];
    setFocusWanted(focus);
    props.onMoment(e, run.events.node[e] - 1, e);
  };

  /** Moves to the next mark in the same lane, or to the nearest in time of the next lane that has one. */
  const move = (from: number, key: string) => {
    const row = axis.row(axis.shown[from]);
    if (key === "ArrowLeft" || key === "ArrowRight") {
      const by = key === "ArrowLeft" ? -1 : 1;
      for (let i = from + by; i >= 0 && i < axis.shown.length; i += by) if (axis.row(axis.shown[i]) === row) return choose(i, true);
      return;
    }
    if (key === "Home" || key === "End") return choose(key === "Home" ? 0 : axis.shown.length - 1, true);
    const by = key === "ArrowUp" ? -1 : 1;
    const best = new Map<number, number>();
    for (let distance = 1; distance < axis.shown.length; distance++)
      for (const i of [from - distance, from + distance]) {
        const other = i >= 0 && i < axis.shown.length ? axis.row(axis.shown[i]) : row;
        if ((other - row) * by > 0 && !best.has(other)) best.set(other, i);
        if (other === row + by) return choose(i, true);
      }
    const rows = [...best.keys()].sort((a, b) => (a - b) * by);
    if (rows.length) choose(best.get(rows[0])!, true);
  };

  const onKeyDown = (e: KeyboardEvent) => {
    if (!["ArrowLeft", "ArrowRight", "ArrowUp", "ArrowDown", "Home", "End"].includes(e.key) || e.ctrlKey || e.metaKey || e.altKey) return;
    const mark = (e.target as Element).closest<SVGElement>("[data-index]");
    e.preventDefault();
    if (mark) return move(Number(mark.dataset.index), e.key);
    if (!axis.shown.length) return;
    choose(
      Math.min(
        axis.shown.length - 1,
        lowerBound(axis.shown, (shown) => shown >= at),
      ),
      true,
    );
  };

  return (
    <>
      <div class="diagram" ref={ref} onKeyDown={onKeyDown} tabIndex={0} role="group" aria-label="Space-time diagram" aria-describedby="diagram-help">
        <div style={{ width: axis.width + labels, height: height + HEAD + 6 }}>
          <div class="diagram-window" style={{ width: view.width, height: Math.min(view.height, height + HEAD + 6) }}>
            <Picture {...props} axis={axis} view={view} labels={labels} onChoose={choose} />
          </div>
        </div>
      </div>
      <Legend marks={marks} />
    </>
  );
}

interface PictureProps extends DiagramProps {
  axis: Axis;
  view: { left: number; top: number; width: number; height: number };
  labels: number;
  onChoose(index: number, focus: boolean): void;
}

function Picture(props: PictureProps) {
  const { lanes, axis, view, labels, at } = props;
  const firstRow = Math.max(0, Math.floor(view.top / ROW) - 1);
  const lastRow = Math.min(lanes.length, Math.ceil((view.top + view.height - HEAD) / ROW) + 1);
  const from = view.left;
  const to = view.left + view.width - labels;
  const X = (x: number) => x - view.left + labels;
  const Y = (row: number) => row * ROW - view.top + HEAD;
  const all = { ...props, firstRow, lastRow, from, to, X, Y };
  const cursor = X(axis.after(at));
  const pick = (e: MouseEvent) => {
    const box = (e.currentTarget as Element).getBoundingClientRect();
    const x = e.clientX - box.left;
    const row = Math.floor((e.clientY - box.top - HEAD + view.top) / ROW);
    if (x > labels || row >= 0) props.onMoment(x > labels ? axis.eventAt(x - labels + view.left) : at, lanes[row]?.node ?? props.node, -1);
  };
  return (
    <svg width={view.width} height={Math.min(view.height, lanes.length * ROW + HEAD + 6)} onClick={pick}>
      <defs>
        <clipPath id="lanes">
          <rect x={labels} y={HEAD} width={Math.max(0, view.width - labels)} height={view.height} />
        </clipPath>
        <clipPath id="times">
          <rect x={labels} y={0} width={Math.max(0, view.width - labels)} height={view.height} />
        </clipPath>
      </defs>
      <g clip-path="url(#times)" aria-hidden="true">
        <Steps {...all} />
        <Gaps {...all} />
      </g>
      <g clip-path="url(#lanes)">
        <Bars {...all} />
        <RequestBars {...all} />
        <Cuts {...all} />
        {props.messages !== "none" && <Arrows {...all} />}
        <Marks {...all} />
      </g>
      <g clip-path="url(#times)">
        <path class="cursor" d={`M${cursor},${view.height}V${HEAD - 2}l-3,-6h6l-3,6`} />
        <Flags {...all} />
      </g>
      <Labels {...all} />
    </svg>
  );
}

interface Viewport {
  firstRow: number;
  lastRow: number;
  from: number;
  to: number;
  X(x: number): number;
  Y(row: number): number;
}

interface Period {
  from: number;
  to: number;
}
/** A bar's class, and its labels from the longest to the shortest. */
type Look = [kind: string, ...labels: string[]];
type LaneBars = [Period[], (index: number) => Look];
const barsFrom = <T extends Period>(periods: T[], look: (period: T) => Look): LaneBars => [periods, (index) => look(periods[index])];

function programLook({ role, line, exit }: ProgramSpan): Look {
  switch (role) {
    case "held":
      return ["role", line, "has the role", "role"];
    case "losing":
      return ["role losing", `${line}, just after a loss of quorum`, line, "role"];
    case "overlap":
      return ["violated", `OVERLAP: ${line}`, "OVERLAP"];
    case "no quorum":
      return ["violated", `NO QUORUM: ${line}`, "NO QUORUM"];
    default:
      return exit === undefined ? ["plain", "runs"] : ["down", `exited with ${exit}`, `exit ${exit}`];
  }
}

function barsOf(run: Run, { node, client, resource, program, requests }: Lane, rings: boolean): LaneBars {
  const names = (ids: number[]) => ranges(ids, run.nodeName);
  if (resource !== undefined)
    return barsFrom(run.activity.resources[resource].spans, ({ on, promoted, twice }) => {
      const where = names(on) + (promoted.length ? `, promoted ${names(promoted)}` : "");
      return !on.length ? ["down"] : twice ? ["split", `TWICE: ${where}`, "TWICE", "2×"] : ["plain", `on ${where}`, names(on)];
    });
  if (program !== undefined) return barsFrom(run.activity.programs[program].spans, programLook);
  if (node < 0)
    return barsFrom(run.server, ({ state, votes }) => {
      if (state !== "up") return state === "gone" ? ["down", "down"] : ["paused", "paused"];
      return ["plain", `votes for ${names(votes) || "no node"}`, names(votes)];
    });
  return barsFrom(client < 0 && !requests ? run.spans[node] : [], (span) => {
    const state = stateOf(span);
    if (!span.ring) return [state, span.totem ?? state];
    const [ring, members] = [`ring ${ringName(span.ring)}`, span.members.length > 1 ? `{${names(span.members)}}` : "(alone)"];
    const word =
      state === "changing"
        ? `${span.totem ?? "syncing"}, ${STATES[span.quorate ? "quorate" : "inquorate"]}`
        : state === "split"
          ? "SPLIT BRAIN: quorate"
          : STATES[state];
    if (rings) return [state, `${word}, ${ring} ${members}`, `${ring} ${members}`, ringName(span.ring)];
    return [state, span.members.length < run.nodes.length ? `${word} ${members}` : word, word, STATES[state]];
  });
}

/** By visible row: where marks and failure flags are. */
function obstaclesOf({ run, axis, failures, firstRow, lastRow, from, to }: PictureProps & Viewport): Interval[][] {
  const flags = [...new Set(failures.map((failure) => axis.after(failure.at)))].map((x): Interval => [x - FLAG, x + 2]);
  const rows = Array.from({ length: Math.max(0, lastRow - firstRow) }, () => [...flags]);
  for (let i = axis.firstShownAt(from - 180); i < axis.shown.length && axis.at(axis.shown[i]) <= to; i++) {
    const event = axis.shown[i];
    const left = axis.at(event) + axis.place[i] * MARK;
    if (axis.place[i] !== HIDDEN) rows[axis.row(event) - firstRow]?.push([left, left + MARK * (kindOfText(run.events.text[event]) === "timer" ? 4 : 1)]);
  }
  return rows.map((row) => row.sort((a, b) => a[0] - b[0]));
}

function Bars(props: PictureProps & Viewport) {
  const { run, lanes, axis, firstRow, from, to, X, Y } = props;
  const drawn = obstaclesOf(props).map((obstacles, i) => {
    const y = Y(firstRow + i);
    const [periods, look] = barsOf(run, lanes[firstRow + i], props.rings);
    const parts = [<line class="base" x1={X(from)} x2={X(to)} y1={y + MARK_Y} y2={y + MARK_Y} />];
    for (let at = lowerBound(periods, (period) => axis.end(period.to) > from); at < periods.length && axis.at(periods[at].from) <= to; at++) {
      const [left, right] = [Math.max(from - 4, axis.at(periods[at].from)), Math.min(to + 4, axis.end(periods[at].to))];
      if (right <= left) continue;
      const [kind, ...labels] = look(at);
      const label = placeLabel(labels, [Math.max(from, left), Math.min(to, right)], obstacles);
      parts.push(
        <g class={`span ${kind}`}>
          <title>{labels[0]}</title>
          <rect x={X(left)} y={y + 4} width={right - left} height={ROW - 8} />
          {label && (
            <text x={X(label[1])} y={y + MARK_Y + 4}>
              {label[0]}
            </text>
          )}
        </g>,
      );
    }
    return <g key={firstRow + i}>{parts}</g>;
  });
  return <g aria-hidden="true">{drawn}</g>;
}

/** Most requests take a millisecond, so a bar has a minimum width. The one that violates a rule is on top, and has a label. */
function RequestBars({ run, lanes, axis, firstRow, lastRow, from, to, X, Y }: PictureProps & Viewport) {
  const drawn = lanes.slice(firstRow, lastRow).flatMap((lane, i) => {
    const bars = lane.requests ? run.requests.barsOf(lane.node) : [];
    const pitch = (ROW - 8) / Math.max(2, maxOf(bars, (bar) => bar.track) + 1);
    bars.sort((a, b) => Number(a.result === "violated") - Number(b.result === "violated"));
    return bars.map((bar) => {
      const left = Math.max(from - 4, axis.at(bar.from));
      const right = Math.min(to + 4, Math.max(axis.at(bar.from) + REQUEST_WIDTH_MIN, axis.end(bar.to)));
      if (right <= left) return null;
      const label = `${bar.name} ${bar.outcome}`;
      return (
        <g key={bar.from} class={`request ${bar.result}`}>
          <title>{label}</title>
          <rect x={X(left)} y={Y(firstRow + i) + 4 + bar.track * pitch} width={right - left} height={pitch * 0.8} />
          {bar.result === "violated" && (
            <text x={X(left) + 8} y={Y(firstRow + i) + (bar.track * pitch < ROW / 3 ? ROW - 4 : 11)}>
              {label}
            </text>
          )}
        </g>
      );
    });
  });
  return <g aria-hidden="true">{drawn}</g>;
}

/** Lines between the lanes of nodes that cannot reach each other. */
function Cuts({ run, lanes, axis, firstRow, lastRow, from, to, X, Y }: PictureProps & Viewport) {
  const drawn = [];
  for (const reach of run.reach) {
    const left = axis.at(reach.from);
    const right = axis.end(reach.to);
    if (right < from || left > to || reach.groups.length < 2) continue;
    let above = -1;
    for (let row = Math.max(0, firstRow - 3); row < lastRow; row++) {
      const { node, client, program } = lanes[row];
      if (client >= 0 || node < 0 || program !== undefined || !run.spanAt(node, reach.from).ring) continue;
      if (above >= 0 && reach.group[above] !== reach.group[node])
        drawn.push(<line key={`${reach.from}.${row}`} class="cut" x1={X(Math.max(left, from))} x2={X(Math.min(right, to))} y1={Y(row)} y2={Y(row)} />);
      above = node;
    }
  }
  return <g aria-hidden="true">{drawn}</g>;
}

/** Maps each delivery to the event that sent it, or -1. A ring delivers a sender's messages in order. */
function pairMessages(run: Run): Int32Array {
  const { events } = run;
  const pairs = new Int32Array(events.count).fill(-1);
  const sends = new Map<string, number[]>();
  const ring: string[] = run.nodes.map(() => "");
  const had = new Map<string, number>();
  const place = new Map(run.nodes.map((id, i) => [id, i]));
  for (let i = 0; i < events.count; i++) {
    const entry = texts[events.text[i]];
    const node = events.node[i] - 1;
    if (entry.event === "ring") ring[node] = entry.ring!.join(".");
    else if (entry.event === "sent") {
      const key = `${ring[node]} ${node}`;
      const list = sends.get(key);
      if (list) list.push(i);
      else sends.set(key, [i]);
    } else if (entry.event === "delivered") {
      const key = `${ring[node]} ${place.get(entry.sender!)}`;
      const mine = `${key} ${node}`;
      const number = had.get(mine) ?? 0;
      had.set(mine, number + 1);
      pairs[i] = sends.get(key)?.[number] ?? -1;
    }
  }
  return pairs;
}

function Arrows({ run, axis, view, firstRow, lastRow, from, to, X, Y }: PictureProps & Viewport) {
  const pairs = useMemo(() => pairMessages(run), [run]);
  const begin = axis.firstShownAt(from - 400);
  let path = "";
  let drawn = 0;
  let more = 0;
  for (let i = begin; i < axis.shown.length; i++) {
    const e = axis.shown[i];
    if (axis.at(e) > to + 400) break;
    const sent = pairs[e];
    if (sent < 0) continue;
    const a = axis.row(sent);
    const b = axis.row(e);
    if (a < 0 || b < 0 || a === b || (a < firstRow && b < firstRow) || (a >= lastRow && b >= lastRow)) continue;
    if (drawn++ >= ARROWS_MAX) {
      more++;
      continue;
    }
    const x1 = X(axis.at(sent)) + MARK / 2;
    const x2 = X(axis.at(e)) + MARK / 2;
    const y1 = Y(a) + MARK_Y;
    const y2 = Y(b) + MARK_Y;
    const long = Math.hypot(x2 - x1, y2 - y1) || 1;
    const [dx, dy] = [(x2 - x1) / long, (y2 - y1) / long];
    path += `M${x1.toFixed(1)},${y1.toFixed(1)}L${x2.toFixed(1)},${y2.toFixed(1)}`;
    path += `M${(x2 - 6 * dx - 3 * dy).toFixed(1)},${(y2 - 6 * dy + 3 * dx).toFixed(1)}L${x2.toFixed(1)},${y2.toFixed(1)}L${(x2 - 6 * dx + 3 * dy).toFixed(1)},${(y2 - 6 * dy - 3 * dx).toFixed(1)}`;
  }
  return (
    <g aria-hidden="true" class="arrows">
      <path d={path} style={{ opacity: Math.max(0.12, Math.min(0.8, 150 / drawn)) }} />
      {more > 0 && <text x={view.width - 12} y={HEAD + 14} text-anchor="end">{`${more} more messages here: zoom in, or show those of one node`}</text>}
    </g>
  );
}

function Marks(props: PictureProps & Viewport) {
  const { run, axis, firstRow, lastRow, from, to, X, Y, event, at } = props;
  const { events } = run;
  const drawn = [];
  const begin = axis.firstShownAt(from - 180);
  const chosen =
    event >= 0
      ? event
      : axis.shown[
          Math.min(
            axis.shown.length - 1,
            lowerBound(axis.shown, (e) => e >= at),
          )
        ];
  for (let i = begin; i < axis.shown.length && drawn.length < MARKS_MAX; i++) {
    const e = axis.shown[i];
    const left = axis.at(e);
    if (left > to) break;
    const row = axis.row(e);
    if (row < firstRow || row >= lastRow || (axis.place[i] === HIDDEN && e !== chosen)) continue;
    const kind = kindOfText(events.text[e]);
    const symbol = symbolOf(events.text[e]);
    if (!symbol) continue;
    const x = X(left) + Math.min(axis.place[i], STACK_MAX) * MARK + MARK / 2;
    const label = describe(run, e);
    drawn.push(
      <g
        key={e}
        class={`mark ${symbol.kind}${e === event ? " chosen" : ""}`}
        data-event={e}
        data-index={i}
        role="button"
        tabIndex={e === chosen ? 0 : -1}
        aria-label={label}
        transform={`translate(${x},${Y(row) + MARK_Y})`}
        onFocus={(f) => showTip(f.currentTarget, run, e)}
        onBlur={hideTip}
        onMouseEnter={(f) => showTip(f.currentTarget, run, e)}
        onMouseLeave={hideTip}
        onClick={(f) => {
          f.stopPropagation();
          props.onChoose(i, false);
        }}
        onKeyDown={(f) => {
          if (f.key === "Enter" || f.key === " ") {
            f.preventDefault();
            props.onChoose(i, true);
          }
        }}
      >
        <rect class="hit" x={-MARK / 2} y={-MARK_Y + 2} width={MARK} height={2 * MARK_Y - 4} />
        {axis.place[i] < STACK_MAX ? (
          <path class="shape" d={symbol.path} />
        ) : (
          <text y={4} text-anchor="middle">
            …
          </text>
        )}
        {kind === "timer" && axis.place[i] < STACK_MAX && (
          <text x={9} y={4} class="name">
            {texts[events.text[e]].value ? "device" : "LMS"}
          </text>
        )}
      </g>,
    );
  }
  return <g>{drawn}</g>;
}

export function describe(run: Run, event: number): string {
  const { events } = run;
  const node = events.node[event] ? `node ${run.nodeName(run.nodes[events.node[event] - 1])}, ` : "";
  const name = events.client[event] ? run.clients[events.client[event] - 1].name : "";
  const client = name && `${name === "client" ? "the" : "client"} ${name}, `;
  return `${node}${client}${seconds(events.t[event])}: ${eventText(events.text[event], run.nodeName)}${discardedBy(run, event)}`;
}

/** What a power loss has discarded is in a log line of the same node and moment. */
function discardedBy({ events }: Run, loss: number): string {
  if (texts[events.text[loss]].event !== "power_lost") return "";
  for (let at = lastAtMost(events.t, events.t[loss]); at >= 0 && events.t[at] === events.t[loss]; at--) {
    const [, rest] = /^votesim: the power loss (discards .*)/.exec(texts[events.text[at]].text ?? "") ?? [];
    if (rest && events.node[at] === events.node[loss]) return `; it ${rest}`;
  }
  return "";
}

/** One flag for each lane and moment with a failure. A failure of the whole cluster has it above the lanes. */
function Flags({ failures, lanes, axis, X, Y }: PictureProps & Viewport) {
  const flags = new Map<string, boolean>();
  for (const { at, node, client, program, fails } of failures) {
    const row = [lanes.findIndex((lane) => lane.program === program), axis.rowOfClient[client], axis.rowOfNode[node]].find((one) => one >= 0);
    const place = `${X(axis.after(at)) - FLAG / 2},${row === undefined ? HEAD - 9 : Y(row) + MARK_Y}`;
    if (!flags.has(place) && (row === undefined || Y(row) + 6 > HEAD)) flags.set(place, fails);
  }
  return (
    <g aria-hidden="true">
      {[...flags].map(([place, fails]) => (
        <g key={place} transform={`translate(${place})`}>
          <Flag fails={fails} />
        </g>
      ))}
    </g>
  );
}

const formatGap = (ns: number) => (ns >= 60e9 ? `${Math.round(ns / 6e9) / 10} min` : `${Math.round(ns / 1e8) / 10} s`);

/** Axis breaks, for long idle periods that are not drawn to scale. */
function Gaps({ axis, from, to, X }: PictureProps & Viewport) {
  return (
    <g class="gap">
      {axis.gaps
        .filter(({ left, right }) => left >= from && right <= to)
        .map(({ left, right, ns }) => (
          <text key={left} x={X((left + right) / 2)} y={HEAD - 4} text-anchor="middle">
            {[`‹ ${formatGap(ns)} ›`, formatGap(ns)].find((label) => textWidth(label) < right - left)}
          </text>
        ))}
    </g>
  );
}

/** A line where each step begins, with its name and time. */
function Steps({ run, axis, view, from, to, X, at, folded }: PictureProps & Viewport) {
  const now = run.stepAt(at);
  const start = (i: number) => ((run.steps[i]?.from ?? Infinity) === Infinity ? Infinity : axis.at(run.steps[i].from));
  return (
    <g class="steps">
      {run.steps.map((step, i) => {
        const [left, right] = [Math.max(from, start(i)), Math.min(to, start(i + 1))];
        if (right <= left) return null;
        const time = folded && !i ? "▸ folded" : seconds(run.events.t[step.from]);
        return (
          <g key={i} class={i === now ? "now" : ""}>
            <title>{stepLabel(run, i)}</title>
            <rect x={X(left)} width={right - left} height={view.height} />
            <line x1={X(start(i))} x2={X(start(i))} y2={view.height} />
            <text x={X(left) + 5} y={14}>
              {truncate(stepLabel(run, i), right - left - 8)}
            </text>
            {textWidth(time) < right - left - 8 && (
              <text class="time" x={X(left) + 5} y={27}>
                {time}
              </text>
            )}
          </g>
        );
      })}
    </g>
  );
}

function laneName(run: Run, { node, client, resource, program, requests, alike }: Lane): string {
  if (requests) return "requests";
  if (resource !== undefined) return run.activity.resources[resource].name;
  if (program !== undefined) return run.activity.programs[program].name;
  if (node < 0) return "qnetd";
  if (client >= 0) return run.clients[client].real ? run.clients[client].name.replace("program", "connection") : run.clients[client].name;
  const names = ranges(
    (alike.length ? alike : [node]).map((one) => run.nodes[one]),
    run.nodeName,
  );
  return /^\d/.test(names) ? `node${alike.length ? "s" : ""} ${names}` : names;
}

/** Beside a node's name is its state at the selected moment. */
function Labels({ run, lanes, firstRow, lastRow, labels, Y, view, node, at }: PictureProps & Viewport) {
  return (
    <g class="labels" aria-hidden="true">
      <rect class="corner" width={labels} height={view.height} />
      {lanes.slice(firstRow, lastRow).map((lane, i) => {
        const inner = lane.client >= 0 || lane.program !== undefined || lane.requests;
        const name = laneName(run, lane);
        return (
          <g
            key={firstRow + i}
            class={`label${inner ? " client" : ""}${node >= 0 && (lane.node === node || lane.alike.includes(node)) ? " chosen" : ""}`}
            transform={`translate(0,${Y(firstRow + i)})`}
          >
            <title>{lane.alike.length ? `${name}: ${lane.alike.length} with the same history` : name}</title>
            <rect width={labels} height={ROW} />
            {!inner && lane.node >= 0 && (
              <g class={`span ${stateOf(run.spanAt(lane.node, at))}`}>
                <rect x={7} y={MARK_Y - 6} width={12} height={12} />
              </g>
            )}
            <text x={inner ? 34 : 25} y={MARK_Y + 4}>
              {truncate(name, labels - (inner ? 36 : 27))}
            </text>
          </g>
        );
      })}
      <rect class="corner" width={labels} height={HEAD} />
      <text x={8} y={14}>
        step
      </text>
      <text x={8} y={27}>
        starts at
      </text>
      <path class="edge" d={`M${labels},0V${view.height}M0,${HEAD}H${view.width}`} />
    </g>
  );
}
