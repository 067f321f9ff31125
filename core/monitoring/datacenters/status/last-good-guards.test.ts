import { expect, it } from "vitest";
import { afterRestoreName, lossCheckName } from "#core/backup/snapshots/names.ts";
import { chooseLastGoodSnapshot } from "./last-good.ts";

const origins = {
  check: { source: "schedule", byName: lossCheckName },
  restore: { source: "schedule", byName: afterRestoreName },
  schedule: { source: "schedule", byName: "schedule" },
  namesake: { source: "manual", byName: lossCheckName },
};
type Origin = keyof typeof origins;
type LossSpan = Parameters<typeof chooseLastGoodSnapshot>[1][number];

const loss = (startedMs: number, endedMs: number | null = null): LossSpan => ({
  startedAt: new Date(startedMs),
  endedAt: endedMs === null ? null : new Date(endedMs),
  originalParts: null,
});
const partlyBack = { ...loss(1), originalParts: [] };

// The position of a snapshot is also its time.
it.each<[number, string, Origin[], LossSpan[]]>([
  [0, "the second look lacks the records", ["schedule", "check"], [loss(1)]],
  [0, "two accidents had a second look each", ["schedule", "check", "check"], [loss(1), loss(2)]],
  [1, "the schedule took the damaged one", ["schedule", "schedule"], [loss(1)]],
  [1, "a user with the check's name took it", ["schedule", "namesake"], [loss(1)]],
  [1, "the schedule ran before the second look", ["schedule", "schedule", "check"], [loss(1)]],
  [1, "the loss was marked as intended", ["schedule", "check"], []],
  [0, "no earlier one is left", ["check"], [loss(0)]],
  [1, "the loss began after it", ["schedule", "check"], [loss(2)]],
  [2, "the records are back in it", ["schedule", "check", "check"], [loss(1, 2)]],
  [1, "an earlier check shows them back", ["schedule", "check", "check"], [loss(0, 1), loss(2)]],
  [0, "a second folder is still missing", ["schedule", "check", "restore"], [loss(1, 2), loss(1)]],
  [2, "a restore has brought everything back", ["schedule", "check", "restore"], [loss(1, 2)]],
  [1, "a restore undid a deploy before the loss", ["schedule", "restore", "check"], [loss(2)]],
  [0, "only some are back", ["schedule", "check", "check"], [partlyBack]],
  [2, "the scheduled one lacks even those", ["schedule", "schedule", "check"], [partlyBack]],
  [2, "the scheduled one shows another loss, too", ["schedule", "schedule", "check"], [loss(0), loss(1, 2)]],
])("lastGood is snapshot %i if %s", async (expected, _, history, losses) => {
  const [latest, ...earlier] = history
    .map((origin, position) => ({
      ...origins[origin],
      id: String(position),
      takenAt: new Date(position).toISOString(),
      archiveBytes: null,
    }))
    .reverse();
  const chosen = latest && (await chooseLastGoodSnapshot(latest, losses, async () => earlier.shift()));
  expect(chosen?.id).toBe(String(expected));
});
