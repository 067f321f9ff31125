// Lets time pass by running Snapkeep's workers in turn, and checks its notifications and retention on the way.
import { existsSync } from "node:fs";
import { usualRules } from "#core/backup/retention/names.ts";
import { hourMs, minuteMs } from "#core/kernel/time/durations.ts";
import { clusterId } from "../runtime.ts";
import { waitFor } from "../wait-for.ts";
import { firstKeys, typeOf } from "./records.ts";
import { limitFor, reportDamage } from "./report-damage.ts";
import { dc1, type Scene } from "./scene.ts";

/** A day skips most of its hourly runs, so retention keeps that many fewer snapshots. */
const runsPerDay = 3;

/** The setup's plan, without copies and drills. */
export async function setUpPlan(scene: Scene): Promise<void> {
  const { execute, runtime, take } = scene.snapkeep;
  await runtime.checkLive();
  await execute("retention.save", { clusterId, ...usualRules, last: runsPerDay, hourly: 4 * runsPerDay });
  await execute("schedules.save", { clusterId, cron: "0 * * * *", timeZone: "UTC" });
  for (const fact of ["copy", "drill"] as const)
    await execute("protection.markNotNeeded", { clusterId, fact });
  await take();
  await scene.readSnapshots();
  await execute("alerts.saveChannel", { name: "chat", config: scene.channel.config });
}

export async function pass(scene: Scene, ms: number): Promise<void> {
  const { runtime, execute, logLines } = scene.snapkeep;
  scene.clock.skip(ms);
  await runtime.runSchedules();
  await waitFor("the scheduled run", async () => {
    const { places } = await execute("schedules.list", {});
    return places.find(({ lastRun }) => lastRun?.state !== "running") ?? null;
  });
  await runtime.checkLive();
  await runtime.followOutages();
  await runtime.checkRemovals();
  await scene.readSnapshots();
  await runtime.summarize();
  await runtime.watch();
  scene.checkedNames = new Set(scene.live.keys());
  readChannel(scene);
  logLines.length = 0;
}

function readChannel({ channel, model, untold, faults, log }: Scene): void {
  for (const { kind, severity, condition, title, detail } of channel.received.splice(0)) {
    // The skipped runs of a day cause this alert.
    if (condition === "overdue") continue;
    log(`    channel: ${kind} ${severity}: ${title} ${detail}`);
    if (kind !== "raised") continue;
    if (model.accidents === 0) faults.add(`Ordinary life sends the alert ${condition}`);
    untold.clear();
  }
}

/** The manual promises an alert within minutes for ten old keys or a config entry, and for old values after a snapshot. */
async function checkTold(scene: Scene, hasSnapshot: boolean): Promise<void> {
  for (const [accident, names] of scene.untold) {
    const damage = scene.damage().filter((record) => names.includes(record.name) && !limitFor(scene, record));
    const missing = damage.filter(({ kind }) => kind === "missing");
    // Defaults count, too, unless all names are back.
    const lostKeys = damage.filter(
      ({ name, kind }) => firstKeys.includes(name) && /missing|default/.test(kind),
    );
    const isLoss =
      (lostKeys.length >= 10 && missing.some(({ name }) => typeOf(name) === "key")) ||
      missing.some(({ name }) => typeOf(name) === "config entry" || typeOf(name) === "policy");
    const wentBack = hasSnapshot && damage.some(({ kind }) => kind === "outdated" || kind === "revived");
    if (!isLoss && !wentBack) continue;
    const { offer } = await scene.snapkeep.execute("datacenters.get", dc1);
    if (!isLoss && offer?.proof?.isRecurring && scene.model.accidents >= 3) scene.limits.add("thirdTime");
    else scene.faults.add(`No channel hears of ${accident}`);
    scene.untold.delete(accident);
  }
}

/** Long enough for Snapkeep to find and confirm a deletion. */
export async function passMinutes(scene: Scene): Promise<void> {
  await pass(scene, minuteMs);
  await pass(scene, 3 * minuteMs);
  await checkTold(scene, false);
}

export async function passToRun(scene: Scene, hours = 1): Promise<void> {
  await scene.consul.raiseIndex(5);
  await pass(scene, hours * hourMs - (scene.clock.nowMs() % hourMs) + 1_000);
  if (scene.untold.size === 0 || scene.damage().length === 0) return;
  await pass(scene, 3 * minuteMs);
  await checkTold(scene, true);
}

export async function passDays(scene: Scene, days: number): Promise<void> {
  const { runtime, archivePath } = scene.snapkeep;
  for (let run = 0; run < days * runsPerDay; run += 1) {
    await passToRun(scene, 24 / runsPerDay);
    await runtime.sweep();
    for (const damage of scene.damage())
      if (!damage.snapshotIds.some((id) => existsSync(archivePath(id))))
        reportDamage(scene, "Retention has deleted the last snapshot that could repair it", damage);
  }
  // A critical loss doesn't expire.
  const isCritical = scene.live.size < firstKeys.length / 2;
  for (const { name, kind } of scene.damage()) {
    const ignoredDays = (scene.ignoredDays.get(name) ?? 0) + days;
    scene.ignoredDays.set(name, ignoredDays);
    if (ignoredDays >= 3 && !(isCritical && kind === "missing"))
      scene.excuses.set(name, kind === "missing" ? "ignoredWarning" : "ignoredOffer");
  }
}
