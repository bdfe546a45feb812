/** Fits labels into the diagram by their measured widths, so that none covers another. */
const canvas = document.createElement("canvas").getContext("2d")!;
const widths = new Map<string, number>();

/** In the diagram's bold font, which is its widest. */
export function textWidth(text: string): number {
  if (!widths.size) canvas.font = `700 11.5px ${getComputedStyle(document.body).fontFamily}`;
  if (!widths.has(text)) widths.set(text, canvas.measureText(text).width);
  return widths.get(text)!;
}

export function truncate(text: string, width: number): string {
  if (textWidth(text) <= width) return text;
  const letters = [...text].slice(0, Math.max(0, width / 4));
  while (letters.length && textWidth(`${letters.join("")}…`) > width) letters.pop();
  return letters.length ? `${letters.join("").trimEnd()}…` : "";
}

export type Interval = [left: number, right: number];

/** The first of the labels that fits between the obstacles, which are in ascending order, and where it starts. */
export function placeLabel(labels: string[], [left, right]: Interval, obstacles: Interval[]): [string, number] | undefined {
  const inside = [...obstacles.filter(([from, to]) => to > left && from < right), [right, right]];
  for (const label of labels) {
    let free = left;
    for (const [from, to] of inside) {
      if (from - free >= textWidth(label) + 8) return [label, free + 5];
      free = Math.max(free, to);
    }
  }
}
