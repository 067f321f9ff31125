import { isUtf8 } from "node:buffer";
import { hasConsulErrorText } from "#core/engine/consul/index.ts";

// Chooses between Consul's two ways to write a key. A transaction contains keys as JSON, so they must be UTF-8. A path
// can contain any bytes, but Consul's HTTP server normalizes paths: `a//b` and `a/../b` would become other keys.
//
// Newer Consul versions refuse some existing names: with a "/" or a blank at the start, a blank at the end, "..", or
// percent-encoded forms of these. By path since 1.21.5, unless `disable_kv_key_validation` is set. In transactions
// always since 2.0, and then the whole transaction fails. The rule differs between versions, so Snapkeep asks Consul
// instead of repeating it here.

export const isNameRefused = (text: string): boolean => hasConsulErrorText("keyNameInvalid", text);

/** Larger values are written by path: a transaction's body is limited to 512 KiB, and base64 adds a third. */
export const transactionValueBytesMax = 350 * 1024;

const dotSegment = /^\.{1,2}$/;

/** Whether `/v1/kv/<key>` means exactly this key. */
export function isKeyUsableInUrlPath(key: Buffer): boolean {
  const segments = key.toString("latin1").split("/");
  return (
    key.length > 0 &&
    segments.every((part, at) => !dotSegment.test(part) && (part !== "" || at === segments.length - 1)) &&
    segments[0] !== ""
  );
}

export function isKeyUsableInTransaction(key: Buffer): boolean {
  return key.length > 0 && isUtf8(key);
}

/** Lists show bytes that aren't UTF-8 as U+FFFD, like keys that really contain it. These keys are read one by one. */
export function hasNoReplacementCharacter(text: string): boolean {
  return !text.includes("\ufffd");
}

export function toKeyPath(key: Buffer): string {
  let path = "";
  for (const byte of key) {
    const char = String.fromCharCode(byte);
    path += /[A-Za-z0-9_.~/-]/.test(char) ? char : `%${byte.toString(16).toUpperCase().padStart(2, "0")}`;
  }
  return `/v1/kv/${path}`;
}

/** The start of the names below a key. */
export const ensureTrailingSlash = (name: string): string => (name.endsWith("/") ? name : `${name}/`);

/** A shorter prefix to use if this one is refused: without trailing blanks, or otherwise one folder up. */
export function shortenKeyPrefix(prefix: Buffer): Buffer {
  const text = prefix.toString("latin1");
  const trimmed = text.replace(/ +$/, "");
  const shorter = trimmed === text ? text.slice(0, text.lastIndexOf("/", text.length - 2) + 1) : trimmed;
  return Buffer.from(shorter, "latin1");
}

/** The longest part of a prefix that a path supports. Its list contains everything below the prefix. */
export function toListPath(prefix: Buffer): string {
  const segments = prefix.toString("latin1").split("/");
  const last = segments.length - 1;
  const wrong = segments.findIndex(
    (part, at) => dotSegment.test(part) || (part === "" && (at < last || last === 0)),
  );
  const head =
    wrong < 0
      ? segments.join("/")
      : segments
          .slice(0, wrong)
          .map((part) => `${part}/`)
          .join("");
  return head === "" ? "/v1/kv/" : toKeyPath(Buffer.from(head, "latin1"));
}
