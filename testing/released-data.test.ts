import { execFileSync } from "node:child_process";
import { readdirSync, readFileSync } from "node:fs";
import path from "node:path";
import Sqlite from "better-sqlite3";
import { afterAll, beforeAll, expect, it } from "vitest";
import { storedCurrentRpos } from "#core/backup/schedules/current-rpos.ts";
import { storedRpoHistory } from "#core/backup/schedules/rpo-history.ts";
import { storedCounts } from "#core/inspect/changes/count-store.ts";
import { storedLesson, storedRestored } from "#core/inspect/changes/losses/ages-store.ts";
import { storedEarlierSnapshots } from "#core/inspect/changes/losses/earlier-store.ts";
import { storedMissing, toMissingJson } from "#core/inspect/changes/losses/missing.ts";
import { storedDeletionCheck } from "#core/inspect/changes/losses/search-store.ts";
import { storedLostCounts, storedParts } from "#core/inspect/changes/losses/store.ts";
import { storedFormerLossReport } from "#core/inspect/changes/losses/upgrade.ts";
import { storedFormerMissing } from "#core/inspect/changes/losses/upgrade-ended.ts";
import { parseKindChanges, parsePathChanges } from "#core/inspect/changes/rows.ts";
import { addUnreadableJsonListener, type UnreadableValue } from "#core/kernel/stored-json.ts";
import { storedAlertAction } from "#core/monitoring/alerts/notifications/alert-message.ts";
import { parseChosenAlerts } from "#core/monitoring/alerts/notifications/pending-messages.ts";
import { parseLatestMessages } from "#core/monitoring/alerts/notifications/receipts.ts";
import { parseStoredMessage } from "#core/monitoring/alerts/notifications/resolved-messages.ts";
import { storedSilences } from "#core/monitoring/alerts/silences/silence.ts";
import { wentBackProof } from "#core/monitoring/datacenters/contract.ts";
import { parseGrants } from "#core/platform/access/users/grants.ts";
import { parseClusterTextList } from "#core/platform/clusters/view.ts";
import { parsePreflightChecks } from "#core/restore/full/preflight/check-result.ts";
import { parseAcceptedWarningNames } from "#core/restore/full/run/outcome-text.ts";
import { summarizeRemovedRecords } from "#core/restore/full/run/removed.ts";
import { parsePlanItem } from "#core/restore/partial/plan-files/plan-item.ts";
import { storedResult } from "#core/restore/partial/plan-files/results.ts";
import { parseSelections, parseStoredPlanFacts, toFactsJson } from "#core/restore/partial/rows.ts";
import { columnConverters, convertJsonText } from "#core/runtime/database/old-shapes.ts";
import { makeTempFolder, removeTempFolder } from "./leftovers.ts";

const filesIn = (folder: string, ending: string): string[] =>
  readdirSync(folder, { recursive: true, encoding: "utf8" }).flatMap((name) =>
    name.endsWith(ending) ? path.join(folder, name) : [],
  );

/** Only the upgrade reads `beforeRestore`. */
function readLostRecords(text: string): object {
  const { beforeRestore } = storedFormerMissing.read(text);
  return {
    ...JSON.parse(toMissingJson(storedMissing.read(text))),
    beforeRestore: beforeRestore && JSON.parse(toMissingJson(beforeRestore)),
  };
}

let folders: string[];
const unreadable: UnreadableValue[] = [];

beforeAll(() => {
  folders = filesIn("testing/released-data", ".tgz").map((file) => {
    const folder = makeTempFolder("snapkeep-released-");
    execFileSync("tar", ["xzf", file, "--no-same-owner", "--strip-components=1", "-C", folder]);
    return folder;
  });
  return addUnreadableJsonListener((value) => unreadable.push(value));
});
afterAll(() => folders.forEach(removeTempFolder));

/** @param source `Table.column`, `Setting.key`, or a pattern for files with one value per line */
function textsIn(folder: string, source: string): string[] {
  if (source.includes("*"))
    return filesIn(folder, source.slice(1)).flatMap((file) => readFileSync(file, "utf8").split("\n"));
  const [table, name] = source.split(/\.(.*)/);
  const db = new Sqlite(path.join(folder, "snapkeep.db"));
  const ask = (query: string) => db.prepare<[], string>(query).pluck().all();
  try {
    if (table === "Setting") return ask(`SELECT value FROM Setting WHERE key = '${name}'`);
    return ask(`SELECT name FROM pragma_table_info('${table}') WHERE name = '${name}'`).flatMap((column) =>
      ask(`SELECT ${column} FROM ${table}`),
    );
  } finally {
    db.close();
  }
}

