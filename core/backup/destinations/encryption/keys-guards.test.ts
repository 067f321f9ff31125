import { expect, it } from "vitest";
import { refusal } from "#testing/refusal.ts";
import {
  beginKeys,
  confirmKeys,
  type DestinationKeys,
  lostKeys,
  toDriverKeys,
  withNewIdentity,
} from "./keys.ts";

const first = await beginKeys(null);
const inUse = await confirmKeys(first.keys, first.recoveryIdentity);
const second = await beginKeys(inUse);

it.each<[string, RegExp, () => Promise<unknown>]>([
  ["new keys with their kit", /^ok$/, () => confirmKeys(second.keys, second.recoveryIdentity)],
  ["new keys with an earlier kit", /not the key/, () => confirmKeys(second.keys, first.recoveryIdentity)],
  ["new keys with an empty text", /not the key/, () => confirmKeys(second.keys, "")],
  ["keys without a kit", /kit first/, () => confirmKeys(inUse, first.recoveryIdentity)],
  ["lost keys, which must not turn encryption off,", /is lost/, () => toDriverKeys(lostKeys)],
  ["lost keys after a rotation", /is lost/, () => withNewIdentity(lostKeys).then(toDriverKeys)],
  [
    "lost keys beside unconfirmed ones",
    /is lost/,
    () => beginKeys(lostKeys).then(({ keys }) => toDriverKeys(keys)),
  ],
])("using %s gets %s", async (_, outcome, use) => {
  expect(await refusal(use())).toMatch(outcome);
});

it.each<[string, () => Promise<DestinationKeys>]>([
  ["a new kit", () => confirmKeys(second.keys, second.recoveryIdentity)],
  ["a rotation", () => withNewIdentity(inUse)],
])("after %s, the key of earlier copies is still there", async (_, change) => {
  expect((await toDriverKeys(await change()))?.identities).toEqual([
    expect.any(String),
    inUse.used[0]?.identity,
  ]);
});
