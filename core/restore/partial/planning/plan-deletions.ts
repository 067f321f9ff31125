import { toShortName } from "#core/engine/archive/contents-index/index.ts";
import { findCredentialRule } from "#core/engine/archive/redaction/index.ts";
import { splitIntoBatches } from "#core/kernel/collections/split-into-batches.ts";
import { formatShortList } from "#core/kernel/text/format-text.ts";
import { plannedBytesMax, transactionOpsMax } from "../contract.ts";
import { isKeyUsableInUrlPath, transactionValueBytesMax } from "../keys/keys.ts";
import { isLock } from "../keys/locks.ts";
import {
  isPermissionDenied,
  type LiveKeyResult,
  type PlanConnection,
  readLiveKeys,
} from "../keys/read-keys.ts";
import type { PlanFileAppender } from "../plan-files/files.ts";
import type { NewPlanItem } from "../plan-files/plan-item.ts";
import { getKindEndpoint, getLiveRecordVersion } from "../records/index.ts";
import type { Deletions } from "../selection/selection.ts";
import { findForwardedWriteTarget } from "./forwarding.ts";
import type { ListCheck } from "./list-check.ts";
import { createSelectionTooLargeError } from "./plan-archive.ts";

type Sources = { reading: PlanConnection; listCheck: ListCheck };
type KeptItem = { label: string; why: string };

const deletion = { action: "delete", snapshotBytes: null, want: null } as const;
const unreadable = "the token can't read it";

/**
 * Adds the deletions to a plan, each with the current value for an undo. What is already gone needs no item.
 * @returns what has to stay, and why.
 */
export async function planDeletions(
  sources: Sources,
  { keys, configEntries }: Deletions,
  plan: PlanFileAppender,
  add: (item: NewPlanItem) => Promise<void>,
) {
  const keptItems: KeptItem[] = [];
  let savedBytes = 0;
  for (const items of [
    planKeyDeletions(sources, keys, plan),
    planEntryDeletions(sources, configEntries, plan),
  ])
    for await (const item of items) {
      if ("why" in item) {
        keptItems.push(item);
        continue;
      }
      savedBytes += item.liveBytes ?? 0;
      if (savedBytes > plannedBytesMax) throw createSelectionTooLargeError();
      await add(item);
      if (plan.isFull()) await plan.flush();
    }
  const toLabels = (items: KeptItem[]) => items.map(({ label }) => label);
  const notes = [...Map.groupBy(keptItems, ({ why }) => why)].map(
    ([why, items]) => `The plan doesn't delete an item if ${why}: ${formatShortList(toLabels(items), 10)}.`,
  );
  return { labels: toLabels(keptItems), notes };
}

/** Returns null if the key can be deleted. */
export function findKeyDeletionObstacle(key: Buffer, live: Exclude<LiveKeyResult, "absent">): string | null {
  if (live === "hidden") return unreadable;
  if (live === "refused") return "Consul rejects its name";
  if (isLock(live)) return "it is a lock";
  return live.value.length > transactionValueBytesMax && !isKeyUsableInUrlPath(key)
    ? "an undo can't write it"
    : null;
}

async function* planKeyDeletions(
  { reading, listCheck }: Sources,
  keys: readonly Buffer[],
  plan: PlanFileAppender,
): AsyncGenerator<NewPlanItem | KeptItem> {
  for (const batch of splitIntoBatches(keys, transactionOpsMax)) {
    const answers = await readLiveKeys(reading, batch);
    for (const [at, key] of batch.entries()) {
      const live = answers[at] ?? "hidden";
      if (live === "absent") continue;
      const id = key.toString("base64url");
      const label = toShortName(id).text;
      const obstacle = findKeyDeletionObstacle(key, live);
      if (obstacle !== null) yield { label, why: obstacle };
      else if (
        typeof live === "object" &&
        !listCheck.skipIfChangedSinceListed({ kind: "kv", id, label, index: live.index })
      )
        yield {
          ...deletion,
          kind: "kv",
          id,
          label,
          parts: [],
          closed: findCredentialRule(label),
          index: live.index,
          liveBytes: live.value.length,
          before: { at: plan.add(live.value), flags: live.flags },
        };
    }
  }
}

async function* planEntryDeletions(
  { reading, listCheck }: Sources,
  identities: readonly string[],
  plan: PlanFileAppender,
): AsyncGenerator<NewPlanItem | KeptItem> {
  const endpoint = getKindEndpoint("config-entry");
  const forwarding = identities.length === 0 ? null : await findForwardedWriteTarget(reading);
  for (const id of identities) {
    const slash = id.indexOf("/");
    const name = { Kind: id.slice(0, slash), Name: id.slice(slash + 1) };
    const label = endpoint.formatLabel(name);
    const live = await endpoint.find(reading, name, "").catch((error: unknown) => {
      if (isPermissionDenied(error)) return "hidden" as const;
      throw error;
    });
    if (live === null) continue;
    if (forwarding !== null) yield { label, why: `Consul would delete it in ${forwarding.datacenter}` };
    else if (live === "hidden") yield { label, why: unreadable };
    else if (!listCheck.skipIfChangedSinceListed({ kind: endpoint.kind, id, label, index: live.index })) {
      const record = { body: live.body, ref: live.ref };
      yield {
        ...deletion,
        kind: endpoint.kind,
        id,
        label,
        parts: [],
        closed: null,
        index: getLiveRecordVersion(live),
        liveBytes: Buffer.byteLength(JSON.stringify(record)),
        before: { at: plan.addRecord({ ...record, atCreation: live.atCreation ?? {} }), flags: "0" },
      };
    }
  }
}
