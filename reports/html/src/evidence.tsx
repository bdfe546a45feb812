/** What the runs show as a whole: what was checked, what was left out, and the coverage. */
import { hashOf } from "./address";
import { data, results, titleOf } from "./data";
import { plural } from "./format";
import { classOf, groupBy, headOf, isNote, oneLine } from "./verdicts";

const { core, summary, not_run: skipped = [], facts = {} } = data.results;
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

type Check = (typeof data.account)[number];

/** In the order of the table: a sign, and the class of the row. */
const CHECK_STATES: Record<string, [string, string]> = {
  violated: ["✗ ", "violated"],
  "not checked": ["△ ", "not-checked"],
  "violated, known": ["◆ ", "known"],
  checked: ["✓ ", "checked"],
};
const stateOf = (check: Check) => (check.violated_in === undefined ? check.label : check.is_known ? "violated, known" : "violated");
const orderOf = (check: Check) => [...Object.keys(CHECK_STATES), stateOf(check)].indexOf(stateOf(check));
export const uncheckedCount = data.account.filter((check) => check.label === "not checked").length;

/** Each of probe's findings, warnings and known findings, by the run that is its example. */
function Findings() {
  const findings = results.flatMap((result, run) =>
    result.verdicts.filter((verdict) => !verdict.duplicate && !isNote(verdict)).map((verdict) => ({ run, verdict })),
  );
  if (!data.finding_counts || !findings.length) return null;
  return (
    <div class="evidence">
      <section class="findings" tabIndex={0} aria-labelledby="findings-head">
        <h2 id="findings-head">{data.finding_counts}</h2>
        <ul>
          {findings
            .sort((a, b) => Number(classOf(b.verdict) === "failed") - Number(classOf(a.verdict) === "failed"))
            .map(({ run, verdict }, i) => (
              <li key={i} class={classOf(verdict)}>
                <a href={hashOf({ run, t: verdict.moment_ns ?? verdict.time_ns, step: verdict.step })}>{verdict.id ?? headOf(verdict)}</a>{" "}
                <small>in {titleOf(results[run])}</small> {oneLine(verdict)}
              </li>
            ))}
        </ul>
      </section>
    </div>
  );
}

function Checks() {
  const known = Object.entries(facts).map(([name, value]) => `${name}: ${value}`);
  return (
    <section class="checks" tabIndex={0} aria-labelledby="checks-head">
      <h2 id="checks-head">What was checked</h2>
      <table>
        <tbody>
          {[...data.account]
            .sort((a, b) => orderOf(a) - orderOf(b))
            .map((check, i) => {
              const [sign, kind] = CHECK_STATES[stateOf(check)] ?? ["", "not-applicable"];
              return (
                <tr key={i} class={kind}>
                  <th scope="row">{check.subject}</th>
                  <td>
                    {sign}
                    {stateOf(check)}
                  </td>
                  <td>
                    {check.violated_in === undefined ? (
                      (check.reason ?? `in ${plural(check.count, check.unit!)}`)
                    ) : (
                      <>
                        in <a href={hashOf({ run: check.violated_in })}>{titleOf(results[check.violated_in])}</a>
                      </>
                    )}
                  </td>
                </tr>
              );
            })}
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
      <Findings />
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
          {uncheckedCount > 0 && <p>{uncheckedCount} not checked, listed below</p>}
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
      {data.account.length > 0 && (
        <div class="evidence">
          <Checks />
        </div>
      )}
    </>
  );
}
