/** The data that votesim embeds in the report, and the decoding of its columns. */

export interface Verdict {
  kind: "breach" | "expectation" | "hazard" | "finding" | "inert" | "vacuous" | "mistake" | "remark" | "warning";
  rule?: string;
  /** of probe: RULE:PLACE */
  id?: string;
  says?: string;
  source?: string;
  hazard?: number;
  /** the warning's id, also if it is a failure */
  warning?: string;
  line: number;
  column: number;
  step?: number;
  node?: number;
  client?: string;
  /** when it was noticed; the moment to show, if that is earlier, as a missed deadline is */
  time_ns: number;
  moment_ns?: number;
  /** its events are those of a request's word */
  follows_word?: true;
  expected: string;
  came: string;
  why?: string;
  /** of a verdict about programs: their names, a stack, and the command that stops there in gdb */
  programs?: string[];
  stack?: string;
  /** lines of a time and an event, and of the number of omitted events */
  events?: string;
  /** rows of an instance's name (only in its first), a time and an event */
  instances?: string;
  debug?: string;
  /** of a rule for requests: the steps that may explain it */
  faults?: string;
  /** the power losses before it, and what each has discarded */
  power?: string;
  /** of probe: another verdict stands for this finding; how many more runs have it */
  duplicate?: true;
  other_runs?: number;
  /** another failure of its run has caused it */
  is_consequence?: true;
  /** of probe: what follows from this finding in the same run, and the option that accepts it */
  then?: string;
  accept?: string;
  fix?: string;
  /** the same text with node names instead of ids; absent if no node has a name */
  named?: { expected: string; came: string; why?: string };
}

/** A verdict's text for display. */
export const textOf = (verdict: Verdict) => verdict.named ?? verdict;

export interface Result {
  path: string;
  line: number;
  /** the directory */
  theme: string;
  scenario: string;
  variant: string;
  description: string;
  failed: boolean;
  /** of probe: it adds no finding to those of this scenario and others */
  same_as?: string;
  vacuous: boolean;
  plain: boolean;
  seed: number;
  trace: string;
  callbacks: number;
  events: number;
  virtual_ns: number;
  stuck: string | null;
  stuck_step?: number;
  limits?: string;
  verdicts: Verdict[];
  /** counts by rule, and by waiver */
  exercised: Record<string, number>;
  waived?: Record<string, number>;
}

export interface Summary {
  files: number;
  runs: number;
  failed: number;
  with_finding: number;
  with_hazard: number;
  with_warning: number;
  vacuous: number;
  inert: number;
  callbacks: number;
}

interface History {
  nodes: number[];
  /** by node; null: it has no name */
  names: (string | null)[];
  /** real: a connection slot for real programs */
  clients: { name: string; node: number; real?: boolean }[];
  steps: { verb: string; name: string | null; line: number /** absent: its index */; number?: string }[];
  count: number;
  /** the later verdicts came while the programs were being stopped, which counts as one more step */
  verdicts_of_steps?: number;
  /** by verdict: what the results do not have */
  moments: Pick<Verdict, "moment_ns" | "follows_word" | "is_consequence">[];
  /** describes the events that were omitted */
  left_out?: string;
  t: string;
  step: string;
  node: string;
  client: string;
  text: string;
}

/** What the checker says of a program's role. */
export type Role = "none" | "held" | "losing" | "overlap" | "no quorum";

/** The other fields of a trace line: those of THE TRACE in votesim(1), and those of the history's own events. */
export interface TraceEntry {
  callback?: string;
  reply?: string;
  refused?: string;
  event?: string;
  notification?: string;
  /** of a real daemon: gather, recovery, operational, and events for the checker */
  totem?: string;
  context?: number;
  ring?: [number, number];
  /** of libquorum's model 0, instead of ring */
  ring_seq?: number;
  members?: number[];
  /** of libquorum's nodelist */
  joined?: number[];
  left?: number[];
  quorate?: number;
  nodes?: [number, number][];
  expected_votes?: number;
  error?: number | string;
  function?: string;
  /** of a trackstart */
  arguments?: string;
  value?: number;
  text?: string;
  settled?: number;
  sender?: number;
  size?: number;
  groups?: number[][];
  whole?: number;
  /** the program to whose account the event belongs, and its text there */
  owner?: string;
  account?: string;
  stack?: string;
  role?: Role;
  /** of a request, or a state or setup command; only its end has a status */
  command?: string;
  number?: number;
  word?: string;
  status?: number;
  [field: string]: unknown;
}

