import { conflict } from "./errors.ts";

export type Managed = ReturnType<typeof createManagedSettings>;

/** Blocks changes to objects of the settings file: the next start would revert them. */
export function createManagedSettings() {
  let held: ReadonlySet<string> = new Set();
  let words = "";
  let doubt: string | null = null;
  const why = (id: string): string | null => (held.has(id) ? words : null);
  return {
    /** @param doubts what the file says in vain. */
    hold(file: string, ids: Iterable<string>, doubts: readonly string[] = []): void {
      doubt = doubts.length === 0 ? null : `In ${file}, ${doubts.join("; ")}.`;
      held = new Set(ids);
      words = `This is managed in ${file}. Change it there and restart Snapkeep.`;
    },
    doubt: (): string | null => doubt,
    /** Returns the reason why the object can't be changed, or null. */
    why,
    /** @throws AppError `conflict` */
    assertFree(id: string): void {
      const reason = why(id);
      if (reason !== null) throw conflict(reason);
    },
  };
}
