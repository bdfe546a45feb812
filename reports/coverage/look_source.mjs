// Tests the page of a source in a browser: its colours in both themes, and the keys and links that lead to its gaps.
// usage: node look_source.mjs FILE [DIRECTORY for screenshots]
import assert from "node:assert/strict";
import { browser, nothingInaccessible, open, shot } from "../browser.mjs";

for (const colorScheme of ["light", "dark"]) {
  const page = await open("table.source", { viewport: { width: 1300, height: 800 }, colorScheme });
  const gaps = await page.locator("td.gap").evaluateAll((cells) => cells.map((cell) => cell.parentElement.id));
  const isAt = async (index) => {
    await page.getByText(`gap ${index + 1} of ${gaps.length}`).waitFor();
    const { y } = await page.locator(`#${gaps[index]}:target`).boundingBox();
    assert.ok(y > 50 && y < 800, `the gap is at ${y}`);
  };
  const colours = await page.evaluate(() => ["body", ".comment", ".string", ".keyword"].map((part) => getComputedStyle(document.querySelector(part)).color));
  assert.equal(new Set(colours).size, 4);
  await shot(page, `top-${colorScheme}`);

  for (const [key, index] of [["j", 0], ["k", gaps.length - 1], ["j", 0], ["j", 1]]) {
    await page.keyboard.press(key);
    await isAt(index);
  }
  await page.locator(":target .gap a").click();
  await isAt(2);
  await page.locator("button[value=j]").click();
  await isAt(3);
  await shot(page, `gap-${colorScheme}`);
  // axe takes minutes for thousands of rows.
  await page.locator("tr:nth-child(n + 20):not(:has(.gap))").evaluateAll((rows) => rows.forEach((row) => row.remove()));
  await nothingInaccessible(page);

  await page.getByRole("link", { name: "All files" }).click();
  await page.locator(".files td a").first().click();
  await page.locator(".missed:target").waitFor();
}
await browser.close();
console.log("as it should be");
