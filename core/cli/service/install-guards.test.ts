import { readFileSync, writeFileSync } from "node:fs";
import path from "node:path";
import { describe, expect, it } from "vitest";
import { makeTempFolder, removeTempFolder } from "#testing/leftovers.ts";
import { parseEnvironmentFile, toEnvironmentFile } from "./environment-file.ts";
import { environmentFile, planInstall, type ServiceHost, serviceUser, stateFolder } from "./plan.ts";
import { selectServiceVariables, shouldIgnoreServiceSettings } from "./settings.ts";
import { parseUnit, type SystemdUnit, unitFile } from "./systemd.ts";
import { buildUnitText } from "./unit-text.ts";

const sample = (name: string) =>
  readFileSync(new URL(`../../../deploy/systemd/${name}`, import.meta.url), "utf8");
const samples = { unit: sample("snapkeep.service"), environment: sample("snapkeep.env") };
const program = { node: "/usr/bin/node", root: "/usr/lib/node_modules/snapkeep" };
const nvm = { node: "/home/ada/.nvm/v24/bin/node", root: "/home/ada/.nvm/v24/lib/node_modules/snapkeep" };
const folders = { own: [stateFolder, `${stateFolder}/archives`], others: [], faults: [] };

/** As systemd 252 shows it. */
const unit = parseUnit(`Environment=SNAPKEEP_DATA=/var/lib/snapkeep "SNAPKEEP_OIDC_NAME=Our \\"SSO\\""
EnvironmentFiles=/etc/snapkeep.env (ignore_errors=no)
User=snapkeep
ReadWritePaths=/srv/copies "-/mnt/a b"
BindPaths=-/home/ada/c d:/home/ada/c d:rbind
StateDirectory=snapkeep
ProtectHome=yes
LoadState=loaded
ActiveState=active
FragmentPath=${unitFile}
UnitFileState=enabled`) as SystemdUnit;

const installed: ServiceHost = {
  program,
  samples,
  folders,
  unit,
  unitText: buildUnitText(samples.unit, program),
  given: null,
  hasUser: true,
  hasGroup: true,
  newFolders: [],
};
const uses = (...others: string[]) => ({ folders: { ...folders, others } });
const stopped = { ...unit, isRunning: false };

describe("service install", () => {
  it.each<[string, Partial<ServiceHost>, string[]]>([
    [
      "a new host gets everything",
      { unit: null, unitText: null, given: {}, hasUser: false },
      ["create the user", `create ${environmentFile}`, `create ${unitFile}`, "reload", "enable", "start"],
    ],
    ["a second run does nothing", {}, []],
    ["an unedited unit is updated for the program", { program: nvm }, ["update", "reload", "restart"]],
    ["an edited unit stays", { program: nvm, unitText: `${installed.unitText}Nice=5\n` }, []],
    ["a unit that was copied manually stays", { unitText: samples.unit }, []],
    ["a stopped service is started", { unit: stopped }, ["start"]],
    ["a disabled service isn't started", { unit: { ...stopped, isEnabled: false } }, []],
    ["a new folder is allowed", uses("/srv/copies2"), ["allow /srv/copies2", "reload", "restart"]],
    [
      "folders that are already allowed aren't added again",
      uses("/srv/copies/x", "/mnt/a b", "/home/ada/c d"),
      [],
    ],
    ["a folder's name adds no line to the unit", uses("/srv/x\nNice=5"), []],
  ])("%s", (_, host, texts) => {
    const { first, steps } = planInstall({ ...installed, ...host }, true);
    expect([...first, ...steps].map(({ text }) => text)).toEqual(
      texts.map((text) => expect.stringMatching(`^${text}`)),
    );
  });

  it("writes the sample's unit, and shows it only the program's folders of a home folder", () => {
    const settings = (text: string) => text.split("\n").filter((line) => /^\w/.test(line));
    expect(
      settings(buildUnitText(samples.unit, nvm)).filter((line) => !settings(samples.unit).includes(line)),
    ).toEqual([
      `ExecStart=${nvm.node} ${nvm.root}/scripts/snapkeep.mjs serve`,
      expect.stringMatching("^Environment=PATH=/home/ada/.nvm/v24/bin:/usr/"),
      `BindReadOnlyPaths=/home/ada/.nvm/v24/bin ${nvm.root}`,
      "ProtectHome=tmpfs",
    ]);
    const named = [`User=${serviceUser}`, `Environment=SNAPKEEP_DATA=${stateFolder}`];
    expect(settings(samples.unit)).toEqual(
      expect.arrayContaining([...named, `EnvironmentFile=${environmentFile}`]),
    );
  });

  it("writes and reads variables as systemd reads them", () => {
    const variables = { SNAPKEEP_PORT: "9000", SNAPKEEP_SECRET: ` a"b'c\\d$e #f\ng ` };
    expect(parseEnvironmentFile(toEnvironmentFile(samples.environment, variables))).toEqual(variables);
    const typed = "# A=0\r\n B = 1 # x \r\nC='a\\b'\nD=it's\\\n so\nexport E=1\n;F=1\nG=\n";
    expect(parseEnvironmentFile(typed)).toEqual({ B: "1 # x", C: "a\\b", D: "it's so", G: "" });
    expect(unit.environment.SNAPKEEP_OIDC_NAME).toBe('Our "SSO"');
  });
});

describe("a command on the host of a service", () => {
  const data = { SNAPKEEP_DATA: stateFolder };
  const service = { ...data, SNAPKEEP_SECRET: "service", CONSUL_HTTP_ADDR: "prod:8500", NODE_OPTIONS: "-x" };

  it("never restores into the service's Consul, and mixes no token with another address", () => {
    const shell = { CONSUL_HTTP_TOKEN: "own", SNAPKEEP_SECRET_FILE: "key" };
    expect(selectServiceVariables("folders", service, {})).toEqual(data);
    expect(selectServiceVariables("all", service, shell)).toEqual({
      ...data,
      CONSUL_HTTP_ADDR: "prod:8500",
      CONSUL_HTTP_TOKEN: "",
    });
    expect(selectServiceVariables("all", service, {})).toMatchObject({ SNAPKEEP_SECRET: "service" });
  });

  it("runs a drill with the service's Consul and its license", () => {
    const consul = { CONSUL_BIN: "/opt/consul", CONSUL_LICENSE: "text", CONSUL_LICENSE_PATH: "/opt/a.hclic" };
    expect(selectServiceVariables("folders", { ...service, ...consul }, {})).toEqual({ ...data, ...consul });
  });

  it("stays with the installation that it has used before, and keeps a rehearsal away from the service", () => {
    const shell = { SNAPKEEP_DATA: makeTempFolder("snapkeep-own-") };
    expect(shouldIgnoreServiceSettings(["doctor"], shell)).toBe(false);
    expect(shouldIgnoreServiceSettings(["backup", "--restore", "--rehearsal", "a.tar"], shell)).toBe(true);
    expect(
      shouldIgnoreServiceSettings(["doctor"], { ...shell, SNAPKEEP_DATABASE_URL: "postgresql://db/own" }),
    ).toBe(true);
    writeFileSync(path.join(shell.SNAPKEEP_DATA, "snapkeep.db"), "");
    expect(shouldIgnoreServiceSettings(["doctor"], shell)).toBe(true);
    removeTempFolder(shell.SNAPKEEP_DATA);
  });
});
