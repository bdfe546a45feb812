// The report of `explore corosync.conf --report` in a browser: desktop, dark mode on a phone, and accessibility (axe).
// usage: node cluster.mjs FILE [DIRECTORY for screenshots]
import assert from "node:assert/strict";
import { browser, nothingInaccessible, open, shot } from "./browser.mjs";

for (const [name, options] of Object.entries({
  desk: { viewport: { width: 1200, height: 900 } },
  phone: { viewport: { width: 360, height: 740 }, colorScheme: "dark" },
})) {
  const page = await open("h1", { ...options, javaScriptEnabled: true });
  await nothingInaccessible(page);
  assert.equal(await page.evaluate(() => document.documentElement.scrollWidth <= innerWidth), true, `${name}: wider than the screen`);
  // A link to a line of the file makes that line visible.
  const links = page.locator('a[href^="#L"]');
  if (await links.count()) {
    await links.first().click();
    assert.equal(await page.locator(":target").isVisible(), true);
  }
  await shot(page, name, { fullPage: true });
}
await browser.close();
