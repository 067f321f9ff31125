import { readFileSync, rmSync, writeFileSync } from "node:fs";
import path from "node:path";
import { z } from "zod";
import { toErrorCode } from "../errors.ts";

const commandAccess = z.object({ address: z.string(), token: z.string() });

/**
 * How commands on this host reach the running server. The token is valid until that process ends, so a file that is left after a crash grants no access.
 */
type CommandAccess = z.infer<typeof commandAccess>;

const resolveAccessFile = (dataFolder: string): string => path.resolve(dataFolder, "command-access.json");

export function writeCommandAccess(dataFolder: string, access: CommandAccess): void {
  rmSync(resolveAccessFile(dataFolder), { force: true });
  writeFileSync(resolveAccessFile(dataFolder), `${JSON.stringify(access)}\n`, { mode: 0o600 });
}

/** @returns null if no server has written it. @throws if this user can't read it */
export function readCommandAccess(dataFolder: string): CommandAccess | null {
  try {
    return commandAccess.parse(JSON.parse(readFileSync(resolveAccessFile(dataFolder), "utf8")));
  } catch (error) {
    if (toErrorCode(error) === "EACCES") throw error;
    return null;
  }
}

/** Adds the user of the command, for the audit log. */
export const appendUserToToken = (token: string, user: string): string =>
  `${token}.${Buffer.from(user).toString("base64url")}`;

export function parseTokenOfUser(text: string): { token: string; user: string } {
  const [token = "", user = ""] = text.split(".");
  return { token, user: Buffer.from(user, "base64url").toString("utf8") };
}

/** The address at which this host reaches a server that may listen on all addresses. */
export const toReachableAddress = (address: string): string =>
  address.replace("//0.0.0.0:", "//127.0.0.1:").replace("//[::]:", "//[::1]:");