interface Data {
  results: {
    core?: { kind: string; version: string };
    summary: Summary;
    runs: Result[];
    not_run?: { scenario: string; variant: string; reason: string }[];
    failures?: { id: string; message: string }[];
    /** of probe: what it has found out about the program */
    facts?: Record<string, string>;
  };
  expectations: number;
  /** of probe, as its summary has them; else "" */
  finding_counts: string;
  /** what was checked, in the words of that summary */
  account: { subject: string; label: string; reason: string | null; count: number; unit: string | null; violated_in?: number; is_known?: boolean }[];
  coverage: { name: string; meaning: string; covered: number; all: number; permille: number; required: number }[];
  coverage_link: string | null;
  /** by run: the command that reproduces it */
  commands: string[];
  sources: Record<string, string | null>;
  histories: History[];
  texts: TraceEntry[];
}

export interface Events {
  count: number;
  /** virtual nanoseconds, ascending */
  t: Float64Array;
  step: Uint32Array;
  /** index of a node plus one; 0: none */
  node: Uint32Array;
  /** index of a client plus one; 0: none */
  client: Uint32Array;
  text: Uint32Array;
}

export const data: Data = JSON.parse(document.getElementById("votesim-data")!.textContent!);
export const results = data.results.runs;
export const texts = data.texts;

// A run that did not finish is shown like any other failure.
results.forEach(({ stuck, stuck_step: step, virtual_ns: time_ns, verdicts, same_as }, i) => {
  data.histories[i].moments.forEach((moment, k) => {
    if (verdicts[k]) Object.assign(verdicts[k], moment);
  });
  // As in the terminal, one cause is one failure.
  const history = data.histories[i];
  if (history.verdicts_of_steps) history.verdicts_of_steps -= verdicts.slice(0, history.verdicts_of_steps).filter((verdict) => verdict.is_consequence).length;
  verdicts.splice(0, verdicts.length, ...verdicts.filter((verdict) => !verdict.is_consequence));
  if (stuck)
    verdicts.push({
      kind: "expectation",
      line: data.histories[i].steps[step ?? -1]?.line ?? 0,
      column: 0,
      step,
      time_ns,
      expected: "the run finishes",
      came: stuck,
      duplicate: same_as ? true : undefined,
    });
});

/** "name" or "name [variant]", as --only takes it. */
export const titleOf = (result: Result) => (result.variant ? `${result.scenario} [${result.variant}]` : result.scenario);

function bytesOf(base64: string): Uint8Array {
  const text = atob(base64);
  const bytes = new Uint8Array(text.length);
  for (let i = 0; i < bytes.length; i++) bytes[i] = text.charCodeAt(i);
  return bytes;
}

/** Decodes a column of varint deltas. Bit 1 is the sign, and bit 0 means that a repeat count follows. */
export function readColumn<T extends Float64Array | Uint32Array>(base64: string, to: T): T {
  const bytes = bytesOf(base64);
  let at = 0;
  const varint = () => {
    let byte = bytes[at++];
    if (byte < 128) return byte;
    let value = byte & 127;
    for (let scale = 128; byte >= 128; scale *= 128) {
      byte = bytes[at++];
      value += (byte & 127) * scale;
    }
    return value;
  };
  for (let row = 0, last = 0; at < bytes.length;) {
    const token = varint();
    const zigzag = Math.floor(token / 2);
    const difference = zigzag % 2 ? -(zigzag + 1) / 2 : zigzag / 2;
    const end = row + (token % 2 ? varint() + 2 : 1);
    while (row < end) {
      last += difference;
      to[row++] = last;
    }
  }
  return to;
}

export function readEvents(history: History): Events {
  const whole = () => new Uint32Array(history.count);
  return {
    count: history.count,
    t: readColumn(history.t, new Float64Array(history.count)),
    step: readColumn(history.step, whole()),
    node: readColumn(history.node, whole()),
    client: readColumn(history.client, whole()),
    text: readColumn(history.text, whole()),
  };
}
