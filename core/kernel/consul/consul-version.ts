import { compareNames } from "../text/compare-names.ts";

export type ConsulVersion = readonly [major: number, minor: number, patch: number];

/** @returns null if the text isn't a version: Consul doesn't show its version to every client. */
export function parseConsulVersion(text: string | null): ConsulVersion | null {
  const match = /^v?(\d+)\.(\d+)\.(\d+)/.exec(text ?? "");
  return match === null ? null : [Number(match[1]), Number(match[2]), Number(match[3])];
}

export function isOlder(version: ConsulVersion, than: ConsulVersion): boolean {
  const [major, minor, patch] = version.map((number, at) => number - (than[at] ?? 0));
  return ((major || minor || patch) ?? 0) < 0;
}

/** For a known version, such as that of an installed program. */
export function isAtLeast(text: string, major: number, minor: number, patch = 0): boolean {
  const version = parseConsulVersion(text);
  return version !== null && !isOlder(version, [major, minor, patch]);
}

export function isEnterprise(version: string | null): boolean {
  return /\+ent/.test(version ?? "");
}

/** During an upgrade, the newest version may have written records that the others can't read. */
export function findNewestConsulVersion(versions: readonly string[]): string | null {
  return (
    versions
      .filter((version) => parseConsulVersion(version) !== null)
      .sort(compareNames)
      .at(-1) ?? null
  );
}

/** During an upgrade, the oldest version decides what all servers support. */
export function findOldestConsulVersion(versions: readonly string[]): string | null {
  return versions.toSorted(compareNames)[0] ?? null;
}
