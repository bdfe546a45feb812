// Tests the coverage report of a program in a browser: the threshold, what is folded, and the way to a source and back.
// usage: node look_program.mjs FILE [DIRECTORY for screenshots]
import assert from "node:assert/strict";
import { browser, nothingInaccessible, open, shot } from "../browser.mjs";

for (const [colorScheme, width] of [["light", 1300], ["dark", 1300], ["light", 390]]) {
  const page = await open(".files", { viewport: { width, height: 800 }, colorScheme });
  const overview = page.url(), text = await page.locator("main").innerText();
  assert.match(text, /^. Threshold for lines: .*Lines: .*Branches: .*Excluded: .*Program coverage/s);
  assert.doesNotMatch(text, /Flag coverage|Functions|failures/);
  assert.equal(await page.locator("table:visible").count(), 1);
  assert.equal(await page.evaluate(() => document.documentElement.scrollWidth > innerWidth), false);
  await nothingInaccessible(page);
  await shot(page, `program-${colorScheme}-${width}`);

  await page.locator(".files a").first().click();
  await page.waitForSelector("table.source");
  await shot(page, `source-${colorScheme}-${width}`);
  await page.getByRole("link", { name: "All files" }).click();
  await page.waitForURL(overview);
  await page.goto(new URL("code/index.html", overview).href, { waitUntil: "commit" });
  await page.waitForURL(overview);
  await page.getByRole("link", { name: "other tables" }).click();
  await page.locator("#flags").waitFor();
}
await browser.close();
console.log("as it should be");
