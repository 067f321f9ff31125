import { readdirSync, readFileSync } from "node:fs";
import path from "node:path";
import { expect, expectTypeOf, it } from "vitest";
import type {
  CopyState,
  DatabaseChoice,
  DestinationHoldState,
  EncryptionState,
} from "#core/backup/destinations/names.ts";
import type { RunState } from "#core/backup/schedules/names.ts";
import type { SnapshotMode, SnapshotSource, SnapshotState, TakePhase } from "#core/backup/snapshots/names.ts";
import type { DestinationKind } from "#core/engine/storage/names.ts";
import type { lossLevels } from "#core/inspect/changes/names.ts";
import type { ErrorCode } from "#core/kernel/errors.ts";
import type { RequestContext } from "#core/kernel/operations/operation.ts";
import type { ConditionName } from "#core/monitoring/alerts/conditions/find-conditions.ts";
import type { ChannelMessage } from "#core/monitoring/channels/index.ts";
import type { ChannelKind, Severity } from "#core/monitoring/channels/names.ts";
import type { AuditEntry } from "#core/platform/audit/contract.ts";
import type { restoreApprovals } from "#core/platform/clusters/names.ts";
import type { DrillPhase, DrillState } from "#core/restore/drills/names.ts";
import type { RestorePhase, RestoreState, RestoreStep } from "#core/restore/full/names.ts";
import type { PartialRestoreState } from "#core/restore/partial/names.ts";
import type { RestoreVerdict } from "#core/restore/verdict/verdict.ts";
import type { Tx } from "./database.ts";
import { type ColumnTypes, columnValues } from "./generated/columns.ts";

const core = path.join(import.meta.dirname, "../..");
const lists: Record<string, Record<string, readonly string[]>> = columnValues;

// The type checker runs the first two tests.
it("the compiler refuses an unknown value in data, in where and in a comparison", () => {
  const neverCalled = async ({ copy, destination }: Tx) => {
    await copy.updateMany({ where: { state: { not: { in: ["good"] } } }, data: { state: "expired" } });
    await destination.updateMany({ where: { heldFor: { not: null } }, data: { heldFor: null } });
    // @ts-expect-error
    await copy.updateMany({ data: { state: "god" } });
    // @ts-expect-error
    await copy.updateMany({ data: { state: { set: "god" } } });
    // @ts-expect-error
    await copy.count({ where: { state: "god" } });
    // @ts-expect-error: a state of another table
    await copy.count({ where: { OR: [{ state: { in: ["good", "verified"] } }] } });
    // @ts-expect-error
    await copy.count({ where: { state: { not: "god" } } });
    // @ts-expect-error
    await destination.count({ where: { heldFor: { notIn: ["mising"] } } });
    // @ts-expect-error
    (await copy.findMany({ select: { state: true } })).filter(({ state }) => state !== "god");
    // @ts-expect-error
    (await copy.groupBy({ by: ["state"] })).filter(({ state }) => state === "god");
  };
  expectTypeOf(neverCalled).toBeFunction();
});

