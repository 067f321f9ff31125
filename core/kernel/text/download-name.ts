/** The name of a downloaded archive in a text. */
export type DownloadName = {
  /** As Snapkeep has named the file. */
  fileName: string;
  /** The second in which its snapshot was taken, for which the database has an index. */
  takenIn: [from: Date, before: Date];
  /** The text without the name. */
  otherText: string;
};

const pattern = /\S*?consul-([\w.-]+-\d+)-(\d{4})(\d\d)(\d\d)T(\d\d)(\d\d)(\d\d)Z(?:\s\(\d+\))?\S*/;

/** Finds `consul-dc1-1284113-20260723T023204Z.snap`, also in a path, in quotes, or with the ` (1)` that browsers add. */
export function findDownloadName(text: string): DownloadName | null {
  const [typed, label, year, month, day, ...time] = pattern.exec(text) ?? [];
  const takenMs = Date.parse(`${year}-${month}-${day}T${time.join(":")}Z`);
  if (typed === undefined || Number.isNaN(takenMs)) return null;
  return {
    fileName: `consul-${label}-${year}${month}${day}T${time.join("")}Z.snap`,
    takenIn: [new Date(takenMs), new Date(takenMs + 1_000)],
    otherText: text.replace(typed, ""),
  };
}
