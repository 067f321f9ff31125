import path from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import type { Env } from "#core/kernel/env.ts";
import { toReachableAddress } from "#core/kernel/settings/command-access.ts";
import { buildSetupLink } from "#core/platform/access/names.ts";
import { formatOwnAddress } from "#core/runtime/index.ts";
import { hasUsers } from "./installation.ts";
import { environmentFile } from "./plan.ts";
import { readIfPossible, readUnit, runProgram, unitName } from "./systemd.ts";

const startMsMax = 120_000;

/** Waits until the server answers. @returns whether it does, and what to tell the administrator */
export async function waitForStart(env: Env, since: Date): Promise<{ isReady: boolean; lines: string[] }> {
  const address = toReachableAddress(formatOwnAddress(env));
  const endMs = performance.now() + startMsMax;
  while (!(await isResponding(address))) {
    if (readUnit()?.hasEnded !== false)
      return readFailureReport(
        `The service has stopped. Check ${environmentFile}, then run this command again.`,
        since,
      );
    if (performance.now() > endMs)
      return readFailureReport(`The service is running, but isn't ready at ${address} yet.`, since);
    await sleep(300);
  }
  return { isReady: true, lines: await buildReadyMessage(env, address) };
}

const isResponding = (address: string): Promise<boolean> =>
  fetch(`${address}/readyz?pages`, { signal: AbortSignal.timeout(5_000) }).then(
    ({ ok, headers }) => ok && headers.has("snapkeep-version"),
    () => false,
  );

function readFailureReport(sentence: string, since: Date) {
  const filter = [`--unit=${unitName}`, `--since=@${Math.floor(since.getTime() / 1000)}`];
  const { out } = runProgram(["journalctl", ...filter, "--lines=15", "--output=cat", "--no-pager"]);
  const log = out.split("\n").map((line) => `  ${line}`);
  return { isReady: false, lines: [sentence, "The end of its log (journalctl -u snapkeep):", ...log] };
}

async function buildReadyMessage(env: Env, address: string): Promise<string[]> {
  const url = env.SNAPKEEP_BASE_URL ?? address;
  const ready = `Snapkeep is ready at ${url}`;
  const token = readIfPossible(path.join(env.SNAPKEEP_DATA, "setup-token"))?.trim() ?? "";
  // The service's user can write this file, so nothing but a token is printed.
  if (!/^[\w-]+$/.test(token) || (await hasUsers(env).catch(() => false))) return [ready];
  const port = env.SNAPKEEP_PORT;
  const isLocal = env.SNAPKEEP_BASE_URL === undefined && env.SNAPKEEP_HOST === "127.0.0.1";
  return [
    ready,
    "Open this one-time link, and create the first administrator:",
    `  ${buildSetupLink(url, token)}`,
    ...(isLocal ? [`From another computer, connect first: ssh -L ${port}:127.0.0.1:${port} HOST`] : []),
  ];
}
