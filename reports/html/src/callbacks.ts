/** Pairs a client's expected callbacks with those that it received. */
import { texts, type Verdict, type TraceEntry } from "./data";
import type { Run } from "./run";
import { ranges, kindOfText, type NodeNamer } from "./format";

export interface Pair {
  expected: string;
  came: string;
  remark: string;
}

/** Longer lists are not aligned, only compared line by line. */
const ALIGNED_MAX = 500;
const STATES = ["0", "member", "dead", "leaving"];
/** The first line of a failed expectation of callbacks, as sim/judge/expect_callbacks.c writes it. */
export const CALLBACKS_HEAD = /^client [^\n]*? receives(?: (no callback)| exactly:|(, among others and in this order):)(?:\n|$)/;

/** A callback as a scenario writes it: its kind, and the text of each field. */
interface Callback {
  kind: string;
  fields: Map<string, string>;
}

const list = (items: (string | number)[]) => `[${items.join(", ")}]`;
const isOrdered = (nodes: string | undefined) => nodes?.startsWith("[") ?? false;

/** All fields of a received callback, in the order in which the checker writes them. */
function fromTrace(entry: TraceEntry, ordered: boolean): Callback {
  const nodes = entry.nodes?.map(([id, state]) => [id, STATES[state] ?? state] as const);
  const fields = {
    quorate: entry.quorate === undefined ? undefined : String(Boolean(entry.quorate)),
    expected_votes: entry.expected_votes?.toString(),
    members: entry.members && list(entry.members),
    nodes:
      nodes &&
      (ordered
        ? list(nodes.map((node) => list([...node])))
        : `{${nodes
            .sort((a, b) => a[0] - b[0])
            .map(([id, state]) => `${id}: ${state}`)
            .join(", ")}}`),
    joined: entry.joined && list(entry.joined),
    left: entry.left && list(entry.left),
    ring: entry.ring ? `{nodeid: ${entry.ring[0]}, seq: ${entry.ring[1]}}` : entry.ring_seq === undefined ? undefined : `{seq: ${entry.ring_seq}}`,
    context: entry.context?.toString(),
  };
  return { kind: entry.callback!, fields: new Map(Object.entries(fields).filter((field): field is [string, string] => field[1] !== undefined)) };
}

/** All callbacks that a client received in a step. */
export function callbacksIn(run: Run, client: string | undefined, node: number | undefined, step: number): TraceEntry[] {
  const { events } = run;
  const found: TraceEntry[] = [];
  for (let i = Math.max(0, run.steps[step].from); i < events.count && events.step[i] <= step; i++) {
    const owner = events.client[i] ? run.clients[events.client[i] - 1] : null;
    const name = owner?.name ?? texts[events.text[i]].owner?.replace(/@.*/, "");
    if (name === client && (node === undefined || run.nodes[events.node[i] - 1] === node) && kindOfText(events.text[i]) === "callback")
      found.push(texts[events.text[i]]);
  }
  return found;
}

/** Parses "1. quorum: {quorate: true, nodes: {1: member}}". */
function parse(line: string): Callback {
  const [, kind, body] = /^\d+\. (\w+)(?:: \{(.*)\})?/.exec(line)!;
  return { kind, fields: new Map([...(body ?? "").matchAll(/(\w+): (\{[^}]*\}|\[\[.*?\]\]|\[[^\]]*\]|\w+)/g)].map(([, key, value]) => [key, value])) };
}

const itemsOf = (collection: string) => collection.slice(1, -1).split(", ");

function same(key: string, expected: string, came: string): boolean {
  if (key === "context") return Number(expected) === Number(came);
  if (key === "ring") return itemsOf(expected).every((part) => itemsOf(came).includes(part));
  if (key === "nodes" && isOrdered(expected)) return expected === came;
  if (key === "nodes")
    return (
      itemsOf(expected).sort().join() ===
      itemsOf(came.replace(/\[(\d+), (\w+)\]/g, "$1: $2"))
        .sort()
        .join()
    );
  return expected === came;
}

