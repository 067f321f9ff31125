// @ts-nocheck
import { mkdirSync, statSync } from "node:fs";
import path from "node:path";
import { startSnapkeep } from "../lib/demo/demo-server.ts";
import { toRepoPath } from "../lib/paths.ts";
import { findNextFreePort } from "../lib/port.ts";
import { start } from "../lib/run.ts";
import { ScriptError } from "../lib/script-error.ts";
import { takeLastLines } from "../lib/text.ts";

const host = "127.0.0.1";
/** Doesn't collide with the ports of the console and the demo. */
const firstPort = 8700;

/** Resolves with the child's message that contains Consul's address. */
export function startConsul({ kind, keys }, environment) {
  const child = start(process.execPath, [toRepoPath("scripts/bench/consul.ts"), kind, String(keys)], {
    ipc: true,
    env: environment,
  });
  return new Promise((resolve, reject) => {
    child.child.on("message", (/** @type {any} */ message) => {
      if (message.kind === "ready") resolve({ ...message, stop: () => child.stop() });
      else reject(new ScriptError(`The bench's Consul did not start: ${message.text}`));
    });
    void child.ended.then(({ output }) => reject(new ScriptError(`The bench's Consul ended.\n${output}`)));
  });
}

/** The first sign-in; answers with the cookie that every later request carries. */
export async function signIn(url, setupToken) {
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
export async function openStage({ name, kind, keys, folder, environment, notesPauses = false }) {
  const consul = await startConsul({ kind, keys }, environment);
  return openStageOnConsul(consul, { name, folder, environment, notesPauses });
}

/** A new Snapkeep for a running Consul. `checkout` is the folder with its build. `notesPauses` is for `ask("lap")`. */
export async function openStageOnConsul(
  consul,
  { name, folder, environment, checkout = toRepoPath("."), notesPauses = false },
) {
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
    preload: ["inside.mjs", ...(notesPauses ? ["fleet/pauses.mjs"] : [])].map((file) =>
      toRepoPath("scripts/bench", file),
    ),
  });
  const url = `http://${host}:${port}`;
  const stage = new Stage({ consul, server, url, data, cookie: await signIn(url, setupToken) });
  await stage.findCluster();
  return stage;
}

export class Stage {
  #server;
  #questions = new Map();
  #clusterId = null;

