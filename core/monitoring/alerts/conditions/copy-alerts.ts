import { formatCountWithNoun, formatShortList } from "#core/kernel/text/format-text.ts";
import { formatUtcTimestamp } from "#core/kernel/text/time-text.ts";
import type { AlertFinding, ConditionContext } from "./condition.ts";
import { createPerDatacenterFinder, destinationsLinkAction, releaseLinkAction } from "./condition-text.ts";

const createWarning = (key: string, words: { title: string; detail: string }): AlertFinding => ({
  key,
  content: { severity: "warning", ...words, action: destinationsLinkAction },
});

const createBadCopiesFinder = (openKeys: ReadonlySet<string>) =>
  createPerDatacenterFinder(({ copies, awaitedDestinations, lastAttempt }, name) => {
    const { bad, text, lostSnapshotIds = [] } = copies;
    if (bad === 0) return null;
    // The latest snapshot has its own alert. This one takes over with the next snapshot.
    if (bad === 1 && lastAttempt !== null && lostSnapshotIds.includes(lastAttempt.id)) return "as before";
    if (lostSnapshotIds.length > 0)
      return {
        severity: "warning",
        title: `${formatCountWithNoun(lostSnapshotIds.length, "snapshot")} of ${name} can't be restored.`,
        detail: `No good archive or copy is left of ${formatShortList(lostSnapshotIds, 5)}. If you have an intact file, put it back.`,
        action: destinationsLinkAction,
      };
    // The alert of a destination that works again stays open until its copies have caught up.
    if (awaitedDestinations?.every((id) => openKeys.has(`destination/${id}`))) return "as before";
    const what = bad === 1 ? `A copy of ${name}` : `${bad} copies of ${name}`;
    const title = `${what} can't be used.`;
    return {
      severity: "warning",
      title,
      detail: text ?? "Copying has taken more than a day.",
      action: destinationsLinkAction,
    };
  });

/** The problems of copies, by datacenter, and those of whole destinations. */
export async function findCopyProblems(context: ConditionContext): Promise<AlertFinding[]> {
  const openKeys = new Set((await context.sources.alertStore.listOpenAlerts()).map(({ key }) => key));
  const findings = [...createBadCopiesFinder(openKeys)(context)];
  for (const { id, name, held, failingSince, text } of context.snapkeep.destinations) {
    const words =
      held === null
        ? {
            title: `Copies to ${name} have failed since ${formatUtcTimestamp(failingSince ?? "")}.`,
            detail: text ?? "",
          }
        : {
            title: `Copies to ${name} have stopped: it may be the wrong location.`,
            detail: `${held} Restore the location, or confirm it on the Destinations page.`,
          };
    findings.push(createWarning(`destination/${id}`, words));
  }
  for (const { id, name, unaccepted, fault, unchecked } of context.snapkeep.listings) {
    if (fault !== null) {
      const detail = `${fault} Copying continues, but Snapkeep deletes nothing there until it can list the files.`;
      findings.push(
        createWarning(`listing/${id}`, { title: `The files in ${name} can't be listed.`, detail }),
      );
    }
    if (unchecked > 0) {
      const title = `${formatCountWithNoun(unchecked, "archive is", "archives are")} stored only in ${name}, which is disabled.`;
      const detail =
        "Snapkeep doesn't check whether they still exist. Enable the destination, or delete those snapshots.";
      findings.push(createWarning(`disabled/${id}`, { title, detail }));
    }
    if (unaccepted === 0) continue;
    const words = {
      title: `${formatCountWithNoun(unaccepted, "unknown snapshot was", "unknown snapshots were")} found in ${name}.`,
      detail:
        "They may be newer than Snapkeep's database, or belong to a lost installation. You can restore them, but retention ignores them until you release them.",
    };
    findings.push({
      key: `unaccepted/${id}`,
      content: { severity: "warning", ...words, action: releaseLinkAction, isDeferrable: true },
    });
  }
  return findings;
}
