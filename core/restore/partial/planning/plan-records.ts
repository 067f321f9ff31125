import {
  findRecordOwner,
  listEntryItemNames,
  toEntryItemKind,
  toRecordName,
} from "#core/engine/archive/index.ts";
import type { WriteTarget } from "#core/engine/consul/index.ts";
import { nullIfExpected } from "#core/kernel/errors.ts";
import { formatCountWithNoun, formatShortList } from "#core/kernel/text/format-text.ts";
import { findAclDependencies, findLostPolicies } from "../acl/dependencies.ts";
import { type AclPlanner, type AclSources, createAclPlanner } from "../acl/plan-acls.ts";
import { isAclKind } from "../contract.ts";
import type { PlanConnection } from "../keys/read-keys.ts";
import type { PlanFileAppender } from "../plan-files/files.ts";
import type { NewPlanItem } from "../plan-files/plan-item.ts";
import { unwrapSnapshotEntry } from "../records/config-entry.ts";
import { toEntryItem } from "../records/entry-item.ts";
import { filterEntryItemsByName } from "../records/entry-items.ts";
import { findDifferingFields, getKindEndpoint, getWriteOrder } from "../records/index.ts";
import type { PlainFields } from "../records/kind.ts";
import { type PlanChoice, toKindAndIdentity } from "../selection/selection.ts";
import { describeForwardingReason, findForwardedWriteTarget } from "./forwarding.ts";
import type { ListCheck } from "./list-check.ts";
import type { SelectedSnapshotData, WantedRecord } from "./plan-archive.ts";
import {
  type ComparedPlanRecord,
  compareRecord,
  type LeftOutRecord,
  needsRecordWrite,
  toLeftOutRecord,
  toRecordItem,
} from "./plan-record.ts";
import { withoutWarnedItems } from "./unattended.ts";

export type PlannedRecords = Awaited<ReturnType<typeof planRecords>>;
type Planning = {
  reading: PlanConnection;
  choice: PlanChoice;
  acls: AclPlanner;
  forwarding: WriteTarget | null;
  listCheck: ListCheck;
};
/** `why`: the rest of a sentence that starts with the label. */
type Remark = { label: string; why: string };

/** Compares the selected records other than keys with the current ones, and adds what they need to work. */
export async function planRecords(
  sources: AclSources & Pick<Planning, "listCheck">,
  choice: PlanChoice,
  wanted: SelectedSnapshotData,
  plan: PlanFileAppender,
) {
  const { reading, listCheck } = sources;
  const acls = await createAclPlanner(sources, choice, wanted);
  const forwarding = wanted.records.length === 0 ? null : await findForwardedWriteTarget(reading);
  const { records, compared, remarks, leftOut, withheld, existingCount } =
    await compareRecordsAndDependencies({ reading, choice, acls, forwarding, listCheck }, wanted);
  const { links, losing, unlinked, notes } = await acls.planLinks(records, compared, forwarding !== null);
  const linked = new Set(links.map(({ kind, identity }) => toKindAndIdentity(kind, identity)));
  const withoutLinked = compared.filter(
    ({ kind, live }) => !linked.has(toKindAndIdentity(kind, live?.ref ?? "")),
  );
  const items: NewPlanItem[] = [];
  for (const change of [...withoutLinked, ...links]) {
    items.push({ ...toRecordItem(change, plan), ...acls.describeTokenAndDeadLinks(change) });
    if (plan.isFull()) await plan.flush();
  }
  const restored = withoutLinked.filter(needsRecordWrite);
  const inSnapshot = new Set(wanted.records.flatMap(toSelectionKeys));
  const notInSnapshot = [...new Set([...choice.records, ...choice.lostRecords])].filter(
    (key) => !inSnapshot.has(key),
  );
  const countNotes = [
    [notInSnapshot.length, "you selected isn't in the snapshot", "you selected aren't in the snapshot"],
    [existingCount, "still exists in the live data", "still exist in the live data"],
  ] as const;
  return {
    items,
    /** The records that are written as they are in the snapshot. */
    restored,
    dropped: withoutLinked.flatMap(({ dropped }) => dropped),
    acls,
    losingLinks: losing,
    unfollowedLinks: acls.describeUnfollowedLinks(restored),
    notInSnapshot,
    leftOut: [...leftOut, ...unlinked],
    withheld,
    notes: [
      ...countNotes
        .filter(([count]) => count > 0)
        .map(
          ([count, singular, plural]) =>
            `${formatCountWithNoun(count, `record ${singular}`, `records ${plural}`)}.`,
        ),
      ...toSentences(remarks),
      ...notes,
    ],
  };
}

