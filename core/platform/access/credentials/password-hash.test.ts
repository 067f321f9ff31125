import { scryptSync } from "node:crypto";
import { expect, it } from "vitest";
import { createPasswordHasher } from "./password-hash.ts";

it("hashes with one of OWASP's settings, and says which", async () => {
  const hash = await createPasswordHasher().hash("correct-horse-battery");
  const [, , cost, salt = "", key] = hash.split("$");
  expect(cost).toBe("ln=14,r=8,p=5");
  expect(key).toBe(scryptSync("correct-horse-battery", salt, 64, { N: 2 ** 14, r: 8, p: 5 }).toString("hex"));
});

it("accepts a password in any Unicode form, and none for a damaged hash", async () => {
  const hasher = createPasswordHasher({ ln: 4, r: 8, p: 1 });
  const password = "Grüße aus Köln";
  const hash = await hasher.hash(password);
  expect(await hasher.verify({ hash, password: password.normalize("NFD") })).toBe(true);
  expect(await hasher.verify({ hash, password: password.toLowerCase() })).toBe(false);
  for (const damaged of ["", ":", hash.slice(0, -2), hash.replace("ln=4", "ln=5")])
    expect(await hasher.verify({ hash: damaged, password }), damaged).toBe(false);
});
