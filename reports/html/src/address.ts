/**
 * The current selection as a URL fragment, which can be shared: run=NAME&t=NS&step=N&node=ID&event=N. t alone is enough;
 * step tells apart steps that start at the same time.
 */
import { results, titleOf } from "./data";

export interface Place {
  run: number;
  t: number;
  step: number;
  node: number;
  event: number;
}

/** Runs with the same title get a numeric suffix. */
const keys = (() => {
  const seen = new Map<string, number>();
  return results.map((result) => {
    const title = titleOf(result);
    const number = (seen.get(title) ?? 0) + 1;
    seen.set(title, number);
    return number > 1 ? `${title}~${number}` : title;
  });
})();

const encode = (text: string) => encodeURIComponent(text).replace(/%20/g, "+").replace(/%5B/g, "[").replace(/%5D/g, "]").replace(/%3D/g, "=");

export function hashOf(place: Partial<Place> & { run: number }): string {
  const parts = [`run=${encode(keys[place.run] ?? "")}`];
  if (place.t !== undefined && place.t >= 0) parts.push(`t=${place.t}`);
  if (place.step !== undefined && place.step >= 0) parts.push(`step=${place.step}`);
  if (place.node !== undefined && place.node >= 0) parts.push(`node=${place.node}`);
  if (place.event !== undefined && place.event >= 0) parts.push(`event=${place.event}`);
  return `#${parts.join("&")}`;
}

/** A field that the fragment does not have is -1. */
export function readHash(hash: string): Place {
  const fields = new Map<string, string>();
  for (const part of hash.replace(/^#/, "").split("&")) {
    const at = part.indexOf("=");
    if (at > 0) fields.set(part.slice(0, at), part.slice(at + 1));
  }
  let name = "";
  try {
    name = decodeURIComponent((fields.get("run") ?? "").replace(/\+/g, " "));
  } catch {
    name = "";
  }
  const number = (key: string) => (/^\d+$/.test(fields.get(key) ?? "") ? Number(fields.get(key)) : -1);
  return { run: keys.indexOf(name), t: number("t"), step: number("step"), node: number("node"), event: number("event") };
}
