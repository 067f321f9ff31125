import {
  buildManagementTokenTest,
  listAgentNodes,
  readIndexRecords,
} from "#core/engine/archive/changes/index.ts";
import type { ContentsIndex } from "#core/engine/archive/contents-index/index.ts";
import {
  type DecodedFieldValue,
  type Inspection,
  type RecordFields,
  zeroTime,
} from "#core/engine/archive/contract.ts";
import { isRedactedValue } from "#core/engine/archive/redaction/index.ts";
import { compareNames } from "#core/kernel/text/compare-names.ts";

/** A token in a snapshot with full access to Consul. */
export type AdministratorToken = {
  accessorId: string;
  fingerprint: string | null;
  /** It has no policy for that, but the management type from before 1.4, which counts until 1.15. */
  isByType: boolean;
};

export type SnapshotFacts = {
  inspection: Inspection;
  types: readonly { type: number; name: string; count: number }[];
  sessions: number;
  lockedKeys: number;
  tokens: number;
  administrators: readonly AdministratorToken[];
  /** Nodes with a Consul agent: those with a serfHealth check. */
  agentNodes: readonly string[];
  configKinds: readonly string[];
};

/** Reads the facts that a preflight needs from the index of a snapshot's contents. */
export async function readSnapshotFacts(index: ContentsIndex, nowMs: number): Promise<SnapshotFacts> {
  const inspection = index.facts.inspection as unknown as Inspection;
  const { counts, types, kv, configEntriesByKind } = inspection;
  return {
    inspection,
    types,
    sessions: counts.sessions,
    lockedKeys: kv.locked,
    tokens: counts.aclTokens,
    administrators: await findValidManagementTokens(index, nowMs),
    agentNodes: (await listAgentNodes(index)).toSorted(compareNames),
    configKinds: configEntriesByKind.names.map(({ name }) => name),
  };
}

/** The accessor of the token with this fingerprint; null where the snapshot has no such token. */
export async function findAccessorBySecretFingerprint(
  index: ContentsIndex,
  fingerprint: string,
): Promise<string | null> {
  for await (const { fields } of readIndexRecords(index, "acl-token")) {
    if (getRedactedFingerprint(fields.SecretID) === fingerprint) return toTextOrEmpty(fields.AccessorID);
  }
  return null;
}

export async function hasSnapshotToken(index: ContentsIndex, accessorId: string): Promise<boolean> {
  for await (const { fields } of readIndexRecords(index, "acl-token")) {
    if (toTextOrEmpty(fields.AccessorID) === accessorId) return true;
  }
  return false;
}

/** Whether a token is in the snapshot, and hasn't expired since. */
export async function hasValidToken(
  index: ContentsIndex,
  accessorId: string,
  nowMs: number,
): Promise<boolean> {
  for await (const { fields } of readIndexRecords(index, "acl-token")) {
    if (toTextOrEmpty(fields.AccessorID) === accessorId) return !isTokenExpired(fields, nowMs);
  }
  return false;
}

export async function findValidManagementTokens(
  index: ContentsIndex,
  nowMs: number,
): Promise<AdministratorToken[]> {
  const hasManagementLink = await buildManagementTokenTest(index);
  const administrators: AdministratorToken[] = [];
  for await (const { fields } of readIndexRecords(index, "acl-token")) {
    const isByPolicy = hasManagementLink(fields);
    if ((isByPolicy || toTextOrEmpty(fields.Type) === "management") && !isTokenExpired(fields, nowMs)) {
      const accessorId = toTextOrEmpty(fields.AccessorID);
      administrators.push({
        accessorId,
        fingerprint: getRedactedFingerprint(fields.SecretID),
        isByType: !isByPolicy,
      });
    }
  }
  return administrators;
}

export function isTokenExpired({ ExpirationTime: expires }: RecordFields, nowMs: number): boolean {
  return typeof expires === "string" && expires !== zeroTime && Date.parse(expires) <= nowMs;
}

export function toTextOrEmpty(value: DecodedFieldValue | undefined): string {
  return typeof value === "string" ? value : "";
}

function getRedactedFingerprint(value: DecodedFieldValue | undefined): string | null {
  return isRedactedValue(value) ? value.fingerprint : null;
}
