// Converts JSON that earlier versions stored. A converter returns any other value as it is, also an unreadable one.
import { isDeepStrictEqual } from "node:util";
import { z } from "zod";
import type { Database } from "#core/engine/db/index.ts";
import { inferLegacyAddressingStyle } from "#core/engine/storage/contract.ts";
import { encryptedColumns } from "#core/kernel/encryption/encrypted-columns.ts";
import { type SecretBox, tryDecryptSecret } from "#core/kernel/encryption/secret-box.ts";
import { defineStoredJson } from "#core/kernel/stored-json.ts";
import { createOldShapeStore } from "./old-shape-store.ts";

type Converter = (json: unknown) => unknown;

const defineConverter =
  <Schema extends z.ZodType>(oldShape: Schema, convert: (old: z.output<Schema>) => unknown): Converter =>
  (json) => {
    const parsed = oldShape.safeParse(json);
    return parsed.success ? convert(parsed.data) : json;
  };
const convertEach = (convert: Converter): Converter =>
  defineConverter(z.array(z.unknown()), (items) => items.map(convert));

/** Alerts from 1.4 or earlier name stalled workers only by these words. */
const taskTexts = {
  schedules: "take scheduled snapshots",
  alerts: "keep its alerts up to date",
  health: "check the health of datacenters",
  "live checks": "check datacenters for missing records",
  summaries: "search new snapshots for losses",
  outages: "find the writes that an outage has lost",
  "second looks": "confirm losses with a second snapshot",
  copies: "copy snapshots to destinations",
  "database backups": "back up its own database",
  retention: "apply retention rules",
  "archive checks": "check stored archives for damage",
  drills: "start scheduled restore drills",
  "open repairs": "check whether restores still need a repair",
  "restore requests": "close expired requests for a restore",
  "audit feed": "send audit entries to your SIEM",
  "audit chain": "verify and archive the audit log",
  "audit anchors": "anchor the audit log",
  "refusal summaries": "write repeated denials to the audit log",
  "unused links": "write unused links to the audit log",
  "disk reserve": "reserve disk space for its database",
  "running time": "save the time by which snapshots age",
  "snapshot cleanup": "finish interrupted snapshots and deletions",
  "plan cleanup": "delete the saved values of old partial restores",
  "comparison cleanup": "delete the files of old comparisons",
  watchdog: "notify you if its alerts stop",
};
function findWorkerNames({ title, detail }: { title: string; detail: string }): string {
  const tasks = Object.entries(taskTexts).filter(([, task]) => `${title} ${detail}`.includes(task));
  return tasks.map(([name]) => name).join(",");
}
const addWorkerNames = convertEach(
  defineConverter(
    z.looseObject({
      key: z.literal("workers"),
      title: z.string(),
      detail: z.string(),
      reasons: z.undefined().optional(),
    }),
    (alert) => ({ ...alert, reasons: findWorkerNames(alert) }),
  ),
);

/** A stored load problem can wrongly name the sameness groups of an Enterprise snapshot. */
const samenessDetail =
  /(?:The snapshot contains sameness groups|Sameness groups are there), .*?(?:rejects these entries(?: since 1\.16)?|refuses every entry of it)\. ?/;
const samenessFix = "Delete these entries: consul config delete -kind sameness-group -name <name>. ";

/** By table and column. null as a result empties the column. */
export const columnConverters: Record<string, Record<string, Converter>> = {
  // A receipt from before 1.2 is only a time.
  Alarm: {
    toldJson: defineConverter(z.record(z.string(), z.unknown()), (receipts) =>
      Object.fromEntries(
        Object.entries(receipts).map(([id, at]) => [id, typeof at === "string" ? { at } : at]),
      ),
    ),
  },
  Delivery: {
    messageJson: defineConverter(z.record(z.string(), z.unknown()), (message) =>
      Object.fromEntries(Object.entries(message).map(([name, alerts]) => [name, addWorkerNames(alerts)])),
    ),
  },
  // A row from 1.2 has only the ages.
  SnapshotAges: {
    agesJson: defineConverter(z.record(z.string(), z.number()), (ages) =>
      Object.keys(ages).length === 0 ? ages : { ages },
    ),
  },
  Snapshot: {
    loadProblemJson: defineConverter(
      z.looseObject({ detail: z.string().regex(samenessDetail), todo: z.string() }),
      (problem) => {
        const detail = problem.detail.replace(samenessDetail, "").trim();
        return detail === "" ? null : { ...problem, detail, todo: problem.todo.replace(samenessFix, "") };
      },
    ),
  },
  // In a preflight from 1.4 or earlier, this check has no reason.
  RestorePreflight: {
    linesJson: convertEach(
      defineConverter(z.looseObject({ title: z.literal("ACLs are disabled in the target") }), (line) => ({
        ...line,
        reason: "acls_disabled",
      })),
    ),
  },
};

/** A datacenter from 1.4 or earlier has only the IDs of its servers. */
const addRaftServers = convertEach(
  defineConverter(z.looseObject({ serverIds: z.array(z.string()) }), ({ serverIds, ...datacenter }) => ({
    raftServers: serverIds.map((id) => ({ id, address: "" })),
    ...datacenter,
  })),
);

const addAddressingStyle = defineConverter(
  z.looseObject({
    kind: z.literal("s3"),
    bucket: z.string(),
    endpoint: z.string().default(""),
    addressingStyle: z.undefined().optional(),
  }),
  (config) => ({ ...config, addressingStyle: inferLegacyAddressingStyle(config) }),
);

const storedValue = defineStoredJson("a value of an earlier version", z.unknown());

/** @returns the same text if it has today's shape. */
export function convertJsonText(text: string, convert: Converter): string | null {
  const json = storedValue.readOr(text, undefined);
  const converted = convert(json);
  if (isDeepStrictEqual(converted, json)) return text;
  return converted === null ? null : JSON.stringify(converted);
}

export async function convertOldShapes({ db, box }: { db: Database; box: SecretBox }): Promise<void> {
  const store = createOldShapeStore(db);
  for (const [table, converters] of Object.entries(columnConverters))
    for (const [column, convert] of Object.entries(converters))
      await store.rewriteColumn(table, column, (text) => convertJsonText(text, convert));
  await store.rewriteSetting("clusters.seen", (text) => convertJsonText(text, addRaftServers) ?? text);
  await store.nameStalledWorkers(findWorkerNames);
  await store.rewriteColumn("Destination", "sealedConfig", (sealedConfig, id) => {
    const context = encryptedColumns.Destination.sealedConfig(id);
    // If its key is lost, a user enters the location again.
    const text = tryDecryptSecret(box, sealedConfig, context);
    const converted = text && convertJsonText(text, addAddressingStyle);
    return converted === null || converted === text ? sealedConfig : box.encrypt(converted, context);
  });
}
