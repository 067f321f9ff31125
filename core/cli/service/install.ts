import {
  appendFileSync,
  chmodSync,
  chownSync,
  existsSync,
  mkdirSync,
  renameSync,
  writeFileSync,
} from "node:fs";
import path from "node:path";
import { toErrorMessage } from "#core/kernel/errors.ts";
import { parseArguments, parseWholeNumberFlag, requirePositionals } from "../arguments.ts";
import { serviceCommand } from "../commands/host.ts";
import { type ExitCode, exitCodes, UsageError } from "../exit.ts";
import { type CommandIo, printToStderr } from "../io.ts";
import { escapeForTerminal } from "../terminal/escape.ts";
import type { Variables } from "./environment-file.ts";
import { readHost } from "./host.ts";
import { type InstallPlan, type InstallStep, planInstall, type ServiceHost, stateFolder } from "./plan.ts";
import { waitForStart } from "./started.ts";
import { hasSystemd, runProgram } from "./systemd.ts";
import { isHiddenFromService, isInsideFolder } from "./unit-text.ts";

/** `snapkeep service install` */
export async function run([action, ...rest]: readonly string[], io: CommandIo): Promise<ExitCode> {
  if (action !== "install") throw new UsageError("Use service install.");
  const { values, positionals } = parseArguments(rest, serviceCommand.actions.install.flags);
  requirePositionals(positionals, 0, 0, "only flags");
  const port = parseWholeNumberFlag("port", values.port, [1, 65_535]);
  const isDry = values["dry-run"] === true;
  assertSystemdAndRoot(isDry);
  const flags = {
    ...(port === undefined ? {} : { SNAPKEEP_PORT: String(port) }),
    ...(values.host === undefined ? {} : { SNAPKEEP_HOST: values.host.trim() }),
  };
  const mayStart = values["no-start"] !== true;
  if (isDry) {
    const { host } = await readHost(flags);
    const plan = planInstall(host, mayStart);
    await writeLines(io, [...describeDryRun(plan), ...plan.notes, ...host.folders.faults]);
    return exitCodes.fine;
  }
  // Edits of the unit count, even if systemd hasn't loaded them yet.
  runProgram(["systemctl", "daemon-reload"]);
  const firstPass = await install(flags, mayStart, io);
  if (firstPass === null) return exitCodes.found;
  // The destinations of an earlier version can only be read after the server has migrated its database.
  const isIncomplete =
    firstPass.isChanged && firstPass.start?.isReady === true && firstPass.faults.length > 0;
  const lastPass = isIncomplete ? await install(flags, mayStart, io) : firstPass;
  if (lastPass === null) return exitCodes.found;
  await writeLines(io, [
    ...(firstPass.isChanged ? [] : ["Nothing to change."]),
    ...new Set([...firstPass.notes, ...lastPass.notes, ...lastPass.faults]),
    ...(lastPass.start === null ? [] : ["", ...lastPass.start.lines]),
  ]);
  return lastPass.start?.isReady === false ? exitCodes.found : exitCodes.fine;
}

/** Performs the plan, and waits for the server. @returns null after a failure, which it has printed */
async function install(flags: Variables, mayStart: boolean, io: CommandIo) {
  const { host, env } = await readHost(flags);
  const plan = planInstall(host, mayStart);
  const since = new Date();
  const fault =
    (await performSteps(plan.first, plan.user, io)) ??
    checkFolderOwners(host, plan.user) ??
    (await performSteps(plan.steps, plan.user, io));
  if (fault !== null) {
    await printToStderr(io, escapeForTerminal(fault));
    return null;
  }
  return {
    isChanged: plan.first.length + plan.steps.length > 0,
    notes: [...plan.notes, ...checkOtherFolders(host, plan.user)],
    faults: host.folders.faults,
    start: plan.runs ? await waitForStart(env, since) : null,
  };
}

const isRoot = (): boolean => process.geteuid?.() === 0;

