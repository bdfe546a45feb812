/** The page draws what the checker found, explains a program's failure on its first screen, and is never blank. */
import { readFileSync, writeFileSync } from "node:fs";
import AxeBuilder from "@axe-core/playwright";
import { expect, test, type Page } from "@playwright/test";

test.use({ viewport: { width: 1440, height: 900 } });

const pathOf = (report: string) => `${process.env.VOTESIM_REPORTS}/${report}/index.html`;
const open = (page: Page, report: string, run = "") => page.goto(`file://${pathOf(report)}${run && `#run=${encodeURIComponent(run)}`}`);

/** In the page: opens each run, and compares its red with the verdicts. A banner is due at each split brain's moment. */
async function visitAllRuns() {
  const { runs } = JSON.parse(document.getElementById("votesim-data")!.textContent!).results;
  const show = async (hash: string) => {
    location.hash = hash;
    await new Promise((done) => addEventListener("hashchange", () => setTimeout(done), { once: true }));
  };
  const wrong: string[] = [];
  let splits = 0;
  for (const run of runs) {
    const title = run.variant ? `${run.scenario} [${run.variant}]` : run.scenario;
    const seen = run.verdicts.filter((verdict) => verdict.warning !== "undecided" && verdict.came.includes("are both quorate"));
    await show(`run=${encodeURIComponent(title)}`);
    if (!document.querySelector("h1")?.textContent?.endsWith(title) || !document.querySelector(".diagram .span")) wrong.push(`${title}: blank`);
    if (!seen.length && document.querySelector(".diagram .split, .banner")) wrong.push(`${title}: red`);
    for (const [i, { time_ns, step }] of seen.entries()) {
      await show(`run=${encodeURIComponent(title)}&t=${time_ns}&step=${step}&visit=${i}`);
      if (!document.querySelector(".banner") || !document.querySelector(".diagram .split")) wrong.push(`${title}: not red at ${time_ns}`);
      splits++;
    }
  }
  return { wrong, splits, runs: runs.length };
}

const LOSS = "is sent a quorum callback: not quorate; members 1; dead 2, 3";
const BUGS: [bug: string, callback: string, explanation: RegExp, redRoles: boolean][] = [
  ["counts-dead", "is sent a quorum callback: quorate; members 2, 3; dead 1", /elect@2follows/, false],
  ["two-leaders", LOSS, /elect@1leads/, true],
  ["misses-change", LOSS, /job \d+ is done/, true],
  ["crashes", LOSS, /#0 greet_peer at elect.c:\d+/, false],
  ["spins", LOSS, /#1 on_isolation at elect.c:\d+/, false],
];

test.describe("@findings", () => {
  test("each request is a bar with the colour of its result", async ({ page }) => {
    await open(page, "requests");
    for (const [result, count] of Object.entries({ acknowledged: 3, rejected: 3, unanswered: 2, violated: 1 }))
      await expect(page.locator(`.diagram .request.${result} rect`)).toHaveCount(count);
    await expect(page.locator(".diagram .request.rejected title").first()).toHaveText("vsq0001 fails with status 1: <b>no");
    await expect(page.locator(".diagram .request text")).toHaveText("vsq0002 has no answer (request-hangs)");
  });

  test("each run of the library renders, and is red exactly where the checker saw a split brain", async ({ page }) => {
    test.setTimeout(600_000);
    await page.setViewportSize({ width: 6000, height: 900 }); // only the visible part of a diagram is drawn
    await open(page, "watched");
    const { wrong, splits, runs } = await page.evaluate(visitAllRuns);
    expect(wrong).toEqual([]);
    expect(splits).toBeGreaterThan(20);
    expect(runs).toBeGreaterThan(800);
    await expect(page.locator("#as-text")).toBeHidden();
  });

  test("384 nodes that start one by one render", async ({ page }) => {
    await open(page, "largest");
    await expect(page.locator(".partitions li")).toHaveText([/^quoratenodes 2–384/, /^not quoratenode 1/]);
    await expect(page.locator("#as-text")).toBeHidden();
  });

  const DAMAGE: Record<string, (text: string) => string> = {
    "a file that is cut short": (text) => text.slice(0, text.indexOf('"histories"')),
    "an error while it renders": (text) => text.replace('"names":', '"lost":'),
  };
  for (const [name, damage] of Object.entries(DAMAGE))
    test(`${name} shows the failures as text`, async ({ page }) => {
      writeFileSync(`${pathOf("moving")}.html`, damage(readFileSync(pathOf("moving"), "utf8")));
      await page.goto(`file://${pathOf("moving")}.html`);
      await expect(page.locator("#as-text pre")).toBeInViewport();
      await expect(page.locator("#as-text pre")).toContainText("are both quorate");
    });

  for (const [bug, callback, explanation, redRoles] of BUGS)
    test(`${bug}: the first screen has the callback, and the line or frame`, async ({ page }) => {
      await open(page, "planted", `elect [bug=${bug}]`);
      const rows = page.locator(".console .past");
      for (const part of [page.locator(".note.failed").last(), rows.filter({ hasText: callback }).first(), rows.filter({ hasText: explanation }).last()])
        await expect(part).toBeInViewport({ ratio: 0.99 });
      await expect(page.locator(".label.client > text")).toHaveText(["elect@1", "elect@2", "elect@3"]);
      expect((await page.locator(".diagram .violated").count()) > 0).toBe(redRoles);
      if (bug === "two-leaders" && process.env.VOTESIM_SCREENSHOTS === "renew")
        await page.screenshot({ path: "screenshots/program.png", style: ".command { display: none }" });
    });

  for (const colorScheme of ["light", "dark"] as const)
    test(`the console is accessible in ${colorScheme} mode`, async ({ page }) => {
      await page.emulateMedia({ colorScheme });
      await open(page, "planted", "elect [bug=crashes]");
      expect((await new AxeBuilder({ page }).include(".console").analyze()).violations).toEqual([]);
    });

  test("booting is folded until the cursor enters it", async ({ page }) => {
    await open(page, "planted", "elect [bug=crashes]");
    await expect(page.locator(".steps")).toContainText("folded");
    await page.locator(".console button", { hasText: "votequorum_initialize" }).click();
    await expect(page.locator(".steps")).not.toContainText("folded");
    await expect(page.locator(".console .past")).toHaveCount(2);
  });
});
