import type { Readable } from "node:stream";

export {
  applyConfigChanges,
  extractConfigSecrets,
  hasDestinationSecret,
  keepSavedAddressingStyle,
  toConfigFormFields,
} from "./config-changes.ts";
export {
  type DriverConfig,
  driverConfig,
  driverConfigEdit,
  formatDestinationLocation,
  parseStoredDriverConfig,
} from "./driver-config.ts";
export * from "./names.ts";
export { inferLegacyAddressingStyle } from "./s3/address.ts";

/** Bytes `start` to `end`, both counted in, as in an HTTP range. */
export type ArchiveByteRange = { start: number; end: number };

/** The files of an ID: the archive itself, and the index of its contents, which can be created again. */
export type ArchivePart = "archive" | "contents";

/** A file that can be read while it is being written. */
export type GrowingFile = {
  path: string;
  /** Reports the current size of the file whenever it grows. Only one listener. */
  onGrown(listener: (bytes: number) => void): void;
  /** After the last write: resolves when all bytes are on the disk. */
  finish(): Promise<void>;
};

/** Writes a new archive into a store. Exactly one call of commit or abort ends it. */
export type ArchiveWriter = {
  /** Missing if the data doesn't go into a file on the Snapkeep host. */
  growing?: GrowingFile;
  /** Resolves immediately while the buffer has room, otherwise when the disk has caught up. */
  write(chunk: Buffer): Promise<void>;
  /** After this the archive is whole, durable and visible under its id. */
  commit(): Promise<void>;
  /** Removes everything. Can be called after a failed write or commit, and repeatedly. */
  abort(): Promise<void>;
};

/**
 * Stores archives. An archive is only visible under its ID when it is complete. Before that it is a partial, which
 * `removePartials` deletes after a crash. Errors are AppErrors `storage_full` or `storage_failed`. A missing archive is
 * `not_found`.
 */
export type ArchiveStore = {
  /** A name for screens: `local disk`. */
  label: string;
  create(id: string, part?: ArchivePart): Promise<ArchiveWriter>;
  /**
   * Adds a file of the host as a new archive without copying it. Only `commit` and `abort` have an effect then.
   * @returns null if that isn't possible, or if other users can access the file.
   */
  link(id: string, file: string): Promise<ArchiveWriter | null>;
  /** @returns null if the archive doesn't exist. `changedAtMs`: the last change of its file. */
  stat(id: string, part?: ArchivePart): Promise<{ bytes: number; changedAtMs: number } | null>;
  /** Opens the bytes of a range, or of all. Destroying the stream closes the file. */
  open(id: string, range?: ArchiveByteRange, part?: ArchivePart): Promise<Readable>;
  /** The bytes of a range at once. For short ranges, where a stream would take most of the time. */
  read(id: string, range: ArchiveByteRange, part?: ArchivePart): Promise<Buffer>;
  /** Removes the index of an archive's contents, which can be made again. */
  removeContents(id: string): Promise<void>;
  list(): Promise<string[]>;
  /**
   * Removes partials, and contents without an archive, unless `elsewhere` has the archive. @returns how many there
   * were.
   */
  removePartials(elsewhere?: ReadonlySet<string>): Promise<number>;
  /** null if the store doesn't know. */
  readFreeBytes(): Promise<number | null>;
  /** The size of the disk, or null if the store doesn't know. */
  readDiskBytes(): Promise<number | null>;
  /** The mark that distinguishes this store from an empty folder at the same path, or null if there is none. */
  readMark(): Promise<string | null>;
  writeMark(mark: string): Promise<void>;
};
/**
 * A store that can also delete archives. Only `core/backup/deletion` has it for the archives of the history. Other stores,
 * such as those for a single comparison, belong to their creator.
 */
export type RemovableStore = ArchiveStore & {
  /** The file of an archive, for `link` of another store. */
  getArchivePath(id: string): string;
  /** Removes an archive with its contents, or only the archive. Does nothing if it doesn't exist. */
  remove(id: string, part?: "archive"): Promise<void>;
};

