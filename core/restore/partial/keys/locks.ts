/** The flag of `consul lock` and of the locks of Consul's client libraries. libkv and valkeyrie put it on every key. */
const lockFlag = String(0x2ddccbc058a50c18n);
/** No session ever holds the key that lists the holders of a semaphore. */
const semaphoreFlag = String(0xe0f69a2baa414de0n);

type Key = { session: string; flags: string; lockIndex: number };

/**
 * Whether a key is a lock or semaphore of running programs. Its old value would name a former holder, and the restored
 * key would never expire, because it has no session.
 */
export const isLock = ({ session, flags, lockIndex }: Key): boolean =>
  session !== "" || flags === semaphoreFlag || (flags === lockFlag && lockIndex > 0);
