/** Each failure about a program opens at its moment, with the text of the terminal. test_failure_shape.py has the table. */
import { readFileSync } from "node:fs";
import { expect, test } from "@playwright/test";

test.use({ viewport: { width: 1440, height: 900 } });

const directory = process.env.VOTESIM_REPORTS;

test("@shapes each failure has its moment, its events and its debug command", async ({ page }) => {
  test.setTimeout(300_000);
  for (const shape of JSON.parse(readFileSync(`${directory}/shapes.json`, "utf8")))
    await test.step(shape.report, async () => {
      await page.goto(`file://${directory}/${shape.report}/index.html`);
      const note = page
        .locator(".note.failed dl")
        .filter({ hasText: shape.got.split("\n")[0] })
        .or(page.locator(".note.failed dl:has(.compared)"))
        .first();
      await expect(note).toBeVisible();
      const shown = Number.parseFloat((await page.locator("#partitions small").textContent())!);
      expect(shown).toBeCloseTo(shape.moment, 5);
      if (shape.debug) await expect(note).toContainText(shape.debug.split(" ")[0]);
      if (shape.instances) return await expect(note.locator(".instances")).toBeVisible();
      const choice = page.getByLabel("programs in the console");
      if (/lost_write|built-in-crash$/.test(shape.report)) await expect(choice).toHaveValue("evidence0");
      const rows = shape.events.split("\n").filter((line: string) => !line.startsWith("("));
      const shownRows: string[][] = [];
      for (const option of await choice.locator("[value^=evidence]").all()) {
        await choice.selectOption(await option.getAttribute("value"));
        await expect(page.locator(".console .quoted").first()).toBeAttached();
        shownRows.push(await page.locator(".console .past .quoted").allTextContents());
      }
      expect(shownRows).toContainEqual(rows.map((line: string) => line.replace(" s  ", "")));
    });
});

test("@shapes the overview of probe begins with what was violated", async ({ page }) => {
  await page.goto(`file://${directory}/journal-report/index.html#overview`);
  await expect(page.locator(".checks tr").first()).toContainText("violated");
  await expect(page.locator(".checks tr", { hasText: "applied-twice" })).toContainText(/checked\s*in \d+ readings/);
  await expect(page.locator(".checks p")).toContainText("served_by: all");
});

test("@shapes the mark of a power loss tells what it has discarded", async ({ page }) => {
  await page.setViewportSize({ width: 4000, height: 900 }); // only the visible part of a diagram is drawn
  await page.goto(`file://${directory}/built-in-no_restart/index.html`);
  await page.locator(".diagram .mark.power_lost").first().click();
  await expect(page.locator(".contents h3")).toContainText(/power lost.*; it discards .*unflushed/);
});

test("@shapes on a phone, the lines that did not run are below the file's name", async ({ page }) => {
  await page.setViewportSize({ width: 500, height: 700 });
  await page.goto(`file://${directory}/journal-coverage/coverage.html`);
  const [name, missing] = [page.locator(".files tbody th"), page.locator(".files tbody td").last()];
  await expect(missing).toBeInViewport({ ratio: 1 });
  expect((await missing.boundingBox())!.y).toBeGreaterThan((await name.boundingBox())!.y);
});