it("the schema and the features have the same lists", () => {
  expectTypeOf<ColumnTypes["Alarm"]>().toEqualTypeOf<{ condition: ConditionName; severity: Severity }>();
  expectTypeOf<ColumnTypes["AuditEntry"]>().toEqualTypeOf<{
    actorKind: AuditEntry["actorKind"];
    door: RequestContext["door"];
    outcome: AuditEntry["outcome"];
  }>();
  expectTypeOf<ColumnTypes["Channel"]>().toEqualTypeOf<{ kind: ChannelKind; leastSeverity: Severity }>();
  expectTypeOf<ColumnTypes["Cluster"]["restoreApproval"]>().toEqualTypeOf<
    (typeof restoreApprovals)[number]
  >();
  expectTypeOf<ColumnTypes["Copy"]["state"]>().toEqualTypeOf<CopyState>();
  expectTypeOf<ColumnTypes["Delivery"]["kind"]>().toEqualTypeOf<ChannelMessage["kind"]>();
  expectTypeOf<ColumnTypes["Destination"]>().toEqualTypeOf<{
    kind: DestinationKind;
    heldFor: DestinationHoldState;
    databaseChoice: DatabaseChoice;
    encryptionChoice: Exclude<EncryptionState, "encrypted" | "undecided">;
  }>();
  expectTypeOf<ColumnTypes["Drill"]["state"]>().toEqualTypeOf<DrillState>();
  expectTypeOf<ColumnTypes["Drill"]["phase"]>().toEqualTypeOf<DrillPhase>();
  expectTypeOf<ColumnTypes["Recovery"]["state"]>().toEqualTypeOf<PartialRestoreState>();
  expectTypeOf<ColumnTypes["Loss"]["level"]>().toEqualTypeOf<(typeof lossLevels)[number]>();
  expectTypeOf<ColumnTypes["Restore"]>().toEqualTypeOf<{
    state: RestoreState;
    phase: RestorePhase;
    verdict: RestoreVerdict;
  }>();
  expectTypeOf<ColumnTypes["RestoreEvent"]["step"]>().toEqualTypeOf<RestoreStep | "">();
  expectTypeOf<ColumnTypes["ScheduleRun"]["state"]>().toEqualTypeOf<RunState>();
  expectTypeOf<Omit<ColumnTypes["Snapshot"], "drillState">>().toEqualTypeOf<{
    state: SnapshotState;
    source: SnapshotSource;
    mode: SnapshotMode;
    phase: TakePhase;
    failureCode: ErrorCode;
  }>();
});

it("every column that is named like a state has a list of values", () => {
  const schema = readFileSync(path.join(core, "..", "prisma", "schema.prisma"), "utf8");
  const named =
    /^ +(\w*(?:state|status|phase|kind|mode|source|trigger|verdict|outcome|severity|code)) +String/gim;
  const untyped = [...schema.matchAll(/^model (\w+) \{$(.*?)^\}/gms)].flatMap(([, table = "", body = ""]) =>
    [...body.matchAll(named)]
      .filter(([, column = ""]) => !lists[table]?.[column])
      .map(([, column]) => `${table}.${column}`),
  );
  expect(untyped).toEqual([]);
});

/** The texts that SQL compares with a typed column or writes to it, and that no table named in the file has there. */
function unknownValues(source: string): string[] {
  const named = Object.entries(lists).filter(([table]) => source.includes(`"${table}"`));
  const uses =
    /"(\w+)"[`)}]*\s+(?:=|<>|!=|IN|NOT IN|WHEN)\s+\(?((?:'[^']*'(?:,\s*| THEN | ELSE | WHEN )?)+)/g;
  return [...source.matchAll(uses)].flatMap(([, column = "", texts = ""]) => {
    const tables = named.length > 0 ? named : Object.entries(lists);
    const known = tables.flatMap(([, columns]) => columns[column] ?? []);
    const values = [...texts.matchAll(/'([^']*)'/g)].map(([, value = ""]) => value);
    return known.length === 0 ? [] : values.filter((value) => !known.includes(value));
  });
}

it("plain SQL uses only values from the lists", () => {
  const wrong = `UPDATE "Copy" SET "state" = 'god' WHERE "c"."state" IN ('good', 'verified') AND "id" = 'x'`;
  expect(unknownValues(wrong)).toEqual(["god", "verified"]);
  const found = readdirSync(core, { recursive: true, encoding: "utf8" })
    .filter((file) => file.endsWith(".ts") && !/\.test\.ts$|^db\/generated\//.test(file))
    .flatMap((file) =>
      unknownValues(readFileSync(path.join(core, file), "utf8")).map((value) => `${file}: ${value}`),
    );
  expect(found).toEqual([]);
});
