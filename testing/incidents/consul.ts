import { cpSync, rmSync } from "node:fs";
import path from "node:path";
import { startConsulServer } from "../consul-cluster.ts";
import { askConsul, callConsul, fetchArchive } from "../consul-http.ts";
import { makeTempFolder, removeTempFolder } from "../leftovers.ts";
import { waitFor } from "../wait-for.ts";
import {
  accessorOf,
  application,
  configEntries,
  firstKeys,
  jobFolder,
  landmark,
  type Records,
  recordsIn,
  tokens,
  toValue,
  typeOf,
} from "./records.ts";

export type StoryConsul = Awaited<ReturnType<typeof startStoryConsul>>;
/** Every story starts from the `first` image. A server with an `empty` disk is a new one. */
export type Disk = "first" | "night" | "empty" | "own";

/** One server with ACLs, whose disk can be saved and replaced. */
export async function startStoryConsul() {
  const cluster = await startConsulServer({ acl: true });
  const { server } = cluster;
  const target = cluster.target();
  const images = makeTempFolder("snapkeep-disks-");
  const call = <Answer>(method: string, route: string, body?: unknown): Promise<Answer> =>
    callConsul<Answer>(target, method, `/v1/${route}`, body);

  /** @param value undefined deletes the record */
  function set(name: string, value: string | undefined): Promise<unknown> {
    if (typeOf(name) === "key") return call(value ? "PUT" : "DELETE", `kv/${name}`, value);
    if (typeOf(name) === "config entry")
      return value
        ? call("PUT", "config", { Kind: "service-defaults", Name: name, ExternalSNI: value })
        : call("DELETE", `config/service-defaults/${name}`);
    if (typeOf(name) === "policy")
      return value
        ? call("PUT", "acl/policy", {
            Name: name,
            Description: value,
            Rules: 'key_prefix "" { policy = "read" }',
          })
        : call<{ ID: string }>("GET", `acl/policy/name/${name}`).then(({ ID }) =>
            call("DELETE", `acl/policy/${ID}`),
          );
    const token = {
      AccessorID: accessorOf(name),
      Description: value,
      ...(name === application.token
        ? { SecretID: application.secret, Policies: [{ Name: application.policy }] }
        : { ServiceIdentities: [{ ServiceName: "web" }] }),
    };
    return value ? call("PUT", "acl/token", token) : call("DELETE", `acl/token/${token.AccessorID}`);
  }

  const read = (): Promise<Records> =>
    waitFor("Consul's records", async () => {
      const others = [];
      for (const route of ["acl/policies", "acl/tokens", "config/service-defaults"])
        others.push(await call("GET", route));
      const { status, text } = await askConsul(target, "GET", "/v1/kv/?recurse&consistent");
      const keys: { Value: string }[] = status === 404 ? [] : JSON.parse(text);
      return recordsIn(JSON.stringify([keys.map(({ Value }) => atob(Value)), others]));
    });

  /** Autopilot reports the raft index up to two seconds late. */
  async function waitForAutopilot(): Promise<void> {
    const { Stats } = await call<{ Stats: { raft: { last_log_index: string } } }>("GET", "agent/self");
    await waitFor("autopilot's index", async () => {
      const { Servers } = await call<{ Servers: { LastIndex: number }[] }>(
        "GET",
        "operator/autopilot/health",
      );
      return Servers.find(({ LastIndex }) => LastIndex >= Number(Stats.raft.last_log_index)) ?? null;
    });
  }

  async function saveDisk(disk: "first" | "night"): Promise<void> {
    await server.pause();
    rmSync(path.join(images, disk), { recursive: true, force: true });
    cpSync(server.dataFolder, path.join(images, disk), { recursive: true });
    server.resume();
  }

  for (const name of [...firstKeys, application.policy, ...tokens, ...configEntries])
    await set(name, toValue(name, 0));
  for (const name of ["input", "state"]) await set(`${jobFolder}${name}`, "done");
  await call("PUT", "catalog/register", {
    Node: landmark,
    Address: "127.0.0.1",
    NodeMeta: { note: toValue(landmark, 0) },
  });
  await saveDisk("first");
  return {
    server,
    target,
    set,
    read,
    saveDisk,
    waitForAutopilot,
    /** Whether Consul lets the application read a key, which needn't exist. */
    doesApplicationWork: async (): Promise<boolean> =>
      (await askConsul({ ...target, token: application.secret }, "GET", "/v1/kv/any")).status === 404,
    deleteFolder: (folder: string): Promise<unknown> => call("DELETE", `kv/${folder}?recurse`),
    save: (): Promise<Buffer> => fetchArchive(target),
    restore: (archive: Buffer | undefined): Promise<unknown> => call("PUT", "snapshot", archive),
    /** Stands for the writes of agents, which change no record of the story. */
    async raiseIndex(by: number): Promise<void> {
      for (let count = 0; count < by; count += 1) await set("nothing", undefined);
    },
    async startFrom(disk: Disk): Promise<void> {
      await server.kill();
      if (disk !== "own") rmSync(server.dataFolder, { recursive: true, force: true });
      if (disk === "first" || disk === "night")
        cpSync(path.join(images, disk), server.dataFolder, { recursive: true });
      await server.restart();
      await read();
      await waitForAutopilot();
    },
    async stop(): Promise<void> {
      await cluster.stop();
      removeTempFolder(images);
    },
  };
}
