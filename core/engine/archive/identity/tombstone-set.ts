/** For a recursive deletion, Consul only writes one tombstone with the prefix, which needn't end with a slash. */
export function createTombstoneSet() {
  const prefixes = new Set<string>();
  const lengths = new Set<number>();
  return {
    add(prefix: Buffer): void {
      prefixes.add(prefix.toString("latin1"));
      lengths.add(prefix.length);
    },
    covers: (key: Buffer): boolean =>
      lengths.values().some((length) => prefixes.has(key.toString("latin1", 0, length))),
  };
}
