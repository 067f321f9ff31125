import { randomBytes } from "node:crypto";

/** Crockford's base 32 in lower case: no two letters look alike. */
const alphabet = "0123456789abcdefghjkmnpqrstvwxyz";

/** 12 characters have 60 random bits: enough for the number of rows that users and schedules create. */
const idLength = 12;

export type SnapshotId = string & { readonly __brand: "SnapshotId" };
type ClusterId = string & { readonly __brand: "ClusterId" };
type RestoreId = string & { readonly __brand: "RestoreId" };
export type RequestId = string & { readonly __brand: "RequestId" };

function createRandomId(prefix: string): string {
  return encodeId(prefix, randomBytes(idLength));
}

function encodeId(prefix: string, bytes: Uint8Array): string {
  let text = "";
  for (const byte of bytes) text += alphabet[byte & 31];
  return `${prefix}-${text}`;
}

export const newSnapshotId = (): SnapshotId => createRandomId("s") as SnapshotId;
/** Derives the ID from the archive's digest, so that the same file gets the same ID in every import. */
export const deriveSnapshotId = (sha256: string): SnapshotId =>
  encodeId("s", Buffer.from(sha256, "hex").subarray(0, idLength)) as SnapshotId;
export const newClusterId = (): ClusterId => createRandomId("c") as ClusterId;
export const newRestoreId = (): RestoreId => createRandomId("r") as RestoreId;
export const newComparisonId = (): string => createRandomId("d");
export const newPreflightId = (): string => createRandomId("p");
export const newDrillId = (): string => createRandomId("l");
export const newDrillScheduleId = (): string => createRandomId("ls");
export const newScheduleId = (): string => createRandomId("h");
export const newChannelId = (): string => createRandomId("n");
export const newDeliveryId = (): string => createRandomId("nd");
export const newAlertId = (): string => createRandomId("a");
export const newSilenceId = (): string => createRandomId("q");
export const newApprovalId = (): string => createRandomId("y");
export const newDestinationId = (): string => createRandomId("e");
export const newRetentionId = (): string => createRandomId("g");
export const newRetentionRunId = (): string => createRandomId("gr");
export const newLossId = (): string => createRandomId("m");
export const newPartialRestoreId = (): string => createRandomId("v");
export const newRequestId = (): RequestId => createRandomId("req") as RequestId;
export const newCorrelationId = (): string => createRandomId("x");
export const newTokenId = (): string => createRandomId("k");
export const newTicketId = (): string => createRandomId("t");
