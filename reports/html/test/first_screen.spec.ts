/** What a report shows without scrolling, at 1,440 by 900 pixels, and that no label of the diagram covers another. */
import { expect, test, type Page } from "@playwright/test";

test.use({ viewport: { width: 1440, height: 900 } });

async function open(page: Page, report: string, hash = "") {
  await page.goto(`file://${process.env.VOTESIM_REPORTS}/${report}/index.html${hash}`);
  await page.waitForSelector(".diagram svg, .thumbnail path");
  await page.evaluate(() => new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(done))));
}

/** Pairs of the diagram's labels, marks and flags that overlap, and labels that leave their bar. */
const collisions = (page: Page) =>
  page.evaluate(() => {
    const corner = document.querySelector(".diagram .corner:last-of-type")!.getBoundingClientRect();
    const boxes = [...document.querySelectorAll(".diagram text, .diagram .shape, .diagram .flag")]
      .map((element) => ({ element, name: element.textContent || element.parentElement!.getAttribute("class"), box: element.getBoundingClientRect() }))
      .filter(
        ({ element, box }) =>
          box.width &&
          (element.closest(".labels") || box.left >= corner.right) &&
          (element.closest(".steps, .gap, .labels > text, .flag") || box.top >= corner.bottom),
      );
    const overlap = (a: DOMRect, b: DOMRect) =>
      Math.min(a.right, b.right) - Math.max(a.left, b.left) > 0.5 && Math.min(a.bottom, b.bottom) - Math.max(a.top, b.top) > 2;
    return boxes.flatMap(({ element, name, box }, i) => [
      ...boxes
        .slice(0, i)
        .filter((other) => overlap(box, other.box))
        .map((other) => `${name} covers ${other.name}`),
      ...(element.matches(".span text") && box.right > element.previousElementSibling!.getBoundingClientRect().right ? [`${name} leaves its bar`] : []),
    ]);
  });

const FAILED: [report: string, line: string, why: string, partitions: RegExp[]][] = [
  ["split-brain", "split_brain: false", "expected votes were set to 2", [/^SPLIT BRAIN: 2 partitions/, /^quoratenodes 1, 3, 5/, /^quoratenodes 2, 4/]],
  ["rolling-restart", "quorate: true", "Quorum follows from 9 expected votes. Node 5 is down.", [/^not quoratenodes 1–4/, /^downnode 5/]],
  ["lost-server", "db1: true", "its server has been down", [/^not quoratenode db1/, /^downnode db2/, /^downqnetd/]],
  ["halves", "quorate: true", "Nodes 193–384 are in another partition.", [/^not quoratenodes 1–192/, /^not quoratenodes 193–384/]],
  ["library", "3: true", "quorum is 2", [/^quoratenodes 1, 2/, /^not quoratenode 3/]],
];

for (const [report, line, why, partitions] of FAILED)
  test(`${report}: the first screen has the failure, its line, who was quorate, and the diagram`, async ({ page }) => {
    await open(page, report);
    const failing = page.locator(".source li:has(.note.failed)").first();
    await expect(failing.locator("> code")).toContainText(line);
    await expect(failing.locator(".note")).toContainText(why);
    await expect(page.locator(".partitions li")).toHaveText(partitions);
    const parts = [
      failing,
      page.locator(".partitions li").last(),
      page.locator(".diagram"),
      page.locator(".label").last(),
      page.locator(".diagram .flag").first(),
      page.locator(".steps .now text").first(),
      page.locator(".timeline .legend"),
    ];
    for (const part of parts) await expect(part).toBeInViewport({ ratio: 0.99 });
    expect(await page.evaluate(() => scrollY)).toBe(0);
  });

for (const report of [...FAILED.map(([name]) => name), "wide", "joining", "programs", "big", "two"])
  test(`${report}: no label covers another`, async ({ page }) => {
    await open(page, report);
    expect(await collisions(page)).toEqual([]);
    await page.getByRole("checkbox", { name: "rings" }).first().check();
    for (const zoom of ["out", "out", "in"]) {
      await page.getByRole("button", { name: `zoom ${zoom}` }).click();
      expect(await collisions(page)).toEqual([]);
    }
  });

test("labels that cover each other are noticed", async ({ page }) => {
  await open(page, "rolling-restart");
  await page.addStyleTag({ content: ".diagram text { font-size: 19px }" });
  expect((await collisions(page)).join()).toMatch(/covers/);
});

test("the failures of a step are one entry, and those of later steps are folded", async ({ page }) => {
  await open(page, "rolling-restart");
  await expect(page.locator(".note")).toHaveCount(1);
  await expect(page.locator(".note")).toContainText("the same at nodes 2–4");
  await expect(page.locator(".source .folded")).toHaveCount(4);
  await page.getByText("16 more failures in 4 later steps").click();
  await page.locator(".entries button").last().click();
  await expect(page.locator("#source-head")).toContainText("step 10: stop 1");
  await expect(page.locator(".note")).toBeInViewport({ ratio: 0.99 });
  await expect(page.locator(".partitions li")).toHaveText([/^not quoratenodes 2–5/, /^downnode 1/]);
});

test("a split brain is marked while it lasts, and the lanes of a partition are adjacent", async ({ page }) => {
  await open(page, "split-brain");
  await expect(page.locator(".label:not(.client) > text")).toHaveText(["node 1", "node 3", "node 5", "node 2", "node 4"]);
  await expect(page.locator(".diagram .span.split text")).toHaveText(Array(5).fill(/^SPLIT BRAIN/));
  await page.keyboard.press("[");
  await page.keyboard.press("[");
  await expect(page.locator(".banner")).toHaveCount(0);
  await open(page, "library", "#run=partition-one-way-link-cut-at-the-lowest");
  await expect(page.locator(".banner")).toBeVisible(); // although the two rings have members in common
});

test("a green report lists what was checked, what was left out, the coverage, and each timeline", async ({ page }) => {
  await open(page, "green");
  await expect(page.locator(".evidence section")).toHaveText([
    /^Checked\d+ runs[\d,]+ expectations/,
    /^Left out\d+ runs not run: it has a tag that --skip-tag leaves out/,
    /^Coverage.*flags100\.0 %43 of 43/,
  ]);
  await expect(page.locator(".run").nth(8).locator(".thumbnail")).toBeInViewport();
  await page.locator("#search").fill("hazard-h03-two-node");
  await expect(page.locator(".run").first().locator(".thumbnail :is(.inquorate, .quorate, .split)")).toHaveCount(3);
  await page.locator(".evidence a").click();
  await expect(page.locator("h1")).toHaveText("votesim coverage");
});
