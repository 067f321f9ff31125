import { expect, it } from "vitest";
import { refusal } from "#testing/refusal.ts";
import {
  activatePendingKeys,
  type DestinationKeys,
  generatePendingKeys,
  lostKeys,
  toDriverKeysOrThrowIfLost,
  withNewIdentity,
} from "./keys.ts";

const first = await generatePendingKeys(null);
const inUse = await activatePendingKeys(first.keys, first.recoveryIdentity);
const second = await generatePendingKeys(inUse);

it.each<[string, RegExp, () => Promise<unknown>]>([
  ["new keys with their kit", /^ok$/, () => activatePendingKeys(second.keys, second.recoveryIdentity)],
  [
    "new keys with an earlier kit",
    /not the key/,
    () => activatePendingKeys(second.keys, first.recoveryIdentity),
  ],
  ["new keys with an empty text", /not the key/, () => activatePendingKeys(second.keys, "")],
  ["keys without a kit", /kit first/, () => activatePendingKeys(inUse, first.recoveryIdentity)],
  ["lost keys, which must not turn encryption off,", /is lost/, () => toDriverKeysOrThrowIfLost(lostKeys)],
  ["lost keys after a rotation", /is lost/, () => withNewIdentity(lostKeys).then(toDriverKeysOrThrowIfLost)],
  [
    "lost keys beside unconfirmed ones",
    /is lost/,
    () => generatePendingKeys(lostKeys).then(({ keys }) => toDriverKeysOrThrowIfLost(keys)),
  ],
])("using %s gets %s", async (_, outcome, use) => {
  expect(await refusal(use())).toMatch(outcome);
});

it.each<[string, () => Promise<DestinationKeys>]>([
  ["a new kit", () => activatePendingKeys(second.keys, second.recoveryIdentity)],
  ["a rotation", () => withNewIdentity(inUse)],
])("after %s, the key of earlier copies is still there", async (_, change) => {
  expect((await toDriverKeysOrThrowIfLost(await change()))?.identities).toEqual([
    expect.any(String),
    inUse.used[0]?.identity,
  ]);
});
