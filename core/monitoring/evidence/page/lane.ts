import { dayMs } from "#core/kernel/time/durations.ts";
import type { CalendarPeriod } from "../contract.ts";
import { measureSpanMs, mergeSpans, splitSpans, type TimeSpan } from "../time-spans.ts";
import { html, type Markup } from "./markup.ts";
import { filterPeriods, formatReportDay } from "./parts.ts";

/** One row of a calendar. All of `covered` met its rule, except for the periods. */
export type Lane = {
  name: string;
  summary: string;
  covered: readonly TimeSpan[];
  periods: readonly CalendarPeriod[];
  /** The words before the first day of an exception. null: it gets no label. */
  exceptionText: string | null;
  /** Whether the time that met the rule is drawn as a line with these proofs, instead of blocks. */
  proofsMs?: readonly number[];
  deletionsMs?: readonly number[];
};

const dailyBlocksMax = 125;
/** In percent of a lane: the width of a mark, and of an exception that has space for its label. */
const markPercent = 3.2;
const labelPercent = 42;

const toSpan = ({ from, until }: CalendarPeriod): TimeSpan => ({
  fromMs: Date.parse(from),
  untilMs: Date.parse(until),
});
const formatPercent = (percent: number): string => `${Math.round(percent * 100) / 100}%`;

/** The shapes that the key explains, each around x = 0. */
export const marks = {
  exception: html`<rect class="x" y=".5" width="14" height="14" rx="1"/><path class="xl" d="m4 4.5 6 6m0-6-6 6"/>`,
  proof: html`<path class="p" d="M0 1.5 6 7.5 0 13.5-6 7.5z"/>`,
  deletion: html`<path class="d" d="M-4.5-4h9L0 2.5z"/>`,
};

