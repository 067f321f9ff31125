import { expect, it } from "vitest";
import { parseInput } from "#core/kernel/operations/parse-input.ts";
import { saveDestinationInput } from "./contract.ts";

const parseKey = (encryption: string) => () => parseInput(saveDestinationInput, { name: "disk", encryption });

it.each([`age1pq1${"q".repeat(1_950)}`, `age1yubikey1${"q".repeat(59)}`, "ssh-ed25519 AAAA"])(
  "a public key of another type is refused as such (%#)",
  (key) => expect(parseKey(key)).toThrow("post-quantum, plugin or SSH key"),
);

it("a key of age-keygen is accepted", () => expect(parseKey(`age1${"q".repeat(58)}`)).not.toThrow());
