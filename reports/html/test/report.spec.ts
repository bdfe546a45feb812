/**
 * Tests the report in a browser, from real runs in $VOTESIM_REPORTS: out/deep (a failing run and one with hostile names),
 * big (384 nodes) and library (the scenario library and the failing run). See harness/tests/reports/test_html.py.
 */
import { expect, test, type Page } from "@playwright/test";
import { violations } from "./accessible.mjs";

const directory = process.env.VOTESIM_REPORTS;
if (!directory) throw new Error("VOTESIM_REPORTS is not set: run python3 -m pytest harness/tests/reports/test_html.py");

const address = (report: string, hash = "") => `file://${directory}/${report}/index.html${hash}`;

async function open(page: Page, report: string, hash = "") {
  const errors: string[] = [];
  const requests: string[] = [];
  page.on("pageerror", (error) => errors.push(error.message));
  page.on("console", (message) => message.type() === "error" && errors.push(message.text()));
  page.on("request", (request) => requests.push(request.url()));
  await page.goto(address(report, hash));
  await page.waitForSelector("h1");
  expect(errors).toEqual([]);
  expect(requests.filter((url) => !url.startsWith("data:"))).toEqual([address(report, hash).replace(/#.*/, "")].concat());
}

/** When the first failure was found, in nanoseconds and as the page writes it. */
async function failureTime(page: Page): Promise<[number, string]> {
  const ns = await page.evaluate(() => {
    const { results } = JSON.parse(document.getElementById("votesim-data")!.textContent!);
    return results.runs.find((run: { failed: boolean }) => run.failed).verdicts[0].time_ns as number;
  });
  return [ns, `${(ns / 1e9).toFixed(9).replace(/\.?0+$/, "")} s`];
}

const openMenu = (page: Page) => page.locator(".menu summary").click();
const nothingInaccessible = async (page: Page) => expect(await violations(page)).toEqual([]);

test("a failing run opens with expected, got and the location", async ({ page }) => {
  await open(page, "library");
  await expect(page.locator(".headline")).toHaveText(/3 of \d+ runs failed/);
  await expect(page.locator("h1")).toHaveText(/failed minority-loses-quorum/);
  await expect(page.locator("#source-head")).toHaveText("Expectation failed in step 2: partition 1, 2 | 3 2 failures · splits/first.yaml:11");
  await expect(page.locator("li[data-line='11'] .note")).toContainText("expectednode 3 is quorategotit is not quorate: 1 vote present, quorum is 2");
  await expect(page.locator(".diagram .flag")).toHaveCount(2);
  await expect(page.locator("output")).toContainText(`${(await failureTime(page))[1]} step 2: partition`);
});

test("a failure is marked at its exact token", async ({ page }) => {
  await open(page, "out/deep");
  await expect(page.locator("li[data-line='11'] .under")).toHaveText("3");
});

test("a run that does not finish fails at its step, and a scenario without a file still has its failure", async ({ page }) => {
  await open(page, "stuck");
  await expect(page.locator("li[data-line] .note.failed")).toContainText("expectedthe run finishes");
  await page.goto("about:blank");
  await open(page, "piped");
  await expect(page.locator(".note.failed")).toContainText("node 3 is quorate");
});

test("nodes have their names, and steps of a repeat their round", async ({ page }) => {
  await open(page, "named");
  await expect(page.locator(".note")).toContainText("node db1 has the members [db1, db2, db3]");
  await expect(page.locator(".partitions li")).toHaveText([/^quoratenodes db1, db2/, "downnode db3"]);
  await expect(page.locator("#source-head")).toContainText("step 2.1.1: crash");
  await expect(page.locator(".label:has(.down) > text")).toHaveText("db3");
  await expect(page.getByRole("table", { name: /^State/ })).toContainText("1.17 {db1, db2}");
  await expect(page.locator("li[data-line='6'].now")).toHaveCount(1);
  await openMenu(page);
  await page.getByRole("textbox", { name: "nodes" }).fill("db2");
  await expect(page.locator(".labels")).not.toContainText("db1");
  await nothingInaccessible(page);
});

test("runs are searched and filtered", async ({ page }) => {
  await open(page, "library");
  await page.keyboard.press("/");
  await expect(page.locator("#search")).toBeFocused();
  await page.keyboard.type("two-node hazard");
  await expect(page.locator(".count")).toHaveText(/^[1-9]\d? of \d+ runs$/);
  await page.locator("#search").fill("no such run at all");
  await expect(page.locator(".count")).toHaveText(/^0 of/);
  await page.locator("#search").fill("");
  await page.getByLabel("verdict").selectOption("hazard");
  await expect(page.locator(".run:not(.hazard)")).toHaveCount(0);
  const first = page.locator(".run").first();
  const name = await first.locator(".name").evaluate((element) => element.firstChild!.textContent);
  await first.click();
  await expect(page.locator("h1")).toContainText(name!);
  await expect(page).toHaveURL(/#run=/);
  await page.goBack();
  await expect(page.locator("h1")).toContainText("minority-loses-quorum");
});

test("the overview lists the failures first, and is filtered by directory", async ({ page }) => {
  await open(page, "library", "#overview");
  await expect(page.locator(".run").first()).toContainText("expected node 3 is quorate, got it is not quorate");
  await nothingInaccessible(page);
  await page.getByLabel("directory").selectOption({ label: "trial (2 failed of 2)" });
  await expect(page.locator(".count")).toHaveText(/^2 of/);
  await page.locator(".run", { hasText: "device-keeps-half" }).click();
  await expect(page.locator("h1")).toContainText("device-keeps-half");
});

test("a mark shows its full contents on hover and on focus", async ({ page }) => {
  await open(page, "out/deep");
  const mark = page.locator(".mark.callback[aria-label*='node 1, client a'][aria-label*='dead 3']");
  await mark.hover();
  await expect(page.locator(".tip.open")).toContainText("quorum: quorate; member 1, 2; dead 3; context 42");
  await expect(page.locator(".tip.open")).toContainText("2:member 3:dead 1:member");
  await page.mouse.move(5, 5);
  await expect(page.locator(".tip.open")).toHaveCount(0);
  await mark.focus();
  await expect(page.locator(".tip.open")).toContainText("context 42");
  await page.keyboard.press("Escape");
  await expect(page.locator(".tip.open")).toHaveCount(0);
});

test("the diagram can be navigated with arrow keys, however slowly it is drawn", async ({ page }) => {
  await page.addInitScript(() => (window.requestAnimationFrame = (draw) => window.setTimeout(() => draw(performance.now()), 1000)));
  await open(page, "out/deep", "#run=minority-loses-quorum&t=0"); // with booting unfolded
  await page.locator(".diagram").focus();
  await page.keyboard.press("ArrowRight");
  const focused = () => page.evaluate(() => document.activeElement?.getAttribute("aria-label") ?? "");
  const first = await focused();
  expect(first).toMatch(/^node \d/);
  await page.keyboard.press("Home");
  expect(await focused()).toMatch(/^node 1, 0 s: daemon starts/);
  await page.keyboard.press("ArrowDown");
  expect(await focused()).toMatch(/client a/);
  const at = await focused();
  await page.keyboard.press("ArrowRight");
  expect(await focused()).toMatch(/client a/);
  expect(await focused()).not.toBe(at);
  await page.keyboard.press("Enter");
  await expect(page.locator(".contents")).toContainText("client a");
});

test("the slider shows every node's state at any moment", async ({ page }) => {
  await open(page, "out/deep");
  const row = (id: number) => page.locator(".state .row", { has: page.getByRole("button", { name: `show node ${id}`, exact: true }) });
  await expect(row(3)).toContainText("not quorate");
  await expect(row(1)).toContainText("quorate");
  const slider = page.locator(".slider");
  await slider.focus();
  await page.keyboard.press("End");
  await expect(row(3).locator("span").nth(2)).toHaveText("quorate");
  await expect(row(3).locator("span").nth(3)).toHaveText("3 of 3");
  await page.keyboard.press("Home");
  await expect(row(3)).toContainText("down");
  expect(await slider.getAttribute("aria-valuetext")).toContain("step 0");
  await page.locator("h1").focus();
  await page.keyboard.press("n");
  await expect(page.locator("output")).toContainText(`${(await failureTime(page))[1]} step 2`);
});

test("a link leads to the same moment", async ({ page }) => {
  await open(page, "out/deep");
  const [ns, when] = await failureTime(page);
  await page.goto(address("out/deep", `#run=minority-loses-quorum&t=${ns}&step=2&node=3`));
  await expect(page.locator("output")).toContainText(`${when} step 2: partition`);
  await expect(page.locator(".label.chosen text")).toHaveText("node 3");
  await page.keyboard.press("]");
  await expect(page).toHaveURL(new RegExp(`t=${ns}&step=3`));
  const url = page.url();
  await page.goto("about:blank");
  await page.goto(url);
  await expect(page.locator("output")).toContainText("step 3: heal");
});

test("the scenario scrolls along, and leads to its steps", async ({ page }) => {
  await open(page, "out/deep");
  await page.getByRole("button", { name: "line 16: go to step 3" }).click();
  await expect(page.locator(".source li.now").first()).toHaveAttribute("data-line", "16");
  await expect(page.locator("output")).toContainText("step 3: heal");
});

test("messages are arrows on demand", async ({ page }) => {
  await open(page, "out/deep");
  await expect(page.locator(".arrows")).toHaveCount(0);
  await openMenu(page);
  await page.getByRole("combobox", { name: "messages" }).selectOption("all");
  expect((await page.locator(".arrows path").getAttribute("d"))!.length).toBeGreaterThan(100);
});

test("names that look like markup are shown as text", async ({ page }) => {
  await open(page, "out/deep");
  await page.locator(".run").nth(1).click();
  await expect(page.locator("h1")).toContainText("it's </script><b>&amp;<!-- ");
});

for (const shade of ["light", "dark"] as const)
  test(`nothing is inaccessible, ${shade}`, async ({ page }) => {
    await page.emulateMedia({ colorScheme: shade });
    await open(page, "library");
    await nothingInaccessible(page);
    await page.keyboard.press("?");
    await expect(page.locator("dialog")).toBeVisible();
    await nothingInaccessible(page);
    await page.keyboard.press("Escape");
    await expect(page.locator("dialog")).toBeHidden();
  });

test("dark and light can be chosen", async ({ page }) => {
  await open(page, "out/deep");
  const back = () => page.evaluate(() => getComputedStyle(document.body).backgroundColor);
  const light = await back();
  await page.keyboard.press("d");
  await expect.poll(back).not.toBe(light);
  await page.keyboard.press("d");
  await expect.poll(back).toBe(light);
});

test("on a phone there is one column, and nothing overflows", async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await open(page, "library");
  expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBeLessThanOrEqual(390);
  const tops = await page.evaluate(() =>
    [".source", ".partitions", ".diagram", ".state"]
      .map((name) => document.querySelector(name)!.getBoundingClientRect())
      .map((box) => [box.left, box.right, box.top]),
  );
  for (const [left, right] of tops) {
    expect(left).toBeGreaterThanOrEqual(0);
    expect(right).toBeLessThanOrEqual(390);
  }
  expect(tops.map((box) => box[2])).toEqual(tops.map((box) => box[2]).sort((a, b) => a - b));
  await nothingInaccessible(page);
});

test("printed, it has the failures and the whole scenario, and no buttons", async ({ page }) => {
  await open(page, "out/deep");
  await page.emulateMedia({ media: "print" });
  await expect(page.locator(".note").first()).toBeVisible();
  await expect(page.locator("nav")).toBeHidden();
  await expect(page.locator(".slider")).toBeHidden();
  const source = await page.locator(".source").evaluate((box) => box.scrollHeight - box.clientHeight);
  expect(source).toBeLessThanOrEqual(1);
  await expect(page.locator(".events [role=rowgroup]:not(.head) .row")).toHaveCount(60);
  await expect(page.locator(".events")).toContainText("60 of 66 events, around the selected moment");
});

test("nodes with the same history share a lane", async ({ page }) => {
  await open(page, "big");
  await expect(page.locator(".label > text")).toHaveText(["node 1", "one", "nodes 2–191", "node 192", "nodes 193–383", "node 384", "last"]);
  await openMenu(page);
  await page.getByRole("textbox", { name: "nodes" }).fill("100");
  await expect(page.locator(".label > text")).toHaveText(["node 100"]);
});

test("a partition shows its votes and features", async ({ page }) => {
  await open(page, "library", "#run=rolling-update");
  await expect(page.locator(".note")).toContainText("last_man_standing lowers expected votes to 1 only with auto_tie_breaker");
  await expect(page.locator(".partitions p")).toHaveText(
    "1 of 2 expected votes, quorum is 2 alone · wait_for_all, last_man_standing · expected votes went 4 → 3 → 2",
  );
  await expect(page.locator(".mark.timer .name").last()).toHaveText("LMS");
});

test("failures that differ only in their node are one note", async ({ page }) => {
  await open(page, "library", "#run=device-keeps-half");
  await expect(page.locator(".note dl")).toHaveCount(1);
  await expect(page.locator(".note")).toContainText("the same at node 2");
  await expect(page.locator(".note")).toContainText("registered there and has not been polled in time");
  await expect(page.locator(".diagram .flag")).toHaveCount(2);
});

test("the quorum server has a lane, with its votes and its downtime", async ({ page }) => {
  await open(page, "library", "#run=served-halves-move-the-vote");
  await expect(page.locator(".label text").first()).toHaveText("qnetd");
  await expect(page.locator(".label")).toHaveCount(5); // and no client for each device
  const spans = page.locator(".span.plain title");
  await expect(spans.filter({ hasText: "votes for 3, 4" }).first()).toBeAttached();
  await page.getByRole("button", { name: "zoom out" }).click();
  await expect(page.locator(".diagram .mark.device").last()).toHaveAttribute("aria-label", /its device is given the vote: /);
  await nothingInaccessible(page);
  await page.goto("about:blank");
  await open(page, "library", "#run=served-server-dies&t=5000000000&step=1");
  await expect(page.locator(".partitions li").last()).toHaveText("downqnetd");
});

test("all received callbacks are aligned with the expected ones", async ({ page }) => {
  await open(page, "joining");
  const rows = page.locator(".note").first().locator("tbody tr");
  await expect(rows).toHaveCount(8);
  await expect(rows.nth(0)).toContainText("1. nodelist: {members: [1, 2]}not expected");
  await expect(rows.nth(6)).toHaveText("1. nodelist: {members: [1–5]}7. nodelist: {members: [1–5]}");
  await expect(page.locator(".note").first().locator("mark")).toHaveCount(6);
  await page.keyboard.press("n");
  const among = page.locator(".note").locator("tbody tr");
  await expect(among).toHaveText(["–1. nodelist: {members: [1–4]}", "1. nodelist: {members: [1, 2]}–missing", "2. quorum2. quorum: {quorate: true}"]);
  await expect(page.locator(".note")).not.toContainText(/and \d+ more/);
  await nothingInaccessible(page);
});

test("at 1,300 pixels no column is cut off", async ({ page }) => {
  await page.setViewportSize({ width: 1300, height: 900 });
  await open(page, "wide");
  const cut = await page
    .locator(".table-box, .state .row > span")
    .evaluateAll((all) => all.filter((one) => one.scrollWidth > one.clientWidth).map((one) => one.textContent));
  expect(cut).toEqual([]);
});

test("a note explains the extra rings of nodes that start one by one", async ({ page }) => {
  await open(page, "joining");
  await expect(page.locator(".note").first().locator("dd").last()).toContainText(
    "Nodes 2–5 joined one after the other, so 4 rings formed, each with its own callbacks; start: {nodes: [...], together: true} boots them at once.",
  );
  await page.goto("about:blank");
  await open(page, "joining", "#run=two-at-once");
  await expect(page.locator(".note")).toContainText("last_man_standing lowers expected votes only in a partition that stayed quorate");
});

test("starts, stops, crashes and pauses have distinct symbols, which the legend lists", async ({ page }) => {
  await open(page, "joining");
  const zoomed = page.locator(".diagram");
  for (let i = 0; i < 4; i++) await page.keyboard.press("-");
  const shapes = await zoomed.evaluate((box) =>
    Object.fromEntries(
      ["starts", "stopped", "crashed", "paused", "resumed"].map((word) => [
        word,
        box.querySelector(`.mark.node[aria-label*='${word}'] .shape`)?.getAttribute("d"),
      ]),
    ),
  );
  expect(Object.values(shapes)).not.toContain(undefined);
  expect(new Set(Object.values(shapes)).size).toBe(5);
  const legend = await page.locator(".legend path").evaluateAll((paths) => paths.map((path) => path.getAttribute("d")));
  for (const shape of Object.values(shapes)) expect(legend).toContain(shape);
});

test("the axis marks omitted time", async ({ page }) => {
  await open(page, "out/deep");
  await expect(page.locator(".diagram .gap text")).toHaveText(["‹ 8 s ›", "‹ 3.1 s ›"]);
});

test("neither the last step's label nor the last column leaves the window", async ({ page }) => {
  await open(page, "joining");
  await page.locator(".diagram").evaluate((box) => (box.scrollLeft = box.scrollWidth));
  await expect(page.locator(".steps text:not(.time)").last()).toHaveText(/^7 the last of/);
  const past = (inner: string, outer: string) =>
    page.evaluate(
      ([inner, outer]) =>
        [...document.querySelectorAll(inner)].pop()!.getBoundingClientRect().right - document.querySelector(outer)!.getBoundingClientRect().right,
      [inner, outer],
    );
  expect(await past(".steps text:not(.time)", ".diagram")).toBeLessThanOrEqual(0);
  await page.goto("about:blank");
  await open(page, "joining", "#run=two-at-once");
  expect(await past(".state [role=columnheader]", ".state")).toBeLessThanOrEqual(0);
});

test("each resource has a lane, red while it runs on more nodes than it may", async ({ page }) => {
  await open(page, "programs");
  await expect(page.locator(".label text").first()).toHaveText("database");
  await expect(page.locator(".diagram .span.split text").first()).toHaveText(/TWICE: 1, 2|TWICE|2×/);
  await expect(page.locator(".events")).toContainText("database starts");
  await nothingInaccessible(page);
});

test("384 nodes: only the visible part is drawn", async ({ page }) => {
  await open(page, "big");
  await expect(page.locator(".facts")).toContainText("384 nodes");
  const drawn = () => page.evaluate(() => document.querySelectorAll(".diagram *").length);
  expect(await drawn()).toBeLessThan(3000);
  await openMenu(page);
  await page.getByRole("checkbox", { name: "merge identical" }).uncheck();
  expect(await drawn()).toBeLessThan(3000);
  await expect(page.locator(".label text").first()).toHaveText("node 1");
  await page.locator(".diagram").evaluate((box) => (box.scrollTop = box.scrollHeight));
  await expect(page.locator(".label text").last()).toHaveText("last");
  await page.getByRole("combobox", { name: "messages" }).selectOption("all");
  await expect(page.locator(".arrows path")).toHaveCount(1);
  expect(await drawn()).toBeLessThan(20000);
  await page.getByRole("textbox", { name: "nodes" }).fill("191-193");
  await expect(page.locator(".label text")).toHaveText(["node 191", "node 192", "node 193"]);
  await page.locator(".events").evaluate((box) => (box.scrollTop = box.scrollHeight));
  await expect(page.locator(".events")).toContainText("the run ends");
  await nothingInaccessible(page);
});

test("a node that is quorate in a sync that does not end is quorate everywhere", async ({ page }) => {
  await open(page, "held");
  await expect(page.locator(".note").first()).toContainText("it is quorate: 3 votes present, quorum is 3");
  const row = page
    .getByRole("table", { name: /^State of every node/ })
    .getByRole("row")
    .nth(3);
  await expect(row).toContainText("syncing");
  await expect(row.locator("span").nth(2)).toHaveText("quorate");
  await expect(page.locator(".partitions li.changing", { hasText: "node 3" })).toContainText("changing, quorate");
});

test("a file with an error is shown with the error", async ({ page }) => {
  for (const width of [1400, 400]) {
    await page.setViewportSize({ width, height: 900 });
    await open(page, "mistake");
    await expect(page.locator(".headline")).toHaveText("✗ nothing was run: an error in 1 of 2 files");
    await expect(page.locator(".note")).toContainText("unknown key in a step: 'heel': did you mean 'heal'?");
    await expect(page.locator("#source-head")).toContainText("typo.yaml:9");
    await expect(page.locator("li[data-line='9'] .note")).toBeInViewport();
    await nothingInaccessible(page);
  }
});
