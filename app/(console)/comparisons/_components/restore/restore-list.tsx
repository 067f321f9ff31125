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
import type { Datacenter } from "#core/kernel/permission.ts";
import { countOf } from "#core/kernel/words.ts";
import type { DifferenceGroup } from "#core/restore/differences/contract.ts";
import { countChosen, nothingChosen, toggleGroups, toSelection } from "../../_lib/difference-choice.ts";
import { leftOutWords } from "../../_lib/difference-words.ts";
import { planDifferences } from "../../actions.ts";
import { restorableQuery } from "../../queries.ts";
import { GroupList } from "./group-list.tsx";
import css from "./restore.module.css";

type Props = { comparison: Comparison; target: Datacenter | null };

/** What differs, by folder and record type, and the button that makes one plan of the selection. */
export function RestoreList(props: Props) {
  const { data, error } = useQuery(restorableQuery(props.comparison.id));
  if (error !== null)
    return (
      <div className={css.part}>
        <ErrorNote title="Could not list the differences." error={error} />
      </div>
    );
  if (data === undefined) return <SkeletonList rows={3} height={36} />;
  return <Choices {...props} groups={data.groups} note={leftOutWords(data)} />;
}

function Choices({
  comparison: { id, a, b },
  target,
  groups,
  note,
}: Props & { groups: DifferenceGroup[]; note: string }) {
  const restored = groups.filter(({ action }) => action === "restore");
  const added = groups.filter(({ action }) => action === "delete");
  const [choice, setChoice] = useState(() => toggleGroups(nothingChosen, restored));
  const [token, setToken] = useState("");
  const router = useRouter();
  const plan = useAction(planDifferences, (created) => router.push(`/recoveries/${created.id}`));
  const count = countChosen(choice, groups);
  const startPlan = ({ clusterId, datacenter }: Datacenter) =>
    plan.mutate({ id, clusterId, datacenter, token: token || undefined, ...toSelection(choice, groups) });
  return (
    <>
      {restored.length === 0 && (
        <p className={css.part}>Nothing that this list covers was removed or changed.</p>
      )}
      <GroupList
        title="Restore all that was removed or changed"
        groups={restored}
        choice={choice}
        onChange={setChoice}
      />
      <GroupList title="Delete all that was added" groups={added} choice={choice} onChange={setChoice} />
      <p className={css.note}>{note}</p>
      {groups.length > 0 && (
        <div className={css.footer}>
          <p className="fs12 t2">
            What you don't select stays as it is. You see a plan first, and can undo it.
          </p>
          <GuardedButton
            permission="restore.run"
            scopes={target === null ? [a, b] : [a, b, target]}
            reason={target === null ? "Choose a datacenter" : count === 0 ? "Select something above" : null}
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
