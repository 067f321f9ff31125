// The browser imports this file.

type Counts = { added: number; changed: number; removed: number };

/** `+12 ~40 −31`, without zeros. */
export function formatChangeCounts({ added, changed, removed }: Counts): string {
  const parts = [
    [added, "+"],
    [changed, "~"],
    [removed, "−"],
  ] as const;
  const words = parts.flatMap(([count, sign]) =>
    count > 0 ? [`${sign}${count.toLocaleString("en-US")}`] : [],
  );
  return words.length > 0 ? words.join(" ") : "0";
}
