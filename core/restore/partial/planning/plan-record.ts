import { isAppError } from "#core/kernel/errors.ts";
import { ensureFullStop } from "#core/kernel/text/sentence.ts";
import type { PlanConnection } from "../keys/read-keys.ts";
import type { PlanFileAppender } from "../plan-files/files.ts";
import type { NewPlanItem, StoredRecord } from "../plan-files/plan-item.ts";
import { describeItemChanges } from "../records/entry-items.ts";
import {
  adaptToConsulVersion,
  findDifferingFields,
  getKindEndpoint,
  getLiveRecordVersion,
  type LiveRecord,
} from "../records/index.ts";
import { describeIntentionEffect } from "../records/intention.ts";
import { getPlainText, omitFields, type PlainFields } from "../records/kind.ts";
import { findUnwrittenFields } from "../records/unknown-fields.ts";
import { appendMissingAclRules } from "./missing-rules.ts";
import type { SelectedSnapshotData, WantedRecord } from "./plan-archive.ts";
import { compareDeniesAndSettings } from "./surroundings.ts";

/** A record as it should be and as it is. */
export type ComparedPlanRecord = Omit<WantedRecord, "fields"> & {
  label: string;
  wanted: StoredRecord;
  live: LiveRecord | null;
  /** The fields that differ. */
  parts: string[];
  /** Sentences about the stored fields that it loses. */
  dropped: string[];
};
export type LeftOutRecord = {
  /** The rest of the sentence "… is not included". */
  why: string;
  /** Leaving the record out does no harm, so it doesn't count as missing. */
  isNeedless?: boolean;
  /** It is a token that someone may have revoked, so its absence needs a decision, and no repair. */
  mayBeRevoked?: boolean;
};

type CompareRecordOptions = {
  mayChange: boolean;
  /** The record is already known to be missing, so Consul isn't asked. */
  isMissing: boolean;
  renameLinks: (body: PlainFields) => PlainFields;
  wildcards: SelectedSnapshotData["wildcards"];
};

export const toLeftOutRecord = (reason: string, isNeedless = false): LeftOutRecord => ({
  why: `, because ${ensureFullStop(reason)}`,
  isNeedless,
});
export const needsRecordWrite = ({ live, parts }: ComparedPlanRecord): boolean =>
  live === null || parts.length > 0;

/**
 * Compares a record of the snapshot with the current one. null: it exists, and was only wanted in case it is missing.
 */
export async function compareRecord(
  reading: PlanConnection,
  selected: WantedRecord,
  fullBody: PlainFields,
  options: CompareRecordOptions,
): Promise<ComparedPlanRecord | LeftOutRecord | null> {
  const { fields, ...record } = selected;
  const endpoint = getKindEndpoint(record.kind, record.isEntryItem);
  const ref = getPlainText(fields, "ID");
  async function explainUnreadableRecord(error: unknown): Promise<LeftOutRecord> {
    if (!isAppError(error) || (error.code !== "consul_denied" && error.code !== "consul_error")) throw error;
    return {
      why: `: ${await appendMissingAclRules(reading, error.userMessage, endpoint.listWriteRights(fullBody))}`,
    };
  }
  let live = options.isMissing
    ? null
    : await endpoint.find(reading, fullBody, ref).catch(explainUnreadableRecord);
  if (live !== null && "why" in live) return live;
  if (live !== null && !options.mayChange) return null;
  live &&= { ...live, body: options.renameLinks(live.body) };
  const label = endpoint.formatLabel(fullBody);
  const atCreation = (live === null && endpoint.getCreationFields?.(fields)) || {};
  const unwritten = findUnwrittenFields(fields, fullBody, live?.unknown ?? {});
  const dropped = unwritten.map(
    (name) => `${label} doesn't get its ${name} back, because Snapkeep doesn't know this field.`,
  );
  const unchangedRecord = {
    ...record,
    label,
    wanted: { body: fullBody, ref, atCreation },
    live,
    parts: [],
    dropped,
  };
  if (live !== null && findDifferingFields(fullBody, live.body).length === 0) return unchangedRecord;
  const obstacle = await endpoint.findWriteObstacle?.(reading);
  if (obstacle) return toLeftOutRecord(obstacle);
  const writable = await endpoint.toWritable?.(reading, { ...fullBody, ...atCreation }, live);
  const adapted = await adaptToConsulVersion(
    endpoint,
    reading,
    writable?.body ?? { ...fullBody, ...atCreation },
  );
  if ("refusal" in adapted) return toLeftOutRecord(adapted.refusal);
  const body = omitFields(adapted.body, new Set(Object.keys(atCreation)));
  const parts = live === null ? [] : findDifferingFields(body, live.body);
  const surroundings = await compareDeniesAndSettings(reading, selected, body, options.wildcards).catch(
    explainUnreadableRecord,
  );
  if (surroundings !== null && "why" in surroundings) return surroundings;
  return {
    ...unchangedRecord,
    wanted: { body, ref, atCreation, ...(surroundings !== null && { surroundings }) },
    parts,
    dropped: [...dropped, ...(writable?.dropped ?? [])],
  };
}

const measureRecordBytes = ({ body, ref }: StoredRecord): number =>
  Buffer.byteLength(JSON.stringify({ body, ref }));

function toEntryItemFacts({
  kind,
  isEntryItem,
  wanted,
  live,
}: ComparedPlanRecord): Pick<NewPlanItem, "isEntryItem" | "detail"> {
  const effect = kind === "intention" ? { detail: describeIntentionEffect(wanted.body) } : {};
  if (isEntryItem) return { isEntryItem, ...effect };
  return kind === "config-entry" ? { detail: describeItemChanges(wanted.body, live?.body ?? {}) } : effect;
}

/** Saves the values in the plan's file. */
export function toRecordItem(compared: ComparedPlanRecord, plan: PlanFileAppender): NewPlanItem {
  const { kind, identity: id, label, wanted, live, parts } = compared;
  const storeRecord = (record: StoredRecord) => ({ at: plan.addRecord(record), flags: "0" });
  const common = {
    kind,
    id,
    label,
    parts,
    closed: null,
    snapshotBytes: measureRecordBytes(wanted),
    ...toEntryItemFacts(compared),
  };
  if (live === null)
    return {
      ...common,
      action: "create",
      index: 0,
      liveBytes: null,
      want: storeRecord(wanted),
      before: null,
    };
  const before = { body: live.body, ref: live.ref };
  const existing = { ...common, index: getLiveRecordVersion(live), liveBytes: measureRecordBytes(before) };
  if (parts.length === 0) return { ...existing, action: "unchanged", want: null, before: null };
  return { ...existing, action: "update", want: storeRecord(wanted), before: storeRecord(before) };
}
