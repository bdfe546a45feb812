// Tests the coverage report in a browser: keyboard, filters, a gap's command, dark mode, phone layout, accessibility.
// usage: node look.mjs FILE [DIRECTORY for screenshots]
import assert from "node:assert/strict";
import { browser, nothingInaccessible, open, shot } from "../browser.mjs";

const tracking = "section[aria-labelledby=tracking]";

const desktop = await open(".group", { viewport: { width: 1400, height: 900 } });
await nothingInaccessible(desktop);
await shot(desktop, "library");

// The first line is the flag figure, and the three flags follow; the four-way matrix is closed.
assert.match(await desktop.locator("main h2").first().textContent(), /^Flag coverage: 100\.0 % \((\d+) of \1 documented flag behaviours exercised\)$/);
assert.deepEqual((await desktop.locator(".group summary b").allTextContents()).slice(0, 3), ["CURRENT", "CHANGES", "CHANGES_ONLY"]);
assert.equal(await desktop.locator(tracking).isVisible(), false);
assert.match(await desktop.locator("#next summary").textContent(), /^corosync: 3\.2\.0(\d+) of \1/);
await desktop.locator("#next summary").click();
await desktop.getByRole("button", { name: /^show all/ }).click();
await desktop.getByRole("button", { name: /^changes-only-no-snapshot:/ }).click();
assert.match(await desktop.locator("dialog").textContent(), /no snapshot.*Covered by \d+ scenarios/s);
await desktop.keyboard.press("Escape");
await desktop.getByRole("link", { name: "other tables" }).click();
await desktop.locator(tracking).waitFor();
await nothingInaccessible(desktop);

// One stop for Tab, then arrows; Enter opens, Escape closes and gives the focus back.
const first = desktop.locator(`${tracking} tbody button`).first();
await first.focus();
await desktop.keyboard.press("ArrowDown");
await desktop.keyboard.press("ArrowRight");
const reached = await desktop.evaluate(() => document.activeElement.getAttribute("aria-label"));
assert.match(reached, /a second trackstart, EXIST; CURRENT/);
assert.equal(await desktop.locator(`${tracking} tbody button[tabindex="0"]`).count(), 1);
await desktop.keyboard.press("Enter");
assert.equal(await desktop.locator("dialog[open]").count(), 1);
await nothingInaccessible(desktop, "dialog[open]");
await desktop.keyboard.press("Escape");
assert.equal(await desktop.evaluate(() => document.activeElement.getAttribute("aria-label")), reached);

// A feature and a dispatch type: each button is one cell; a gap has exactly one command.
await desktop.locator(`${tracking} [data-of="feature"] select`).selectOption({ label: "quorum device" });
await desktop.locator(`${tracking} [data-of="dispatch type"] select`).selectOption({ label: "BLOCKING" });
await desktop.locator(`${tracking} td button.none`).first().click();
const commands = await desktop.locator("dialog code").allTextContents();
assert.equal(commands.length, 1);
assert.match(commands[0], /^votesim new --feature device --event \S+ --flags \S+ --dispatch BLOCKING -o new\.yaml$/);
await desktop.getByRole("button", { name: "close" }).click();

// Other axes; only rows with gaps.
await desktop.locator(`${tracking} [data-of="columns"] select`).selectOption({ label: "feature" });
assert.equal(await desktop.locator(`${tracking} thead th`).count(), 11);
const all = await desktop.locator(`${tracking} tbody tr`).count();
await desktop.getByLabel("only rows with gaps").check();
assert.ok((await desktop.locator(`${tracking} tbody tr`).count()) <= all);
assert.equal(all, 31);

// An impossible cell gives its reason.
await desktop.locator("section[aria-labelledby=errors] td button.never").first().click();
assert.match(await desktop.locator("dialog").textContent(), /Impossible.*\(\w.*\)/s);

const dark = await open(".group", { viewport: { width: 1200, height: 800 }, colorScheme: "dark" });
await dark.locator("#drill-down").click();
await nothingInaccessible(dark);
await dark.locator(`${tracking} td button.some`).nth(30).click();
await nothingInaccessible(dark, "dialog[open]");
await shot(dark, "cell");

const phone = await open(".group", { viewport: { width: 390, height: 800 } });
await shot(phone, "phone");
await phone.getByRole("button", { name: /^show all/ }).click();
await phone.locator("#drill-down").click();
await nothingInaccessible(phone);
assert.equal(await phone.evaluate(() => document.documentElement.scrollWidth > document.documentElement.clientWidth), false);
await browser.close();
console.log("as it should be");
