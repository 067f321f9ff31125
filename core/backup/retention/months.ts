/** When a month begins. Months are counted from January of the year 0. */
export const toMonthStartMs = (month: number): number => Date.UTC(Math.floor(month / 12), month % 12);

let lastMonth = { month: 0, from: 0, until: 0 };

/** Caches the latest month, because a date takes a third of a plan's time, and the next snapshot is usually in it. */
export function toMonthNumber(local: number): number {
  if (local >= lastMonth.from && local < lastMonth.until) return lastMonth.month;
  const date = new Date(local);
  const month = date.getUTCFullYear() * 12 + date.getUTCMonth();
  lastMonth = { month, from: toMonthStartMs(month), until: toMonthStartMs(month + 1) };
  return month;
}
