import { Readable } from "node:stream";
import { seal, sealedBytes, unseal } from "./age.ts";
import type { RemovableDriver } from "./contract.ts";

export type DriverKeys = {
  /** Who can decrypt new copies. */
  recipients: readonly string[];
  /** The keys that decrypt copies, including those from before a change of keys. */
  identities: readonly string[];
};

/** The suffix of encrypted copies. Only files with it are decrypted. */
export const sealedSuffix = ".age";

/**
 * Wraps a stream that is derived from another one. Destroying it also destroys its source. With `Readable.from`, it
 * would wait for a source that may never send more data.
 */
function madeOf(source: Readable, made: AsyncGenerator<Buffer>): Readable {
  return new Readable({
    highWaterMark: 256 * 1024,
    read() {
      made.next().then(
        ({ done, value }) => this.push(done ? null : value),
        (error: Error) => this.destroy(error),
      );
    },
    destroy(error, done) {
      source.destroy();
      done(error);
    },
  });
}

/** A destination that encrypts copies with names ending in `.age`. Other objects stay unencrypted. */
export function createEncryptingDriver(
  driver: RemovableDriver,
  { recipients, identities }: DriverKeys,
): RemovableDriver {
  return {
    ...driver,
    put(name, source, options) {
      if (!name.endsWith(sealedSuffix)) return driver.put(name, source, options);
      const sealed = madeOf(source, seal(source, recipients));
      return driver.put(name, sealed, { ...options, bytes: sealedBytes(options.bytes) });
    },
    async open(name, version) {
      const source = await driver.open(name, version);
      if (source === null || !name.endsWith(sealedSuffix)) return source;
      return madeOf(source, unseal(source, identities));
    },
  };
}
