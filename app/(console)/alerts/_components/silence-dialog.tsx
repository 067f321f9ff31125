"use client";
import { Select, TextInput } from "@mantine/core";
import { useQuery } from "@tanstack/react-query";
import { useState } from "react";
import { useActionAndRefresh } from "#app/_client/server-actions/use-action.ts";
import { usePermissionCheck } from "#app/_client/session/viewer.tsx";
import { datacentersQuery } from "#app/_client/shared-data/cluster-queries.ts";
import { ActionDialog, type DialogProps } from "#app/_ui/dialogs/action-dialog.tsx";
import { toastIfAwaitingApproval } from "#app/_ui/dialogs/approval-toast.ts";
import { ReasonField } from "#app/_ui/restores/reason-field.tsx";
import { Time, useNow, useTimeFormatters } from "#app/_ui/text/time.tsx";
import { parseTypedTime } from "#app/_ui/text/typed-time.ts";
import { everywhere } from "#core/kernel/operations/scope.ts";
import { formatCountWithNoun } from "#core/kernel/text/format-text.ts";
import { minuteMs } from "#core/kernel/time/durations.ts";
import { silenceLimits } from "#core/monitoring/alerts/names.ts";
import {
  type AlertRef,
  findCommonAlertScope,
  listSilenceScopeChoices,
  type NamedScope,
  type SilenceChoice,
} from "../_lib/silence-choices.ts";
import { createSilence } from "../actions.ts";
import css from "./alerts.module.css";

/** Without both, it offers every cluster and datacenter. */
export type SilenceSubject = { alerts?: readonly AlertRef[]; scope?: NamedScope };
type Props = SilenceSubject & DialogProps;

const durations = [
  { value: "30", label: "30 minutes" },
  ...[1, 2, 4, 8, 12].map((hours) => ({
    value: String(hours * 60),
    label: formatCountWithNoun(hours, "hour"),
  })),
  ...[1, 3, 7, silenceLimits.days].map((days) => ({
    value: String(days * 1_440),
    label: formatCountWithNoun(days, "day"),
  })),
];

export function SilenceDialog({ opened, onClose, ...subject }: Props) {
  const choices = useSilenceChoices(subject);
  const isOpenEnded = subject.alerts === undefined && subject.scope === undefined;
  const [label, setLabel] = useState(isOpenEnded ? null : (choices[0]?.label ?? null));
  const [minutes, setMinutes] = useState(120);
  const [start, setStart] = useState("");
  const [reason, setReason] = useState("");
  const nowMs = useNow(10_000);
  const save = useActionAndRefresh(createSilence, (output) => {
    toastIfAwaitingApproval(output);
    onClose();
  });
  const scope = choices.find((choice) => choice.label === label)?.scope;
  const times = useTimeFormatters();
  const typed = parseTypedTime(start, times, "future");
  const startsAt = typed.kind === "time" ? new Date(typed.atMs).toISOString() : null;
  const example = `${times.dayKey(nowMs)} 22:00`;
  const lacks = [
    scope === undefined && "Select what to silence",
    typed.kind === "skipped" && "This time is skipped by a clock change. Enter another start time",
    startsAt === null && start.trim() !== "" && `Enter a start time like ${example}`,
    reason.trim() === "" && "Enter a reason",
  ];
  return (
    <ActionDialog
      opened={opened}
      onClose={onClose}
      title="Silence notifications"
      act={save}
      verb="Silence"
      failed="Could not create the silence."
      blocked={lacks.find((text) => text !== false) ?? null}
      hint={
        <>
          Until{" "}
          <Time
            at={new Date((startsAt ? Date.parse(startsAt) : nowMs) + minutes * minuteMs).toISOString()}
            as="short"
          />
        </>
      }
      onAct={() => save.mutate({ ...scope, ...(startsAt ? { startsAt } : {}), minutes, reason })}
    >
      <Select
        label="What to silence"
        placeholder="Select a cluster or a datacenter"
        searchable={isOpenEnded}
        allowDeselect={false}
        data={choices.map((choice) => choice.label)}
        value={label}
        onChange={setLabel}
      />
      <div className={css.two}>
        <TextInput
          label={`Start (${times.city})`}
          placeholder={`Now, or ${example}`}
          maxLength={40}
          value={start}
          onChange={(event) => setStart(event.currentTarget.value)}
        />
        <Select
          label="Duration"
          allowDeselect={false}
          data={durations}
          value={String(minutes)}
          onChange={(next) => setMinutes(Number(next))}
        />
      </div>
      <ReasonField value={reason} onChange={setReason} />
      <p className="t2">
        Notifications stop for everyone. Alerts still show in the console, and new alerts are sent when the
        silence ends if they are still open. Heartbeats aren't silenced.
      </p>
    </ActionDialog>
  );
}

/** The narrowest choice first, and only those that the user has the permission for. */
function useSilenceChoices({ alerts, scope }: SilenceSubject): SilenceChoice[] {
  const may = usePermissionCheck();
  const fixedScope = alerts === undefined ? scope : findCommonAlertScope(alerts);
  const { data } = useQuery({ ...datacentersQuery, enabled: fixedScope === undefined });
  const scopes = fixedScope
    ? [fixedScope]
    : [...(data?.datacenters ?? []), { ...everywhere, clusterName: "" }];
  const ofScopes = scopes
    .flatMap(listSilenceScopeChoices)
    .filter(({ scope }) => may(scope.clusterId === null ? "alert.manage" : "alert.silence", scope));
  const distinct = [...new Map(ofScopes.map((choice) => [choice.label, choice])).values()];
  if (alerts === undefined) return distinct;
  const label =
    alerts.length === 1 ? "Only this alert" : `Only these ${formatCountWithNoun(alerts.length, "alert")}`;
  return [{ label, scope: { alerts: alerts.map(({ id }) => id) } }, ...distinct];
}
