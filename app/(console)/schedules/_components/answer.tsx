"use client";
import { useQuery } from "@tanstack/react-query";
import { settingsHref } from "#app/_client/settings-url.ts";
import { GuardedButton } from "#app/_ui/controls/guarded-button.tsx";
import { AnswerPanel } from "#app/_ui/status/answer-panel.tsx";
import { LocalTimes, WrittenAt } from "#app/_ui/text/local-times.tsx";
import { markUtc } from "#app/_ui/text/server-times.ts";
import { ConditionAct } from "#app/(console)/alerts/index.ts";
import type { Datacenter } from "#core/kernel/permission.ts";
import { answerQuery } from "../queries.ts";

/** Says whether all datacenters are backed up, and offers the best fix. */
export function Answer() {
  const { data, dataUpdatedAt } = useQuery(answerQuery);
  if (data === undefined) return null;
  const { tone, title, detail, alarm: alert, without } = data;
  const action =
    alert !== null ? <ConditionAct alert={alert} /> : without === null ? undefined : <Add dc={without} />;
  return (
    <AnswerPanel tone={tone} title={<LocalTimes text={title} />} action={action}>
      <WrittenAt value={dataUpdatedAt}>
        <LocalTimes text={markUtc(detail)} />
      </WrittenAt>
    </AnswerPanel>
  );
}

function Add({ dc: { clusterId, datacenter } }: { dc: Datacenter }) {
  return (
    <GuardedButton
      permission="schedule.manage"
      scopes={[{ clusterId, datacenter }]}
      size="xs"
      href={settingsHref("add", "schedule", { clusterId, datacenter })}
    >
      Add schedule
    </GuardedButton>
  );
}
