import type { AlertFinding, ConditionContext } from "./condition.ts";
import { createLinkAction, destinationsLinkAction } from "./condition-text.ts";

/** Finds what the settings file says, but isn't in effect, and the other way round. */
export function findSettingsFileAlerts({ sources: { managed } }: ConditionContext): AlertFinding[] {
  const doubt = managed.getSettingsFileWarning();
  const { keptFields, refusedMoves, leftovers } = managed.getDeviations();
  const findings: AlertFinding[] = [];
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
        severity: "notice",
        title: "Former entries of the settings file override its current ones.",
        detail: `These are no longer in the file, but still apply instead of their cluster's entry: ${leftovers.join("; ")}. Remove each of them in the console, or put it back into the file.`,
        action: createLinkAction("Schedules", "/schedules"),
        isDeferrable: true,
      },
    });
  return findings;
}
