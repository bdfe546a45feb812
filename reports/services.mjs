// The report of `explore --cib --report` in a browser: its controls, dark mode on a phone, and accessibility (axe).
// usage: node services.mjs FILE [DIRECTORY for screenshots]
import assert from "node:assert/strict";
import { browser, nothingInaccessible, open, shot } from "./browser.mjs";

const desk = await open("table", { viewport: { width: 1200, height: 900 } });
await nothingInaccessible(desk);
await shot(desk, "desk", { fullPage: true });
assert.match(await desk.locator(".points > .bad:visible").first().textContent(), /^RESOURCES CAN RUN TWICE/);
assert.equal(await desk.locator(".findings:visible rect.twice").count(), 2);

// Selecting another run redraws the timeline.
const label = () => desk.locator(".runs:visible svg").getAttribute("aria-label");
const first = await label();
await desk.getByLabel("Fault sequence").first().selectOption({ index: 1 });
assert.notEqual(await label(), first);

// Switch to the changed configuration with the keyboard.
await desk.getByRole("button", { name: "With fencing" }).focus();
await desk.keyboard.press("Enter");
assert.match(await desk.locator(".points > .bad:visible").first().textContent(), /^ALL NODES CAN GO DOWN/);
assert.equal(await desk.locator(".splits:visible li").count(), 2);
await nothingInaccessible(desk);
await shot(desk, "changed", { fullPage: true });

const dark = await open("table", { viewport: { width: 390, height: 800 }, colorScheme: "dark" });
await nothingInaccessible(dark);
assert.equal(await dark.evaluate(() => document.documentElement.scrollWidth <= innerWidth), true);
await shot(dark, "phone", { fullPage: true });
await browser.close();