async function compareRecordsAndDependencies(planning: Planning, wanted: SelectedSnapshotData) {
  const { acls, choice, reading, listCheck } = planning;
  const compared: ComparedPlanRecord[] = [];
  const remarks: Remark[] = [];
  const leftOut: string[] = [];
  const withheld: string[] = [];
  function leaveOut(label: string, { why, isNeedless, mayBeRevoked }: LeftOutRecord): void {
    remarks.push({ label, why: ` is not included${why}` });
    if (!isNeedless) (mayBeRevoked ? withheld : leftOut).push(label);
  }
  let existingCount = 0;
  // The loop adds the records that others depend on. The value is the label of the dependent record, or null if it was selected.
  const queue = new Map<WantedRecord, string | null>(
    sortInWriteOrder(wanted.records).map((selected) => [withWantedItems(selected, choice), null]),
  );
  const lostPolicies = new Set<WantedRecord>();
  for (const [record, neededBy] of queue) {
    reading.signal.throwIfAborted();
    const endpoint = getKindEndpoint(record.kind, record.isEntryItem);
    const body = endpoint.toBody(record.fields, acls.names);
    const label = endpoint.formatLabel(body);
    const result = await compareSelectedRecord(planning, record, body, wanted.wildcards);
    if (result === null) {
      const items = toLostItemRecords(record, choice);
      for (const item of items) queue.set(item, null);
      existingCount += neededBy === null && items.length === 0 ? 1 : 0;
      // A dependency that exists isn't part of the plan, so no tokens are linked to it. The exception is a policy that a
      // needed role has lost its link to.
      if (neededBy !== null && !lostPolicies.has(record)) queue.delete(record);
    } else if ("why" in result) {
      leaveOut(label, result);
    } else if (
      needsRecordWrite(result) &&
      listCheck.skipIfChangedSinceListed({
        kind: record.kind,
        id: record.identity,
        label,
        index: result.live?.index ?? 0,
      })
    ) {
      // It gets no links either.
      queue.delete(record);
    } else {
      const { rest: remainingRecord, warned } = isUnattended(record, choice)
        ? withoutWarnedItems(result)
        : { rest: result, warned: [] };
      for (const item of warned) leaveOut(item.label, item);
      if (remainingRecord !== null) compared.push(remainingRecord);
      if (neededBy !== null)
        remarks.push({ label, why: ` is added, because it is missing and ${neededBy} needs it.` });
      if (acls.isFollowed(record))
        remarks.push({
          label,
          why: " isn't in this snapshot, so it is taken from the snapshot of its own loss.",
        });
      for (const intended of needsRecordWrite(result) ? acls.findIntendedDependencies(record) : [])
        remarks.push({
          label,
          why: ` is restored without ${intended}, whose deletion was marked as intended.`,
        });
      const dependencies = findAclDependencies(record.kind, body, acls.snapshot);
      const rolePolicies = dependencies.flatMap((dependency) =>
        findLostPolicies(dependency, acls.snapshot, acls.live),
      );
      for (const policy of rolePolicies) lostPolicies.add(policy);
      for (const dependency of [...dependencies, ...rolePolicies]) queue.getOrInsert(dependency, label);
    }
  }
  return {
    records: [...queue.keys()],
    compared: sortInWriteOrder(compared),
    remarks,
    leftOut,
    withheld,
    existingCount,
  };
}

const isEntry = ({ kind, isEntryItem }: WantedRecord): boolean => kind === "config-entry" && !isEntryItem;

