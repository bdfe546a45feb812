// usage: node search.mjs URL QUERY...    Prints, as JSON, the sections that the site's search finds for each query.
import { browser } from "../browser.mjs";

const [address, ...queries] = process.argv.slice(2);
const page = await browser.newPage();
const found = {};
for (const query of queries) {
  await page.goto(`${address}?q=${encodeURIComponent(query)}`);
  await page.waitForSelector(".md-search-result__link", { timeout: 120_000 });
  // The list shows ten pages at a time, whenever its end comes into view.
  const pages = Number.parseInt(await page.textContent(".md-search-result__meta"), 10);
  await page.waitForFunction((count) => {
    const list = document.querySelector(".md-search__scrollwrap");
    list.scrollTo(0, list.scrollTop ? 0 : list.scrollHeight);
    return document.querySelectorAll(".md-search-result__item").length >= count;
  }, pages, { polling: 100 });
  found[query] = await page.$$eval(".md-search-result__link", (links) => links.map((link) => link.pathname + link.hash));
}
await browser.close();
console.log(JSON.stringify(found));
