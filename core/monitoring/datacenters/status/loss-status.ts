import {
  countExistingKeys,
  describeExistingKeys,
  formatLossCounts,
  type Loss,
  runningTokenCheckText,
  selectAbsentParts,
  uncheckedTokensText,
} from "#core/inspect/changes/contract.ts";
import type { LargeLoss } from "#core/inspect/changes/index.ts";
import { sumField } from "#core/kernel/collections/sum.ts";
import { formatCountWithNoun } from "#core/kernel/text/format-text.ts";
import { ensureFullStop } from "#core/kernel/text/sentence.ts";
import { formatElapsedTime } from "#core/kernel/text/time-text.ts";
import { minuteMs } from "#core/kernel/time/durations.ts";
import { buildPhrase } from "../phrase.ts";
import {
  buildLossPhrase,
  createMarkIntendedAction,
  createRestoreAllAction,
  formatAgentAdvice,
  listRestoreActions,
  takeSnapshotAction,
} from "./loss-text.ts";
import { type DatacenterSituation, findLossForHeadline, listRecentLosses } from "./situation.ts";
import { formatStatusTime, type StatusRule, type StatusRuleResult } from "./status-rule.ts";

type LossStatus = Omit<StatusRuleResult, "tone">;

function describeGoneSnapshot({ earlierSnapshot, count }: Loss, situation: DatacenterSituation): string {
  if (earlierSnapshot === undefined) return "The last snapshot with these records was deleted or is damaged.";
  const { parts, takenAt } = earlierSnapshot;
  const share = sumField(parts, "count") < count ? "some of them" : "them";
  return `The last snapshot with these records was deleted or is damaged, but the ${formatStatusTime(takenAt, situation)} snapshot has ${share}, possibly with older values.`;
}

function describeTokenCheck({ tokenCheck }: Loss): string {
  if (tokenCheck === undefined) return "";
  return tokenCheck === "running" ? runningTokenCheckText : uncheckedTokensText;
}

/** What the status says while some records of a loss don't exist. */
function describeAbsentRecords(loss: Loss, situation: DatacenterSituation): LossStatus {
  const absentParts = selectAbsentParts(loss.parts);
  const what = formatLossCounts(absentParts);
  const seenMs = situation.nowMs - Date.parse(loss.firstSeenAt);
  const count = sumField(absentParts, "count");
  const isOneKind = new Set(absentParts.map(({ kind }) => kind)).size === 1;
  const existing = describeExistingKeys(loss.parts);
  // A mark would also confirm values that nobody has seen yet.
  const { state, problem } = situation.live.check;
  const awaitedText = state === "waiting" && loss.missingIn === null ? problem : null;
  const subject =
    isOneKind && count > 2 && existing === "" ? `All ${what} are` : `The missing data (${what}) is`;
  return {
    label: `Lost ${formatLossCounts(loss.parts)}`,
    headline: buildPhrase(`${situation.name} lost `, buildLossPhrase(loss)),
    statements: [
      describeTokenCheck(loss),
      awaitedText ?? "",
      formatAgentAdvice(loss),
      loss.isRestorable
        ? `${subject} in the ${formatStatusTime(loss.snapshot.takenAt, situation)} snapshot.`
        : describeGoneSnapshot(loss, situation),
      ensureFullStop(existing),
      `Detected ${seenMs < minuteMs ? "less than a minute" : formatElapsedTime(seenMs)} ago.`,
    ],
    actions: [
      ...listRestoreActions(loss),
      loss.tokenCheck === "running" || awaitedText !== null
        ? takeSnapshotAction
        : createMarkIntendedAction(loss),
    ],
  };
}

/** What it says once all names exist again. */
function describeExistingRecords(loss: Loss, situation: DatacenterSituation): LossStatus {
  const isCompared = countExistingKeys(loss.parts, "uncompared") === 0;
  const cause = isCompared
    ? `An application may have written its ${loss.count === 1 ? "default" : "defaults"}.`
    : "The next snapshot shows whether the old values are back.";
  return {
    label: `Lost ${formatLossCounts(loss.parts)}`,
    headline: buildPhrase(
      `${situation.name} lost `,
      buildLossPhrase(loss),
      `: ${describeExistingKeys(loss.parts)}`,
    ),
    statements: [
      cause,
      loss.isRestorable
        ? `The ${formatStatusTime(loss.snapshot.takenAt, situation)} snapshot has the values from before the deletion.`
        : describeGoneSnapshot(loss, situation),
    ],
    actions: [
      ...(isCompared ? [] : [takeSnapshotAction]),
      ...listRestoreActions(loss),
      createMarkIntendedAction(loss),
    ],
  };
}

function buildLossStatus(loss: Loss, situation: DatacenterSituation): LossStatus {
  const others = listRecentLosses(situation).filter((other) => other !== loss);
  const describe = selectAbsentParts(loss.parts).length > 0 ? describeAbsentRecords : describeExistingRecords;
  return {
    ...describe(loss, situation),
    otherProblems: others.some(({ leads }) => leads)
      ? [
          `there ${others.length === 1 ? "is" : "are"} ${formatCountWithNoun(others.length, "more loss", "more losses")}`,
        ]
      : [],
  };
}

function buildLostCountsStatus(large: LargeLoss, situation: DatacenterSituation): LossStatus {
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
  const existing = describeExistingKeys(notice.parts);
  const text = buildPhrase(
    `At ${formatStatusTime(notice.firstSeenAt, situation)}, Snapkeep detected the deletion of `,
    buildLossPhrase(notice),
    formatAgentAdvice(notice) === "" ? "" : ", but a restore won't help for what agents have registered",
    existing === "" ? "." : `, and ${existing}.`,
  );
  return {
    ...ruleResult,
    statements: ruleResult.statements.toSpliced(1, 0, text),
    actions: [...ruleResult.actions, ...listRestoreActions(notice).slice(0, 1)],
  };
}
