import { isPathSetting } from "#core/kernel/settings/setting-text.ts";
import { toEnvironmentFile, type Variables } from "./environment-file.ts";
import type { ServiceFolders } from "./installation.ts";
import { type SystemdUnit, unitFile, unitName } from "./systemd.ts";
import {
  buildUnitText,
  formatWritablePathLines,
  isHiddenFromService,
  isInsideFolder,
  isPathSafeForUnitFile,
  isUnedited,
  type ServiceProgram,
} from "./unit-text.ts";

// These three are also in the samples of deploy/systemd.
export const serviceUser = "snapkeep";
export const stateFolder = "/var/lib/snapkeep";
export const environmentFile = "/etc/snapkeep.env";
const foldersFile = `${unitFile}.d/folders.conf`;

export type ServiceHost = {
  readonly program: ServiceProgram;
  readonly unit: SystemdUnit | null;
  /** null if the unit is missing, or in another folder. */
  readonly unitText: string | null;
  readonly samples: { readonly unit: string; readonly environment: string };
  /** The variables for a new environment file. null: none is needed. */
  readonly given: Variables | null;
  readonly hasUser: boolean;
  readonly hasGroup: boolean;
  readonly folders: ServiceFolders;
  readonly newFolders: readonly string[];
};

export type InstallStep = { readonly text: string } & (
  | { readonly run: readonly string[] }
  | { readonly write: string; readonly content: string; readonly isSecret?: true }
  | { readonly append: string; readonly content: string }
);

export type InstallPlan = {
  readonly user: string;
  /** These create the user and the folders. Before `steps`, the command checks that the user can write. */
  readonly first: readonly InstallStep[];
  readonly steps: readonly InstallStep[];
  readonly notes: readonly string[];
  /** Whether the service runs afterwards. */
  readonly runs: boolean;
};

/** Adds what is missing. It only replaces a unit that it has written and that is unedited. */
export function planInstall(host: ServiceHost, mayStart: boolean): InstallPlan {
  const { unit } = host;
  const user = unit?.user ?? serviceUser;
  const newUnitText =
    unit === null || isUnedited(host.unitText ?? "") ? buildUnitText(host.samples.unit, host.program) : null;
  const changes: InstallStep[] = [
    ...planEnvironmentFile(host),
    ...(newUnitText === null || newUnitText === host.unitText
      ? []
      : [
          {
            text: `${unit === null ? "create" : "update"} ${unitFile}`,
            write: unitFile,
            content: newUnitText,
          },
        ]),
    ...planWritableFolders(host),
  ];
  const isChanged = changes.length > 0;
  const isRunning = unit?.isRunning === true;
  // A disabled service can be that of a second host, which must not run beside the first.
  const starts = mayStart && (isRunning ? isChanged : unit?.isEnabled !== false);
  const createSystemctlStep = (text: string, ...args: string[]): InstallStep => ({
    text,
    run: ["systemctl", ...args],
  });
  const steps = [
    ...changes,
    ...(isChanged ? [createSystemctlStep("reload systemd", "daemon-reload")] : []),
    ...(starts && unit === null ? [createSystemctlStep("enable the service", "enable", unitName)] : []),
    ...(starts
      ? [createSystemctlStep(`${isRunning ? "restart" : "start"} the service`, "restart", unitName)]
      : []),
  ];
  const notes = [
    ...(newUnitText === null ? [`${unit?.file} was edited, so it stays unchanged.`] : []),
    ...describeHiddenFiles(host),
    ...collectAllFolders(host)
      .filter((folder) => !isPathSafeForUnitFile(folder))
      .map((folder) => `The folder ${folder} isn't allowed, because a unit can't name it. Use another one.`),
    ...(!starts && !isRunning
      ? ["The service isn't started. To start it: systemctl enable --now snapkeep"]
      : []),
    ...(!starts && isRunning && isChanged ? ["To apply the changes: systemctl restart snapkeep"] : []),
  ];
  return { user, first: planUserAndFolders(host, user), steps, notes, runs: starts || isRunning };
}

function planUserAndFolders({ hasUser, hasGroup, newFolders }: ServiceHost, user: string): InstallStep[] {
  const group = hasGroup ? ["--gid", user] : ["--user-group"];
  const useradd = [
    "useradd",
    "--system",
    ...group,
    "--home-dir",
    stateFolder,
    "--shell",
    "/usr/sbin/nologin",
    user,
  ];
  return [
    ...(hasUser ? [] : [{ text: `create the user ${user}`, run: useradd }]),
    ...newFolders
      // systemd creates the state folder, and the server creates the folders inside it.
      .filter((folder) => !isInsideFolder(folder, stateFolder))
      .map((folder) => ({
        text: `create the folder ${folder}`,
        run: ["install", "--directory", "--mode=0700", `--owner=${user}`, folder],
      })),
  ];
}

function planEnvironmentFile({ given, samples }: ServiceHost): InstallStep[] {
  if (given === null) return [];
  const names = Object.keys(given).join(", ");
  const text = `create ${environmentFile}${names === "" ? "" : `, with ${names}`}`;
  return [
    { text, write: environmentFile, content: toEnvironmentFile(samples.environment, given), isSecret: true },
  ];
}

const collectAllFolders = ({ folders }: ServiceHost): string[] => [
  ...new Set([...folders.own, ...folders.others]),
];

/** Settings from the shell can name files in a home folder. */
function describeHiddenFiles(host: ServiceHost): string[] {
  return Object.entries(host.given ?? {})
    .filter(([name, file]) => isPathSetting(name) && file.startsWith("/") && isHiddenFromService(file))
    .filter(([, file]) => !collectAllFolders(host).some((folder) => isInsideFolder(file, folder)))
    .map(
      ([name, file]) => `The service can't see ${file}. Move it, and change ${name} in ${environmentFile}.`,
    );
}

function planWritableFolders(host: ServiceHost): InstallStep[] {
  const allowed = [...(host.unit?.writable ?? [stateFolder])];
  const missing: string[] = [];
  for (const folder of collectAllFolders(host).filter(isPathSafeForUnitFile))
    if (![...allowed, ...missing].some((parent) => isInsideFolder(folder, parent))) missing.push(folder);
  if (missing.length === 0) return [];
  const content = `${formatWritablePathLines(missing, host.unit?.hidesHomes ?? true).join("\n")}\n`;
  return [{ text: `allow ${missing.join(", ")} in ${foldersFile}`, append: foldersFile, content }];
}
