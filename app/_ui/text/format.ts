import { formatByteSize } from "#core/kernel/text/format-text.ts";
import { formatDurationInUnits, formatRpo, unknownText } from "#core/kernel/text/time-text.ts";

export { formatRpo, unknownText };

const minus = "−";

const secondMs = 1_000;

/** `1,284,113`, with a true minus sign below zero. */
export function formatNumber(value: number | null | undefined): string {
  if (value === null || value === undefined) return unknownText;
  const text = Math.abs(value).toLocaleString("en-US");
  return value < 0 ? minus + text : text;
}

/** `212.4 MB`: decimal units, one digit, full bytes up to 999. `digits: 0` for headings ("198 GB"). */
export function formatBytes(bytes: number | null | undefined, options: { digits?: number } = {}): string {
  if (bytes === null || bytes === undefined) return unknownText;
  return (bytes < 0 ? minus : "") + formatByteSize(bytes, options);
}

/** `+0.3 MB`, `−0.1 MB`, `0.0 MB`. `of` selects the unit of that size, so that a column lines up. */
export function formatBytesChange(
  bytes: number | null | undefined,
  options: { of?: number | null } = {},
): string {
  if (bytes === null || bytes === undefined) return unknownText;
  const text = formatByteSize(bytes, { unitOf: options.of ?? bytes });
  if (Number.parseFloat(text) === 0) return text;
  return (bytes < 0 ? minus : "+") + text;
}

/** `38.2 MB/s` */
export function formatRate(bytesPerSecond: number | null | undefined): string {
  return bytesPerSecond === null || bytesPerSecond === undefined
    ? unknownText
    : `${formatBytes(bytesPerSecond)}/s`;
}

/** `84 ms`, `2.4 s`, `4 min 12 s`, `3 h 12 min`, `6 d 4 h`. */
export function formatDuration(ms: number | null | undefined): string {
  if (ms === null || ms === undefined) return unknownText;
  if (ms < 0) return minus + formatDuration(-ms);
  if (ms < secondMs) return `${Math.round(ms)} ms`;
  const tenths = Math.floor(ms / 100) / 10;
  if (tenths < 10) return `${tenths} s`;
  return formatDurationInUnits(ms, 2);
}

/** An age, rounded down: `42 min`, `3 h`, `6 d`. With two units: `1 h 52 min`. */
export function formatAge(ms: number | null | undefined, options: { units?: 1 | 2 } = {}): string {
  if (ms === null || ms === undefined) return unknownText;
  return formatDurationInUnits(Math.max(0, ms), options.units ?? 1);
}

/** First and last four digits: `8c1f…e07a`. The copy button gives all. */
export function formatDigest(digest: string | null | undefined): string {
  if (digest === null || digest === undefined || digest === "") return unknownText;
  return digest.length <= 9 ? digest : `${digest.slice(0, 4)}…${digest.slice(-4)}`;
}

/** A label in the middle of a sentence: `config entries`, but `ACL tokens` and `ID`. */
export function toMidSentenceCase(label: string): string {
  return label.replace(/^[A-Z](?=[a-z])/, (first) => first.toLowerCase());
}

/** `3 of 4` as whole percent, 0 to 100; null when the whole isn't known. */
export function toWholePercent(done: number, whole: number | null | undefined): number | null {
  if (whole === null || whole === undefined || whole <= 0) return null;
  return Math.min(100, Math.max(0, Math.floor((done / whole) * 100)));
}
