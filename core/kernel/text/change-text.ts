// The browser imports this file.

type Counts = { added: number; changed: number; removed: number };

/** `+12 ~40 −31`, without zeros. */
export function formatChangeCounts({ added, changed, removed }: Counts): string {
  const parts = [
    [added, "+"],
    [changed, "~"],
    [removed, "−"],
  ] as const;
  const countTexts = parts
    .filter(([count]) => count > 0)
    .map(([count, sign]) => `${sign}${count.toLocaleString("en-US")}`);
  return countTexts.length > 0 ? countTexts.join(" ") : "0";
}
