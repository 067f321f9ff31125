import { fstatSync, rmSync, writeFileSync } from "node:fs";
import path from "node:path";
import type { Env } from "#core/kernel/env.ts";
import { toReachableAddress } from "#core/kernel/settings/command-access.ts";
import { buildSetupLink } from "#core/platform/access/contract.ts";
import type { Runtime } from "#core/runtime/index.ts";

/** systemd names the journal by device and inode, and processes below a service inherit the name: only a match counts. */
function isStdoutJournal({ JOURNAL_STREAM: journal }: Env): boolean {
  const { dev, ino } = fstatSync(1);
  return journal === `${dev}:${ino}`;
}

/**
 * The message about the setup token while there is no account. If the log is stored and forwarded, the token goes into
 * a file instead.
 */
export function syncTokenFileAndBuildMessage(
  { setupToken: token, baseUrl }: Pick<Runtime, "setupToken" | "baseUrl">,
  env: Env,
): string[] {
  const file = path.resolve(env.SNAPKEEP_DATA, "setup-token");
  rmSync(file, { force: true });
  if (token === null) return [];
  const inFile =
    env.SNAPKEEP_SETUP_TOKEN === undefined ? isStdoutJournal(env) : env.SNAPKEEP_SETUP_TOKEN === "file";
  if (!inFile)
    return [
      "Snapkeep isn't set up yet. Open this one-time link, and create the first administrator:",
      `Setup link: ${buildSetupLink(toReachableAddress(baseUrl), token)}`,
      `Setup token: ${token}`,
    ];
  writeFileSync(file, `${token}\n`, { mode: 0o600 });
  return [
    `Snapkeep isn't set up yet. Open it in a browser and create the first administrator with the one-time token in ${file}`,
  ];
}
