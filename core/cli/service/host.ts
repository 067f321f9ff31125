import { existsSync, readFileSync, realpathSync } from "node:fs";
import { createServer } from "node:net";
import path from "node:path";
import { type Env, listUnknownVariables, readEnv } from "#core/kernel/env.ts";
import { applySavedArchivesFolder } from "#core/kernel/settings/archives-folder.ts";
import { isPathSetting } from "#core/kernel/settings/setting-text.ts";
import { UsageError } from "../exit.ts";
import { escapeForTerminal } from "../terminal/escape.ts";
import { formatEarlierDataCommands } from "./earlier-data.ts";
import type { Variables } from "./environment-file.ts";
import { listServiceFolders } from "./installation.ts";
import { environmentFile, type ServiceHost, serviceUser, stateFolder } from "./plan.ts";
import { hasInstallation, isDataFolderGiven } from "./settings.ts";
import {
  isServiceActive,
  readIfPossible,
  readUnit,
  readUnitVariables,
  runProgram,
  unitFile,
} from "./systemd.ts";
import type { ServiceProgram } from "./unit-text.ts";

/** Variables for one start or for commands, which a service must not keep. */
const transientVariables = /^SNAPKEEP_(?:NEW_\w+|KEY_LOST|ADDR|TOKEN|SETUP_TOKEN|DEV|DEMO)$/;

/**
 * Looks at this host, and changes nothing.
 * @param flags the variables that the command's flags stand for
 * @throws UsageError or AppError if the service can't work here
 */
export async function readHost(flags: Variables): Promise<{ host: ServiceHost; env: Env }> {
  const program = findProgram();
  const unit = readUnit();
  if (unit?.isMasked === true)
    throw new UsageError("The service is masked. Run systemctl unmask snapkeep first.");
  const files = unit?.environmentFiles ?? [environmentFile];
  const isNewFile = files.includes(environmentFile) && !existsSync(environmentFile);
  const fromSample = {
    environment: { SNAPKEEP_DATA: stateFolder },
    environmentFiles: files,
    workingFolder: "/",
  };
  const existing = readUnitVariables(unit ?? fromSample);
  const newVariables = isNewFile ? collectNewSettings(existing, flags) : null;
  const env = readEnv({ ...existing, ...newVariables });
  assertFlagsApply(flags, env);
  const isNewData = !hasInstallation(env.SNAPKEEP_DATA);
  if (unit === null && isNewData && !isDataFolderGiven()) assertNoEarlierData(env);
  const isRunning = unit?.isRunning ?? isServiceActive();
  // The deleted unit may have named another data folder. An empty service must not replace that one.
  if (unit === null && isRunning && isNewData)
    throw new UsageError(
      `The service is running, but ${escapeForTerminal(env.SNAPKEEP_DATA)} has no data. Set SNAPKEEP_DATA in ${environmentFile} to its data folder, or stop it to start empty.`,
    );
  if (!isRunning) await assertPortFree(env, isNewFile);
  const readSample = (name: string) =>
    readFileSync(path.join(program.root, "deploy", "systemd", name), "utf8");
  const folders = await listServiceFolders(env);
  const user = unit?.user ?? serviceUser;
  const host: ServiceHost = {
    program,
    unit,
    unitText: unit?.file === unitFile ? readIfPossible(unitFile) : null,
    samples: { unit: readSample("snapkeep.service"), environment: readSample("snapkeep.env") },
    given: newVariables,
    hasUser: hasSystemEntry("passwd", user),
    hasGroup: hasSystemEntry("group", user),
    folders,
    // Beside existing data, a missing folder is a volume that isn't mounted.
    newFolders: isNewData ? folders.own.filter((folder) => !existsSync(folder)) : [],
  };
  return { host, env };
}

const hasSystemEntry = (table: string, name: string): boolean =>
  runProgram(["getent", table, name]).status === 0;

