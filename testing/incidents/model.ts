import type { Records } from "./records.ts";

type Write = {
  /** undefined deletes the record. */
  value: string | undefined;
  accidentsBefore: number;
  /** The snapshots that have or had this write. */
  snapshotIds: string[];
};
export type Damage = Pick<Write, "snapshotIds"> & {
  name: string;
  kind: "missing" | "default" | "outdated" | "revived";
};

/** What people meant to write, and which snapshots have it. It knows none of Snapkeep's rules. */
export class Model {
  readonly snapshots = new Map<string, Records>();
  accidents = 0;
  readonly #idsWithDeletion = new Set<string>();
  readonly #writes = new Map<string, Write[]>();

  intend(name: string, value: string | undefined): void {
    const write = { value, accidentsBefore: this.accidents, snapshotIds: [] };
    this.#writes.set(name, [...(this.#writes.get(name) ?? []), write]);
  }

  /** A snapshot only shows that a deletion was meant if no accident came in between. */
  addSnapshot(id: string, records: Records): void {
    this.snapshots.set(id, records);
    for (const [name, writes] of this.#writes)
      for (const { value, accidentsBefore, snapshotIds } of writes)
        if (value === records.get(name) && (value !== undefined || accidentsBefore === this.accidents))
          snapshotIds.push(id);
    if (this.damageIn(records).some(({ kind }) => kind === "missing")) this.#idsWithDeletion.add(id);
  }

  /** Whether the snapshot lacks records that an accident has deleted. */
  showsDeletion = (snapshotId: string): boolean => this.#idsWithDeletion.has(snapshotId);
  writeCount = (): number => [...this.#writes.values()].flat().length;
  names = (): string[] => [...this.#writes.keys()];
  lastWrite = (name: string): Write | undefined => this.#writes.get(name)?.at(-1);
  isDeleted = (name: string): boolean => this.#writes.has(name) && this.lastWrite(name)?.value === undefined;
  isNewer = (name: string, records: Records, others: Records): boolean =>
    this.#versionIn(records, name) > this.#versionIn(others, name);

  /** The writes that reached a snapshot, and that these records lack. */
  damageIn(records: Records): Damage[] {
    return [...this.#writes].flatMap(([name, writes]): Damage[] => {
      const version = this.#versionIn(records, name);
      const saved = writes.slice(version + 1).findLast(({ snapshotIds }) => snapshotIds.length > 0);
      if (saved === undefined) return [];
      const { value, snapshotIds } = saved;
      if (!records.has(name)) return [{ name, snapshotIds, kind: "missing" }];
      if (value === undefined) return [{ name, snapshotIds, kind: "revived" }];
      return [{ name, snapshotIds, kind: version < 0 ? "default" : "outdated" }];
    });
  }

  /** -1: nobody has meant this value. */
  #versionIn(records: Records, name: string): number {
    return this.#writes.get(name)?.findLastIndex(({ value }) => value === records.get(name)) ?? -1;
  }
}
