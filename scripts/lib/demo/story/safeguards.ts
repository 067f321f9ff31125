import { randomBytes } from "node:crypto";
import { usualRules } from "#core/backup/retention/names.ts";
import type { Caller } from "#core/kernel/operations/operation.ts";
import type { Datacenter } from "#core/kernel/operations/scope.ts";
import { clusterId, dc1, dc2, type Stage, waitForJob } from "./stage.ts";

/** Names the cluster, and sets up all safeguards except the drills. */
export async function protect({ act, runtime, webhookUrl, everyHours }: Stage, admin: Caller): Promise<void> {
  await act(admin, "clusters.update", { id: clusterId, name: "demo" });
  await waitForJob("both datacenters", async () => {
    await runtime.checkLive();
    const { datacenters } = await act(admin, "clusters.datacenters", {});
    return datacenters.filter(({ state }) => state === "ok").length === 2 || null;
  });
  for (const dc of [dc1, dc2]) await takeSnapshot({ act }, admin, { ...dc, note: "first snapshot" });
  await act(admin, "schedules.save", { clusterId, cron: `0 */${everyHours} * * *`, timeZone: "UTC" });
  // Records the schedule's RPO today. Otherwise, the evidence report would date it from the first page that asks for it.
  await act(admin, "clusters.datacenters", {});
  await act(admin, "retention.save", { clusterId, ...usualRules });
  const secret = `whsec_${randomBytes(24).toString("base64")}`;
  const config = { kind: "webhook", url: webhookUrl, secret } as const;
  await act(admin, "alerts.saveChannel", { name: "the demo's terminal", config });
  const reason = "The demo runs on one host, and deletes its data when it ends.";
  await act(admin, "protection.markNotNeeded", { clusterId, fact: "copy", reason });
}

/** @returns the snapshot's ID, once it is verified. */
export async function takeSnapshot(
  { act }: Pick<Stage, "act">,
  caller: Caller,
  input: Datacenter & { note: string; mode?: "stale"; pin?: boolean },
): Promise<string> {
  const { id } = await act(caller, "snapshots.take", input);
  const { state, failureText } = await waitForJob("a snapshot", async () => {
    const snapshot = await act(caller, "snapshots.get", { id });
    return snapshot.state === "taking" ? null : snapshot;
  });
  if (state !== "verified") throw new Error(`A snapshot is ${state}. ${failureText ?? ""}`);
  return id;
}

/** Waits until the schedule has taken the snapshots that were due at that time. */
export async function waitForSchedule({ act }: Stage, admin: Caller, dueMs: number): Promise<void> {
  const runs = await waitForJob("the scheduled snapshots", async () => {
    const { rows } = await act(admin, "schedules.runs", { limit: 2 });
    const ended = rows.filter(({ dueAt, state }) => Date.parse(dueAt) >= dueMs && state !== "running");
    return ended.length === 2 ? ended : null;
  });
  const bad = runs.find(({ state }) => state !== "verified");
  if (bad !== undefined) throw new Error(`A scheduled snapshot is ${bad.state}. ${bad.text ?? ""}`);
}

/** Saves a weekly drill that runs at this time. */
export async function scheduleDrill({ act }: Stage, admin: Caller, dc: Datacenter, atMs: number) {
  const at = new Date(atMs);
  const cron = `${at.getUTCMinutes()} ${at.getUTCHours()} * * ${at.getUTCDay()}`;
  await act(admin, "drills.saveSchedule", { ...dc, cron });
}

/** A drill that doesn't pass, for example for lack of memory, doesn't end the story: the page shows it. */
export async function waitForDrill({ act }: Stage, admin: Caller, dc: Datacenter): Promise<void> {
  await waitForJob(`the drill of ${dc.datacenter}`, async () => {
    const { rows } = await act(admin, "drills.list", {});
    return rows.find(({ datacenter, state }) => datacenter === dc.datacenter && state !== "running") ?? null;
  });
}
