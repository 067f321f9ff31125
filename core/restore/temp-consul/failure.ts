import type { TempConsulProcess } from "./process.ts";

/** Ends a drill as `failed`. The message is its text. */
export class DrillFailed extends Error {
  override readonly name = "DrillFailed";
}

const textCharsMax = 500;

/** Shortens a text to one line for screens. */
export function shortenToOneLine(text: string): string {
  const line = text.replace(/[\s\p{Cc}]+/gu, " ").trim();
  return line.length > textCharsMax ? `${line.slice(0, textCharsMax)}…` : line;
}

export const isFullDisk = (text: string): boolean => /no space left on device|ENOSPC/i.test(text);

/** Whether the host is the reason, and not the archive: Consul was killed, or the disk is full. */
export function isEndedByHost(consul: TempConsulProcess): boolean {
  return consul.getKillSignal() !== null || isFullDisk(consul.getLog());
}

/** Why Consul ended, in its own words: its panic, or otherwise its last error. */
export function describeConsulExit(consul: TempConsulProcess, version: string): string {
  const log = consul.getLog();
  const panics = [...log.matchAll(/^\s*(?:panic|fatal error): (.*)$/gm)];
  const panic = panics.at(-1)?.[1];
  if (panic !== undefined) return `Consul ${version} panicked: ${shortenToOneLine(panic)}`;
  const killedBy = consul.getKillSignal();
  if (killedBy === "SIGKILL")
    return `Consul ${version} was killed (SIGKILL). It may have run out of memory: check the memory limit of the container or service.`;
  if (killedBy !== null) return `Consul ${version} was killed (${killedBy}).`;
  const errors = [...log.matchAll(/^(?:==> |.*\[ERR(?:OR)?\]\s*)(.*)$/gm)];
  const lastError = errors.at(-1)?.[1] ?? log.trim().split("\n").at(-1) ?? "";
  return `Consul ${version} exited: ${shortenToOneLine(lastError)}`;
}
