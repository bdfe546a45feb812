// What axe finds in a page, for all tests of pages.
import { AxeBuilder } from "@axe-core/playwright";

/** In all of the page, or in what the selector names. Legacy mode is for pages without frames: it takes half the time. */
export async function violations(page, selector = "html") {
  const found = await new AxeBuilder({ page })
    .setLegacyMode()
    .options({ resultTypes: ["violations"] })
    .include(selector)
    .analyze();
  return found.violations.map((v) => `${v.id}: ${v.nodes.map((n) => n.target.join(" ")).join(", ")}`);
}
