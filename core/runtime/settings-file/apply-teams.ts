import { isDeepStrictEqual } from "node:util";
import { z } from "zod";
import { readSetting, type Tx, writeSetting } from "#core/engine/db/index.ts";
import { listOutermostFolders } from "#core/kernel/consul/key-folders.ts";
import { isAppError } from "#core/kernel/errors.ts";
import type { ManagedTeam } from "#core/kernel/settings/managed-settings.ts";
import { defineStoredJson } from "#core/kernel/stored-json.ts";
import { replaceChannelSettings } from "#core/monitoring/channels/names.ts";
import type { AccessService } from "#core/platform/access/index.ts";
import type { ClusterService } from "#core/platform/clusters/index.ts";
import type { DeclaredTokens } from "#core/platform/tokens/index.ts";
import { settingsFileCallerName } from "./leftovers.ts";
import { describeUnknownCluster, type SettingsFile } from "./read-settings-file.ts";
import { readSavedItems, type SavedItem, type SavedItemDeps } from "./saved-items.ts";
import { formatTeamName, type TeamEntry } from "./team-entries.ts";

export type TeamDeps = {
  clusters: Pick<ClusterService, "findIdByNameOrId">;
  groupRoles: Pick<AccessService["groupRoles"], "setTeamRoles">;
  declaredTokens: DeclaredTokens;
};
type Deps = TeamDeps & SavedItemDeps & { tx: Tx };
type Teams = Pick<SettingsFile, "teams" | "teamChannelFaults">;
type ResolvedTeam = TeamEntry & { index: number; clusterId: string; channelFault: string | undefined };

const channelIdsKey = "settings-file-team-channels";
const storedChannelIds = defineStoredJson("the channels of teams", z.record(z.string(), z.string()));

/** Stays the same if the cluster is renamed. */
const toTeamKey = ({ name, clusterId, datacenter }: ResolvedTeam): string =>
  `${name} ${clusterId}/${datacenter}`;

/** Without a usable `channel`, it keeps its saved address and secret. @returns its ID. An unchanged one isn't saved again. */
async function saveTeamChannel(
  team: ResolvedTeam,
  saved: SavedItem | undefined,
  { execute }: Deps,
): Promise<string> {
  const { clusterId, datacenter, folders, channel } = team;
  const fields = {
    name: `Team ${formatTeamName(team)}`.slice(0, 60),
    clusterId,
    datacenter,
    folders,
    enabled: true,
  };
  if (
    saved !== undefined &&
    isDeepStrictEqual(saved, { ...saved, ...fields, config: channel ?? saved.config })
  )
    return saved.id;
  const input = { ...fields, id: saved?.id, config: channel && replaceChannelSettings(channel) };
  return ((await execute("alerts.saveChannel", input)) as { id: string }).id;
}

async function applyChannels(teams: readonly ResolvedTeam[], deps: Deps) {
  const storedText = await readSetting(deps.tx, channelIdsKey);
  const idsBefore = storedChannelIds.readOr(storedText, {});
  const ids: Record<string, string> = {};
  const idByIndex = new Map<number, string>();
  const faults: string[] = [];
  const channels = Object.keys(idsBefore).length === 0 ? [] : await readSavedItems("channels", deps);
  const findChannel = (key: string) => channels.find(({ id }) => id === idsBefore[key]);
  const channelTeams = teams.filter(
    (team) =>
      team.channel !== undefined ||
      (team.channelFault !== undefined && findChannel(toTeamKey(team)) !== undefined),
  );
  for (const key of Object.keys(idsBefore)) {
    const channel = findChannel(key);
    if (channel !== undefined && !channelTeams.some((team) => toTeamKey(team) === key))
      await deps.execute("alerts.removeChannel", { id: channel.id });
  }
  for (const team of channelTeams)
    try {
      const id = await saveTeamChannel(team, findChannel(toTeamKey(team)), deps);
      ids[toTeamKey(team)] = id;
      idByIndex.set(team.index, id);
    } catch (error) {
      if (!isAppError(error) || error.code === "internal") throw error;
      faults.push(`teams.${team.index}.channel: ${error.userMessage}`);
    }
  const text = JSON.stringify(ids);
  if (text !== (storedText ?? "{}")) await writeSetting(deps.tx, channelIdsKey, text);
  return { idByIndex, faults };
}

/**
 * Makes the groups' folder roles, the tokens and the channels of teams those of the file. Unlike other entries, they end
 * when they leave it. The caller has to roll back if there are faults.
 * @returns `channelIds` by the position of their team.
 */
export async function applyTeams(read: Teams, deps: Deps) {
  const faults: string[] = [];
  const teams: ResolvedTeam[] = [];
  for (const [index, team] of read.teams.entries()) {
    const clusterId = await deps.clusters.findIdByNameOrId(team.cluster);
    if (clusterId === null) faults.push(`teams.${index}: ${describeUnknownCluster(team.cluster)}`);
    else
      teams.push({
        ...team,
        index,
        clusterId,
        channelFault: read.teamChannelFaults.get(index),
        folders: listOutermostFolders(team.folders),
      });
  }
  const toGrants = ({ clusterId, datacenter, folders }: ResolvedTeam) =>
    folders.map((folder) => ({ role: "folder" as const, clusterId, datacenter, folder }));
  const groupRoles = teams.flatMap((team) =>
    team.groups.flatMap((group) =>
      toGrants(team).map((grant) => ({ ...grant, group, cluster: team.clusterId })),
    ),
  );
  await deps.groupRoles.setTeamRoles(groupRoles, settingsFileCallerName, deps.tx);
  const tokens = teams.flatMap((team) =>
    team.tokens.map((token) => ({ ...token, name: team.name, grants: toGrants(team) })),
  );
  for (const { name, hash } of await deps.declaredTokens.apply(tokens, settingsFileCallerName, deps.tx))
    faults.push(
      `teams: the token sha256:${hash.slice(0, 6)}… of ${name} was created elsewhere. Generate a new one`,
    );
  const channels = await applyChannels(teams, deps);
  const managedTeams = teams.map(
    (team): ManagedTeam => ({
      label: formatTeamName(team),
      clusterId: team.clusterId,
      datacenter: team.datacenter,
      tokenHashes: team.tokens.map(({ hash }) => hash),
      channelFault:
        team.channelFault &&
        `${team.channelFault} Until a start can read it, the channel ${channels.idByIndex.has(team.index) ? "keeps its saved address and secret" : "is left out"}.`,
    }),
  );
  return { channelIds: channels.idByIndex, managedTeams, faults: [...faults, ...channels.faults] };
}

/**
 * A start without a file says nothing about teams, so their tokens and channels stay. Only the file has their groups.
 * @returns whether anything of a team is left.
 */
export async function keepTeamsWithoutFile(
  { groupRoles, declaredTokens }: TeamDeps,
  tx: Tx,
): Promise<boolean> {
  const hasMembers = await groupRoles.setTeamRoles(null, settingsFileCallerName, tx);
  const channelIds = storedChannelIds.readOr(await readSetting(tx, channelIdsKey), {});
  return (
    hasMembers || Object.keys(channelIds).length > 0 || declaredTokens.hasAny(settingsFileCallerName, tx)
  );
}