/** A record and its items, as selections name them. */
const toSelectionKeys = (record: WantedRecord): string[] => [
  toKindAndIdentity(record.kind, record.identity),
  ...listEntryItemNames(record.fields).map((name) => toKindAndIdentity(toEntryItemKind(record.fields), name)),
];

const isUnattended = ({ kind, identity, fields, isEntryItem }: WantedRecord, choice: PlanChoice): boolean =>
  isEntryItem
    ? choice.isUnattended("config-entry", toRecordName("config-entry", fields))
    : choice.isUnattended(kind, identity);

/** Restores a lost config entry without the sources and services that were deleted separately from that loss. */
function withWantedItems(record: WantedRecord, choice: PlanChoice): WantedRecord {
  if (!isEntry(record)) return record;
  const names = choice.getWantedItems(record);
  const Entry = filterEntryItemsByName(unwrapSnapshotEntry(record.fields), (name) => names.has(name));
  return { ...record, fields: { ...record.fields, Entry } };
}

const toLostItemRecords = (record: WantedRecord, choice: PlanChoice): WantedRecord[] =>
  isEntry(record) ? [...choice.getLostItems(record)].map((name) => toEntryItem(record, name)) : [];

async function compareSelectedRecord(
  { reading, choice, acls, forwarding }: Planning,
  record: WantedRecord,
  body: PlainFields,
  wildcards: SelectedSnapshotData["wildcards"],
): Promise<ComparedPlanRecord | LeftOutRecord | null> {
  const { kind, identity } = record;
  const mayChange = choice.mayChangeRecord(kind, identity) && !acls.isFollowed(record);
  const exists = acls.isInLiveAcls(record);
  const owner = findRecordOwner(record);
  if (!mayChange && (exists === true || owner === "consul")) return null;
  if (forwarding !== null && !isLocal(record))
    return toLeftOutRecord(describeForwardingReason(forwarding), await isEqualToLive(reading, record, body));
  if (owner === "consul") return toLeftOutRecord("Consul creates it automatically", true);
  if (owner === "elsewhere") return toLeftOutRecord("it is in an Enterprise namespace or partition");
  if (owner === "issuer" && choice.isOnlyLost(kind, identity))
    return {
      ...toLeftOutRecord(
        "it was issued to a workload, and may have been revoked. Restart the workload to get a new token",
      ),
      mayBeRevoked: true,
    };
  const leftOut = isAclKind(kind) ? acls.findLeftOutReason(record, body) : null;
  return (
    leftOut ??
    compareRecord(reading, record, body, {
      mayChange,
      isMissing: exists === false,
      renameLinks: acls.renameLinks,
      wildcards,
    })
  );
}

/**
 * Whether the live record already equals the snapshot's. A user may select such a policy of the primary datacenter only
 * to link local tokens to it, so it doesn't count as missing.
 */
async function isEqualToLive(
  reading: PlanConnection,
  { kind, identity }: WantedRecord,
  body: PlainFields,
): Promise<boolean> {
  const live = await getKindEndpoint(kind).find(reading, body, identity).catch(nullIfExpected);
  return live !== null && findDifferingFields(body, live.body).length === 0;
}

const sortInWriteOrder = <Item extends Pick<WantedRecord, "kind" | "identity">>(
  records: readonly Item[],
): Item[] =>
  records.toSorted((a, b) => getWriteOrder(a.kind, a.identity) - getWriteOrder(b.kind, b.identity));

/** The records that a secondary datacenter owns itself. */
const isLocal = ({ kind, fields }: WantedRecord): boolean =>
  ["prepared-query", "acl-auth-method", "acl-binding-rule"].includes(kind) || fields.Local === true;

/** A sentence for each record, or one for many with the same reason. */
function toSentences(remarks: readonly Remark[]): string[] {
  return [...Map.groupBy(remarks, ({ why }) => why)].flatMap(([why, sameRemarks]) => {
    const [first, ...others] = sameRemarks.map(({ label }) => label);
    if (others.length < 10) return sameRemarks.map(({ label }) => `${label}${why}`);
    return `${first}${why} The same applies to ${formatShortList(others, 10)}.`;
  });
}
