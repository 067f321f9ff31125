import { writeFileSync } from "node:fs";
import path from "node:path";
import { afterAll, beforeAll, expect, it } from "vitest";
import { createTokenSecret, hashToken } from "#core/kernel/encryption/token-secret.ts";
import { noteSecret } from "#testing/evidence.ts";
import { browserAfter } from "#testing/fixtures/access-fixture.ts";
import { reservePorts } from "#testing/free-ports.ts";
import { makeTempFolder, removeTempFolder } from "#testing/leftovers.ts";
import { refusal } from "#testing/refusal.ts";
import { startRuntime, type TestRuntime, testRequest } from "#testing/runtime.ts";
import { createOidcBrowser } from "#testing/servers/oidc-browser.ts";
import { type OidcProvider, oidcClient, startOidcProvider } from "#testing/servers/oidc-provider.ts";
import { tryReadSettingsFile } from "./read-settings-file.ts";
import { describeSharedFolders, teamEntries } from "./team-entries.ts";

const folder = makeTempFolder("snapkeep-teams-");
const file = path.join(folder, "settings.json");
const baseUrl = "http://127.0.0.1:8680";
const callbackUrl = `${baseUrl}/api/auth/callback/oidc`;
const secrets = Array.from({ length: 41 }, () => noteSecret(createTokenSecret("skt_folder_")));
const [firstSecret = "", secondSecret = ""] = secrets;
const newSecret = secrets.at(-1) ?? "";

let provider: OidcProvider;
let ports: Awaited<ReturnType<typeof reservePorts>>;
let snapkeep: TestRuntime;

const toLine = (secret: string): string => `sha256:${hashToken(secret)} expires 2099-01-01`;
const createTeam = (at: number, fields: object = {}) => ({
  name: `team-${at}`,
  cluster: "prod",
  datacenter: "dc1",
  folders: [`config/${at}/`, `flags/${at}/`],
  groups: [at === 0 ? "interns" : `group-${at}`],
  tokens: [toLine(secrets[at] ?? "")],
  channel: { kind: "slack", urlFile: path.join(folder, "url") },
  ...fields,
});
const otherTeams = Array.from({ length: 38 }, (_, at) => createTeam(at + 2));

async function start(teams: object[] | null): Promise<void> {
  writeFileSync(
    file,
    JSON.stringify({
      clusters: [{ name: "prod", addresses: [`http://127.0.0.1:${ports.ports[0]}`] }],
      teams,
    }),
  );
  await snapkeep?.stop();
  const env = {
    ...(teams !== null && { SNAPKEEP_SETTINGS: file }),
    SNAPKEEP_BASE_URL: baseUrl,
    SNAPKEEP_OIDC_ISSUER: provider.issuer,
    SNAPKEEP_OIDC_CLIENT_ID: oidcClient.id,
    SNAPKEEP_OIDC_CLIENT_SECRET: oidcClient.secret,
    SNAPKEEP_OIDC_ROLES: "coffee=folder@prod/dc2/config/coffee/",
  };
  snapkeep = await startRuntime({
    consulAddress: "",
    env,
    ...(snapkeep && { dataFolder: snapkeep.dataFolder }),
  });
}

async function signIn(login: string): Promise<Headers> {
  const { sessions } = snapkeep.runtime;
  const begun = await sessions.beginProvider("/", new Headers());
  const { search } = await createOidcBrowser().signIn(begun.url, login, callbackUrl);
  return browserAfter(await sessions.finishProvider(search.slice(1), browserAfter(begun), testRequest()));
}

/** null: Snapkeep doesn't accept the session or the token. */
async function readFolders(credential: Headers | string) {
  const headers =
    typeof credential === "string" ? new Headers({ authorization: `Bearer ${credential}` }) : credential;
  const caller = await snapkeep.runtime.identifyCaller(headers, "127.0.0.1").catch(() => null);
  return caller?.grants.map((grant) => grant.folder) ?? null;
}
const listChannels = async () => (await snapkeep.execute("alerts.channels", {})).channels;
async function readSettingsAlert(): Promise<string> {
  await snapkeep.runtime.watch();
  const { alarms } = await snapkeep.execute("alerts.list", {});
  return alarms
    .filter(({ condition, endedAt }) => condition === "settings" && endedAt === null)
    .map(({ severity, title, detail }) => `${severity}: ${title} ${detail}`)
    .join("\n");
}
const listChanges = async () =>
  (await snapkeep.execute("audit.list", { actor: "settings file", limit: 200 })).rows.map(
    ({ action }) => action,
  );

beforeAll(async () => {
  ports = await reservePorts(1);
  provider = await startOidcProvider([callbackUrl]);
  writeFileSync(path.join(folder, "url"), `http://127.0.0.1:${ports.ports[0]}/hook\n`);
  await start([createTeam(0), createTeam(1), ...otherTeams]);
});
afterAll(async () => {
  await snapkeep?.remove();
  await provider?.remove();
  ports?.release();
  removeTempFolder(folder);
});

