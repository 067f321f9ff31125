import { formatCount } from "#core/kernel/text/format-text.ts";
import type { AlertFinding, ConditionContext } from "./condition.ts";
import { createLinkAction, destinationsLinkAction } from "./condition-text.ts";

const shownFaultsMax = 10;

/** The parts of teams' entries that don't work, by a constant name. */
async function findTeamFaults({ datacenters, sources }: ConditionContext): Promise<Map<string, string>> {
  const { teams = [] } = sources.managed.getDeviations();
  const faults = new Map<string, string>();
  for (const { label, clusterId, datacenter, channelFault } of teams) {
    if (channelFault !== undefined) faults.set(`channel ${label}`, `Team ${label}: ${channelFault}`);
    const names = datacenters.filter((dc) => dc.clusterId === clusterId).map((dc) => dc.datacenter);
    // A cluster that has never responded has an alert of its own.
    if (names.length > 0 && !names.includes(datacenter))
      faults.set(`datacenter ${label}`, `Team ${label}: the cluster has no such datacenter.`);
  }
  const endedTokens = await sources.tokens.listEndedByHashes(teams.flatMap(({ tokenHashes }) => tokenHashes));
  for (const { id, name, prefix, state } of endedTokens)
    faults.set(id, `Team ${name}: the token ${prefix}… is ${state}. Replace or remove its line.`);
  return faults;
}

async function findTeamAlerts(context: ConditionContext): Promise<AlertFinding[]> {
  const action = createLinkAction("What to do", "/manual/teams#if-a-part-doesnt-work");
  if (context.sources.managed.getDeviations().lacksFile) {
    const title = "Snapkeep started without its settings file.";
    const detail =
      "The tokens and channels of teams still work, but their groups have no folder role. Set SNAPKEEP_SETTINGS, and restart Snapkeep. To end the teams, start once with a file without them.";
    return [{ id: "missing", content: { severity: "warning", title, detail, action } }];
  }
  const faults = await findTeamFaults(context);
  if (faults.size === 0) return [];
  const texts = [...faults.values()].slice(0, shownFaultsMax);
  if (faults.size > shownFaultsMax) texts.push(`And ${formatCount(faults.size - shownFaultsMax)} more.`);
  const content = {
    severity: "warning",
    title: "Part of a team's entry in the settings file doesn't work.",
    detail: texts.join(" "),
    reasons: [...faults.keys()].join(","),
    action,
    isDeferrable: true,
  } as const;
  return [{ id: "teams", content }];
}

/** Finds what the settings file says, but isn't in effect, and the other way round. */
export async function findSettingsFileAlerts(context: ConditionContext): Promise<AlertFinding[]> {
  const { managed } = context.sources;
  const doubt = managed.getSettingsFileWarning();
  const { keptFields, refusedMoves, leftovers } = managed.getDeviations();
  const findings = await findTeamAlerts(context);
  if (doubt !== null)
    findings.push({
      content: {
        severity: "warning",
        title: "Part of the settings file has no effect.",
        detail: `${doubt} Fix this when you next edit the file, or Snapkeep won't start.`,
        action: createLinkAction("Schedules", "/schedules"),
        isDeferrable: true,
      },
    });
  if (refusedMoves.length > 0)
    findings.push({
      id: "move",
      content: {
        severity: "warning",
        title: "A new location in the settings file wasn't applied.",
        detail: refusedMoves.join(" "),
        action: destinationsLinkAction,
        isDeferrable: true,
      },
    });
  if (keptFields.length > 0)
    findings.push({
      id: "kept",
      content: {
        severity: "notice",
        title: "Some saved settings aren't in the settings file.",
        detail: `These fields differ from their defaults. ${keptFields.join("; ")}. Add each field to its entry, with the value that you want.`,
        action: createLinkAction("What to do", "/manual/settings#settings-from-a-file"),
        isDeferrable: true,
      },
    });
  if (leftovers.length > 0)
    findings.push({
      id: "leftovers",
      content: {
        severity: "warning",
        title: "Former entries of the settings file override its current ones.",
        detail: `These are no longer in the file, but still apply instead of their cluster's entry: ${leftovers.join("; ")}. Remove each of them in the console, or put it back into the file.`,
        action: createLinkAction("Schedules", "/schedules"),
        isDeferrable: true,
      },
    });
  return findings;
}
