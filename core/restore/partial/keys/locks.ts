/** The flags of the keys of `consul lock`, and of the locks and semaphores of Consul's client libraries. */
const lockFlags = new Set([0x2ddccbc058a50c18n, 0xe0f69a2baa414de0n].map(String));

/**
 * Whether a key is a lock or semaphore of running programs. Its old value would name a former holder, and the restored
 * key would never expire, because it has no session.
 */
export const isLock = ({ session, flags }: { session: string; flags: string }): boolean =>
  session !== "" || lockFlags.has(flags);
