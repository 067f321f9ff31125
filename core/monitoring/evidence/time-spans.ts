/** From its first moment to the moment after its last. Both ends can be infinite. */
export type TimeSpan = { fromMs: number; untilMs: number };

export const always: TimeSpan = { fromMs: Number.NEGATIVE_INFINITY, untilMs: Number.POSITIVE_INFINITY };

export const measureSpanMs = ({ fromMs, untilMs }: TimeSpan): number => untilMs - fromMs;

/** Adds a span to a list, or extends the last one. A list that is mostly in order therefore stays short. */
export function appendSpan(spans: TimeSpan[], fromMs: number, untilMs: number): void {
  if (untilMs <= fromMs) return;
  const last = spans.at(-1);
  if (last !== undefined && fromMs >= last.fromMs && fromMs <= last.untilMs)
    last.untilMs = Math.max(last.untilMs, untilMs);
  else spans.push({ fromMs, untilMs });
}

/** The same time in spans that don't touch, oldest first. */
export function mergeSpans(spans: readonly TimeSpan[]): TimeSpan[] {
  const merged: TimeSpan[] = [];
  for (const { fromMs, untilMs } of spans.toSorted((a, b) => (a.fromMs < b.fromMs ? -1 : 1)))
    appendSpan(merged, fromMs, untilMs);
  return merged;
}

/** Divides some time into the parts that other spans cover, and the rest. */
export function splitSpans(
  spans: readonly TimeSpan[],
  covers: readonly TimeSpan[],
): { inside: TimeSpan[]; outside: TimeSpan[] } {
  const inside: TimeSpan[] = [];
  const outside: TimeSpan[] = [];
  const mergedCovers = mergeSpans(covers);
  let position = 0;
  for (const span of mergeSpans(spans)) {
    let { fromMs } = span;
    for (
      let cover = mergedCovers[position];
      cover && cover.fromMs < span.untilMs;
      cover = mergedCovers[position]
    ) {
      appendSpan(outside, fromMs, cover.fromMs);
      appendSpan(inside, Math.max(fromMs, cover.fromMs), Math.min(span.untilMs, cover.untilMs));
      fromMs = Math.max(fromMs, cover.untilMs);
      if (cover.untilMs > span.untilMs) break;
      position += 1;
    }
    appendSpan(outside, fromMs, span.untilMs);
  }
  return { inside, outside };
}
