import { mkdirSync, statSync } from "node:fs";
import path from "node:path";
import type { InputOf, OperationName, OutputOf } from "#testing/runtime.ts";
import { bundleInto } from "../lib/build/bundle.ts";
import { startSnapkeep } from "../lib/demo/demo-server.ts";
import { toRepoPath } from "../lib/paths.ts";
import { findNextFreePort } from "../lib/port.ts";
import { type RunningCommand, start, type Variables } from "../lib/run.ts";
import { ScriptError } from "../lib/script-error.ts";
import { takeLastLines } from "../lib/text.ts";
import type { BenchAnswers, BenchQuestion, BenchReply } from "./inside.ts";

export type BenchConsul = { address: string; emptyArchive: string; stop: () => Promise<void> };
export type ConsulState = { kind: string; keys: number };
type StageOptions = {
  name: string;
  folder: string;
  environment: Variables;
  checkout?: string;
  notesPauses?: boolean;
};
/** What the parts get that measure on a stage. `baseline` is another built checkout. */
export type BenchKit = {
  stage: BenchStage;
  label: string;
  hasLargeValues: boolean;
  runs: number;
  consulBinary: string;
  folder: string;
  baseline: string | undefined;
  environment: Variables;
};
type Ended<Read extends OperationName> = { row: OutputOf<Read>; ms: number };

const host = "127.0.0.1";
/** Doesn't collide with the ports of the console and the demo. */
const firstPort = 8700;

/** Resolves with the child's message that contains Consul's address. */
export function startConsul({ kind, keys }: ConsulState, environment: Variables): Promise<BenchConsul> {
  const child = start(process.execPath, [toRepoPath("scripts/bench/consul.ts"), kind, String(keys)], {
    ipc: true,
    env: environment,
  });
  return new Promise((resolve, reject) => {
    child.child.on("message", (message: BenchConsul & { kind: string; text?: string }) => {
      if (message.kind === "ready") resolve({ ...message, stop: () => child.stop() });
      else reject(new ScriptError(`The bench's Consul did not start: ${message.text}`));
    });
    void child.ended.then(({ output }) => reject(new ScriptError(`The bench's Consul ended.\n${output}`)));
  });
}

/** The modules that run inside the measured server. Stripping their types there would add 11 MB to its memory. */
export async function bundlePreloads(folder: string, notesPauses: boolean): Promise<string[]> {
  const sources = {
    inside: "scripts/bench/inside.ts",
    ...(notesPauses && { pauses: "scripts/bench/fleet/pauses.ts" }),
  };
  await bundleInto(folder, sources);
  return Object.keys(sources).map((name) => path.join(folder, `${name}.mjs`));
}

/** The first sign-in; answers with the cookie that every later request carries. */
export async function signIn(url: string, setupToken: string | null): Promise<string> {
  const response = await fetch(`${url}/api/v1/setup`, {
    method: "POST",
    headers: { "content-type": "application/json", origin: url },
    body: JSON.stringify({ setupToken, username: "bench", password: "a-password-for-one-bench" }),
  });
  if (!response.ok)
    throw new ScriptError(`Signing in answered ${response.status}: ${(await response.text()).slice(0, 300)}`);
  return response.headers
    .getSetCookie()
    .map((line) => line.split(";")[0])
    .join("; ");
}

/**
 * A Consul with a given state and a new Snapkeep, with the program of `npm start`. Both store their data below
 * `folder`.
 */
export async function openStage({ kind, keys, ...options }: ConsulState & StageOptions): Promise<BenchStage> {
  return openStageOnConsul(await startConsul({ kind, keys }, options.environment), options);
}

/** A new Snapkeep for a running Consul. `checkout` is the folder with its build. `notesPauses` is for `ask("lap")`. */
export async function openStageOnConsul(
  consul: BenchConsul,
  { name, folder, environment, checkout = toRepoPath("."), notesPauses = false }: StageOptions,
): Promise<BenchStage> {
  const data = path.join(folder, name);
  mkdirSync(data);
  const port = await findNextFreePort(firstPort, host);
  if (port === null) throw new ScriptError(`No port from ${firstPort} to ${firstPort + 99} is free.`);
  const { server, setupToken } = await startSnapkeep({
    host,
    port,
    env: {
      ...environment,
      SNAPKEEP_DATA: data,
      SNAPKEEP_LOG_LEVEL: "error",
      // The monitoring after a restore would slow down the rival's turn.
      SNAPKEEP_RESTORE_WATCH_MS: "1",
      // On a busy host, a page would otherwise be sent before its work is done.
      SNAPKEEP_PAGE_WAIT_MS: "60000",
      CONSUL_HTTP_ADDR: consul.address,
    },
    program: path.resolve(checkout, "dist/main.mjs"),
    preload: await bundlePreloads(folder, notesPauses),
  });
  const url = `http://${host}:${port}`;
  const stage = new BenchStage({ consul, server, url, data, cookie: await signIn(url, setupToken) });
  await stage.findCluster();
  return stage;
}