/** Draws lanes for a period. Positions are in percent, so they fit any width. */
export function createLaneRenderer(period: TimeSpan) {
  const toPercent = (ms: number): number => ((ms - period.fromMs) / measureSpanMs(period)) * 100;
  const toLengthMs = (percent: number): number => (percent / 100) * measureSpanMs(period);
  const dayCount = measureSpanMs(period) / dayMs;
  const blockMs = dayCount <= dailyBlocksMax ? dayMs : Math.ceil(dayCount / 7 / dailyBlocksMax) * 7 * dayMs;

  const renderMark = (percent: number, shape: Markup): Markup =>
    html`<svg x="${formatPercent(percent)}" overflow="visible">${shape}</svg>`;
  function renderBar(style: string, { fromMs, untilMs }: TimeSpan, y: number, height: number): Markup {
    const width = formatPercent(Math.max(0.2, toPercent(untilMs) - toPercent(fromMs)));
    return html`<rect class="${style}" x="${formatPercent(toPercent(fromMs))}" width="${width}" y="${y}" height="${height}" rx="1"/>`;
  }

  function renderBlocks(spans: readonly TimeSpan[]): Markup[] {
    const gapMs = Math.min(blockMs / 9, toLengthMs(0.2));
    const blocks = Array.from({ length: Math.ceil(measureSpanMs(period) / blockMs) }, (_, at) => ({
      fromMs: period.fromMs + at * blockMs + gapMs,
      untilMs: period.fromMs + (at + 1) * blockMs - gapMs,
    }));
    const parts = splitSpans(spans, blocks).inside;
    // The first minutes of a day lie between two blocks.
    return (parts.length === 0 ? spans : parts).map((block) => renderBar("g", block, 3.5, 8));
  }

  /** Exceptions that would overlap become one, which is at least as wide as its cross. */
  function renderExceptions({ periods, exceptionText }: Lane): Markup[] {
    const widenMs = toLengthMs(markPercent);
    const widened = filterPeriods(periods, "exception")
      .map(toSpan)
      .map(({ fromMs, untilMs }) => ({ fromMs, untilMs: Math.max(untilMs, fromMs + widenMs) }));
    return mergeSpans(widened).map(({ fromMs, untilMs }) => {
      const span = {
        fromMs: Math.min(fromMs, period.untilMs - widenMs),
        untilMs: Math.min(untilMs, period.untilMs),
      };
      const percent = toPercent(span.untilMs) - toPercent(span.fromMs);
      if (percent <= markPercent * 1.5) return renderMark(toPercent(span.fromMs), marks.exception);
      const label =
        exceptionText !== null && percent >= labelPercent
          ? html`<text class="xt" x="17" y="11.5">${exceptionText} ${formatReportDay(new Date(fromMs).toISOString())}</text>`
          : "";
      return html`${renderBar("x", span, 0.5, 14)}${renderMark(toPercent(span.fromMs), html`<path class="xl" d="m6 4.5 6 6m0-6-6 6"/>${label}`)}`;
    });
  }

  function renderMarks(timesMs: readonly number[], shape: Markup): Markup[] {
    const percents: number[] = [];
    for (const percent of timesMs.map(toPercent).sort((a, b) => a - b))
      if (percent - (percents.at(-1) ?? -markPercent) >= markPercent * 0.8) percents.push(percent);
    return percents.map((percent) => renderMark(percent, shape));
  }

  function renderLane(lane: Lane): Markup {
    const { name, summary, covered, periods, proofsMs, deletionsMs = [] } = lane;
    const listSpans = (state: CalendarPeriod["state"]) =>
      mergeSpans(filterPeriods(periods, state).map(toSpan));
    const metSpans = splitSpans(covered, periods.map(toSpan)).outside;
    const shapes = [
      proofsMs === undefined ? renderBlocks(metSpans) : metSpans.map((span) => renderBar("g", span, 6.5, 2)),
      listSpans("new").map(
        ({ fromMs, untilMs }) =>
          html`<line class="f" x1="${formatPercent(toPercent(fromMs))}" x2="${formatPercent(toPercent(untilMs))}" y1="7.5" y2="7.5"/>`,
      ),
      listSpans("not-needed").map((span) => renderBar("o", span, 7, 1)),
      listSpans("unknown").map((span) => renderBar("u", span, 3.5, 8)),
      renderMarks(proofsMs ?? [], marks.proof),
      renderExceptions(lane),
      renderMarks(deletionsMs, marks.deletion),
    ];
    return html`<div class="lane"><span>${name}</span><svg aria-hidden="true">${shapes.flat()}</svg><span>${summary}</span></div>`;
  }

  /** Days for a short period, and otherwise months or years. A phone only has space for every other label. */
  function renderAxis(): Markup {
    const ticks = listTicks(period);
    const labels = ticks
      .filter(({ ms }, at) => toPercent(ticks[at + 1]?.ms ?? period.untilMs) - toPercent(ms) >= 6)
      .map(({ ms, text }, at) =>
        renderMark(
          toPercent(ms),
          html`<line y1="2" y2="15" x1=".5" x2=".5"/><text${at % 2 === 1 && ticks.length > 4 ? html` class="minor"` : ""} x="4" y="11">${text}</text>`,
        ),
      );
    return html`<div class="lane axis"><h2>Calendar</h2><svg aria-hidden="true">${labels}</svg><span></span></div>`;
  }

  return { renderLane, renderAxis };
}

function listTicks({ fromMs, untilMs }: TimeSpan): { ms: number; text: string }[] {
  const dayCount = (untilMs - fromMs) / dayMs;
  const format = (ms: number, options: Intl.DateTimeFormatOptions) => ({
    ms,
    text: new Date(ms).toLocaleDateString("en-US", { ...options, timeZone: "UTC" }),
  });
  if (dayCount <= 45) {
    const stepDays = dayCount <= 7 ? 1 : 7;
    return Array.from({ length: Math.ceil(dayCount / stepDays) }, (_, at) =>
      format(fromMs + at * stepDays * dayMs, { month: "short", day: "numeric" }),
    );
  }
  const start = new Date(fromMs);
  const stepMonths = dayCount <= 400 ? 1 : 12 * Math.ceil(dayCount / 3_000);
  const options =
    stepMonths > 1
      ? ({ year: "numeric" } as const)
      : ({ month: dayCount <= dailyBlocksMax ? "long" : "short" } as const);
  const firstMonth = stepMonths > 1 ? 0 : start.getUTCMonth();
  return Array.from({ length: 15 }, (_, at) => Date.UTC(start.getUTCFullYear(), firstMonth + at * stepMonths))
    .filter((ms) => ms < untilMs)
    .map((ms) => format(Math.max(ms, fromMs), options));
}
