import { conflict } from "./errors.ts";

export type Managed = ReturnType<typeof createManagedSettings>;

/** Blocks changes to objects of the settings file: the next start would revert them. */
export function createManagedSettings() {
  let held: ReadonlySet<string> = new Set();
  let words = "";
  let doubt: string | null = null;
  let isUnlocked = false;
  const why = (id: string): string | null => (held.has(id) ? words : null);
  return {
    /**
     * @param doubts what the file says in vain.
     * @param postponed entries that need a change that waits for approval.
     */
    hold(
      file: string,
      ids: Iterable<string>,
      doubts: readonly string[] = [],
      postponed: readonly string[] = [],
    ): void {
      const advice = "Correct that with your next change of the file, or Snapkeep won't start.";
      const texts = postponed.map(
        (entry) => `${entry} needs a change that waits for approval. Restart Snapkeep after that.`,
      );
      if (doubts.length > 0) texts.unshift(`${doubts.join("; ")}. ${advice}`);
      doubt = texts.map((text) => `In ${file}, ${text}`).join(" ") || null;
      held = new Set(ids);
      words = `This is managed in ${file}. Change it there and restart Snapkeep.`;
    },
    add(ids: readonly string[]): void {
      held = new Set([...held, ...ids]);
    },
    /** For an approved change of the file itself. Call it in a transaction, which keeps other changes out. */
    async unlocked<T>(work: () => Promise<T>): Promise<T> {
      isUnlocked = true;
      return work().finally(() => {
        isUnlocked = false;
      });
    },
    doubt: (): string | null => doubt,
    /** Returns the reason why the object can't be changed, or null. */
    why,
    /** @throws AppError `conflict` */
    assertFree(id: string): void {
      const reason = why(id);
      if (reason !== null && !isUnlocked) throw conflict(reason);
    },
  };
}
