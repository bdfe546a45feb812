/** Who is quorate at the selected moment: one box for each partition. */
import { describeFlags, ranges, ringName, seconds } from "./format";
import { stateOf, STATES, type Run } from "./run";
import { groupBy } from "./verdicts";

const ORDER = ["split", "quorate", "changing", "inquorate", "paused", "down"];
const VALUES_MAX = 6;

/** How the node's expected votes have changed since the first step. */
function expectedVotes(run: Run, node: number, at: number): string {
  const seen = run
    .infosBetween(node, run.steps[1]?.from ?? at, at)
    .map((info) => info.highest_expected)
    .filter((votes, i, all) => votes !== all[i - 1]);
  return seen.length > 1 ? `expected votes went ${seen.slice(-VALUES_MAX).join("\u00a0→\u00a0")}` : "";
}

export function Partitions({ run, at, when }: { run: Run; at: number; when: string }) {
  const nodes = run.nodes.map((id, node) => {
    const { span, info } = run.stateAt(node, at);
    const votes = info ? `${info.total_votes} of ${info.highest_expected} expected votes, quorum is ${info.quorum}` : "";
    return { id, node, span, state: stateOf(span), votes, flags: info?.flags as number, alone: span.members.length === 1 && !span.quorate };
  });
  const groups = groupBy(nodes, (one) => `${one.state} ${one.alone || one.span.ring} ${one.span.quorate} ${one.votes} ${one.flags}`);
  groups.sort(([a], [b]) => ORDER.indexOf(a.state) - ORDER.indexOf(b.state));
  const splitRings = new Set(nodes.filter((one) => one.state === "split").map((one) => `${one.span.ring}`)).size;
  const server = run.server.findLast((span) => span.from <= at);
  return (
    <section class="partitions" aria-labelledby="partitions">
      <h2 id="partitions">
        Quorum {when} <small>{seconds(run.events.t[at] ?? 0)}</small>
      </h2>
      <ul tabIndex={0}>
        {splitRings > 0 && <li class="box split banner">SPLIT BRAIN{splitRings > 1 && `: ${splitRings} partitions are quorate`}</li>}
        {groups.map((group) => {
          const [{ id, node, span, state, votes, flags, alone }] = group;
          const word = STATES[span.quorate ? "quorate" : "inquorate"];
          const details = [
            alone ? (group.length > 1 ? "each alone" : "alone") : span.ring && `ring ${ringName(span.ring)}`,
            describeFlags(flags),
            expectedVotes(run, node, at),
          ];
          return (
            <li key={id} class={`box ${state}`}>
              <b>{state === "down" ? state : state === "changing" || state === "paused" ? `${state}, ${word}` : word}</b>
              <b class="who">
                {group.length > 1 ? "nodes" : "node"}{" "}
                {ranges(
                  group.map((one) => one.id),
                  run.nodeName,
                )}
              </b>
              {votes && (
                <p>
                  {votes} <small>{details.filter(Boolean).join(" · ")}</small>
                </p>
              )}
            </li>
          );
        })}
        {server && (
          <li class={`box ${server.state === "up" ? "plain" : "down"}`}>
            <b>{server.state === "gone" ? "down" : server.state}</b>
            <b class="who">qnetd</b>
            {server.state === "up" && <p>votes for {ranges(server.votes, run.nodeName) || "no node"}</p>}
          </li>
        )}
      </ul>
    </section>
  );
}