it("forty teams start from one file, and their access follows each change of it", async () => {
  const session = await signIn("mallory");
  expect(await readFolders(session)).toEqual(["config/0/", "flags/0/"]);
  expect(await readFolders(await signIn("linus"))).toEqual(["config/coffee/"]);
  expect(await readFolders(secondSecret)).toEqual(["config/1/", "flags/1/"]);
  const channels = await listChannels();
  expect(channels).toHaveLength(40);
  expect(await refusal(snapkeep.execute("alerts.removeChannel", { id: channels[0]?.id ?? "" }))).toContain(
    "managed in",
  );
  const { tokens } = await snapkeep.execute("tokens.list", {});
  await snapkeep.execute("tokens.revoke", { id: tokens.find(({ name }) => name === "team-1")?.id ?? "" });

  const changesBefore = await listChanges();
  await start([createTeam(0), createTeam(1), ...otherTeams]);
  expect(await listChanges()).toEqual(changesBefore);
  expect(await readFolders(secondSecret)).toBeNull();
  expect(await readSettingsAlert()).toMatch(/^warning: .* Team team-1: the token sha256:\w+… is revoked/);

  const narrowed = { folders: ["config/0/"], tokens: [toLine(firstSecret), toLine(newSecret).toUpperCase()] };
  await start([createTeam(0, narrowed), ...otherTeams]);
  for (const credential of [session, firstSecret, newSecret])
    expect(await readFolders(credential)).toEqual(["config/0/"]);
  expect((await listChannels()).map(({ folders }) => folders)).toContainEqual(["config/0/"]);
  expect((await listChanges()).slice(0, -changesBefore.length).sort()).toEqual([
    "channel.remove",
    "channel.set",
    "person.grants",
    "token.create",
    "token.create",
    "token.revoke",
  ]);

  // Revoking the token from before the change would leave its secret working.
  const replacedId = tokens.find(({ name }) => name === "team-0")?.id ?? "";
  expect(await refusal(snapkeep.execute("tokens.revoke", { id: replacedId }))).toContain("has taken over");

  for (const _ of ["the first start without the file", "the next one"]) {
    await start(null);
    expect([await readFolders(session), await readFolders(newSecret)]).toEqual([[], ["config/0/"]]);
    expect(await listChannels()).toHaveLength(39);
    expect(await readSettingsAlert()).toContain("warning: Snapkeep started without its settings file.");
  }
  await start([createTeam(0, { tokens: [] })]);
  expect(await readFolders(session)).toEqual(["config/0/", "flags/0/"]);
  expect(await readSettingsAlert()).toBe("");
  const leaked = (await snapkeep.execute("tokens.list", {})).tokens.find(({ name }) => name === "team-2");
  expect(leaked).toMatchObject({ state: "revoked", canReturn: true });
  await snapkeep.execute("tokens.revoke", { id: leaked?.id ?? "" });

  // A reverted commit brings back what the file had removed, and not what an administrator has revoked.
  await start([createTeam(0), createTeam(1), createTeam(2)]);
  expect(await Promise.all(secrets.slice(0, 3).map(readFolders))).toEqual([
    ["config/0/", "flags/0/"],
    null,
    null,
  ]);
});

it("a team's unusable secret file or expired token is only a finding", async () => {
  const createTeamWithFile = (at: number, name: string, fields: object = {}) =>
    createTeam(at, { tokens: [], channel: { kind: "slack", urlFile: path.join(folder, name) }, ...fields });
  writeFileSync(path.join(folder, "empty"), "\n");
  writeFileSync(path.join(folder, "garbled"), "<no value>");
  await start([0, 1, 2].map((at) => createTeamWithFile(at, "url")));
  await start([
    createTeamWithFile(0, "missing", { folders: ["moved/"] }),
    createTeamWithFile(1, "empty"),
    createTeamWithFile(2, "garbled"),
    createTeamWithFile(3, "missing", { tokens: [toLine("old").replace("2099", "2020")] }),
  ]);
  const host = `127.0.0.1:${ports.ports[0]}`;
  expect(await listChannels()).toMatchObject([{ host, folders: ["moved/"] }, { host }, { host }]);
  expect(await readSettingsAlert()).toMatch(
    /team-0 .* keeps its saved .*team-1 .* is empty.*team-2 .* no valid url.*team-3 .* is left out.* is expired/,
  );
});

it.each<[string, object[], string]>([
  [
    "a secret instead of its line",
    [createTeam(0, { tokens: [firstSecret] })],
    "teams.0.tokens.0: This is a secret",
  ],
  [
    "a day that doesn't exist",
    [createTeam(0, { tokens: [toLine("a").replace("01-01", "02-30")] })],
    "token generate",
  ],
  [
    "one token for two teams",
    [createTeam(0), createTeam(1, { tokens: [toLine(firstSecret)] })],
    "teams.0 already has",
  ],
  [
    "two entries for one team",
    [createTeam(0), createTeam(1, { name: "team-0" })],
    "already the entry of team-0",
  ],
  ["a folder without its slash", [createTeam(0, { folders: ["config/0"] })], "Did you mean config/0/?"],
  ["no folder", [createTeam(0, { folders: [] })], "at least one folder"],
])("a file with %s is refused", (_, teams, fault) => {
  writeFileSync(file, JSON.stringify({ teams }));
  const read = tryReadSettingsFile(file);
  expect("faults" in read && read.faults.join(" ")).toContain(fault);
  expect("faults" in read && read.faults.join(" ")).not.toContain(firstSecret);
});

it("the doctor names teams that share keys", () => {
  const teams = [
    createTeam(0),
    createTeam(1, { folders: ["config/"] }),
    createTeam(2, { datacenter: "dc2" }),
  ];
  expect(
    describeSharedFolders(teamEntries.parse(teams.map((team) => ({ ...team, channel: undefined })))),
  ).toEqual([
    "The teams team-0 and team-1 in prod/dc1 share keys in config/0/. Each can read and revert them",
  ]);
});
