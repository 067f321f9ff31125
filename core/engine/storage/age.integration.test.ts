import { execFileSync } from "node:child_process";
import { randomBytes } from "node:crypto";
import { writeFileSync } from "node:fs";
import path from "node:path";
import { Readable } from "node:stream";
import { buffer } from "node:stream/consumers";
import { generateX25519Identity, identityToRecipient } from "age-encryption";
import { expect, it } from "vitest";
import { makeTempFolder } from "#testing/leftovers.ts";
import { pathOfProgram } from "#testing/programs/find-program.ts";
import { encrypt } from "./age.ts";

it("the program age decrypts a copy with the key of any recipient", async () => {
  const identities = [await generateX25519Identity(), await generateX25519Identity()];
  const recipients = await Promise.all(identities.map(identityToRecipient));
  const pieces = Array.from({ length: 4 }, () => randomBytes(50_000));
  const copy = await buffer(encrypt(Readable.from(pieces), { recipients, identities }));
  const keyFile = path.join(makeTempFolder("snapkeep-age-"), "key.txt");
  for (const identity of identities) {
    writeFileSync(keyFile, identity);
    const plain = execFileSync(await pathOfProgram("age"), ["-d", "-i", keyFile], { input: copy });
    expect(plain).toEqual(Buffer.concat(pieces));
  }
});
