import { preflightNames, type RestoreDetail } from "#core/restore/full/contract.ts";
import { startConsulServer } from "./consul-cluster.ts";
import { readKey, writeKey } from "./consul-http.ts";
import { seedKeys } from "./consul-seed.ts";
import { startFaultProxy } from "./fault-proxy.ts";
import { startKillableServer } from "./killable-server.ts";
import { removeTempFolder } from "./leftovers.ts";
import { quickRestores } from "./restore-fixture.ts";
import { clusterId } from "./runtime.ts";
import { waitFor } from "./wait-for.ts";

export type KillableFixture = Awaited<ReturnType<typeof openKillableFixture>>;

/**
 * The requests of a restore that tests pause or break: sending the archive, and fetching a snapshot for the comparison.
 */
export const put = { method: "PUT", path: "/v1/snapshot" };
export const get = { method: "GET", path: "/v1/snapshot" };

/**
 * A Consul, a fault proxy, and a Snapkeep with one snapshot in a separate process, which can be killed during a
 * restore.
 */
export async function openKillableFixture() {
  const consul = await startConsulServer({ dev: true });
  await seedKeys({ client: consul.target(), count: 200 });
  const proxy = await startFaultProxy({ target: consul.target().httpAddress });
  const options = { consulAddress: proxy.address, token: null };
  let snapkeep = await startKillableServer({ ...options, env: quickRestores });
  const { id: snapshotId } = await snapkeep.take();
  const target = { snapshotId, clusterId, datacenter: "dc1" };
  const current = () => snapkeep;
  return {
    consul,
    proxy,
    target,
    snapkeep: current,
    ...restoreWords(current, target),
    mark: createMarks(consul.target()),
    /** Kills Snapkeep, runs `between`, and starts Snapkeep again. */
    async killAndStartAgain(
      between: () => unknown = () => undefined,
      more: Record<string, string> = {},
    ): Promise<void> {
      await snapkeep.kill();
      await between();
      const { dataFolder } = snapkeep;
      const env = { ...quickRestores, ...more };
      snapkeep = await startKillableServer({ ...options, env, dataFolder });
    },
    /** Ends all faults after the proxy has noticed that the killed Snapkeep is gone. */
    async letGo(): Promise<void> {
      await waitFor("the proxy to drop what it held", async () =>
        proxy.requests.every(({ method, finished }) => finished || method !== "PUT") ? true : null,
      );
      await proxy.clear();
    },
    async close(): Promise<void> {
      await snapkeep.kill();
      await proxy.stop();
      await consul.stop();
      removeTempFolder(snapkeep.dataFolder);
    },
  };
}

function createMarks(target: { httpAddress: string }) {
  let marks = 0;
  /** Writes a key that the snapshot doesn't contain. It remains exactly if nothing was replaced. */
  return async (): Promise<() => Promise<boolean>> => {
    marks += 1;
    const key = `mark-${marks}`;
    await writeKey(target, key, "written after the snapshot");
    return async () =>
      (await waitFor("Consul to answer", async () => ({ is: (await readKey(target, key)) !== null }))).is;
  };
}

export function restoreWords(
  snapkeep: () => Pick<Awaited<ReturnType<typeof startKillableServer>>, "execute" | "auditRows">,
  target: { snapshotId: string; clusterId: string; datacenter: string },
) {
  const read = (id: string) => snapkeep().execute("restores.get", { id });
  /** Runs a preflight. @returns the input for the restore. */
  async function look() {
    const { id: preflightId } = await snapkeep().execute("restores.startPreflight", target);
    await waitFor("the preflight", async () => {
      const { state, failureText } = await snapkeep().execute("restores.preflight", { id: preflightId });
      if (state === "failed") throw new Error(failureText ?? "The preflight failed.");
      return state === "ready" ? state : null;
    });
    const given = { accepted: [...preflightNames], confirmDatacenter: "dc1", reason: "a test" };
    return { ...target, preflightId, ...given };
  }
  const start = async (input: Awaited<ReturnType<typeof look>>): Promise<string> =>
    (await snapkeep().execute("restores.start", input)).id;
  return {
    read,
    look,
    start,
    begin: async () => start(await look()),
    inPhase: (id: string, phase: RestoreDetail["phase"]) =>
      waitFor(`restore ${id} to be ${phase}`, async () => ((await read(id)).phase === phase ? true : null)),
    ended: (id: string) =>
      waitFor(`restore ${id} to end`, async () => {
        const row = await read(id);
        return row.state === "running" || row.state === "interrupted" ? null : row;
      }),
    /** The outcomes in the restore's audit entries, in order. */
    async outcomes({ correlationId }: Pick<RestoreDetail, "correlationId">): Promise<string[]> {
      const rows = await snapkeep().auditRows();
      const own = rows.filter((row) => row.correlationId === correlationId && row.action === "restore.run");
      return own.map(({ outcome }) => outcome);
    },
  };
}