/** The names of the fields that differ; null if the callbacks are of different kinds. */
function differs(expected: Callback, came: Callback): string[] | null {
  if (expected.kind !== came.kind) return null;
  return [...expected.fields]
    .filter(([key, value]) => !same(key, value, came.fields.get(key) ?? ""))
    .map(([key, value]) => (key === "nodes" && isOrdered(value) ? "nodes or their order" : key));
}

/** With node names instead of ids, and consecutive members as ranges. */
function format({ kind, fields }: Callback, number: number, isShown: (key: string) => boolean, nodeName: NodeNamer): string {
  const named = (key: string, value: string) => {
    if (key === "nodes") return value.replace(/\d+(?=[:,] [a-z0-9])/g, (id) => nodeName(Number(id)));
    return ["members", "joined", "left"].includes(key) && value !== "[]" ? `[${ranges(itemsOf(value).map(Number), nodeName)}]` : value;
  };
  const shown = [...fields].filter(([key]) => isShown(key)).map(([key, value]) => `${key}: ${named(key, value)}`);
  return `${number}. ${kind}${shown.length ? `: {${shown.join(", ")}}` : ""}`;
}

/** Aligns the lists by edit distance, so that callbacks that differ only in their fields stay side by side. */
function align(left: Callback[], right: Callback[], among: boolean, nodeName: NodeNamer): Pair[] {
  const compared = new Set([
    "nodelist members",
    "quorum quorate",
    "expected_votes expected_votes",
    ...left.flatMap(({ kind, fields }) => [...fields.keys()].map((key) => `${kind} ${key}`)),
  ]);
  const expected = left.map((callback, i) => format(callback, i + 1, () => true, nodeName));
  const came = right.map((callback, i) => format(callback, i + 1, (key) => compared.has(`${callback.kind} ${key}`), nodeName));
  const difference = left.map((e) => right.map((c) => differs(e, c)));
  const extra = among ? 0 : 1;
  const change = (i: number, j: number) => (difference[i][j] === null || (among && difference[i][j]!.length) ? Infinity : difference[i][j]!.length ? 1.2 : 0);
  const cost = Array.from({ length: left.length + 1 }, (_, i) =>
    Float64Array.from({ length: right.length + 1 }, (_, j) => left.length - i + (right.length - j) * extra),
  );
  for (let i = left.length - 1; i >= 0; i--)
    for (let j = right.length - 1; j >= 0; j--) cost[i][j] = Math.min(change(i, j) + cost[i + 1][j + 1], 1 + cost[i + 1][j], extra + cost[i][j + 1]);
  const pairs: Pair[] = [];
  let [i, j] = [0, 0];
  while (i < left.length || j < right.length) {
    if (i < left.length && j < right.length && cost[i][j] === change(i, j) + cost[i + 1][j + 1]) {
      const other = difference[i][j]!;
      pairs.push({ expected: expected[i++], came: came[j++], remark: other.length ? `different ${other.join(", ")}` : "" });
    } else if (j < right.length && (i === left.length || cost[i][j] === extra + cost[i][j + 1]))
      pairs.push({ expected: "", came: came[j++], remark: among ? "" : "not expected" });
    else pairs.push({ expected: expected[i++], came: "", remark: "missing" });
  }
  return pairs;
}

/** null if the verdict is not about callbacks, or only its own text can show them: it is truncated, has extra information, or covers earlier steps. */
export function callbackPairs(run: Run, verdict: Verdict): Pair[] | null {
  const head = CALLBACKS_HEAD.exec(verdict.expected);
  if (
    !head ||
    verdict.step === undefined ||
    run.steps[verdict.step].verb === "expect" ||
    verdict.expected.endsWith("...") ||
    `${verdict.expected}${verdict.came}`.includes(". extra_info")
  )
    return null;
  const expected = head[1] ? [] : verdict.expected.slice(head[0].length).split("\n").map(parse);
  const ordered = expected.some(({ fields }) => isOrdered(fields.get("nodes")));
  const came = callbacksIn(run, verdict.client, verdict.node, verdict.step).map((entry) => fromTrace(entry, ordered));
  if (expected.length > ALIGNED_MAX || came.length > ALIGNED_MAX) return null;
  return align(expected, came, head[2] !== undefined, run.nodeName);
}
