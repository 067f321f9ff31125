const byteUnits = ["B", "KB", "MB", "GB", "TB", "PB"] as const;

/** The power of 1,000 for a size, after rounding: 999,960 B is 1.0 MB and not 1,000.0 KB. */
function findByteUnitIndex(bytes: number, digits: number): number {
  let step = 0;
  let value = Math.abs(bytes);
  while (step < byteUnits.length - 1 && (step === 0 ? value : Number(value.toFixed(digits))) >= 1_000) {
    value /= 1_000;
    step += 1;
  }
  return step;
}

/**
 * `212.4 MB`: decimal units, one digit, whole bytes up to 999, without a sign. The browser uses it, too.
 * @param options.unitOf use the unit of this size, so that a column lines up.
 */
export function formatByteSize(bytes: number, options: { digits?: number; unitOf?: number } = {}): string {
  const { digits = 1, unitOf = bytes } = options;
  const step = findByteUnitIndex(unitOf, digits);
  const decimals = step === 0 ? 0 : digits;
  const text = (Math.abs(bytes) / 1_000 ** step).toLocaleString("en-US", {
    minimumFractionDigits: decimals,
    maximumFractionDigits: decimals,
  });
  return `${text} ${byteUnits[step] ?? "B"}`;
}

/** "2,011" */
export const formatCount = (number: number): string => number.toLocaleString("en-US");

/** "1 session", "2,011 sessions". */
export const formatCountWithNoun = (number: number, singular: string, more = `${singular}s`): string =>
  `${formatCount(number)} ${number === 1 ? singular : more}`;

/** "a, b or c". */
export const formatOrList = (names: readonly string[]): string =>
  names.length < 2 ? names.join() : `${names.slice(0, -1).join(", ")} or ${names.at(-1)}`;

/** "a, b and c". */
export const formatAndList = (names: readonly string[]): string =>
  names.length < 2 ? names.join() : `${names.slice(0, -1).join(", ")} and ${names.at(-1)}`;

/** "a, b and 3 more". */
export function formatShortList(names: readonly string[], shownMax = 3): string {
  const first = names.slice(0, shownMax).join(", ");
  return names.length > shownMax ? `${first} and ${formatCount(names.length - shownMax)} more` : first;
}

/** Adds quotes for a POSIX shell only if needed. */
export function quoteForShell(text: string): string {
  return /^[A-Za-z0-9._:/=@%+-]+$/.test(text) ? text : `'${text.replaceAll("'", "'\\''")}'`;
}
