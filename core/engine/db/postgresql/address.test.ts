import { expect, it } from "vitest";
import {
  describeIgnoredParameters,
  formatDatabaseAddress,
  parsePostgresqlUrl,
  withRenewedLogin,
} from "./address.ts";

it.each([
  ["postgres://u:p@db/sk", "db:5432/sk"],
  ["postgresql://u@a:1,b,[::1]:3/sk?target_session_attrs=read-write", "a:1,b:5432,[::1]:3/sk"],
  ["postgresql://u@/sk?host=/run/postgresql&port=6432", "/run/postgresql:6432/sk"],
  ["postgresql://%2Frun%2Fpostgresql/sk", "/run/postgresql:5432/sk"],
  ["postgresql:///?host=a,b&port=1&dbname=sk", "a:1,b:1/sk"],
  ["postgresql://db:5432/sk?user=me@corp", "db:5432/sk"],
  ["postgresql://u:p@db/my@db", "db:5432/my@db"],
])("%s is %s", (url, shown) => expect(formatDatabaseAddress(url)).toBe(shown));

it.each([
  ["a%2Fb%23c", "a/b#c"],
  ["a@b:c", "a@b:c"],
  ["100%", "100%"],
  ["a b+c%C3%A4", "a b+cä"],
])("the password %s is %s", (written, password) =>
  expect(parsePostgresqlUrl(`postgresql://me:${written}@db/sk`)).toMatchObject({ user: "me", password }),
);

it.each([
  ["u:sec/ret@db/sk", 'the password contains "/". Write it as %2F'],
  ["u:1234/ret@db", 'the password contains "/". Write it as %2F'],
  ["u:s@ec/ret@db/sk", 'the password contains "/". Write it as %2F'],
  ["u:sec#ret@db/sk?sslmode=require", 'the password contains "#". Write it as %23'],
  ["u:sec?ret@db/sk", 'the password contains "?". Write it as %3F'],
  ["u:secret/sk", "a port must be a number from 1 to 65535"],
  ["a,b,c/sk?port=1,2", "it has 2 ports, but 3 hosts"],
])("%s is refused without showing the password", (rest, why) =>
  expect(() => parsePostgresqlUrl(`postgresql://${rest}`)).toThrow(
    `The URL of the database is invalid: ${why}.`,
  ),
);

it("takes what the URL doesn't have from libpq's variables", () => {
  const env = { PGHOST: "db", PGPORT: "6432", PGSSLMODE: "verify-full" };
  expect(parsePostgresqlUrl("postgresql:///sk", env)).toMatchObject({
    servers: [{ host: "db", port: 6432 }],
    parameters: { sslmode: "verify-full" },
  });
  expect(parsePostgresqlUrl("postgresql://other:1/sk?sslmode=disable", env)).toMatchObject({
    servers: [{ host: "other", port: 1 }],
    parameters: { sslmode: "disable" },
  });
});

it.each([
  ["disable", undefined],
  ["no-verify", undefined],
  ["verify-full", "verify-full"],
])("PGSSLMODE=%s doesn't weaken a URL that names a CA", (PGSSLMODE, sslmode) =>
  expect(parsePostgresqlUrl("postgresql://db/sk?sslrootcert=ca", { PGSSLMODE }).parameters.sslmode).toBe(
    sslmode,
  ),
);

it.each([
  ["sslMode=verify-full", '"sslMode". Write sslmode'],
  ["ssl_root_cert=ca", "Write sslrootcert"],
])("refuses the misspelt parameter in ?%s", (query, text) =>
  expect(() => parsePostgresqlUrl(`postgresql://db/sk?${query}`)).toThrow(text),
);

it.each([
  ["sslcrl=revoked.pem", ['"sslcrl"']],
  ["connection_limit=5", ['"connection_limit"']],
  ["sslmode=require&schema=a&application_name=b", []],
])("names what has no effect in ?%s", (query, warnings) =>
  expect(describeIgnoredParameters(`postgresql://db/sk?${query}`)).toEqual(
    warnings.map((text) => expect.stringContaining(text)),
  ),
);

it.each([
  ["postgresql://b:new@db/sk", "new"],
  ["postgresql://b:new@other/sk", "old"],
  ["postgresql://b:new@db/other", "old"],
  ["postgresql://b:ne", "old"],
])("after the renewal to %s, the password is the %s one", (url, password) =>
  expect(withRenewedLogin(parsePostgresqlUrl("postgresql://a:old@db/sk"), url).password).toBe(password),
);