function released(source: string): string[] {
  const texts = folders.flatMap((folder) => textsIn(folder, source)).filter(Boolean);
  expect(texts).not.toEqual([]);
  const [table = "", column = ""] = source.split(".");
  const convert = columnConverters[table]?.[column];
  return convert === undefined ? texts : texts.map((text) => convertJsonText(text, convert) ?? "null");
}

it.each<[string, (text: string) => unknown]>([
  ["Setting.alerts.silences", storedSilences.read],
  ["Setting.schedules.objectives", storedCurrentRpos.read],
  ["Setting.schedules.objectiveHistory", storedRpoHistory.read],
  ["Setting.losses.earlierSnapshots", storedEarlierSnapshots.read],
  ["Alarm.actionJson", storedAlertAction.read],
  ["Alarm.toldJson", (toldJson) => parseLatestMessages({ toldJson })],
  ["Channel.onlyJson", parseChosenAlerts],
  ["Delivery.messageJson", (messageJson) => parseStoredMessage({ messageJson })],
  ["Cluster.addressesJson", parseClusterTextList],
  ["Cluster.watchedJson", parseClusterTextList],
  ["User.grantsJson", parseGrants],
  ["SnapshotChange.kindsJson", parseKindChanges],
  ["SnapshotChange.mostlyInJson", parsePathChanges],
  ["SnapshotChange.removedFromJson", parsePathChanges],
  ["SnapshotChange.countsJson", storedCounts.read],
  ["SnapshotAges.agesJson", storedLesson.read],
  [
    "SnapshotAges.restoredJson",
    (text) => {
      const restored = storedRestored.read(text);
      return { ...restored, names: restored.names.toString("base64") };
    },
  ],
  ["Removal.lostJson", storedLostCounts.read],
  ["Loss.partsJson", storedParts.read],
  ["Loss.originalPartsJson", storedParts.read],
  ["Loss.fallsJson", storedLostCounts.read],
  ["Loss.countsJson", storedCounts.read],
  ["Loss.missingJson", readLostRecords],
  ["LossReport.checkJson", storedDeletionCheck.read],
  ["Outage.proofJson", (text) => wentBackProof.parse(JSON.parse(text))],
  ["RestorePreflight.linesJson", (linesJson) => parsePreflightChecks({ linesJson })],
  ["Restore.acceptedJson", (acceptedJson) => parseAcceptedWarningNames({ acceptedJson })],
  ["Recovery.selectionJson", (selectionJson) => parseSelections({ selectionJson })],
  ["Recovery.countsJson", (countsJson) => JSON.parse(toFactsJson(parseStoredPlanFacts({ countsJson })))],
  ["*.items", parsePlanItem],
  ["*.results", storedResult.read],
])("%s of every release is read with all its fields", (source, read) => {
  const texts = released(source);
  const values = texts.map((text) => read(text));
  expect(unreadable.splice(0)).toEqual([]);
  expect(values).toMatchObject(texts.map((text) => JSON.parse(text)));
});

it("the restores of 1.2.0 keep the numbers of removed and reverted records", () => {
  const removed = released("Restore.verdictJson").map((verdictJson) =>
    summarizeRemovedRecords({
      verdictJson,
      returnOf: null,
      originJson: null,
      consulStatus: 200,
      firstByteSentAt: null,
      checkedAt: null,
    }),
  );
  expect(unreadable.splice(0)).toEqual([]);
  expect(removed).toContainEqual(expect.objectContaining({ count: 5, reverted: 1, wasEmpty: false }));
  expect(removed).toContainEqual(expect.objectContaining({ count: 1, reverted: 1, wasEmpty: true }));
});

it("the losses of 1.0.0 can be read for their upgrade", () => {
  const reports = released("LossReport.foundJson").filter((text) => text !== "null");
  expect(reports.flatMap((text) => storedFormerLossReport.read(text).pieces)).not.toEqual([]);
});
