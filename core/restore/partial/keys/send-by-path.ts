import { hasConsulErrorText, withoutForwarding } from "#core/engine/consul/index.ts";
import { cleanText } from "#core/kernel/clean-text.ts";
import { nullIfExpected } from "#core/kernel/errors.ts";
import { type Answer, toLost, toOtherAnswer } from "./answers.ts";
import { type KeyChange, settle } from "./key-changes.ts";
import { toKeyPath } from "./keys.ts";
import { type Reading, readKeys } from "./read-keys.ts";

/**
 * A check-and-set through `/v1/kv/<key>`, for values that are too large for a transaction and keys that JSON can't
 * represent. Consul responds with true or false and no index, so the key is read back. If someone else writes the same
 * value in between, the two writes can't be distinguished.
 */
export async function sendByPath(reading: Reading, change: KeyChange): Promise<Answer> {
  const { client, datacenter, token } = reading;
  const { key, index, to } = change;
  const query = `dc=${encodeURIComponent(datacenter)}&cas=${index}`;
  try {
    const response =
      to === null
        ? await client.change(`${toKeyPath(key)}?${query}`, { method: "DELETE", token })
        : await client.change(`${toKeyPath(key)}?${query}&flags=${BigInt(to.flags)}`, {
            method: "PUT",
            token,
            body: to.value,
          });
    const word = response.text.trim();
    // An error about the path only concerns this key, and so does a missing permission.
    if (response.status === 400 || hasConsulErrorText("denied", response.text))
      return { kind: "apart", text: cleanText(withoutForwarding(response.text)) || pathText };
    if (response.status !== 200 || (word !== "true" && word !== "false")) return toOtherAnswer(response);
    if (word === "false")
      return { kind: "answered", outcomes: [{ change, kind: "stale", index: 0, text: "" }] };
    const ours = await fetchIndexAfterWrite(reading, change);
    return { kind: "answered", outcomes: [{ change, kind: "done", index: ours, text: "" }] };
  } catch (error) {
    return toLost(error);
  }
}

const pathText = "Consul doesn't accept this name";

async function fetchIndexAfterWrite(reading: Reading, change: KeyChange): Promise<number> {
  const [now = "hidden"] = (await readKeys(reading, [change.key]).catch(nullIfExpected)) ?? [];
  const settled = settle(change, now);
  return settled.kind === "done" ? settled.index : 0;
}