  constructor({ consul, server, url, data, cookie }) {
    this.#server = server;
    this.consul = consul;
    this.url = url;
    this.data = data;
    this.cookie = cookie;
    this.pid = server.child.pid;
    server.child.on("message", ({ number, value, failure, code }) => {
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

  /** Sends a request to scripts/bench/inside.mjs, which runs in the server. */
  ask(ask, rest = {}) {
    const number = this.#questions.size === 0 ? 1 : Math.max(...this.#questions.keys()) + 1;
    return new Promise((resolve, reject) => {
      this.#questions.set(number, { resolve, reject });
      this.#server.child.send({ number, ask, cookie: this.cookie, ...rest });
    });
  }

  execute(name, input) {
    return this.ask("execute", { name, input });
  }

  async #get(address) {
    const response = await fetch(`${this.url}${address}`, { headers: { cookie: this.cookie } });
    if (!response.ok) throw new ScriptError(`Snapkeep responded with ${response.status} to ${address}.`);
    return response;
  }

  /** Loads a page or a download to its end. */
  async load(address) {
    await (await this.#get(address)).body?.pipeTo(new WritableStream());
  }

  /** Asks the API for a key's history, and then for its values in these snapshots. */
  async readVersions(key, snapshotIds) {
    const startedAt = performance.now();
    await this.load(`/api/v1/clusters/${this.#clusterId}/datacenters/dc1/keys/history?name=${key}`);
    const read = async (id) => (await this.#get(`/api/v1/snapshots/${id}/value?key=${key}`)).json();
    const answers = await Promise.all(snapshotIds.map(read));
    return { values: answers.map(({ value }) => atob(value.base64)), ms: performance.now() - startedAt };
  }

  async findCluster() {
    const { clusters } = await this.execute("clusters.list", {});
    this.#clusterId = clusters[0].id;
  }

  /** Takes a snapshot and waits until its row is verified. */
  async take(everyMs) {
    const input = { clusterId: this.#clusterId, datacenter: "dc1", mode: "consistent" };
    const done = await this.ask("runToEnd", {
      name: "snapshots.take",
      read: "snapshots.get",
      input,
      everyMs,
    });
    if (done.row.state !== "verified") throw new ScriptError(`The snapshot failed: ${done.row.failureText}`);
    return done;
  }

  /** Runs a complete preflight, including the comparison of the live state with the snapshot. */
  async runPreflight(snapshotId) {
    const input = { snapshotId, clusterId: this.#clusterId, datacenter: "dc1" };
    const ask = { name: "restores.startPreflight", read: "restores.preflight", input };
    const done = await this.ask("runToEnd", ask);
    if (done.row.impact === null) throw new ScriptError(`The preflight failed: ${done.row.failureText}`);
    return done;
  }

  /** Creates the indexes and summaries now that would otherwise slow down the rival's turn. */
  finishBackgroundWork() {
    return this.ask("job", { job: "summarize" });
  }

  /** Runs one step of a partial restore, which must end in `state`. */
  async #runStep(name, read, input, state) {
    const done = await this.ask("runToEnd", { name, read, input, everyMs: 20 });
    if (done.row.state !== state) throw new ScriptError(`${name} ended as ${done.row.state}.`);
    return { id: done.row.id, ms: done.ms };
  }

  async #planAndApply(name, input) {
    const dc = { clusterId: this.#clusterId, datacenter: "dc1" };
    const { id } = await this.#runStep(name, "recoveries.get", { ...dc, ...input }, "planned");
    await this.#runStep("recoveries.apply", "recoveries.get", { id, reason: "bench" }, "applied");
  }

  /** Restores the missing keys of a folder. */
  async restoreFolder(snapshotId, prefix) {
    await this.#planAndApply("recoveries.plan", { snapshotId, selections: [{ prefix, onlyMissing: true }] });
    return {};
  }

  compareWithLive(snapshotId) {
    const sides = { a: { snapshotId }, b: { clusterId: this.#clusterId, datacenter: "dc1" } };
    return this.#runStep("comparisons.start", "comparisons.get", sides, "ready");
  }

  /** Compares a snapshot with the live data, and plans and applies a partial restore of the differences. */
  async restoreDifferences(snapshotId) {
    const { id, ms } = await this.compareWithLive(snapshotId);
    await this.#planAndApply("recoveries.planDifferences", { id });
    return { comparedMs: ms };
  }

  /** Runs a preflight and a full restore. `sentMs` only covers sending the archive and applying it in Consul. */
  async restore(snapshotId) {
    const { row: preflight } = await this.runPreflight(snapshotId);
    const input = {
      snapshotId,
      clusterId: this.#clusterId,
      datacenter: "dc1",
      preflightId: preflight.id,
      accepted: preflight.lines.filter(({ result }) => result === "warning").map(({ name }) => name),
      confirmDatacenter: "dc1",
      reason: "bench",
    };
    const ask = { name: "restores.start", read: "restores.get", input, everyMs: 200 };
    const confirmedAt = performance.now();
    const done = await this.ask("runToEnd", ask);
    if (done.row.state !== "succeeded") throw new ScriptError(`The restore failed: ${done.row.outcomeText}`);
    return { confirmedAt, sentMs: done.row.steps.find(({ step }) => step === "sent").tookMs };
  }

  async createDownloadUrl(id) {
    const { url } = await this.execute("snapshots.download", { id });
    return `${this.url}${url}`;
  }

  async beginUpload(file) {
    const input = { fileName: "bench.snap", bytes: statSync(file).size };
    const { url, snapshotId } = await this.execute("snapshots.beginUpload", input);
    return { url: `${this.url}${url}`, id: snapshotId };
  }

  /** Creates the token of a backup script. */
  async createBackupToken() {
    const input = { name: "bench", grants: [{ role: "backup" }] };
    return (await this.execute("tokens.create", input)).text;
  }

  /** Waits for the latest snapshot. Its client has the archive a moment before it is listed as stored. */
  async waitForNewestSnapshot() {
    for (;;) {
      const [row] = (await this.execute("snapshots.list", { limit: 1 })).rows;
      if (row.state === "verified") return row;
      if (row.state !== "taking") throw new ScriptError(`The snapshot failed: ${row.failureText}`);
      await new Promise((resolve) => setTimeout(resolve, 50));
    }
  }

  remove(id) {
    return this.execute("snapshots.delete", { id });
  }

  getArchiveFile(id) {
    return path.join(this.data, "archives", `${id}.snap`);
  }

  async close() {
    await this.#server.stop();
    await this.consul.stop();
  }
}
