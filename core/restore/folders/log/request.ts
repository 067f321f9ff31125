import type { SnapshotService } from "#core/backup/snapshots/index.ts";
import type { ContentsIndex } from "#core/engine/archive/contents-index/index.ts";
import type { ContentsService, Disclosure } from "#core/inspect/contents/index.ts";
import { errorTable, toAppError } from "#core/kernel/errors.ts";
import { toFixedError } from "#core/kernel/operations/fixed-error.ts";
import type { AuditService, AuditSubject } from "#core/platform/audit/index.ts";
import type { NamedDatacenter } from "../contract.ts";
import type { LoggedSnapshot } from "../store.ts";

/** What all parts of one page of the log need to know. */
export type LogRequest = {
  dc: NamedDatacenter;
  folder: string;
  /** null: the page has no values. */
  disclosure: Disclosure | null;
  /** The caller only learns what belongs to these. null: they can read the whole datacenter. */
  ownFolders: readonly string[] | null;
  subject: AuditSubject;
};
export type IndexDeps = {
  snapshots: Pick<SnapshotService, "toStoredArchive">;
  contents: Pick<ContentsService, "openExisting">;
};

/** The log reads each block of an index once. */
const indexCacheBytes = 256 * 1024;

/** null: it is missing or damaged, or the snapshot has just been deleted. No archive is downloaded for it. */
export const openLoggedIndex = (
  { snapshots, contents }: IndexDeps,
  snapshot: LoggedSnapshot,
): Promise<ContentsIndex | null> =>
  contents.openExisting(snapshots.toStoredArchive(snapshot), indexCacheBytes);

/**
 * The text for a part of the log that could not be read. A confined caller gets a fixed one, and the audit log the cause.
 * @throws a bug, and the request to confirm the user's identity.
 */
export async function reportLogProblem(
  audit: AuditService,
  { ownFolders, subject }: LogRequest,
  error: unknown,
): Promise<string> {
  const failure = toAppError(error);
  if (!errorTable[failure.code].expected || failure.code === "confirmation_required") throw error;
  if (ownFolders === null || failure.isPublic) return failure.userMessage;
  await audit.write(subject, "failed", failure.userMessage);
  return toFixedError(failure).userMessage;
}
