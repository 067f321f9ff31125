// The demo without its story, for `--once` and for the user's own Consul. It only reads from Consul.
import { randomBytes } from "node:crypto";
import { setTimeout as sleep } from "node:timers/promises";
import type { OutputOf } from "#testing/runtime.ts";
import { type ProgressStep, withStep } from "../say.ts";
import { ScriptError } from "../script-error.ts";
import { ApiClient } from "./api-client.ts";

async function waitForDatacenters(api: ApiClient): Promise<string[]> {
  for (let attempt = 0; attempt < 40; attempt++) {
    const { datacenters } = await api.get<OutputOf<"clusters.datacenters">>("/api/v1/datacenters");
    const names = datacenters.filter((dc) => dc.state === "ok").map((dc) => dc.datacenter);
    if (names.length > 0) return names;
    await sleep(500);
  }
  throw new ScriptError("No datacenter found at CONSUL_HTTP_ADDR. Check the address and the token.");
}

async function takeSnapshot(
  api: ApiClient,
  clusterId: string,
  datacenter: string,
  step: ProgressStep,
): Promise<string> {
  const { id } = await api.post<OutputOf<"snapshots.take">>("/api/v1/snapshots", {
    clusterId,
    datacenter,
    mode: "consistent",
  });
  for (;;) {
    const row = await api.get<OutputOf<"snapshots.get">>(`/api/v1/snapshots/${id}`);
    if (row.state === "verified")
      return `index ${row.raftIndex}, ${((row.archiveBytes ?? 0) / 1_000).toFixed(0)} kB, verified`;
    if (row.state !== "taking") {
      throw new ScriptError(
        `The snapshot of ${datacenter} ${row.state === "failed" ? "failed" : `is ${row.state}`}. ${row.failureText ?? ""}`,
      );
    }
    step.detail(row.progress?.phase ?? "");
    await sleep(200);
  }
}

/**
 * Creates the administrator, and takes a snapshot of each datacenter.
 * @param datacenters default: those that Snapkeep finds
 * @returns the only account
 */
export async function takeFirstSnapshots(
  url: string,
  setupToken: string | null,
  datacenters: string[] | undefined,
): Promise<{ username: string; password: string }[]> {
  const api = new ApiClient(url);
  const admin = { username: "admin", password: randomBytes(12).toString("base64url") };
  await withStep("Creating the administrator", () => api.post("/api/v1/setup", { setupToken, ...admin }));
  const { clusters } = await api.get<OutputOf<"clusters.list">>("/api/v1/clusters");
  const cluster = clusters.find((candidate) => candidate.source === "environment") ?? clusters[0];
  if (cluster === undefined)
    throw new ScriptError("Snapkeep has no cluster, although CONSUL_HTTP_ADDR is set.");
  for (const datacenter of datacenters ?? (await waitForDatacenters(api))) {
    await withStep(`Taking a snapshot of ${datacenter}`, (step) =>
      takeSnapshot(api, cluster.id, datacenter, step),
    );
  }
  return [admin];
}
