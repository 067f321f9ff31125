/** Reads the note or the audit reason that a restore gives to its own snapshots. null for any other text. */
export function parseRestoreNote(note: string): { when: "before" | "after"; id: string } | null {
  const [, prefix, id] =
    /^(before restore|after restore|safety snapshot of) (r-[0-9a-z]{12})$/.exec(note) ?? [];
  return id === undefined ? null : { when: prefix === "after restore" ? "after" : "before", id };
}
