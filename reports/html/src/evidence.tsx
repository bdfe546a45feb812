/** What the runs show as a whole: what was checked, what was left out, and the coverage. */
import { data, results } from "./data";
import { plural } from "./format";
import { groupBy } from "./verdicts";

const { core, summary, not_run: skipped = [], checks = [], facts = {} } = data.results;
export const percent = (permille: number) => `${(permille / 10).toFixed(1)} %`;
export const coverageUrl = data.coverage_link?.split("/").map(encodeURIComponent).join("/");
export const backend = core
  ? `on ${core.kind === "real" ? "the real votequorum" : "the built-in model"} of corosync ${core.version}`
  : results[0]?.waived
    ? "on real daemons"
    : "";

/** Each line has a text, and what it counts. */
function leftOut(): [string, string[]][] {
  const named = (text: string, list: { scenario: string; variant: string }[]): [string, string[]] => [
    `${plural(list.length, "run")} ${text}`,
    list.map((run) => `${run.scenario} ${run.variant}`),
  ];
  const waivers = [...new Set(results.flatMap((result) => Object.keys(result.waived ?? {})))];
  const lines: [string, string[]][] = [
    ...groupBy(skipped, (run) => run.reason).map((runs) => named(`not run: ${runs[0].reason}`, runs)),
    named(
      "without expectations",
      results.filter((result) => result.vacuous),
    ),
    named(
      "with a step that changed nothing",
      results.filter((result) => result.verdicts.some((verdict) => verdict.kind === "inert")),
    ),
    named(
      "with a warning",
      results.filter((result) => result.verdicts.some((verdict) => verdict.kind === "warning")),
    ),
    ...groupBy(
      results.filter((result) => result.limits),
      (result) => result.limits,
    ).map((runs) => named(`with limits: ${runs[0].limits}`, runs)),
    [`checks under ${plural(waivers.length, "waiver")}`, waivers],
  ];
  return lines.filter(([, items]) => items.length);
}

/** In the order of the table. */
const CHECK_STATES = { "not-checked": "△ not checked", checked: "✓ checked", "not-applicable": "not applicable" };
export const uncheckedCount = checks.filter((check) => check.state === "not-checked").length;

function Checks() {
  const known = Object.entries(facts).map(([name, value]) => `${name}: ${value}`);
  return (
    <section class="checks" tabIndex={0} aria-labelledby="checks-head">
      <h2 id="checks-head">What was checked</h2>
      <table>
        <tbody>
          {Object.entries(CHECK_STATES).flatMap(([state, label]) =>
            checks
              .filter((check) => check.state === state)
              .map(({ id, count, unit, reason }) => (
                <tr key={id} class={state}>
                  <th scope="row">{id}</th>
                  <td>{label}</td>
                  <td>{unit ? `in ${plural(count!, unit)}` : reason}</td>
                </tr>
              )),
          )}
        </tbody>
      </table>
      {known.length > 0 && <p class="where">{known.join(", ")}</p>}
    </section>
  );
}

export function Evidence() {
  const rules = new Set<string>();
  for (const { exercised } of results) for (const rule in exercised) rules.add(rule);
  const omitted = leftOut();
  return (
    <>
      <div class="evidence">
        <section>
          <h2>Checked</h2>
          <ul class="counts">
            {(
              [
                [summary.runs, "run"],
                [data.expectations, "expectation"],
                [summary.callbacks, "callback"],
                [rules.size, "rule"],
              ] as const
            ).map(([count, word]) => (
              <li key={word}>
                {plural(count, word)
                  .split(" ")
                  .map((part, i) => (i ? ` ${part}` : <b>{part}</b>))}
              </li>
            ))}
          </ul>
          <p class="where">
            {plural(summary.files, "file")} {backend}
          </p>
        </section>
        <section>
          <h2>Left out</h2>
          {omitted.map(([text, items]) => (
            <details key={text}>
              <summary>{text}</summary>
              <p class="where">{items.join(", ")}</p>
            </details>
          ))}
          {uncheckedCount > 0 && <p>{plural(uncheckedCount, "check")}, listed below</p>}
          {!omitted.length && !uncheckedCount && <p>Nothing: each selected scenario ran, and no check was waived.</p>}
        </section>
        <section>
          <h2>
            Coverage{" "}
            {coverageUrl && (
              <small>
                <a href={coverageUrl}>the gaps, and how to close them</a>
              </small>
            )}
          </h2>
          {!data.coverage.length && (
            <p>
              Not measured. Add <code>--coverage DIR</code> to see what is untested.
            </p>
          )}
          <ul class="figures">
            {data.coverage.map(({ name, meaning, covered, all, permille, required }, i) => (
              <li key={i} title={meaning}>
                {name}
                <progress aria-label={name} max={all} value={covered} />
                <b>{percent(permille)}</b>
                <small>
                  {covered} of {all}
                </small>
                {required > 0 && (
                  <b class="threshold">
                    threshold {percent(required)}: {permille < required ? "missed" : "met"}
                  </b>
                )}
              </li>
            ))}
          </ul>
        </section>
      </div>
      {checks.length > 0 && (
        <div class="evidence">
          <Checks />
        </div>
      )}
    </>
  );
}
