import { formatLossCounts, type Loss } from "#core/inspect/changes/contract.ts";
import type { LargeLoss } from "#core/inspect/changes/index.ts";
import { formatCountWithNoun } from "#core/kernel/text/format-text.ts";
import { formatElapsedTime } from "#core/kernel/text/time-text.ts";
import { minuteMs } from "#core/kernel/time/durations.ts";
import { buildPhrase } from "../phrase.ts";
import {
  buildLossPhrase,
  createMarkIntendedAction,
  createRestoreAllAction,
  formatAgentAdvice,
  listRestoreActions,
} from "./loss-text.ts";
import { type DatacenterSituation, findLossForHeadline, listRecentLosses } from "./situation.ts";
import { formatStatusTime, type StatusRule, type StatusRuleResult } from "./status-rule.ts";

function describeGoneSnapshot({ earlierSnapshot, count }: Loss, situation: DatacenterSituation): string {
  if (earlierSnapshot === undefined) return "The last snapshot with these records was deleted or is damaged.";
  const { parts, takenAt } = earlierSnapshot;
  const share = parts.reduce((sum, part) => sum + part.count, 0) < count ? "some of them" : "them";
  return `The last snapshot with these records was deleted or is damaged, but the ${formatStatusTime(takenAt, situation)} snapshot has ${share}, possibly with older values.`;
}

function buildLossStatus(loss: Loss, situation: DatacenterSituation): Omit<StatusRuleResult, "tone"> {
  const what = formatLossCounts(loss.parts);
  const seenMs = situation.nowMs - Date.parse(loss.firstSeenAt);
  const others = listRecentLosses(situation).filter((other) => other !== loss);
  const actions = listRestoreActions(loss);
  const count = loss.parts.reduce((sum, part) => sum + part.count, 0);
  const isOneKind = new Set(loss.parts.map(({ kind }) => kind)).size === 1;
  const subject = isOneKind && count > 2 ? `All ${what} are` : `The missing data (${what}) is`;
  return {
    label: `Lost ${what}`,
    headline: buildPhrase(`${situation.name} lost `, buildLossPhrase(loss)),
    statements: [
      formatAgentAdvice(loss),
      loss.isRestorable
        ? `${subject} in the ${formatStatusTime(loss.snapshot.takenAt, situation)} snapshot.`
        : describeGoneSnapshot(loss, situation),
      `Detected ${seenMs < minuteMs ? "less than a minute" : formatElapsedTime(seenMs)} ago.`,
    ],
    otherProblems: others.some(({ leads }) => leads)
      ? [
          `there ${others.length === 1 ? "is" : "are"} ${formatCountWithNoun(others.length, "more loss", "more losses")}`,
        ]
      : [],
    actions: actions.length > 0 ? actions : [createMarkIntendedAction(loss)],
  };
}

function buildLostCountsStatus(
  large: LargeLoss,
  situation: DatacenterSituation,
): Omit<StatusRuleResult, "tone"> {
  const { snapshot } = large;
  return {
    label: `Lost ${large.words}`,
    headline: buildPhrase(`${situation.name} lost ${large.words}`),
    statements: [
      snapshot === null
        ? "No remaining snapshot has these records."
        : `The ${formatStatusTime(snapshot.takenAt, situation)} snapshot is the last one with these records.`,
    ],
    actions: [
      ...(snapshot === null ? [] : [createRestoreAllAction(snapshot.snapshotId)]),
      createMarkIntendedAction(large),
    ],
  };
}

/** A large loss changes the status at once. Only its alert waits until the loss is confirmed. */
export const judgeLargeLoss: StatusRule = (situation) => {
  if (situation.live.large === null) return null;
  const loss = findLossForHeadline(situation.live);
  return {
    tone: "bad",
    ...(loss === undefined
      ? buildLostCountsStatus(situation.live.large, situation)
      : buildLossStatus(loss, situation)),
  };
};

export const judgeOtherLoss: StatusRule = (situation) => {
  const loss = findLossForHeadline(situation.live);
  return loss === undefined
    ? null
    : { tone: loss.severity === "critical" ? "bad" : "warning", ...buildLossStatus(loss, situation) };
};

/** A notice changes neither the tone nor the headline, and stays out of a status about a loss or worse. */
export function addLossNotice(
  ruleResult: StatusRuleResult,
  situation: DatacenterSituation,
): StatusRuleResult {
  const notice = situation.live.losses.find(({ leads }) => leads);
  if (notice?.severity !== "notice" || ruleResult.tone === "bad") return ruleResult;
  const text = buildPhrase(
    `At ${formatStatusTime(notice.firstSeenAt, situation)}, Snapkeep detected the deletion of `,
    buildLossPhrase(notice),
    formatAgentAdvice(notice) === "" ? "." : ", but a restore won't help for what agents have registered.",
  );
  return {
    ...ruleResult,
    statements: ruleResult.statements.toSpliced(1, 0, text),
    actions: [...ruleResult.actions, ...listRestoreActions(notice).slice(0, 1)],
  };
}
