/** The pages have the counts and the words of the terminal. test_html_agreement.py makes the reports. */
import { execSync } from "node:child_process";
import { readdirSync, readFileSync } from "node:fs";
import { expect, test, type Page } from "@playwright/test";

const directory = process.env.VOTESIM_REPORTS;
const open = (page: Page, report: string, hash = "") => page.goto(`file://${directory}/${report}/index.html${hash}`);
const terminal = (report: string) => readFileSync(`${directory}/${report}/terminal.txt`, "utf8");
const matches = (report: string, pattern: RegExp) => [...terminal(report).matchAll(pattern)].map((match) => match[1]);

test.describe("@agreement", () => {
  test("each lost word is red", async ({ page }) => {
    await page.setViewportSize({ width: 6000, height: 900 }); // only the visible part of a diagram is drawn
    await open(page, "lost");
    const lost = matches("lost", /^ {2}got .* (\d+) more words are lost/gm).reduce((sum, more) => sum + 1 + Number(more), 0);
    expect(lost).toBeGreaterThan(2);
    await expect(page.locator(".diagram .request.violated rect")).toHaveCount(lost);
    await expect(page.locator(".diagram .request.acknowledged rect").first()).toBeAttached();
  });

  for (const report of ["power", "known", "sound"])
    for (const width of [1400, 390])
      test(`the overview of ${report} has the terminal's summary, at ${width} pixels`, async ({ page }) => {
        await page.setViewportSize({ width, height: 900 });
        await open(page, report, "#overview");
        await expect(page.locator("header")).toContainText(matches(report, /^\.\/journal: (.*)/gm)[0]);
        const ids = [...matches(report, /^ {2}accept +--known (\S+)/gm), ...matches(report, /^ {2}known: ([^,]+)/gm)];
        expect((await page.locator(".findings a").allTextContents()).sort()).toEqual(ids.sort());
        const rows = await page
          .locator(".checks .not-checked")
          .evaluateAll((all) => all.map((row) => `${row.firstChild!.textContent}; ${row.lastChild!.textContent}`));
        expect(rows).toEqual(matches(report, /^ {2}not checked: (.*)/gm));
        await expect(page.locator("header")).toContainText(`${rows.length} not checked`);
        expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(width);
      });

  test("a violated rule has a link to its run, and no tick", async ({ page }) => {
    const row = page.locator(".checks tr", { hasText: "lost-write" });
    await open(page, "sound", "#overview");
    await expect(row).toContainText("✓ checked");
    await open(page, "known", "#overview");
    await expect(row).toContainText("violated, known");
    await open(page, "power", "#overview");
    await expect(row).toContainText("✗ violated");
    await row.getByRole("link").click();
    await expect(page.locator(".note.failed", { hasText: "--known lost-write" }).first()).toBeAttached();
  });

  test("an accepted run is a known finding, and its thumbnail has one stripe for each node", async ({ page }) => {
    await open(page, "known", "#overview");
    await expect(page.locator(".thumbnail path").first()).toBeAttached();
    const outlines = await page.locator(".thumbnail path").evaluateAll((paths) => paths.map((path) => path.getAttribute("d")).join(""));
    expect(new Set(outlines.match(/,[\d.]+H/g)).size).toBe(3);
    await page.locator("a.run").click();
    await expect(page.locator("h1")).toContainText("known finding");
  });

  test("a failure names the node of its client", async ({ page }) => {
    await open(page, "five");
    await expect(page.locator(".note.failed")).toContainText(matches("five", /(node 4, client app)/g)[0]);
  });

  test("a paused node is called paused", async ({ page }) => {
    await open(page, "paused");
    await expect(page.locator(".note.failed")).toContainText(/Node 2 is down\..*Node 1 is paused\./);
    await expect(page.locator(".note.failed")).not.toContainText("another partition");
  });

  test("the open run is visible in the list, and a trackstart has its arguments", async ({ page }) => {
    await page.setViewportSize({ width: 4000, height: 900 });
    await open(page, "flags", "#run=flags-tracking-begins-while-a-sync-is-held");
    await expect(page.locator("nav a.run[aria-current]")).toBeInViewport();
    await page.locator(".diagram .mark.call").nth(1).click();
    await expect(page.locator(".contents")).toContainText(/calls \w*trackstart\(CS_TRACK_\w+.*, context \d+\)/);
  });

  test("a behaviour leads to the run that has exercised it", async ({ page }) => {
    await page.goto(`file://${directory}/covered/coverage.html`);
    const group = page.locator(".group", { has: page.getByText("CURRENT|CHANGES", { exact: true }) });
    await group.locator("summary").click();
    await group.getByRole("button").first().click();
    await page.getByRole("link", { name: "its run" }).first().click();
    await expect(page.locator("h1")).toContainText("[flags=3]");
  });

  test("on a phone, the source is readable and names its missed branches", async ({ page }) => {
    await page.setViewportSize({ width: 390, height: 800 });
    await page.goto(`file://${directory}/sound/coverage.html`);
    await page.locator(".files a").first().click();
    const lines = page.locator("table.source tr");
    await expect(lines.getByText("3 of 6 branches never taken")).toBeVisible();
    const indented = lines.getByText('"%s\\n"');
    await indented.scrollIntoViewIfNeeded();
    await expect(indented).toBeInViewport({ ratio: 1 });
    expect(await page.evaluate(() => [document.documentElement.scrollWidth, scrollX])).toEqual([390, 0]);
  });

  test("the command of the gaps is the terminal's, and works", async ({ page }) => {
    await page.goto(`file://${directory}/covered/coverage.html`);
    const command = (await page.locator("code:visible", { hasText: "--behaviour" }).textContent())!;
    expect(terminal("covered")).toContain(` ${command}\n`);
    execSync(command, { cwd: directory });
    expect(readdirSync(`${directory}/flag-gaps`)).not.toEqual([]);
  });
});
