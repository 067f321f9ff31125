import { generateX25519Identity, identityToRecipient } from "age-encryption";
import { expect, it } from "vitest";
import { applyEncryptionField } from "./choice.ts";
import { type DestinationKeys, generatePendingKeys, lostKeys } from "./keys.ts";

type Before = Parameters<typeof applyEncryptionField>[1];
const recovery = await identityToRecipient(await generateX25519Identity());
const otherKey = await identityToRecipient(await generateX25519Identity());
const keys: DestinationKeys = { used: [{ identity: "own", recovery }], begun: null, areLost: false };
const encrypted: Before = { choice: null, keys };

it.each<[string, string | null | undefined, Before, string | null]>([
  ["a new destination waits", undefined, null, "awaited"],
  ["null doesn't decide for a new one", null, null, "awaited"],
  ["none decides", "none", { choice: "awaited", keys: null }, "none"],
  [
    "an unconfirmed kit doesn't prevent none",
    "none",
    { choice: "awaited", keys: (await generatePendingKeys(null)).keys },
    "none",
  ],
  ["an edit keeps the decision", undefined, { choice: "none", keys: null }, "none"],
  ["null asks again, without stopping copies", null, { choice: "none", keys: null }, null],
  ["an omission doesn't end encryption", undefined, encrypted, null],
  ["null doesn't end encryption", null, encrypted, null],
  ["the same key changes nothing", recovery, encrypted, null],
])("%s", async (_, encryption, before, choice) => {
  expect(await applyEncryptionField(encryption, before)).toEqual({ choice, newKeys: null });
});

it.each<[string, string, Before]>([
  ["none for an encrypted destination", "none", encrypted],
  ["none for one whose keys are lost", "none", { choice: null, keys: lostKeys }],
  ["a key with a typing mistake", `${recovery.slice(0, -1)}${recovery.endsWith("q") ? "p" : "q"}`, null],
])("refuses %s", async (_, encryption, before) => {
  await expect(applyEncryptionField(encryption, before)).rejects.toMatchObject({ field: "encryption" });
});

it("another key keeps Snapkeep's keys for earlier copies", async () => {
  const { newKeys } = await applyEncryptionField(otherKey, encrypted);
  expect(newKeys?.used).toMatchObject([{ recovery: otherKey }, { identity: "own" }]);
});
