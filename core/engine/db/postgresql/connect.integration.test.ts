import { chownSync, readFileSync, statSync, writeFileSync } from "node:fs";
import path from "node:path";
import { afterAll, beforeAll, describe, expect, it, onTestFinished, vi } from "vitest";
import { createLogger } from "#core/kernel/logger.ts";
import { reservePorts } from "#testing/free-ports.ts";
import { refusal } from "#testing/refusal.ts";
import { createAuthority } from "#testing/servers/certificates.ts";
import { askPostgres, type Postgres, startPostgres } from "#testing/servers/postgres.ts";
import { postgresqlMigrations } from "#testing/test-records.ts";
import { waitFor } from "#testing/wait-for.ts";
import { createPostgresqlConnector, withConnection } from "./connect.ts";
import { examinePostgresql } from "./examine.ts";
import { acquireAndKeepLease } from "./lease.ts";
import { openPostgresql } from "./open.ts";

describe("typical PostgreSQL setups", () => {
  let postgres: Postgres;
  let count = 0;
  beforeAll(async () => {
    postgres = await startPostgres({ hasSocket: true });
    await askPostgres(postgres.url, `CREATE USER "app" PASSWORD 'a/b'`);
  });
  afterAll(() => postgres?.stop());

  const urlOf = (rest: string, hosts = `127.0.0.1:${postgres.port}`) =>
    `postgresql://app:a%2Fb@${hosts}/${rest}`;

  /** A database that the user "app" doesn't own. `DB` in statements is its name. */
  async function prepare(statements: string) {
    const name = `db${++count}`;
    await askPostgres(postgres.url, `CREATE DATABASE ${name}`);
    const sql = (text: string) => askPostgres(new URL(name, postgres.url).href, text.replaceAll("DB", name));
    await sql(statements);
    return { name, sql };
  }

  it("a new connection uses a renewed password", async () => {
    let url = urlOf("postgres").replace("a%2Fb", "revoked");
    const connect = createPostgresqlConnector({ url, renewedUrl: () => url });
    await expect(connect()).rejects.toThrow("password");
    url = urlOf("postgres");
    (await connect()).close();
  });

  /** Starts as the server does, writes a time and a text, and reads them back. */
  async function use(url: string): Promise<void> {
    const lease = await acquireAndKeepLease({
      url,
      address: "a",
      onLost: expect.unreachable,
      log: createLogger("silent"),
    });
    const db = await openPostgresql({ url, migrationsFolder: postgresqlMigrations, lease });
    const row = { id: "ä\\€", at: new Date("2026-03-04T05:06:07.089Z"), isManual: false, isUnloadable: true };
    await db.prisma.deletion.create({ data: row });
    expect(await db.prisma.deletion.findMany()).toEqual([row]);
    const inSql = `SELECT "at", length("id") AS "length", current_setting('transaction_isolation') AS "level" FROM "Deletion"`;
    expect(await db.transaction((tx) => tx.$queryRawUnsafe(inSql))).toEqual([
      { at: row.at, length: 3, level: "read committed" },
    ]);
    await db.close();
    await lease.release();
  }

  it.each([
    ["no permission for the schema", "GRANT ALL ON DATABASE DB TO app", "", /permission/],
    [
      "no permission to connect",
      "REVOKE ALL ON DATABASE DB FROM public",
      "",
      /permission denied for database/,
    ],
    ["a schema that doesn't exist", "SELECT 1", "?schema=Snap keep", /schema/],
    ["a read-only database", "ALTER DATABASE DB SET default_transaction_read_only = on", "", /read-only/],
  ])("%s ends the start with the statement that fixes it", async (_, statements, query, cause) => {
    const { name, sql } = await prepare(statements);
    const url = urlOf(`${name}${query}`);
    const [started, examined] = [await refusal(use(url)), await refusal(examinePostgresql({ url }))];
    const fixOf = (text: string) => /: ((?:CREATE|GRANT|ALTER) .*;)$/.exec(text)?.[1];
    expect([started, fixOf(examined)]).toEqual([expect.stringMatching(cause), fixOf(started)]);
    await sql(`BEGIN READ WRITE; ${fixOf(started)} COMMIT`);
    expect(await refusal(examinePostgresql({ url }))).not.toContain(fixOf(started));
  });

  it.each([
    ["the user's own schema", "CREATE SCHEMA app AUTHORIZATION app", "", "app"],
    [
      "the schema of the URL",
      `CREATE SCHEMA "Snap keep" AUTHORIZATION app`,
      "?schema=Snap%20keep",
      "Snap keep",
    ],
  ])(
    "works in %s, beside another program, whatever the defaults of a session are",
    async (_, create, query, schema) => {
      const defaults = [
        "DateStyle = 'German, DMY'",
        "TimeZone = 'Asia/Tokyo'",
        "client_encoding = LATIN1",
        "standard_conforming_strings = off",
        "default_transaction_isolation = serializable",
      ].map((setting) => `ALTER DATABASE DB SET ${setting};`);
      const { name, sql } = await prepare(`${create}; ${defaults.join("")}
      CREATE TABLE "_prisma_migrations" (); CREATE TABLE "Lease" (); CREATE TABLE "Deletion" ()`);
      await use(urlOf(`${name}${query}`));
      expect(await sql(`SELECT "schemaname" FROM pg_tables WHERE "tablename" = 'Snapshot'`)).toEqual([
        { schemaname: schema },
      ]);
    },
  );

  it("keeps its tables in public if the user gets a schema later", async () => {
    const { name, sql } = await prepare("ALTER DATABASE DB OWNER TO app");
    await use(urlOf(name));
    await sql("CREATE SCHEMA app AUTHORIZATION app");
    expect(await examinePostgresql({ url: urlOf(name) })).toMatchObject({ schema: "public", state: "whole" });
  });

  /** @returns how the connection is protected, or why there is none. */
  const connect = (url: string, verified?: Set<string>): Promise<string> =>
    withConnection({ url, verified }, async ({ protection }) => protection).catch(
      (error: Error) => error.message,
    );

  it("connects over a socket, where sslmode doesn't apply", async () => {
    const { folder, port } = postgres;
    expect(await connect(urlOf(`postgres?host=${folder}&port=${port}&sslmode=require`, ""))).toBe("socket");
    expect(await connect(urlOf("postgres", `${encodeURIComponent(folder)}:${port}`))).toBe("socket");
  });

  it("uses the first of several servers that responds and accepts writes", async () => {
    const { ports, release } = await reservePorts(1);
    const [down, up] = [`127.0.0.1:${ports[0]}`, `127.0.0.1:${postgres.port}`];
    const readOnly = "postgres?options=-c%20default_transaction_read_only%3Don";
    expect(await connect(urlOf("postgres?target_session_attrs=read-write", `${down},${up}`))).toBe("none");
    expect(await connect(urlOf(readOnly, `${up},${up}`))).toContain("the server is read-only");
    expect(await connect(urlOf(`${readOnly}&target_session_attrs=primary`))).toContain(
      "the server is read-only",
    );
    // The primary may be back soon, so this must not end a start.
    expect(await connect(urlOf(readOnly, `${up},${down}`))).toContain("connection refused");
    release();
  });

  const known = () => new Set([`127.0.0.1:${postgres.port}`, `localhost:${postgres.port}`]);

  it.each([
    ["sslmode=prefer", false, /^none$/],
    ["sslmode=prefer", true, /offers no TLS/],
    ["sslmode=require", false, /offers no TLS/],
    ["", true, /^none$/],
  ])("without TLS on the server, %s (verified before: %s) gives %s", async (query, wasVerified, result) => {
    expect(await connect(urlOf(`postgres?${query}`), wasVerified ? known() : undefined)).toMatch(result);
  });

  describe("with a certificate for 127.0.0.1", () => {
    const file = (name: string) => path.join(postgres.folder, "data", name);
    beforeAll(async () => {
      const [authority, other] = [await createAuthority(), await createAuthority()];
      const { certPem, keyPem } = await authority.issue({ names: [{ type: "ip", value: "127.0.0.1" }] });
      const files = {
        "server.crt": certPem,
        "server.key": keyPem,
        ca: authority.certPem,
        other: other.certPem,
      };
      const { uid, gid } = statSync(file(""));
      for (const [name, text] of Object.entries(files)) {
        writeFileSync(file(name), text, { mode: 0o600 });
        chownSync(file(name), uid, gid);
      }
      await askPostgres(postgres.url, "ALTER SYSTEM SET ssl = on");
      await askPostgres(postgres.url, "SELECT pg_reload_conf()");
      await waitFor("TLS", async () => (await connect(urlOf("postgres"))) === "encrypted" || null);
    });

    it.each([
      ["scram-sha-256", "require", /^encrypted$/, 1],
      ["scram-sha-256", "disable", /didn't authenticate with channel binding/, 0],
      ["password", "require", /didn't authenticate with channel binding/, 0],
      ["trust", "require", /didn't authenticate with channel binding/, 0],
    ])("channel_binding=require with %s and sslmode=%s gives %s", async (method, sslmode, result, proofs) => {
      const user = `${method}_${sslmode}`.replaceAll("-", "_");
      await askPostgres(postgres.url, `CREATE USER ${user} PASSWORD 'right'`);
      const rules = readFileSync(file("pg_hba.conf"), "utf8");
      writeFileSync(
        file("pg_hba.conf"),
        `host all ${user} 127.0.0.1/32 ${method}\nhost template1 all all reject\n${rules}`,
      );
      onTestFinished(async () => {
        writeFileSync(file("pg_hba.conf"), rules);
        await askPostgres(postgres.url, "SELECT pg_reload_conf()");
        await waitFor(
          "the old rules",
          async () => (await connect(urlOf("template1"))) === "encrypted" || null,
        );
      });
      await askPostgres(postgres.url, "SELECT pg_reload_conf()");
      await waitFor("the new rules", async () => (await connect(urlOf("template1"))) !== "encrypted" || null);
      const connectWith = (password: string) =>
        connect(
          `postgresql://${user}:${password}@127.0.0.1:${postgres.port}/postgres?sslmode=${sslmode}&channel_binding=require`,
        );
      expect(await connectWith("right")).toMatch(result);
      // Only a server that has got the password can say that it is wrong.
      expect((await connectWith("other")).match(/password authentication failed/g) ?? []).toHaveLength(
        proofs,
      );
    });

    const unknownCa = /unknown CA\. Add the file of its CA .*sslrootcert=/;
    const otherName = /isn't valid for localhost/;
    it.each([
      ["127.0.0.1", "sslmode=disable", /^none$/, /^none$/],
      ["127.0.0.1", "", /^encrypted$/, /^encrypted$/],
      ["127.0.0.1", "sslmode=allow", /^none$/, unknownCa],
      ["127.0.0.1", "sslmode=allow&sslrootcert=FILE/ca", /^verified$/, /^verified$/],
      ["localhost", "sslrootcert=FILE/ca&uselibpqcompat=true", /^encrypted$/, otherName],
      ["127.0.0.1", "sslmode=prefer", /^encrypted$/, unknownCa],
      ["127.0.0.1", "sslmode=require", /^encrypted$/, unknownCa],
      ["127.0.0.1", "ssl=true", /^encrypted$/, unknownCa],
      ["127.0.0.1", "sslmode=no-verify", /^encrypted$/, /^encrypted$/],
      ["127.0.0.1", "sslmode=require&uselibpqcompat=true", /^encrypted$/, /^encrypted$/],
      ["127.0.0.1", "sslmode=verify-ca", unknownCa, unknownCa],
      ["127.0.0.1", "sslmode=verify-full", unknownCa, unknownCa],
      ["127.0.0.1", "sslmode=verify_full", unknownCa, unknownCa],
      ["127.0.0.1", "sslrootcert=system", unknownCa, unknownCa],
      ["127.0.0.1", "sslmode=verify-full&sslrootcert=FILE/ca", /^verified$/, /^verified$/],
      ["127.0.0.1", "sslmode=require&sslrootcert=FILE/other", /CA|signature/, /CA|signature/],
      ["127.0.0.1", "sslrootcert=FILE/nothing", /nothing: it doesn't exist/, /nothing: it doesn't exist/],
      ["127.0.0.1", "sslcert=FILE/nothing", /Can't read .*nothing/, /Can't read .*nothing/],
      ["localhost", "sslmode=verify-ca&sslrootcert=FILE/ca", /^encrypted$/, otherName],
      ["localhost", "sslmode=verify-full&sslrootcert=FILE/ca", otherName, otherName],
    ])(
      "%s with %s has libpq's meaning, unless the server was verified before",
      async (host, query, first, later) => {
        const url = urlOf(`postgres?${query.replace("FILE", file(""))}`, `${host}:${postgres.port}`);
        const verified = new Set<string>();
        const result = await connect(url, verified);
        expect([result, verified.size]).toEqual([
          expect.stringMatching(first),
          result === "verified" ? 1 : 0,
        ]);
        expect(await connect(url, known())).toMatch(later);
      },
    );

    it.each([
      ["ca", "sslmode=verify-full", /^verified$/],
      ["other", "sslmode=require", /CA|signature/],
      ["other", "sslmode=verify-full&sslrootcert=FILE/ca", /^verified$/],
      ["other", "", /^encrypted$/],
      ["nothing", "sslmode=require", /^encrypted$/],
    ])("PGSSLROOTCERT=%s with ?%s", async (name, query, result) => {
      vi.stubEnv("PGSSLROOTCERT", file(name));
      const url = urlOf(`postgres?${query.replace("FILE", file(""))}`);
      expect(await connect(url).finally(vi.unstubAllEnvs)).toMatch(result);
    });

    it("sslrootcert=system trusts the CAs of the host", async () => {
      vi.stubEnv("SSL_CERT_FILE", file("ca"));
      expect(await connect(urlOf("postgres?sslrootcert=system")).finally(vi.unstubAllEnvs)).toBe("verified");
    });
  });
});
