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
      if (/lost_write|built-in-crash$/.test(shape.report)) await expect(choice).toHaveValue("evidence");
      await choice.selectOption("evidence");
      const rows = shape.events.split("\n").filter((line: string) => !line.startsWith("("));
      await expect(page.locator(".console .past .quoted")).toHaveText(rows.map((line: string) => line.replace(" s  ", "")));
    });
});
