import { readdirSync, readFileSync } from "node:fs";
import { expect, it } from "vitest";
import { encryptedColumns } from "./encrypted-columns.ts";

const read = (file: string): string => readFileSync(file, "utf8");

it("a rotation knows every column that is named as encrypted", () => {
  const models = [...read("prisma/schema.prisma").matchAll(/^model (\w+) \{(.*?)^\}/gms)];
  const named = models.flatMap(([, table, body = ""]) =>
    [...body.matchAll(/^ +(\w*(?:sealed|encrypted)\w*) +(?:String|Bytes)/gim)].map(
      ([, name]) => `${table}.${name}`,
    ),
  );
  const listed = Object.entries(encryptedColumns).flatMap(([table, columns]) =>
    Object.keys(columns).map((name) => `${table}.${name}`),
  );
  expect(listed.sort()).toEqual(named.sort());
});

/** If this fails, add the new column to `encryptedColumns`, or decide how its values outlast a rotation. */
it("a rotation knows everything that encrypts, whatever its column is called", () => {
  const sources = ["core", "server", "app"]
    .flatMap((root) =>
      readdirSync(root, { recursive: true, encoding: "utf8" }).map((name) => `${root}/${name}`),
    )
    .filter((file) => /\.tsx?$/.test(file) && !/\.test\.|\/generated\//.test(file));
  const calls = sources.flatMap((file) => {
    const count = read(file).match(/\b(?:\w*box|keyring|to)\.encrypt\(|\bsymmetricEncrypt\(/gi)?.length;
    return count === undefined ? [] : [[file, count]];
  });
  expect(Object.fromEntries(calls)).toEqual({
    // In `encryptedColumns`.
    "core/platform/approvals/request-input.ts": 1,
    "core/platform/clusters/credentials.ts": 1,
    "core/backup/destinations/drivers.ts": 2,
    "core/monitoring/alerts/service.ts": 2,
    "core/runtime/database/old-shapes.ts": 1,
    "core/restore/full/auth-methods/saved-auth-methods.ts": 1,
    // `reencryptTwoFactorAndEndSessions` encrypts them again.
    "core/platform/access/credentials/second-factor.ts": 1,
    // Plan files keep their generation until they expire.
    "core/restore/partial/plan-files/files.ts": 1,
    // The rotation itself.
    "core/platform/access/sign-in/key-change.ts": 1,
    "core/runtime/keyring/reencrypt.ts": 1,
    "core/runtime/keyring/keyring.ts": 1,
  });
});
