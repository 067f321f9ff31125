import { mkdirSync, readFileSync } from "node:fs";
import path from "node:path";
import { Secret, TOTP } from "otpauth";
import { createAccessService } from "#core/platform/access/index.ts";
import { systemClock } from "#core/kernel/clock.ts";
import { encryptedColumns } from "#core/kernel/encrypted-columns.ts";
import { readEnv } from "#core/kernel/env.ts";
import { createLogger } from "#core/kernel/logger.ts";
import { createSecretBox } from "#core/kernel/secret-box.ts";
import { rotateKey } from "#core/runtime/index.ts";
import { keyOfCommand } from "#core/runtime/master-key.ts";
import { address, browserAfter, everywhere, password } from "./access-fixture.ts";
import { createAuthority } from "./certificates.ts";
import { migrationsFolder } from "./fresh-records.ts";
import { startRecordsCommand } from "./records-command.ts";
import { clusterId, newDataFolder, startRuntime, testEnv } from "./runtime.ts";
import { openTestDatabase } from "./test-records.ts";

type Variables = Record<string, string>;
export type KeyFixture = Awaited<ReturnType<typeof openKeyFixture>>;
export const storedSecret = "a-stored-secret-of-the-key-room";

/** A stopped installation with a value in every encrypted column, and a user with an authenticator app. */
export async function openKeyFixture(consulAddress: string, disk: string, first: Variables = {}) {
  const dataFolder = newDataFolder();
  const variables = (env: Variables) => testEnv({ consulAddress, env }, dataFolder);
  const start = (env: Variables = {}) => startRuntime({ consulAddress, dataFolder, env });

  /** Opens the database as a command does, without the server's background work. */
  async function open(env: Variables = {}) {
    const db = await openTestDatabase(dataFolder);
    const box = await keyOfCommand({ env: readEnv(variables(env)), dataFolder, db });
    const access = createAccessService({ db, box, clock: systemClock, baseUrl: "http://127.0.0.1:8680" });
    return { db, box, access };
  }

  const recoveryKey = await addSettings(await start(first), consulAddress, disk);
  const opened = await open(first);
  const user = await addUser(opened);
  await opened.db.prisma.restore.create({
    data: {
      ...{
        id: "r-1",
        state: "cancelled",
        phase: "done",
        snapshotId: "s-1",
        clusterId,
        clusterName: "default",
      },
      ...{
        datacenter: "dc1",
        reason: "",
        byName: "ada",
        startedAt: new Date(),
        bytesTotal: 0,
        correlationId: "x",
      },
      sealedAuthMethods: opened.box.encrypt("[]", encryptedColumns.Restore.sealedAuthMethods("r-1")),
    },
  });
  const sealedInput = opened.box.encrypt("{}", encryptedColumns.Approval.sealedInput("a-1"));
  const request = { operation: "clusters.update", inputJson: "null", clusterId, text: "", byName: "ada" };
  await opened.db.prisma.approval.create({ data: { ...request, id: "a-1", at: new Date(), sealedInput } });
  await opened.db.close();

  return {
    ...{ dataFolder, start, open, variables, recoveryKey, ...user },
    keyInFile: (): string => readFileSync(path.join(dataFolder, "secret.key"), "utf8").trim(),
    command: async (args: string[], env: Variables = {}) =>
      (await startRecordsCommand(dataFolder, args, variables(env))).ended,
    /** The same as the command, in this process. */
    rotate: (env: Variables = {}) =>
      rotateKey({ env: readEnv(variables(env)), migrationsFolder, log: createLogger("silent") }),

    /** The encrypted columns whose values open with the current keys, or with only this one. */
    async opening(env: Variables, only?: string): Promise<string[]> {
      const { db, box } = await open(env);
      const its = only === undefined ? box.boxes[0] : createSecretBox(only);
      const found = new Set<string>();
      for (const [table, columns] of Object.entries(encryptedColumns))
        for (const row of await db.prisma.$queryRawUnsafe<Variables[]>(`SELECT * FROM "${table}"`))
          for (const [column, contextOf] of Object.entries(columns))
            if (opens(() => its.decrypt(row[column] ?? "", contextOf(row.id ?? ""))))
              found.add(`${table}.${column}`);
      await db.close();
      return [...found].sort();
    },

    /** Signs the user in. @returns the headers of the browser's next request. */
    async signIn(env: Variables, second: { code: string } | { recoveryCode: string }): Promise<Headers> {
      const { db, access } = await open(env);
      try {
        const asked = await access.signIn({ username: "ada", password }, new Headers(), address);
        return browserAfter(await access.secondFactor(second, browserAfter(asked), address));
      } finally {
        await db.close();
      }
    },
  };
}

function opens(work: () => string): boolean {
  try {
    return work() !== "";
  } catch {
    return false;
  }
}

/** @returns the key of the recovery kit. */
async function addSettings(snapkeep: Awaited<ReturnType<typeof startRuntime>>, url: string, disk: string) {
  const { execute } = snapkeep;
  const client = await (await createAuthority()).issue({ names: [{ type: "dns", value: "client" }] });
  await execute("clusters.create", {
    ...{ name: "prod", addresses: [url], token: storedSecret, httpAuth: `gateway:${storedSecret}` },
    ...{ clientCertPem: client.certPem, clientKeyPem: client.keyPem },
  });
  await execute("alerts.saveChannel", { name: "ops", enabled: false, config: { kind: "slack", url } });
  const keys = { accessKeyId: "snapkeep", secretAccessKey: storedSecret };
  const bucket = { kind: "s3", bucket: "copies", endpoint: url, ...keys } as const;
  await execute("copies.saveDestination", { name: "bucket", enabled: false, config: bucket });
  mkdirSync(disk, { recursive: true });
  const { id } = await execute("copies.saveDestination", {
    name: "disk",
    config: { kind: "folder", path: disk },
  });
  const { recoveryKey } = await execute("copies.beginKeys", { id });
  await execute("copies.confirmKeys", { id, recoveryKey });
  await snapkeep.stop();
  return recoveryKey;
}

async function addUser({
  db,
  access,
}: {
  db: Awaited<ReturnType<typeof openTestDatabase>>;
  access: ReturnType<typeof createAccessService>;
}) {
  const user = {
    name: "ada",
    grants: [everywhere("administrator")],
    breakGlass: false,
    from: "console",
    password,
  };
  const { id } = await db.transaction((tx) => access.users.create(user, tx));
  const { secondFactor } = access.own;
  const begun = await db.transaction((tx) => secondFactor.begin(id, "ada", tx));
  const app = new TOTP({ secret: Secret.fromBase32(begun.secret) });
  const recoveryCodes = await db.transaction((tx) => secondFactor.confirm(id, app.generate(), tx));
  return { recoveryCodes, nextCode: (): string => app.generate({ timestamp: Date.now() + 30_000 }) };
}