export class BenchStage {
  readonly consul: BenchConsul;
  readonly url: string;
  readonly data: string;
  readonly cookie: string;
  readonly pid: number | undefined;
  #server: RunningCommand;
  #questions = new Map<number, Pick<PromiseWithResolvers<never>, "resolve" | "reject">>();
  #clusterId = "";

  constructor({
    consul,
    server,
    url,
    data,
    cookie,
  }: Pick<BenchStage, "consul" | "url" | "data" | "cookie"> & { server: RunningCommand }) {
    this.#server = server;
    this.consul = consul;
    this.url = url;
    this.data = data;
    this.cookie = cookie;
    this.pid = server.child.pid;
    server.child.on("message", ({ number, value, failure, code }: BenchReply<never>) => {
      const question = this.#questions.get(number);
      if (question === undefined) return;
      this.#questions.delete(number);
      if (failure === undefined) question.resolve(value);
      else question.reject(Object.assign(new ScriptError(`Snapkeep said: ${failure}`), { code }));
    });
    void server.ended.then(({ output }) => {
      for (const { reject } of this.#questions.values())
        reject(new ScriptError(`Snapkeep stopped unexpectedly.\n${takeLastLines(output, 20)}`));
    });
  }

  /** Sends a request to scripts/bench/inside.ts, which runs in the server. */
  #send<Answer>(ask: keyof BenchAnswers, rest: Partial<BenchQuestion>): Promise<Answer> {
    const number = this.#questions.size === 0 ? 1 : Math.max(...this.#questions.keys()) + 1;
    return new Promise((resolve, reject) => {
      this.#questions.set(number, { resolve, reject });
      this.#server.child.send({ number, ask, cookie: this.cookie, ...rest });
    });
  }

  ask<Ask extends keyof BenchAnswers>(ask: Ask, rest: Partial<BenchQuestion> = {}) {
    return this.#send<Awaited<ReturnType<BenchAnswers[Ask]>>>(ask, rest);
  }

  execute<Name extends OperationName>(name: Name, input: InputOf<Name>): Promise<OutputOf<Name>> {
    return this.#send("execute", { name, input });
  }

  /** Starts a long operation, and waits until `read` shows its end. */
  runToEnd<Name extends OperationName, Read extends OperationName>(
    name: Name,
    read: Read,
    input: InputOf<Name>,
    everyMs?: number,
  ): Promise<Ended<Read>> {
    return this.#send("runToEnd", { name, read, input, everyMs });
  }

  get #dc(): { clusterId: string; datacenter: string } {
    return { clusterId: this.#clusterId, datacenter: "dc1" };
  }

