import { randomUUID } from "node:crypto";
import { mkdir, writeFile } from "node:fs/promises";
import { setTimeout as sleep } from "node:timers/promises";
import { z } from "zod";
import type { ConsulBinary } from "./binary.ts";
import { toTempConsulConfig } from "./config.ts";
import { DrillFailed, describeConsulExit } from "./failure.ts";
import { type ApiAnswer, createTempConsulApi, type TempConsulApi } from "./http.ts";
import { getTempConsulConfigPath } from "./leftovers.ts";
import { findFreePorts } from "./ports.ts";
import { killConsulsAndRemoveFolder, startTempConsulProcess, type TempConsulProcess } from "./process.ts";

const startAttempts = 5;
const pollMs = 50;

type TempConsulStartOptions = {
  readonly binary: ConsulBinary;
  /** `startTempConsul` creates it, and `consul.remove` removes it. */
  readonly folder: string;
  readonly datacenter: string;
  readonly signal: AbortSignal;
};

export type TempConsul = {
  readonly api: TempConsulApi;
  readonly consul: TempConsulProcess;
  /** Resolves when there is a leader that serves consistent reads with our token. */
  readonly waitUntilReady: () => Promise<void>;
  readonly readAppliedIndex: () => Promise<number>;
};

/**
 * Starts a separate Consul that is ready to receive an archive.
 * @throws DrillFailed with Consul's words, after removing all its files.
 */
export async function startTempConsul(options: TempConsulStartOptions): Promise<TempConsul> {
  for (let attempt = 1; ; attempt += 1) {
    const tempConsul = await launchConsul(options);
    try {
      await tempConsul.waitUntilReady();
      return tempConsul;
    } catch (error) {
      const wasPortTaken = /address already in use|bind: /.test(tempConsul.consul.getLog());
      await tempConsul.consul.killAndRemoveFolder();
      if (!wasPortTaken || attempt === startAttempts || options.signal.aborted) throw error;
    }
  }
}

async function launchConsul({
  binary,
  folder,
  datacenter,
  signal,
}: TempConsulStartOptions): Promise<TempConsul> {
  const token = randomUUID();
  const ports = await findFreePorts();
  try {
    signal.throwIfAborted();
    await mkdir(folder, { recursive: true, mode: 0o700 });
    await mkdir(`${folder}/tmp`, { mode: 0o700 });
    const config = toTempConsulConfig({ version: binary.version, datacenter, folder, ports, token });
    await writeFile(getTempConsulConfigPath(folder), JSON.stringify(config), { mode: 0o600 });
  } catch (error) {
    await killConsulsAndRemoveFolder(folder);
    throw error;
  }
  const consul = startTempConsulProcess(binary, folder);
  const api = createTempConsulApi(ports.http, token, signal);
  return {
    api,
    consul,
    waitUntilReady: () => waitUntilReady(api, consul, binary.version, signal),
    readAppliedIndex: async () => parseAppliedIndex(await api.get("/v1/agent/self")),
  };
}

async function waitUntilReady(
  api: TempConsulApi,
  consul: TempConsulProcess,
  version: string,
  signal: AbortSignal,
): Promise<void> {
  for (;;) {
    signal.throwIfAborted();
    if (consul.hasEnded()) throw new DrillFailed(describeConsulExit(consul, version));
    // After a restore, Consul responds with 403 until the leader has created our token again, and with 500 without a
    // leader.
    const answer = await api.get("/v1/kv/snapkeep-drill-ready?consistent").catch(() => null);
    if (answer?.status === 200 || answer?.status === 404) return;
    await sleep(pollMs, undefined, { signal }).catch(() => undefined);
  }
}

const selfSchema = z.object({ Stats: z.object({ raft: z.object({ applied_index: z.coerce.number() }) }) });

function parseAppliedIndex({ status, text }: ApiAnswer): number {
  const parsed = status === 200 ? selfSchema.safeParse(JSON.parse(text)) : null;
  // With 0, the comparison uses only the archive's raft index to recognize what Consul wrote later.
  return parsed?.success === true ? parsed.data.Stats.raft.applied_index : 0;
}
