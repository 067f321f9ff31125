import "./garbage-collection.ts";
import { AsyncLocalStorage } from "node:async_hooks";
import path from "node:path";
import next from "next";
import {
  type Env,
  listExistingOddPaths,
  listKubernetesServiceVariables,
  listUnknownVariables,
  readEnv,
} from "#core/kernel/env.ts";
import { isAppError, toErrorMessage } from "#core/kernel/errors.ts";
import { createLogger, getSharedStdout } from "#core/kernel/logger.ts";
import { commit } from "#core/kernel/release.ts";
import {
  buildRuntime,
  isAnyFolderBlocked,
  type Runtime,
  readDatabaseUrl,
  removeOldProgramCopies,
} from "#core/runtime/index.ts";
import { preloadBuiltNextConfig } from "./built-settings.ts";
import { writeCliAddressAndToken } from "./command-access.ts";
import { killOwnProcess } from "./exit-without-waiting.ts";
import { createConfiguredServer, createListener, type PageHandler } from "./http-server.ts";
import { listen } from "./listen.ts";
import { listenForMetrics } from "./metrics.ts";
import { syncTokenFileAndBuildMessage } from "./setup-token.ts";
import { startStandby } from "./start-standby.ts";
import { createStaticFileHandler } from "./static-files.ts";

const here = import.meta.dirname;
/** In a build, all files are beside the program. Otherwise they are in the checkout. */
const isBuilt = import.meta.url.endsWith(".mjs");
const appFolder = isBuilt ? here : path.join(here, "..");
const migrationsFolder = path.join(appFolder, isBuilt ? "migrations" : "prisma/migrations");
/** How long to wait for open connections before the process exits. */
const stopGraceMs = 5_000;

/** Signals closer together than this count as one. */
const sameSignalMs = 1_000;

function printLine(text: string): void {
  process.stdout.write(`${text}\n`);
}

/** Data stored by pages while they render, separate for each request. */
const requests = new AsyncLocalStorage<object>();

/** Next.js bundles its own copy of every module, so shared objects are on the global object. */
function shareWithNext(runtime: Runtime): void {
  const shared = globalThis as Record<symbol, unknown>;
  shared[Symbol.for("snapkeep.runtime")] = runtime;
  shared[Symbol.for("snapkeep.request")] = requests;
  shared[Symbol.for("snapkeep.manual")] = isBuilt ? path.join(appFolder, "manual") : appFolder;
}

type PreparedPages = { handler: PageHandler; close(): Promise<void> };

/** Loads Next.js with its bundle. It needs the runtime only for rendering. */
async function prepareNextHandler(env: Env, dev: boolean): Promise<PreparedPages> {
  if (isBuilt) await preloadBuiltNextConfig(appFolder);
  const app = next({
    dev,
    dir: appFolder,
    hostname: env.SNAPKEEP_HOST,
    port: env.SNAPKEEP_PORT,
    quiet: true,
  });
  await app.prepare();
  const pages = app.getRequestHandler();
  const serveStaticFile = dev
    ? () => false
    : createStaticFileHandler(path.join(appFolder, ".next", "static"));
  return {
    handler: async (req, res) => {
      if (!serveStaticFile(req, res)) await requests.run({}, () => pages(req, res));
    },
    close: () => app.close(),
  };
}

