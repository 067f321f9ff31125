import { createArchiveVerifier } from "#core/engine/archive/index.ts";
import { createSnapshotTransfer } from "#core/engine/consul/index.ts";
import { AppError } from "#core/kernel/errors.ts";
import type { PlanConnection } from "../keys/read-keys.ts";
import { createAclCollector, type WantedRecord } from "../planning/plan-archive.ts";
import { getAclLinkIds } from "../records/acl.ts";
import { getModifyIndex } from "../records/consul-requests.ts";
import { getPlainText } from "../records/kind.ts";
import { toAclSet } from "./acl-set.ts";
import type { EarlierPlans } from "./earlier-plans.ts";

export type SnapshotTimeouts = { firstByteMs: number; idleMs: number };
export type LiveAcls = Awaited<ReturnType<typeof readLiveAcls>>;

/**
 * Reads the current ACL records from a snapshot that is never stored. Consul keeps the link to a deleted policy or role
 * in each token and role, but its API hides it.
 * @throws AppError with Consul's words.
 */
export async function readLiveAcls(
  reading: PlanConnection,
  timeouts: SnapshotTimeouts,
  earlier: EarlierPlans,
) {
  const acls = toAclSet(await fetchLiveAclRecords(reading, timeouts));
  const tokens = acls.listByKind("acl-token");
  const listIdHistory = (id: string): string[] => {
    const ids = new Set([id]);
    for (const knownId of ids) ids.add(earlier.oldIds.get(knownId) ?? knownId);
    return [...ids];
  };
  const successors = new Map(
    [...acls.listByKind("acl-policy"), ...acls.listByKind("acl-role")].flatMap((record) =>
      listIdHistory(record.identity).map((id) => [id, record] as const),
    ),
  );
  return {
    ...acls,
    /** An ID, and those that its policy or role had before Snapkeep restored it. */
    listIdHistory,
    /** The policy or role with an ID, also if Snapkeep has restored it under another one. */
    findSuccessor: (id: string): WantedRecord | undefined =>
      listIdHistory(id)
        .map((knownId) => successors.get(knownId))
        .find((record) => record !== undefined),
    /** The AccessorID of the token with each secret. */
    accessors: new Map(tokens.map(({ identity, fields }) => [getPlainText(fields, "SecretID"), identity])),

    /** Its links to deleted policies and roles. Each has its ID, and those that it had before Snapkeep restored it. */
    findDeadLinks({ identity, fields }: WantedRecord): string[][] {
      const currentLinks = getAclLinkIds(fields).map(listIdHistory);
      const erased = earlier.erased.get(identity);
      const erasedIds = erased?.index === getModifyIndex(fields) ? erased.ids : [];
      const links = [
        ...currentLinks,
        ...erasedIds.filter((id) => !currentLinks.flat().includes(id)).map(listIdHistory),
      ];
      return links.filter(([id = ""]) => !acls.names.has(id));
    },
  };
}

async function fetchLiveAclRecords(
  reading: PlanConnection,
  timeouts: SnapshotTimeouts,
): Promise<WantedRecord[]> {
  const { client, datacenter, token, signal } = reading;
  const records: WantedRecord[] = [];

  const times = { firstByteTimeoutMs: timeouts.firstByteMs, idleTimeoutMs: timeouts.idleMs };
  const answer = await client.getSnapshot({ datacenter, stale: false, token, signal, ...times });
  using verifier = createArchiveVerifier({ visitor: { other: createAclCollector(records) } });
  for await (const chunk of createSnapshotTransfer(client, answer, token).streamBytes())
    await verifier.write(chunk);
  const { ok, findings } = await verifier.end();
  if (ok) return records;
  const text = client.redactCredentials(findings[0]?.text ?? "It is incomplete.", token);
  const userMessage = `Consul's snapshot of the live data is damaged: ${text}`;
  throw new AppError("consul_broken_stream", userMessage);
}
