/** Consul unpacks, checks and loads a state at least this fast, even on a slow disk. */
const appliedBytesPerMs = 10_000;

/** Right after a restore, ACLs may not be loaded yet. A token that is still denied after this time will stay denied. */
export const deniedAfterRestoreMs = 30_000;

/**
 * A token of the primary datacenter works again when Consul's replication notices the difference. Its blocking query
 * returns after a change, or after 5 minutes plus a sixteenth.
 */
export const replicatedAfterRestoreMs = 6 * 60_000;

/**
 * How long Consul may still apply an archive after its response was lost. Only after that can a datacenter with
 * unchanged data count as untouched.
 * @param leastMs the time for an empty state.
 * @param stateBytes the size of state.bin: Consul writes it to its disk unpacked.
 */
export function estimateMaxApplyMs(leastMs: number, stateBytes: number): number {
  return leastMs + Math.ceil(stateBytes / appliedBytesPerMs);
}