  async #get(address: string): Promise<Response> {
    const response = await fetch(`${this.url}${address}`, { headers: { cookie: this.cookie } });
    if (!response.ok) throw new ScriptError(`Snapkeep responded with ${response.status} to ${address}.`);
    return response;
  }

  /** Loads a page or a download to its end. */
  async load(address: string): Promise<void> {
    await (await this.#get(address)).body?.pipeTo(new WritableStream());
  }

  /** Asks the API for a key's history, and then for its values in these snapshots. */
  async readVersions(key: string, snapshotIds: string[]): Promise<{ values: string[]; ms: number }> {
    const startedAt = performance.now();
    await this.load(`/api/v1/clusters/${this.#clusterId}/datacenters/dc1/keys/history?name=${key}`);
    const read = async (id: string): Promise<{ value: { base64: string } }> =>
      (await this.#get(`/api/v1/snapshots/${id}/value?key=${key}`)).json();
    const answers = await Promise.all(snapshotIds.map(read));
    return { values: answers.map(({ value }) => atob(value.base64)), ms: performance.now() - startedAt };
  }

  async findCluster(): Promise<string> {
    const { clusters } = await this.execute("clusters.list", {});
    this.#clusterId = clusters[0]?.id ?? "";
    return this.#clusterId;
  }

  /** Takes a snapshot and waits until its row is verified. */
  async take(everyMs?: number): Promise<Ended<"snapshots.get">> {
    const done = await this.runToEnd(
      "snapshots.take",
      "snapshots.get",
      { ...this.#dc, mode: "consistent" },
      everyMs,
    );
    if (done.row.state !== "verified") throw new ScriptError(`The snapshot failed: ${done.row.failureText}`);
    return done;
  }

  /** Runs a complete preflight, including the comparison of the live state with the snapshot. */
  async runPreflight(snapshotId: string): Promise<Ended<"restores.preflight">> {
    const done = await this.runToEnd("restores.startPreflight", "restores.preflight", {
      snapshotId,
      ...this.#dc,
    });
    if (done.row.impact === null) throw new ScriptError(`The preflight failed: ${done.row.failureText}`);
    return done;
  }

  /** Creates the indexes and summaries now that would otherwise slow down the rival's turn. */
  finishBackgroundWork(): Promise<void> {
    return this.ask("job", { job: "summarize" });
  }

  /** Runs one step of a partial restore, which must end in `state`. */
  async #runStep<Name extends OperationName>(
    name: Name,
    read: "recoveries.get" | "comparisons.get",
    input: InputOf<Name>,
    state: string,
  ): Promise<{ id: string; ms: number }> {
    const done = await this.runToEnd(name, read, input, 20);
    if (done.row.state !== state) throw new ScriptError(`${name} ended as ${done.row.state}.`);
    return { id: done.row.id, ms: done.ms };
  }

  async #planAndApply<Name extends "recoveries.plan" | "recoveries.planDifferences">(
    name: Name,
    input: InputOf<Name>,
  ): Promise<void> {
    const { id } = await this.#runStep(name, "recoveries.get", input, "planned");
    await this.#runStep("recoveries.apply", "recoveries.get", { id, reason: "bench" }, "applied");
  }

  /** Restores the missing keys of a folder. */
  async restoreFolder(snapshotId: string, prefix: string): Promise<object> {
    await this.#planAndApply("recoveries.plan", {
      ...this.#dc,
      snapshotId,
      selections: [{ prefix, onlyMissing: true }],
    });
    return {};
  }

  compareWithLive(snapshotId: string): Promise<{ id: string; ms: number }> {
    const sides = { a: { snapshotId }, b: this.#dc };
    return this.#runStep("comparisons.start", "comparisons.get", sides, "ready");
  }

  /** Compares a snapshot with the live data, and plans and applies a partial restore of the differences. */
  async restoreDifferences(snapshotId: string): Promise<{ comparedMs: number }> {
    const { id, ms } = await this.compareWithLive(snapshotId);
    await this.#planAndApply("recoveries.planDifferences", { ...this.#dc, id });
    return { comparedMs: ms };
  }

  /** Runs a preflight and a full restore. `sentMs` only covers sending the archive and applying it in Consul. */
  async restore(snapshotId: string): Promise<{ confirmedAt: number; sentMs: number }> {
    const { row: preflight } = await this.runPreflight(snapshotId);
    const input = {
      snapshotId,
      ...this.#dc,
      preflightId: preflight.id,
      accepted: preflight.lines.filter(({ result }) => result === "warning").map(({ name }) => name),
      confirmDatacenter: "dc1",
      reason: "bench",
    };
    const confirmedAt = performance.now();
    const done = await this.runToEnd("restores.start", "restores.get", input, 200);
    if (done.row.state !== "succeeded") throw new ScriptError(`The restore failed: ${done.row.outcomeText}`);
    return { confirmedAt, sentMs: done.row.steps.find(({ step }) => step === "sent")?.tookMs ?? Number.NaN };
  }

  async createDownloadUrl(id: string): Promise<string> {
    const { url } = await this.execute("snapshots.download", { id });
    return `${this.url}${url}`;
  }

  async beginUpload(file: string): Promise<{ url: string; id: string }> {
    const input = { fileName: "bench.snap", bytes: statSync(file).size };
    const { url, snapshotId } = await this.execute("snapshots.beginUpload", input);
    return { url: `${this.url}${url}`, id: snapshotId };
  }

  /** Creates the token of a backup script. */
  async createBackupToken(): Promise<string> {
    return (await this.execute("tokens.create", { name: "bench", grants: [{ role: "backup" }] })).text;
  }

  /** Waits for the latest snapshot. Its client has the archive a moment before it is listed as stored. */
  async waitForNewestSnapshot(): Promise<{ id: string }> {
    for (;;) {
      const [row] = (await this.execute("snapshots.list", { limit: 1 })).rows;
      if (row?.state === "verified") return row;
      if (row?.state !== "taking") throw new ScriptError(`The snapshot failed: ${row?.failureText}`);
      await new Promise((resolve) => setTimeout(resolve, 50));
    }
  }

  remove(id: string): Promise<unknown> {
    return this.execute("snapshots.delete", { id });
  }

  getArchiveFile(id: string): string {
    return path.join(this.data, "archives", `${id}.snap`);
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.#server.stop();
    await this.consul.stop();
  }
}
