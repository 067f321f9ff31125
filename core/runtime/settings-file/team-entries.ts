import { z } from "zod";
import {
  doFoldersOverlap,
  foldersMax,
  isInFolders,
  listOutermostFolders,
} from "#core/kernel/consul/key-folders.ts";
import { datacenterInput } from "#core/kernel/operations/common-inputs.ts";
import { folderInput } from "#core/kernel/operations/folder-input.ts";
import { channelConfig, isHeartbeatKind } from "#core/monitoring/channels/contract.ts";
import { tokenLine, tokenName } from "#core/platform/tokens/contract.ts";

const teamEntry = z.strictObject({
  name: tokenName,
  cluster: z.string().trim().min(1).max(60),
  datacenter: datacenterInput,
  folders: z.array(folderInput).min(1, "Name at least one folder").max(foldersMax),
  groups: z.array(z.string().trim().min(1).max(300)).max(50).default([]),
  tokens: z.array(tokenLine).max(50).default([]),
  channel: channelConfig
    .refine(({ kind }) => !isHeartbeatKind(kind), "A team's channel has to send messages")
    .optional(),
});
export type TeamEntry = z.output<typeof teamEntry>;

/** `orders in prod/dc1` */
export const formatTeamName = ({ name, cluster, datacenter }: TeamEntry): string =>
  `${name} in ${cluster}/${datacenter}`;

/** A team's access must not depend on which of two entries counts, so a repetition is always an error. */
export const teamEntries = z
  .array(teamEntry)
  .superRefine((teams, context) => {
    const names = teams.map(formatTeamName);
    const ownerByHash = new Map<string, number>();
    for (const [index, team] of teams.entries()) {
      const addIssue = (message: string, ...path: PropertyKey[]) =>
        context.addIssue({ code: "custom", message, path: [index, ...path] });
      const first = names.indexOf(formatTeamName(team));
      if (first !== index) addIssue(`teams.${first} is already the entry of ${names[first]}`);
      for (const [at, { hash }] of team.tokens.entries()) {
        if (ownerByHash.has(hash))
          addIssue(
            `teams.${ownerByHash.get(hash)} already has this token. Generate another one`,
            "tokens",
            at,
          );
        ownerByHash.getOrInsert(hash, index);
      }
    }
  })
  .default([]);

export const describeSharedFolders = (teams: readonly TeamEntry[]): string[] =>
  teams.flatMap((team, index) =>
    teams
      .slice(index + 1)
      .filter(({ cluster, datacenter }) => cluster === team.cluster && datacenter === team.datacenter)
      .filter(({ folders }) => doFoldersOverlap(folders, team.folders))
      .map((other) => {
        const folders = listOutermostFolders(
          [...team.folders, ...other.folders].filter(
            (folder) => isInFolders(folder, team.folders) && isInFolders(folder, other.folders),
          ),
        );
        return `The teams ${team.name} and ${formatTeamName(other)} share keys in ${folders.join(", ")}. Each can read and revert them`;
      }),
  );
