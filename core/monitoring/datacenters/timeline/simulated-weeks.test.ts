import { expect, it } from "vitest";
import type { ChangeType } from "#core/engine/archive/changes/index.ts";
import { parseSummaryChanges } from "#core/inspect/changes/index.ts";
import { hourMs } from "#core/kernel/time/durations.ts";
import { createTimeZoneConverter } from "#core/kernel/time/time-zone.ts";
import { buildSummaryColumns, classifyChanges, listKeys } from "#testing/data/summaries.ts";
import { toPlainText } from "../phrase.ts";
import { sumBackground } from "./change-digests.ts";
import { describeChanges } from "./change-text.ts";
import { foldRoutineRows } from "./folding.ts";
import { createTimelineRow } from "./timeline-rows.ts";

const weekHours = 168;
const apps = ["shop/", "billing/", "search/"];

/** Two weeks of hourly snapshots: heartbeats, Vault's leases, services that come and go, and two deploys a day. */
function simulateBusyCluster(seed: number) {
  let state = seed;
  const random = () => {
    state = (state * 48_271) % 2_147_483_647;
    return state / 2_147_483_647;
  };
  const between = (min: number, max: number) => min + Math.floor(random() * (max - min + 1));
  const leasesByEnd = new Map<number, string[]>();
  return Array.from({ length: 2 * weekHours }, (_, hour) => {
    const keys = new Map<string, ChangeType>(listKeys("heartbeats/", 20).filter(() => random() < 0.95));
    keys.set("vault/sys/counters/requests", "changed");
    if (random() < 0.7) keys.set("jobs/queue/cursor", "changed");
    for (let lease = between(5, 25); lease > 0; lease -= 1) {
      const end = hour + between(1, 12);
      const names = ["expire/id", "token/id", "token/accessor"].map(
        (folder) => `vault/sys/${folder}/${hour}-${lease}`,
      );
      leasesByEnd.set(end, [...(leasesByEnd.get(end) ?? []), ...names]);
      for (const name of names) keys.set(name, "added");
    }
    for (const name of leasesByEnd.get(hour) ?? []) keys.set(name, "removed");
    const isOfficeHour = hour % 24 >= 8 && hour % 24 < 18;
    const deploys = apps.filter(() => isOfficeHour && random() < 2 / 10 / apps.length);
    for (const app of deploys) {
      const share = random();
      const size = share < 0.4 ? between(1, 3) : share < 0.8 ? between(4, 15) : between(16, 60);
      const first = between(0, 59);
      for (let at = first; at < first + size; at += 1)
        keys.set(`${app}${["", "config/", "db/"][Math.floor((at % 60) / 20)]}key-${at % 60}`, "changed");
    }
    const services = random() < 0.7 ? between(1, 8) : 0;
    const columns = buildSummaryColumns({
      keys,
      records: [{ kind: "service", added: services, removed: services }],
    });
    return {
      deploys,
      summary: parseSummaryChanges({ id: `${hour}`, takenAt: new Date(hour * hourMs), ...columns }),
    };
  });
}

function drawSecondWeek(seed: number) {
  const hours = simulateBusyCluster(seed);
  const history = hours.map(({ summary }) => summary);
  const week = classifyChanges(history.slice(weekHours), history).toReversed();
  const rows = foldRoutineRows(
    week.map(({ id, foreground }) =>
      createTimelineRow({
        id,
        kind: "snapshot",
        at: new Date(Number(id) * hourMs),
        title: describeChanges(foreground),
      }),
    ),
    new Map(
      week
        .filter(({ foreground }) => foreground.length === 0)
        .map(({ id, background }) => [id, sumBackground(background)]),
    ),
    0,
    createTimeZoneConverter("UTC"),
  );
  const titles = new Map(rows.map(({ row }) => [row.id, toPlainText(row.title)]));
  const deploys = hours
    .slice(weekHours)
    .flatMap(({ deploys, summary }) => deploys.map((app) => titles.get(summary.id)?.includes(app) === true));
  return { rows: rows.length, deploys };
}

it("a busy cluster names 95% of its deploys outside the folds, in at most eight rows a day", () => {
  const weeks = [1_001, 20_002, 300_003, 4_000_004, 50_000_005].map(drawSecondWeek);
  const deploys = weeks.flatMap((week) => week.deploys);
  expect(deploys.length).toBeGreaterThan(50);
  expect(deploys.filter(Boolean).length / deploys.length).toBeGreaterThanOrEqual(0.95);
  expect(weeks.reduce((sum, { rows }) => sum + rows, 0) / weeks.length / 7).toBeLessThanOrEqual(8);
});
