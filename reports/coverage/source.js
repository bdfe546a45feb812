// Keys and buttons that move between the gaps of a source page. Its links work without this script.
const gaps = [...document.querySelectorAll("td.gap")].map((cell) => cell.parentElement), bar = document.querySelector("nav");
const position = bar.querySelector("output");
const topOf = (row) => row.getBoundingClientRect().top;
const selected = () => document.getElementById(location.hash.slice(1));

/** Starts at the selected line, or at the top of the window if the reader has scrolled away. Wraps around. */
function move(isForward) {
  const row = selected(), edge = bar.getBoundingClientRect().bottom;
  const from = row && topOf(row) >= 0 && topOf(row) < innerHeight ? topOf(row) : edge;
  const gap = isForward ? gaps.find((each) => topOf(each) > from) ?? gaps[0] : gaps.findLast((each) => topOf(each) < from) ?? gaps.at(-1);
  location.replace(`#${gap.id}`);
}

function showPosition() {
  const index = gaps.indexOf(selected());
  position.textContent = index < 0 ? "" : `gap ${index + 1} of ${gaps.length}`;
}

for (const button of bar.querySelectorAll("button")) {
  button.hidden = false;
  button.addEventListener("click", () => move(button.value === "j"));
}
addEventListener("keydown", (event) => {
  if (["j", "k"].includes(event.key) && !event.ctrlKey && !event.metaKey && !event.altKey) move(event.key === "j");
});
addEventListener("hashchange", showPosition);
showPosition();
