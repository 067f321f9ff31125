import path from "node:path";
import type { SecretBox } from "#core/kernel/encryption/secret-box.ts";
import type { Env } from "#core/kernel/env.ts";
import { readStandbyKey } from "../keyring/master-key.ts";

type Sign = (text: string) => string;

/** Signs messages between the instances of one installation. */
export const createInstanceSigner =
  (box: SecretBox): Sign =>
  (text) =>
    box.sign("instance", text);

/** A rotation can replace the key file while an instance waits. */
const readEveryMs = 1_000;

/**
 * Returns a function that gets the signer of a standby instance, or null until the first instance has created the key.
 */
export function createStandbySignerLoader(env: Env): () => Sign | null {
  const installation = { env, dataFolder: path.resolve(env.SNAPKEEP_DATA) };
  let box: SecretBox | null = null;
  let readMs = 0;
  function reloadKeyIfDue(before: SecretBox): SecretBox {
    if (performance.now() - readMs < readEveryMs) return before;
    readMs = performance.now();
    try {
      return readStandbyKey(installation) ?? before;
    } catch {
      // Requests are still passed on while the shared folder can't be read.
      return before;
    }
  }
  return () => {
    box ??= readStandbyKey(installation);
    const initialBox = box;
    if (initialBox === null) return null;
    return (text) => {
      box = reloadKeyIfDue(box ?? initialBox);
      return createInstanceSigner(box)(text);
    };
  };
}
