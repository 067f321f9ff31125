import { hash } from "node:crypto";
import path from "node:path";
import { UsageError } from "../exit.ts";
import { escapeForTerminal } from "../terminal/escape.ts";

/** The Node and the Snapkeep that run this command. `root` is the folder of the package or the checkout. */
export type ServiceProgram = { readonly node: string; readonly root: string };

export const isInsideFolder = (file: string, folder: string): boolean =>
  `${path.resolve(file)}/`.startsWith(path.join(folder, "/"));

const isInHome = (file: string): boolean =>
  ["/home", "/root", "/run/user"].some((folder) => isInsideFolder(file, folder));

/** ProtectHome and PrivateTmp hide these from the service. */
export const isHiddenFromService = (file: string): boolean =>
  isInHome(file) || ["/tmp", "/var/tmp"].some((folder) => isInsideFolder(file, folder));

/** Users of the console choose the folders of destinations, and must not be able to add lines to the unit. */
export const isPathSafeForUnitFile = (file: string): boolean => /^\/[^\p{C}"'\\:$]*$/u.test(file);

function toUnitWord(text: string): string {
  const escaped = text.replaceAll("%", "%%");
  return /\s/.test(text) ? `"${escaped}"` : escaped;
}

const systemPath = ["/usr/local/sbin", "/usr/local/bin", "/usr/sbin", "/usr/bin", "/sbin", "/bin"];

/** The sample of deploy/systemd with this host's program. @throws UsageError if a unit can't name its path */
export function buildUnitText(sample: string, { node, root }: ServiceProgram): string {
  const unusablePath = [node, root].find((file) => !isPathSafeForUnitFile(file));
  if (unusablePath !== undefined)
    throw new UsageError(
      `A unit can't name ${escapeForTerminal(unusablePath)}. Install it in another folder.`,
    );
  const nodeFolder = path.dirname(node);
  const hidden = [nodeFolder, root].filter(isHiddenFromService);
  const lines = [
    `ExecStart=${toUnitWord(node)} ${toUnitWord(path.join(root, "scripts", "snapkeep.mjs"))} serve`,
    ...(systemPath.includes(nodeFolder)
      ? []
      : [`Environment=${toUnitWord(`PATH=${[nodeFolder, ...systemPath].join(":")}`)}`]),
    ...(hidden.length === 0 ? [] : [`BindReadOnlyPaths=${hidden.map(toUnitWord).join(" ")}`]),
  ];
  const text = sample
    .replace(/(?:^#.*\n)*^ExecStart=.*$/m, () => lines.join("\n"))
    // Home folders are then empty instead of forbidden, so that single folders can be mounted there.
    .replace(/^ProtectHome=yes$/m, (line) => (hidden.some(isInHome) ? "ProtectHome=tmpfs" : line));
  return `${formatChecksumComment(text)}\n${text}`;
}

const formatChecksumComment = (text: string): string =>
  `# From snapkeep service install, which updates this file until you edit it. ${hash("sha256", text).slice(0, 12)}`;

/** Whether the unit is still as `buildUnitText` has written it. */
export function isUnedited(unit: string): boolean {
  const [firstLine, ...rest] = unit.split("\n");
  return firstLine === formatChecksumComment(rest.join("\n"));
}

/** The lines of a drop-in that make folders writable. With `-`, a missing volume doesn't prevent the start. */
export function formatWritablePathLines(folders: readonly string[], hidesHomes: boolean): string[] {
  return [
    "[Service]",
    ...(hidesHomes && folders.some(isInHome) ? ["ProtectHome=tmpfs"] : []),
    ...folders.map(
      (folder) =>
        `${isHiddenFromService(folder) ? "BindPaths" : "ReadWritePaths"}=${toUnitWord(`-${folder}`)}`,
    ),
  ];
}