/**
 * A destination that stores copies by name. An object exists completely or not at all. A missing object is null, and an
 * unreachable destination throws, so that it never looks empty.
 */
export type Driver = {
  /** Aborts all running operations. */
  signal: AbortSignal;
  /**
   * Writes an object of exactly this size, and replaces an existing one. Destroys the source, however it ends.
   * @throws AppError `conflict` if the existing one is locked and objects have no versions.
   */
  put(name: string, source: Readable, options: PutOptions): Promise<StoredObject>;
  /**
   * Opens an object, or returns null if there is none. With the version of `put`, opens exactly that one, even if it
   * was overwritten or hidden since.
   */
  open(name: string, version?: string | null): Promise<Readable | null>;
  /**
   * Lists objects with the names that `open` accepts.
   * @param start only names that begin with this. It has no slash.
   * @param canSkip without it, a folder that Snapkeep has no permission to read fails the list.
   * @throws AppError if the list is incomplete.
   */
  list(start?: string, canSkip?: CanSkipFolder): AsyncIterable<ListedObject>;
  /**
   * Extends the lock of an object. @returns the end of the lock according to the destination, or null if it has no
   * locks.
   */
  lock(name: string, version: string | null, until: Date): Promise<Date | null>;
  /**
   * Reads an object's current lock from the destination, or null if there is none. Missing for destinations without
   * locks.
   */
  readLock?(name: string, version: string | null): Promise<DriverLock | null>;
  /** Missing for destinations without versions. Deleting or overwriting a name only hides its version. */
  versions?: {
    /** Whether the name no longer leads to this version. A lifecycle rule can then delete it at any time. */
    isHidden(name: string, version: string): Promise<boolean>;
    /** The version that the name leads to. null: there is no such object, or it has no version. */
    findCurrent(name: string): Promise<string | null>;
    /** The last version of each deleted name that begins with `start`. */
    listHidden(start: string): AsyncIterable<HiddenObject>;
  };
  /** Checks whether the destination supports all its settings. @throws AppError */
  check?(): Promise<void>;
  close(): void;
};
/** Whether a list can do without an unreadable folder, such as the recycle bin of a share. Its name has no final slash. */
export type CanSkipFolder = (folder: string) => boolean | Promise<boolean>;
/** The result of `openDriver`. Only `core/backup/deletion` uses the parts that delete. */
export type RemovableDriver = Driver & {
  /**
   * Does nothing if the object doesn't exist. If objects have versions, this removes the one of `put`. Without a
   * version, it would only hide the object.
   */
  remove(name: string, version?: string | null): Promise<void>;
  /**
   * Removes the object of a connection test if `remove` can't: a locked object is hidden, and `tidyUp` removes it
   * later.
   * @throws AppError also if the object doesn't have the lock of the settings.
   */
  endTrial?(name: string, stored: StoredObject): Promise<void>;
  /** Removes Snapkeep's own leftovers. @returns how many unfinished uploads there were. */
  tidyUp?(leftovers: LeftoverCriteria): Promise<number>;
};
/**
 * What `tidyUp` removes. `isOwn`: whether the name is that of a Snapkeep copy. `before`: newer objects can still be in
 * use.
 */
export type LeftoverCriteria = { isOwn: (name: string) => boolean; trialPrefix: string; before: Date };
/**
 * `lock`: `none` for objects that are written again, `day` for a connection test, otherwise according to the settings.
 * `lockUntil`: how long the copy will certainly be kept, for destinations whose locks follow the retention rules.
 */
export type PutOptions = { bytes: number; lock?: "none" | "day"; lockUntil?: Date };
/** `isFinal`: nobody can remove the lock, not even with a special permission. */
export type DriverLock = { until: Date; isFinal: boolean };
export type StoredObject = { version: string | null; lockedUntil: Date | null };
/** `isArchived`: its storage class can only be read after a request that takes hours. */
export type ListedObject = { name: string; bytes: number; changedAt: Date; isArchived?: boolean };
export type HiddenObject = ListedObject & { version: string };
