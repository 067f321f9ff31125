"use client";
import { Button, Switch } from "@mantine/core";
import { useMutation, useQueryClient } from "@tanstack/react-query";
import { useState } from "react";
import { unwrapped } from "#app/_client/action-result.ts";
import { useTimetable } from "#app/_client/use-timetable.ts";
import { sayIfWaiting } from "#app/_ui/dialogs/say-if-waiting.ts";
import { ErrorNote } from "#app/_ui/status/error-panel.tsx";
import { Note } from "#app/_ui/status/note.tsx";
import { formatObjective } from "#app/_ui/text/format.ts";
import { draftOf, ObjectiveField, toInput, updateCluster } from "#app/(console)/clusters/index.ts";
import { minuteOfDay, saveSchedule } from "#app/(console)/schedules/index.ts";
import { cronFor } from "#core/backup/schedules/names.ts";
import type { ClusterView } from "#core/platform/clusters/contract.ts";
import { SkipAll } from "./skip-all.tsx";
import { StepActions, StepBody } from "./step.tsx";

type Props = { cluster: ClusterView; onBack: () => void; onDone: (cluster: ClusterView) => void };

/** Sets the backup objective of the cluster and a matching schedule. Settings from the environment can't be changed. */
export function ObjectiveStep({ cluster, onBack, onDone }: Props) {
  const queries = useQueryClient();
  const [minutes, setMinutes] = useState(cluster.objectiveMinutes);
  const fixed = cluster.source === "environment";
  const [scheduled, setScheduled] = useState(true);
  const changed = { ...cluster, objectiveMinutes: minutes };
  const table = useTimetable({ cron: cronFor(minutes, minuteOfDay()), timeZone: "UTC" });
  const save = useMutation({
    mutationFn: async () => {
      const isChanged = !fixed && minutes !== cluster.objectiveMinutes;
      const input = { ...toInput(draftOf(changed)), id: cluster.id };
      const isWaiting = isChanged && sayIfWaiting(await unwrapped(updateCluster(input)));
      if (scheduled)
        await unwrapped(saveSchedule({ clusterId: cluster.id, cron: cronFor(minutes, minuteOfDay()) }));
      return isWaiting ? cluster : changed;
    },
    onSuccess: async (saved) => {
      await queries.invalidateQueries({ queryKey: ["clusters"] });
      onDone(saved);
    },
  });
  return (
    <StepBody>
      {fixed ? (
        <Note title={`The objective of ${cluster.name} is ${formatObjective(cluster.objectiveMinutes)}.`}>
          This cluster is configured through environment variables, so you can't change its objective here.
        </Note>
      ) : (
        <ObjectiveField value={minutes} onChange={setMinutes} />
      )}
      <Switch
        label={<b className="med">Take snapshots automatically</b>}
        description={`${table?.words ?? "Twice as often as the objective requires"}, UTC, in every datacenter. You can change this later under Schedules.`}
        checked={scheduled}
        onChange={(event) => setScheduled(event.currentTarget.checked)}
      />
      {save.error !== null && <ErrorNote title="Could not save the settings." error={save.error} />}
      <StepActions left={<SkipAll />}>
        <Button onClick={onBack}>Back</Button>
        <Button variant="primary" onClick={() => save.mutate()} loading={save.isPending}>
          {fixed ? "Continue" : "Save and continue"}
        </Button>
      </StepActions>
    </StepBody>
  );
}
