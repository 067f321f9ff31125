import { Readable } from "node:stream";
import { calculateEncryptedSize, type DriverKeys, decrypt, encrypt } from "./age.ts";
import type { RemovableDriver } from "./contract.ts";
import { wrapPutToDestroySource } from "./destroying-source.ts";

/** The suffix of encrypted copies. Only files with it are decrypted. */
export const encryptedSuffix = ".age";

/**
 * Wraps a stream that is derived from another one. Destroying it also destroys its source. With `Readable.from`, it
 * would wait for a source that may never send more data.
 */
function createDerivedStream(source: Readable, chunks: AsyncGenerator<Buffer>): Readable {
  return new Readable({
    highWaterMark: 256 * 1024,
    read() {
      chunks.next().then(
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
export function createEncryptingDriver(driver: RemovableDriver, keys: DriverKeys): RemovableDriver {
  return {
    ...driver,
    put: wrapPutToDestroySource((name, source, options) => {
      if (!name.endsWith(encryptedSuffix)) return driver.put(name, source, options);
      const encrypted = createDerivedStream(source, encrypt(source, keys));
      return driver.put(name, encrypted, { ...options, bytes: calculateEncryptedSize(options.bytes) });
    }),
    async open(name, version) {
      const source = await driver.open(name, version);
      if (source === null || !name.endsWith(encryptedSuffix)) return source;
      return createDerivedStream(source, decrypt(source, keys.identities));
    },
  };
}