function findProgram(): ServiceProgram {
  const root = path.resolve(realpathSync(process.argv[1] ?? ""), "..", "..");
  const hasFile = (file: string) => existsSync(path.join(root, file));
  if (!hasFile("scripts/snapkeep.mjs") || !hasFile("deploy/systemd"))
    throw new UsageError("Run this command from the installed package, or from a checkout.");
  if (!hasFile("dist/app/main.mjs") && !hasFile("dist/main.mjs"))
    throw new UsageError(
      `The service can't build Snapkeep. Run npm run build in ${escapeForTerminal(root)} first.`,
    );
  return { node: process.execPath, root };
}

/** Data that was moved to the service keeps the archive folder of its last start. */
function collectNewSettings(existing: Variables, flags: Variables): Variables {
  const givenVariables = { ...readShellSettings(), ...flags };
  const { SNAPKEEP_ARCHIVES } = applySavedArchivesFolder(readEnv({ ...existing, ...givenVariables }));
  return SNAPKEEP_ARCHIVES === undefined ? givenVariables : { ...givenVariables, SNAPKEEP_ARCHIVES };
}

/** What `snapkeep serve` would use in this shell. */
function readShellSettings(): Variables {
  const skipped = [...listUnknownVariables(), ...(isDataFolderGiven() ? [] : ["SNAPKEEP_DATA"])];
  const entries = Object.entries(process.env)
    .filter(([name]) => /^(?:SNAPKEEP_|CONSUL_(?:HTTP_|CA|CLIENT_|TLS_|LICENSE|BIN$))/.test(name))
    .filter(
      ([name, value = ""]) =>
        !transientVariables.test(name) && !skipped.includes(name) && value.trim() !== "",
    )
    .map(([name, value = ""]) => {
      const isRelative =
        isPathSetting(name) && /^[\w.]/.test(value) && (name !== "CONSUL_BIN" || value.includes("/"));
      return [name, isRelative ? path.resolve(value) : value];
    });
  return Object.fromEntries(entries);
}

function assertFlagsApply(flags: Variables, env: Env): void {
  const currentValues: Variables = {
    SNAPKEEP_PORT: String(env.SNAPKEEP_PORT),
    SNAPKEEP_HOST: env.SNAPKEEP_HOST,
  };
  for (const [name, value] of Object.entries(flags))
    if (currentValues[name] !== value)
      throw new UsageError(
        `The service already has its settings. Set ${name}=${escapeForTerminal(value)} in ${environmentFile}, then restart it.`,
      );
}

/** An empty service beside the data of `snapkeep serve` would take no snapshots, and look like a loss. */
function assertNoEarlierData({ SNAPKEEP_DATA: target }: Env): void {
  const { SUDO_USER: sudoer, SNAPKEEP_DATA: shellFolder = ".snapkeep" } = process.env;
  const home = sudoer === undefined ? undefined : runProgram(["getent", "passwd", sudoer]).out.split(":")[5];
  const candidates = [
    path.resolve(shellFolder),
    ...(home === undefined ? [] : [`${home}/.local/share/snapkeep`]),
  ];
  const earlierFolder = candidates.find(hasInstallation);
  if (earlierFolder === undefined) return;
  const { keep, setAside } = formatEarlierDataCommands(earlierFolder, target);
  throw new UsageError(
    [
      `${escapeForTerminal(earlierFolder)} has the data of a Snapkeep without a service. Stop that Snapkeep, choose one of these, and run this command again:`,
      `  to keep the data:  ${escapeForTerminal(keep)}`,
      `  to start empty:    ${escapeForTerminal(setAside)}`,
    ].join("\n"),
  );
}

/** Other faults of the address are left to the server, which explains them. */
async function assertPortFree({ SNAPKEEP_HOST: host, SNAPKEEP_PORT: port }: Env, isNewFile: boolean) {
  const isUsed = await new Promise<boolean>((resolve) => {
    const server = createServer();
    server.once("error", (error: NodeJS.ErrnoException) => resolve(error.code === "EADDRINUSE"));
    server.listen(port, host, () => server.close(() => resolve(false)));
  });
  const alternative = isNewFile
    ? "choose another one with --port"
    : `set SNAPKEEP_PORT in ${environmentFile}`;
  if (isUsed)
    throw new UsageError(`Port ${port} is already in use. Stop the other process, or ${alternative}.`);
}
