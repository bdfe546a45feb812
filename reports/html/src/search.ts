/** Searches in lists of any length. */

/** The first index for which `holds` is true; it must be true for all later ones. */
export function lowerBound<T>(list: ArrayLike<T>, holds: (value: T) => boolean): number {
  let low = 0;
  let high = list.length;
  while (low < high) {
    const middle = (low + high) >> 1;
    if (holds(list[middle])) high = middle;
    else low = middle + 1;
  }
  return low;
}

/** The last index in the ascending `list` whose value is at most `value`; -1 if there is none. */
export const lastAtMost = (list: ArrayLike<number>, value: number) => lowerBound(list, (one) => one > value) - 1;

/** Math.max(...list) overflows the stack with a long list. */
export function maxOf<T>(list: Iterable<T>, measure: (item: T) => number, least = 0): number {
  let most = least;
  for (const item of list) most = Math.max(most, measure(item));
  return most;
}
