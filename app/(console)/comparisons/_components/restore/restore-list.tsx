"use client";

import { IconArrowBackUp } from "@tabler/icons-react";
import { useQuery } from "@tanstack/react-query";
import { useRouter } from "next/navigation";
import { useState } from "react";
import { useAction } from "#app/_client/use-action.ts";
import { GuardedButton } from "#app/_ui/controls/guarded-button.tsx";
import { OwnToken } from "#app/_ui/controls/own-token.tsx";
import { ErrorNote } from "#app/_ui/status/error-panel.tsx";
import { SkeletonList } from "#app/_ui/status/skeleton-rows.tsx";
import type { Comparison } from "#core/inspect/comparisons/contract.ts";
import type { Datacenter } from "#core/kernel/scope.ts";
import { countOf } from "#core/kernel/words.ts";
import type { DifferenceFocus, DifferenceList } from "#core/restore/differences/contract.ts";
import { countChosen, firstChoice, toSelection } from "../../_lib/difference-choice.ts";
import { leftOutWords, reviewWords, toSections } from "../../_lib/difference-words.ts";
import { planDifferences } from "../../actions.ts";
import { restorableQuery } from "../../queries.ts";
import { GroupList } from "./group-list.tsx";
import { LeftOutWrites } from "./left-out-writes.tsx";
import css from "./restore.module.css";

type Props = { comparison: Comparison; target: Datacenter | null; focus: DifferenceFocus };

/** What differs, by folder and record type, and the button that makes one plan of the selection. */
export function RestoreList(props: Props) {
  const { data, error } = useQuery(restorableQuery(props.comparison.id, props.focus));
  if (error !== null)
    return (
      <div className={css.part}>
        <ErrorNote title="Could not list the differences." error={error} />
      </div>
    );
  if (data === undefined) return <SkeletonList rows={3} height={36} />;
  // With another focus, the same IDs stand for other groups.
  return <Choices key={JSON.stringify(props.focus)} {...props} list={data} />;
}

/** The footer sticks to the end of a side pane, which can be below the screen. */
function reveal(footer: HTMLElement | null): void {
  footer?.scrollIntoView({ block: "nearest" });
}

function Choices({ comparison, target, focus, list }: Props & { list: DifferenceList }) {
  const { id, a, b } = comparison;
  const { groups } = list;
  const { sections, hint } = toSections(groups, focus);
  const [choice, setChoice] = useState(() => firstChoice(groups));
  const [token, setToken] = useState("");
  const router = useRouter();
  const plan = useAction(planDifferences, (created) => router.push(`/recoveries/${created.id}`));
  const count = countChosen(choice, groups);
  const startPlan = ({ clusterId, datacenter }: Datacenter) =>
    plan.mutate({
      id,
      clusterId,
      datacenter,
      token: token || undefined,
      ...focus,
      ...toSelection(choice, groups),
    });
  return (
    <>
      {list.accident && (
        <p className={css.part}>
          This snapshot lacks records that were deleted and are back now, so this list deletes nothing. It can
          have hotfixes from that time, but also defaults that applications wrote.
        </p>
      )}
      {hint !== "" && <p className={css.part}>{hint}</p>}
      {sections.map((section) => (
        <GroupList
          key={section.title}
          {...section}
          comparison={comparison}
          choice={choice}
          onChange={setChoice}
        />
      ))}
      <LeftOutWrites list={list} />
      <p className={css.note}>{leftOutWords(list)}</p>
      {groups.length > 0 && (
        <div ref={reveal} className={css.footer}>
          <p className="fs12 t2">{reviewWords(groups, focus)}</p>
          <GuardedButton
            permission="restore.run"
            scopes={target === null ? [a, b] : [a, b, target]}
            reason={
              target === null ? "Choose a datacenter" : count === 0 ? "Select at least one item above" : null
            }
            variant="primary"
            leftSection={<IconArrowBackUp aria-hidden />}
            loading={plan.isPending}
            onClick={() => target !== null && startPlan(target)}
          >
            Review {countOf(count, "change")}
          </GuardedButton>
          <div className={css.wide}>
            <OwnToken value={token} onChange={setToken} purpose="this plan" />
            {plan.isError && <ErrorNote title="Could not create the plan." error={plan.error} />}
          </div>
        </div>
      )}
    </>
  );
}
