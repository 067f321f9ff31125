"use client";

import { type RefObject, useCallback, useEffect, useLayoutEffect, useMemo, useState } from "react";

type Range = { first: number; last: number };

const overscanPx = 240;

/**
 * Renders only the visible rows of a scrolling list. The heights are known, so it needs no measuring and no library.
 */
export function useVirtualRows(area: RefObject<HTMLElement | null>, heights: readonly number[]) {
  const tops = useMemo(() => {
    const sums = new Float64Array(heights.length + 1);
    for (const [at, height] of heights.entries()) sums[at + 1] = (sums[at] ?? 0) + height;
    return sums;
  }, [heights]);
  const [range, setRange] = useState<Range>({ first: 0, last: 40 });

  const measureViewport = useCallback(() => {
    const element = area.current;
    if (element === null) return;
    const first = Math.max(0, findRowIndexByOffset(tops, element.scrollTop - overscanPx));
    const last = findRowIndexByOffset(tops, element.scrollTop + element.clientHeight + overscanPx);
    setRange((old) => (old.first === first && old.last === last ? old : { first, last }));
  }, [area, tops]);

  useLayoutEffect(measureViewport, [measureViewport]);
  useEffect(() => {
    const element = area.current;
    if (element === null) return;
    const observer = new ResizeObserver(measureViewport);
    observer.observe(element);
    element.addEventListener("scroll", measureViewport, { passive: true });
    return () => {
      observer.disconnect();
      element.removeEventListener("scroll", measureViewport);
    };
  }, [area, measureViewport]);

  /** Scrolls just enough to show a row, with `above` pixels free for a sticky header. */
  const show = useCallback(
    (at: number, above: number) => {
      const element = area.current;
      const top = tops[at];
      const bottom = tops[at + 1];
      if (element === null || top === undefined || bottom === undefined) return;
      if (top - above < element.scrollTop) element.scrollTop = top - above;
      else if (bottom > element.scrollTop + element.clientHeight)
        element.scrollTop = bottom - element.clientHeight;
    },
    [area, tops],
  );

  /** Scrolls a row to the middle. */
  const center = useCallback(
    (at: number) => {
      const element = area.current;
      const top = tops[at];
      const bottom = tops[at + 1];
      if (element === null || top === undefined || bottom === undefined) return;
      element.scrollTop = (top + bottom - element.clientHeight) / 2;
    },
    [area, tops],
  );

  const { first } = range;
  const last = Math.min(range.last, heights.length - 1);
  const visibleIndexes = Array.from({ length: Math.max(0, last - first + 1) }, (_, offset) => first + offset);
  return { first, last, seen: visibleIndexes, tops, show, center };
}

/** The last row that begins at or above `top`. */
function findRowIndexByOffset(tops: Float64Array, top: number): number {
  let low = 0;
  let high = tops.length - 1;
  while (low < high) {
    const middle = (low + high + 1) >> 1;
    if ((tops[middle] ?? 0) <= top) low = middle;
    else high = middle - 1;
  }
  return low;
}
