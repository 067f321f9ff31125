import { landmark, type Records } from "./records.ts";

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
  #hasGoneBack = false;
  readonly #marksOfSnapshots = new Map<string, { lacksRecords: boolean; hasGoneBack: boolean }>();
  readonly #writes = new Map<string, Write[]>();

  intend(name: string, value: string | undefined): void {
    const write = { value, accidentsBefore: this.accidents, snapshotIds: [] };
    this.#writes.set(name, [...(this.#writes.get(name) ?? []), write]);
  }

  /** The user has agreed to discard the writes that are newer than these records, so only later snapshots count for them. */
  discard(name: string, records: Records): void {
    for (const write of this.#writes.get(name)?.slice(this.#versionIn(records, name) + 1) ?? [])
      write.snapshotIds = [];
  }

  /** A snapshot only shows that a deletion was intended if no accident came in between. */
  addSnapshot(id: string, records: Records, isUpload: boolean): void {
    this.snapshots.set(id, records);
    for (const [name, writes] of this.#writes)
      for (const { value, accidentsBefore, snapshotIds } of writes)
        if (value === records.get(name) && (value !== undefined || accidentsBefore === this.accidents))
          snapshotIds.push(id);
    if (!isUpload) this.observe(records);
    const lacksRecords = this.damageIn(records).some(({ kind }) => kind === "missing");
    this.#marksOfSnapshots.set(id, { lacksRecords, hasGoneBack: this.#hasGoneBack });
    if (!isUpload && !lacksRecords) this.#hasGoneBack = false;
  }

  /** Notices old data and servers that started empty. Hotfixes can cover all old values before the next snapshot. */
  observe(records: Records): void {
    this.#hasGoneBack ||=
      !records.has(landmark) ||
      this.damageIn(records).some(({ kind }) => kind === "outdated" || kind === "revived");
  }

  /** Whether the snapshot lacks records that an accident has deleted. */
  showsDeletion = (snapshotId: string): boolean =>
    this.#marksOfSnapshots.get(snapshotId)?.lacksRecords ?? false;
  /** Whether the datacenter had old data at some time between the last complete snapshot and this one. */
  showsGoingBack = (snapshotId: string): boolean =>
    this.#marksOfSnapshots.get(snapshotId)?.hasGoneBack ?? false;
  /** Whether a snapshot has the write that these records have. */
  isSaved = (name: string, records: Records): boolean =>
    (this.#writes.get(name)?.[this.#versionIn(records, name)]?.snapshotIds.length ?? 0) > 0;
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

  /** -1: this value was never written on purpose. */
  #versionIn(records: Records, name: string): number {
    return this.#writes.get(name)?.findLastIndex(({ value }) => value === records.get(name)) ?? -1;
  }
}
