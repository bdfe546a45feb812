/** The diagram's symbols, and its legend. Each has a shape and a name, so that colour is never the only cue. */
import { memo } from "preact/compat";
import type { Marks } from "./axis";
import { texts } from "./data";
import { DEVICE_EVENT, kindOfText } from "./format";
import { RESULTS } from "./requests";
import { STATES } from "./run";
import { classOf } from "./verdicts";

const DIAMOND = "M0,-6L6,0L0,6L-6,0Z";
const CROSS = "M-4,-4L4,4M-4,4L4,-4";
const SQUARE = "M-5,-5H5V5H-5Z";

/** By the kind of an event, followed by what distinguishes it. */
const SYMBOLS: Record<string, [name: string, path: string]> = {
  callback: ["callback", "M0,-4L4,0L0,4L-4,0Z"],
  "callback quorate": ["callback: quorate", DIAMOND],
  "callback inquorate": ["callback: not quorate", DIAMOND],
  call: ["call", "M-4,-4L4,0L-4,4Z"],
  reply: ["reply", "M4,-4L-4,0L4,4Z"],
  error: ["error", CROSS],
  refused: ["refused to start", `${SQUARE}M-5,-5L5,5`],
  ring: ["ring", "M-1,-6V6H1V-6Z"],
  quorum: ["quorum reported", SQUARE],
  notice: ["log line", "M-2,-6H2V2H-2ZM-2,4H2V6H-2Z"],
  read: ["callbacks read", "M0,-3.5A3.5,3.5 0 1 0 0.01,-3.5Z"],
  queue: ["queued", "M-4,-3H4M-4,0H4M-4,3H4"],
  message: ["message", "M-1.5,-1.5H1.5V1.5H-1.5Z"],
  timer: ["timer", "M-5,-6H5L-5,6H5Z"],
  program: ["program's output, start, exit", "M-5,-4H5M-5,0H5M-5,4H2"],
  device: ["quorum device or server", "M-6,0L-3,-5H3L6,0L3,5H-3Z"],
  [`device ${DEVICE_EVENT.given}`]: ["vote given", "M-6,0L-2,5L6,-5L-2,1Z"],
  [`device ${DEVICE_EVENT.refused}`]: ["vote refused", "M-5,-1.5H5V1.5H-5Z"],
  "resource starts": ["resource starts", "M-4,-6L6,0L-4,6Z"],
  "resource stopped": ["resource stopped", SQUARE],
  "resource promotes": ["promoted", "M0,-6L6,1H2V6H-2V1H-6Z"],
  "resource demoted": ["demoted", "M0,6L6,-1H2V-6H-2V-1H-6Z"],
  "resource fails": ["operation fails", CROSS],
  node: ["reload", "M0,-5.5A5.5,5.5 0 1 0 5.5,0H2A2,2 0 1 1 0,-2Z"],
  "node node_up": ["start", "M0,-5L5,4H-5Z"],
  "node node_down 1": ["stop", "M0,5L5,-4H-5Z"],
  "node node_down": ["crash", "M3,-7L-5,1.5H-0.5L-3,7L5,-1.5H0.5Z"],
  "node power_lost": ["power loss", "M-1,-7H1V0H-1ZM-3,-5A6,6 0 1 0 3,-5V-2.6A4,4 0 1 1 -3,-2.6Z"],
  "node fenced": ["fenced", `${DIAMOND}M-3,-3L3,3`],
  "node node_paused": ["pause", "M-5,-6H-1.5V6H-5ZM1.5,-6H5V6H1.5Z"],
  "node node_resumed": ["resume", "M-5.5,-6H-3V6H-5.5ZM-0.5,-6L6,0L-0.5,6Z"],
  "node totem": ["daemon gathers", "M-6,-5L0,-1.5L6,-5V-1L0,5L-6,-1Z"],
  "node client_died": ["client dies", "M-1.5,-7H1.5V-3H5V0H1.5V7H-1.5V0H-5V-3H-1.5Z"],
};

export function symbolOf(text: number) {
  const { event, value, state, quorate, fenced } = texts[text];
  const details = [`${event} ${value}`, event, value, state, fenced !== undefined && "fenced", quorate !== undefined && (quorate ? "quorate" : "inquorate")];
  const kind = [...details.map((detail) => `${kindOfText(text)} ${detail}`), kindOfText(text)].find((key) => key in SYMBOLS);
  return kind ? { kind, path: SYMBOLS[kind][1] } : null;
}

export const Flag = ({ fails }: { fails: boolean }) => (
  <g class={fails ? "flag" : "flag warning"}>
    <circle r={8} />
    <path d={fails ? "M-3,-3L3,3M-3,3L3,-3" : "M0,-4V1M0,3V5"} />
  </g>
);

const item = (name: string, shape: preact.JSX.Element) => (
  <li key={name}>
    <svg width="20" height="18" viewBox="-10 -9 20 18" aria-hidden="true">
      {shape}
    </svg>
    {name}
  </li>
);

const swatch = (kind: string) => (
  <g class={`span ${kind}`}>
    <rect x={-9} y={-6} width={18} height={12} />
  </g>
);

export const StateKeys = () => (
  <>
    {Object.entries(STATES)
      .filter(([state]) => state !== "paused")
      .map(([state, name]) => item(name.toLowerCase(), swatch(state)))}
  </>
);

/** The colours, and only those symbols that this diagram has. */
export const Legend = memo(({ marks: { run, shown } }: { marks: Marks }) => {
  const roles = new Set(run.activity.programs.flatMap(({ spans }) => spans.map((span) => span.role)));
  const results = new Set<string>(run.nodes.flatMap((_, node) => run.requests.barsOf(node).map((bar) => bar.result)));
  const used = new Set([...new Set(shown.map((event) => run.events.text[event]))].map((text) => symbolOf(text)?.kind));
  return (
    <ul class="legend" aria-label="Legend">
      <StateKeys />
      {roles.size > 1 && item("role", swatch("role"))}
      {(roles.has("overlap") || roles.has("no quorum")) && item("role violated", swatch("violated"))}
      {Object.entries(RESULTS).map(([result, name]) => results.has(result) && item(name, swatch(`request ${result}`)))}
      {run.reach.some((reach) => reach.groups.length > 1) && item("network cut", <line class="cut" x1={-10} x2={10} />)}
      {run.result.failed && item("failure", <Flag fails />)}
      {run.result.verdicts.some((verdict) => classOf(verdict) === "warning") && item("hazard, warning", <Flag fails={false} />)}
      {Object.entries(SYMBOLS)
        .filter(([kind]) => used.has(kind))
        .map(([kind, [name, path]]) =>
          item(
            name,
            <g class={`mark ${kind}`}>
              <path class="shape" d={path} />
            </g>,
          ),
        )}
    </ul>
  );
});
