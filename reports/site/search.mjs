// usage: node search.mjs URL QUERY...    Prints, as JSON, the sections that the site's search finds for each query.
import { browser } from "../browser.mjs";

const [address, ...queries] = process.argv.slice(2);
const page = await browser.newPage();
const found = {};
for (const query of queries) {
  await page.goto(`${address}?q=${encodeURIComponent(query)}`);
  await page.waitForSelector(".md-search-result__link", { timeout: 120_000 });
  found[query] = await page.$$eval(".md-search-result__link", (links) => links.map((link) => link.pathname + link.hash));
}
await browser.close();
console.log(JSON.stringify(found));