async function main(): Promise<void> {
  const env = readEnv();
  const dev = env.NODE_ENV !== "production" && env.SNAPKEEP_DEV === true;
  const log = createLogger(env.SNAPKEEP_LOG_LEVEL, env.SNAPKEEP_AUDIT_STDOUT ? getSharedStdout() : undefined);
  for (const name of listUnknownVariables()) log.warn({ name }, "unknown setting; check the spelling");
  for (const name of listExistingOddPaths())
    log.warn({ name }, "path contains a comment, quotes, ~ or a variable, and is used as it is written");
  const names = listKubernetesServiceVariables();
  if (names.length > 0)
    log.warn(
      { names },
      "ignored service variables from Kubernetes; set enableServiceLinks: false to remove them",
    );
  let getActiveRuntime: () => Runtime | null = () => null;
  const startMetricsServer = () => listenForMetrics(env, () => getActiveRuntime());
  // The active instance can have this port, if it runs on the same host. The attempt below then has to succeed.
  let metrics = await startMetricsServer().catch((error: unknown) => {
    log.debug({ err: error }, "metrics port isn't available yet");
    return null;
  });
  const url = readDatabaseUrl(env);
  const standby = url === null ? null : await startStandby({ env, log, url, migrationsFolder });
  if (standby !== null) stopOnSignal(standby.stop);
  // Loads the pages while this instance is waiting.
  const preloadedPages = standby === null ? null : prepareNextHandler(env, dev);
  preloadedPages?.catch(() => undefined);
  const lease = await standby?.lease;
  const runtime = await buildRuntime({ env, log, migrationsFolder, lease }).catch(async (error: unknown) => {
    // Another instance may be able to start: this one's version or key can be the wrong one.
    await lease?.release();
    throw error;
  });
  removeOldProgramCopies(runtime.dataFolder, here, lease !== undefined);
  shareWithNext(runtime);
  const pages = await (preloadedPages ?? prepareNextHandler(env, dev));
  const listener = createListener(runtime, pages.handler, { dev });
  const server = standby?.server ?? createConfiguredServer(listener);
  const getDatabaseFault = () => lease?.getFault() ?? null;
  getActiveRuntime = () => (getDatabaseFault() === null ? runtime : null);
  try {
    metrics ??= await startMetricsServer();
    if (standby === null) await listen(server, env);
  } catch (error) {
    await runtime.stop().catch(() => undefined);
    throw error;
  }
  standby?.serveWith(listener, getDatabaseFault);
  writeCliAddressAndToken(runtime, server, env);
  printLine(`Snapkeep is ready at ${runtime.baseUrl}`);
  for (const line of syncTokenFileAndBuildMessage(runtime, env)) printLine(line);
  const { version, dataFolder } = runtime;
  log.info({ version, commit, node: process.version, address: runtime.baseUrl, dataFolder }, "started");
  stopOnSignal(async () => {
    metrics?.close();
    const closed = new Promise((resolve) => server.close(resolve));
    // Without the database, nothing can be saved. The next start ends the interrupted work, as after a crash.
    void lease?.whenPaused().then(() => process.exit(0));
    await runtime.stop();
    await lease?.release();
    const grace = setTimeout(() => server.closeAllConnections(), stopGraceMs);
    server.closeIdleConnections();
    await closed;
    clearTimeout(grace);
    await pages.close();
  });
}

let stop: (() => Promise<void>) | null = null;
let stoppingSinceMs: number | null = null;

/** @param next the function that stops the server from now on */
function stopOnSignal(next: () => Promise<void>): void {
  const isFirst = stop === null;
  stop = next;
  if (!isFirst) return;
  for (const signal of ["SIGINT", "SIGTERM", "SIGHUP"] as const) {
    process.on(signal, () => {
      const nowMs = performance.now();
      // A second signal stops the process at once. But one Ctrl-C can arrive twice, from the terminal and through npm.
      if (stoppingSinceMs !== null && nowMs - stoppingSinceMs > sameSignalMs) process.exit(130);
      if (stoppingSinceMs !== null) return;
      stoppingSinceMs = nowMs;
      stop?.().then(
        () => process.exit(0),
        (error: unknown) => {
          printLine(`Snapkeep did not shut down cleanly: ${toErrorMessage(error)}`);
          process.exit(1);
        },
      );
    });
  }
}

process.on("exit", (exitCode) => {
  if (isAnyFolderBlocked()) killOwnProcess(exitCode);
});

main().catch((error: unknown) => {
  // It was stopped while waiting for another instance, which is no error.
  if (stoppingSinceMs !== null) return;
  printLine(isAppError(error) ? error.userMessage : toErrorMessage(error));
  process.exit(1);
});