function assertSystemdAndRoot(isDry: boolean): void {
  if (!hasSystemd())
    throw new UsageError(
      "systemd isn't running on this host. Run snapkeep serve with the host's service manager.",
    );
  if (isRoot() || isDry) return;
  // sudo has a PATH of its own, without the folders of nvm and similar tools.
  const sudo = process.execPath.startsWith("/usr/") ? "sudo" : 'sudo env "PATH=$PATH"';
  throw new UsageError(`Only root can install a service. Run: ${sudo} snapkeep service install`);
}

async function writeLines(io: CommandIo, lines: readonly string[]): Promise<void> {
  for (const line of lines) await io.out.write(`${escapeForTerminal(line)}\n`);
  await io.out.flush();
}

/** The environment file can have secrets, so its step only names the variables. */
function describeDryRun({ first, steps }: InstallPlan): string[] {
  const lines = [...first, ...steps].flatMap((step) => {
    const detail = "run" in step ? step.run.join(" ") : "isSecret" in step ? "" : step.content;
    return [
      `Would ${step.text}`,
      ...detail
        .split("\n")
        .filter((line) => line !== "")
        .map((line) => `    ${line}`),
    ];
  });
  return [
    ...(lines.length === 0 ? ["Nothing to change."] : lines),
    ...(isRoot() ? [] : ["Only root can read existing settings and data, so a run as root can differ."]),
  ];
}

/** @returns what has failed, or null */
async function performSteps(
  steps: readonly InstallStep[],
  user: string,
  io: CommandIo,
): Promise<string | null> {
  for (const step of steps) {
    try {
      performStep(step, user);
    } catch (error) {
      return `Could not ${step.text}: ${toErrorMessage(error)}`;
    }
    await writeLines(io, [`✓ ${step.text}`]);
  }
  return null;
}

function performStep(step: InstallStep, user: string): void {
  if ("run" in step) {
    const { status, errors } = runProgram(step.run);
    if (status !== 0) throw new Error(errors);
  } else if ("append" in step) {
    mkdirSync(path.dirname(step.append), { recursive: true });
    appendFileSync(step.append, `${existsSync(step.append) ? "\n" : ""}${step.content}`);
  } else {
    // Written under another name first: later runs would take a half-written file for a manual edit.
    const partial = `${step.write}.partial`;
    writeFileSync(partial, step.content, { mode: 0o600, flush: true });
    // Commands of the service's user read the environment file, too.
    if (step.isSecret === true) chownSync(partial, 0, Number(runProgram(["id", "-g", user]).out));
    chmodSync(partial, step.isSecret === true ? 0o640 : 0o644);
    renameSync(partial, step.write);
  }
}

/** A hidden folder (see `isHiddenFromService`) is mounted into the service, so its parents' permissions don't count. */
function isUnwritableBy(user: string, folder: string): boolean {
  const asUser = [
    "setpriv",
    `--reuid=${user}`,
    `--regid=${runProgram(["id", "-g", user]).out}`,
    "--init-groups",
  ];
  return (
    runProgram([...asUser, "test", "-w", isHiddenFromService(folder) ? "." : folder], folder).status === 1
  );
}

/** Only reports a wrong owner and never changes it, because a wrong setting could name any folder. */
function checkFolderOwners({ folders }: ServiceHost, user: string): string | null {
  // systemd itself makes the user the owner of the state folder.
  const unwritableFolder = folders.own.find(
    (folder) => !isInsideFolder(folder, stateFolder) && isUnwritableBy(user, folder),
  );
  if (unwritableFolder === undefined) return null;
  return `The user ${user} can't write to ${unwritableFolder}. If only Snapkeep uses it, run chown -R ${user}: '${unwritableFolder}', then this command again.`;
}

function checkOtherFolders({ folders }: ServiceHost, user: string): string[] {
  return [...new Set(folders.others)]
    .map((folder) => {
      if (!existsSync(folder))
        return `${folder} doesn't exist. Mount or create it, then restart the service.`;
      return isUnwritableBy(user, folder)
        ? `The user ${user} can't write to ${folder}. Change its owner.`
        : null;
    })
    .filter((warning) => warning !== null);
}
