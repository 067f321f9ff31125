import type { Env } from "#core/kernel/env.ts";
import { nullIfExpected } from "#core/kernel/errors.ts";
import { ensureFullStop } from "#core/kernel/text/sentence.ts";
import { keyToLatin1, type PlanConnection, streamLiveKeys } from "#core/restore/partial/index.ts";
import type { LocalRuntime } from "../commands/local.ts";
import { checkEntries, findUnknownClusters } from "../settings-file/check-entries.ts";
import { describeFault, tryReadSettingsFile } from "../settings-file/read-settings-file.ts";
import { describeSharedFolders, type TeamEntry } from "../settings-file/team-entries.ts";
import { isBeforeFirstStart } from "./check-settings.ts";
import type { DoctorFinding } from "./finding.ts";

const listTimeoutMs = 5_000;

const toFindings = (result: DoctorFinding["result"], texts: readonly string[]): DoctorFinding[] =>
  texts.map((text) => ({ name: "settings file", result, text: ensureFullStop(text) }));

/** The part of the check that needs no database. */
export async function checkSettingsFile(env: Env): Promise<DoctorFinding[]> {
  const file = env.SNAPKEEP_SETTINGS;
  if (file === undefined) return [];
  const read = tryReadSettingsFile(file);
  const faults = [
    ...("faults" in read ? read.faults : read.doubts),
    ...(await checkEntries(read.rawSettings, env, isBeforeFirstStart(env))),
  ];
  if ("faults" in read || faults.length > 0) return toFindings("block", faults);
  const hasUnusedGroups =
    env.SNAPKEEP_OIDC_ISSUER === undefined && read.teams.some(({ groups }) => groups.length > 0);
  return [
    { name: "settings file", result: "pass", text: file },
    ...toFindings("warning", [...read.teamChannelFaults.values()]),
    ...toFindings("warning", describeSharedFolders(read.teams)),
    ...toFindings(
      "warning",
      hasUnusedGroups ? ["The groups of teams need single sign-on, which isn't set up"] : [],
    ),
  ];
}

export async function compareSettingsFileWithDatabase(
  env: Env,
  local: LocalRuntime,
): Promise<DoctorFinding[]> {
  if (env.SNAPKEEP_SETTINGS === undefined) return [];
  const read = tryReadSettingsFile(env.SNAPKEEP_SETTINGS);
  const isSaved = async (name: string) => (await local.clusters.findIdByNameOrId(name)) !== null;
  return [
    ...toFindings("block", await findUnknownClusters(read.rawSettings, isSaved)),
    ...toFindings("warning", "faults" in read ? [] : await local.listRefusedMoves(read)),
    ...toFindings("warning", "faults" in read ? [] : await findUnknownTeamScopes(read.teams, local)),
  ];
}

/** A start accepts any name, because a datacenter can join later, and a folder can get its keys later. */
async function findUnknownTeamScopes(teams: readonly TeamEntry[], local: LocalRuntime): Promise<string[]> {
  const faults: string[] = [];
  for (const [index, { cluster, datacenter, folders }] of teams.entries()) {
    const clusterId = await local.clusters.findIdByNameOrId(cluster);
    if (clusterId === null) continue;
    try {
      await local.assertDatacenter(datacenter, clusterId);
      const client = await local.clusters.getClient(clusterId);
      const reading = { client, datacenter, token: undefined, signal: AbortSignal.timeout(listTimeoutMs) };
      // The check of the cluster reports why Consul can't be read.
      const emptyFolders = await listEmptyFolders(reading, folders).catch(nullIfExpected);
      if (emptyFolders?.length)
        faults.push(`teams.${index}: Consul has no keys in ${emptyFolders.join(", ")}`);
    } catch (error) {
      faults.push(`teams.${index}: ${describeFault(error)}`);
    }
  }
  return faults;
}

async function listEmptyFolders(reading: PlanConnection, folders: readonly string[]): Promise<string[]> {
  const emptyFolders: string[] = [];
  for (const folder of folders) {
    await using keys = streamLiveKeys(reading, keyToLatin1(Buffer.from(folder)), { needsAllKeys: true });
    if ((await keys.next()).done) emptyFolders.push(folder);
  }
  return emptyFolders;
}
