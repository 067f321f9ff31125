import { existsSync } from "node:fs";
import path from "node:path";
import { describeDamagedDatabase, readDatabaseUrl, startDatabaseCheck } from "#core/engine/db/index.ts";
import { deferAsync } from "#core/kernel/disposal.ts";
import { type Env, listExistingOddPaths, listUnknownVariables } from "#core/kernel/env.ts";
import { isAppError, toErrorMessage } from "#core/kernel/errors.ts";
import { readDiskSize } from "#core/kernel/files/disk-size.ts";
import { createLogger } from "#core/kernel/logger.ts";
import { resolveArchivesFolder } from "#core/kernel/settings/archives-folder.ts";
import { toReachableAddress } from "#core/kernel/settings/command-access.ts";
import { formatByteSize } from "#core/kernel/text/format-text.ts";
import { type LocalRuntime, openLocalRuntime } from "../commands/local.ts";
import { checkDataFolderPermissions, prepareDataFolder } from "../database/data-folder.ts";
import { findNewDatabaseObstacle } from "../database/missing-database.ts";
import { resolveSqlitePath } from "../database/open-server-database.ts";
import { newDatabaseWarning } from "../database/restored-dump-check.ts";
import { formatOwnAddress } from "../services/platform.ts";
import { checkPostgresql } from "./check-postgresql.ts";
import { checkSettingsFile, compareSettingsFileWithDatabase } from "./check-settings-file.ts";
import type { DoctorFinding } from "./finding.ts";

const answerMs = 15_000;
const lowBytes = 1e9;

/** Checks an installation, with or without a running server, and yields each finding immediately. */
export async function* checkInstallation({
  env,
  migrationsFolder,
}: {
  env: Env;
  migrationsFolder: string;
}): AsyncGenerator<DoctorFinding> {
  yield checkNodeSupport();
  for (const name of listUnknownVariables())
    yield {
      name: "settings",
      result: "warning",
      text: `Unknown setting ${name}. Check the spelling.`,
    };
  for (const name of listExistingOddPaths())
    yield {
      name: "settings",
      result: "warning",
      text: `The path in ${name} contains a comment, quotes, ~ or a variable. It exists, so it is used as it is written.`,
    };
  if (env.SNAPKEEP_ADDR !== undefined)
    yield {
      name: "settings",
      result: "warning",
      text: "SNAPKEEP_ADDR is set, but doctor only checks this host. To test that address, run snapkeep list.",
    };
  yield* await checkSettingsFile(env);
  const dataFolder = path.resolve(env.SNAPKEEP_DATA);
  yield await runCheck("data folder", async () => {
    prepareDataFolder(dataFolder);
    return dataFolder;
  });
  const permissionWarning = existsSync(dataFolder) ? checkDataFolderPermissions(dataFolder) : null;
  if (permissionWarning !== null) yield { name: "data folder", result: "warning", text: permissionWarning };
  if (env.isRehearsal)
    yield { name: "data folder", result: "warning", text: "This is a rehearsal. It runs no schedules." };
  yield await checkServerReadiness(env);
  const url = readDatabaseUrl(env);
  if (url !== null) {
    if (!(yield* checkPostgresql(env, url))) return;
  } else {
    const file = resolveSqlitePath(env);
    if (!existsSync(file)) {
      const refusal = findNewDatabaseObstacle(env);
      yield refusal === null
        ? { name: "database", result: "warning", text: "There is none yet. The first start creates it." }
        : { name: "database", result: "block", text: refusal };
      return;
    }
    if (env.SNAPKEEP_NEW_DATABASE === true)
      yield { name: "settings", result: "warning", text: newDatabaseWarning };
    yield await runCheck("database", async () => {
      const fault = await startDatabaseCheck(file).fault;
      if (fault !== null) throw new Error(describeDamagedDatabase(file, fault));
      return "whole";
    });
  }
  yield await checkDiskSpace(resolveArchivesFolder(env));
  let local: LocalRuntime | null = null;
  yield await runCheck("key", async () => {
    local = await openLocalRuntime({ env, log: createLogger("silent"), migrationsFolder, mayMigrate: false });
    return "matches the database";
  });
  if (local === null) return;
  yield await checkProxy(local, env);
  yield* await compareSettingsFileWithDatabase(env, local);
  yield* checkClustersAndCloseRuntime(local);
}

/** Node 26 gets its last security fixes in April 2029. */
export function checkNodeSupport(version = process.versions.node, nowMs = Date.now()): DoctorFinding {
  const isOld = version.startsWith("26.") && nowMs > Date.parse("2029-04-30");
  return {
    name: "Node",
    result: isOld ? "warning" : "pass",
    text: isOld ? `${version} no longer gets security fixes. Install a later version.` : version,
  };
}

async function checkProxy(local: LocalRuntime, env: Env): Promise<DoctorFinding> {
  const count = env.SNAPKEEP_TRUSTED_PROXIES;
  const isLocal = /^(?:127\.|::1$|localhost$)/.test(env.SNAPKEEP_HOST);
  const isOpen = count > 0 && !isLocal && env.SNAPKEEP_PROXY_ADDRESSES === undefined;
  const fault = isOpen
    ? "A client that reaches this port directly can choose its address in the audit log. Set SNAPKEEP_PROXY_ADDRESSES."
    : await local.readProxyProblem();
  return fault === null
    ? { name: "proxies", result: "pass", text: count === 0 ? "none seen" : `${count} trusted` }
    : { name: "proxies", result: "warning", text: fault };
}

async function runCheck(name: string, work: () => Promise<string>): Promise<DoctorFinding> {
  try {
    return { name, result: "pass", text: await work() };
  } catch (error) {
    const message = toErrorMessage(error);
    return { name, result: "block", text: isAppError(error) ? error.userMessage : message };
  }
}

async function checkServerReadiness(env: Env): Promise<DoctorFinding> {
  const address = toReachableAddress(formatOwnAddress(env));
  try {
    const answer = await fetch(`${address}/readyz`, {
      headers: { accept: "application/json" },
      signal: AbortSignal.timeout(answerMs),
    });
    const { version, faults } = (await answer.json()) as { version: string; faults: string[] };
    const isFine = faults.length === 0;
    const text = `${version} at ${address}${isFine ? "" : `: ${faults.join(" ")}`}`;
    return { name: "server", result: isFine ? "pass" : "block", text };
  } catch {
    return { name: "server", result: "warning", text: `No Snapkeep server responds at ${address}.` };
  }
}

async function checkDiskSpace(folder: string): Promise<DoctorFinding> {
  const name = "archives";
  if (!existsSync(folder))
    return { name, result: "block", text: `${folder} doesn't exist. Check whether a volume is missing.` };
  const { freeBytes } = await readDiskSize(folder);
  return {
    name,
    result: freeBytes < lowBytes ? "warning" : "pass",
    text: `${folder}, ${formatByteSize(freeBytes)} free on its disk`,
  };
}

async function* checkClustersAndCloseRuntime(local: LocalRuntime): AsyncGenerator<DoctorFinding> {
  await using _local = deferAsync(() => local.clusters.close().finally(local.close));
  for (const { id, name } of await local.clusters.list()) {
    const { checks } = await local.clusters.testSaved(id);
    for (const { title, detail, result } of checks)
      yield { name, result, text: detail === "" ? title : `${title}: ${detail}` };
  }
}
