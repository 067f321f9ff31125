"use client";
import { Input, SegmentedControl, Switch } from "@mantine/core";
import { useQuery } from "@tanstack/react-query";
import { useId } from "react";
import { datacentersQuery } from "#app/_client/shared-data/cluster-queries.ts";
import { WholeNumberInput } from "#app/_ui/controls/whole-number.tsx";
import { Note } from "#app/_ui/status/note.tsx";
import { formatRpo } from "#app/_ui/text/format.ts";
import { type ClusterDraft, describeUnmetRpo } from "#app/(console)/_cluster-settings/index.ts";

const presets = [60, 6 * 60, 24 * 60, 7 * 24 * 60] as const;
const minutesMin = 5;
const minutesMax = 60 * 24 * 366;

type Props = {
  clusterId: string;
  draft: ClusterDraft;
  onChange: (draft: ClusterDraft) => void;
  error: string | undefined;
};

/** The maximum age of the latest good snapshot. */
export function RpoField(props: Props) {
  const { clusterId, draft, onChange } = props;
  const datacenters = useQuery(datacentersQuery).data?.datacenters ?? [];
  const clusterDatacenters = datacenters.filter((dc) => dc.clusterId === clusterId);
  const unmet = draft.objectiveFollows ? null : describeUnmetRpo(clusterDatacenters, draft.objectiveMinutes);
  return (
    <>
      <Switch
        label={<b className="med">RPO follows the schedule</b>}
        description="Each datacenter's RPO is the longest interval between its scheduled snapshots, plus one hour."
        checked={draft.objectiveFollows}
        onChange={(event) => onChange({ ...draft, objectiveFollows: event.currentTarget.checked })}
      />
      <RpoMinutesField {...props} />
      {unmet !== null && (
        <Note tone="warn" role="status" title={unmet.title}>
          {unmet.text} Raise the RPO, or let it follow the schedule.
        </Note>
      )}
    </>
  );
}

/** Four common values, or any number of minutes. */
function RpoMinutesField({ draft, onChange, error }: Props) {
  const { objectiveMinutes: value, objectiveFollows } = draft;
  const setRpoMinutes = (rpoMinutes: number) => onChange({ ...draft, objectiveMinutes: rpoMinutes });
  const which = objectiveFollows ? " without a schedule" : "";
  const id = useId();
  const preset = presets.find((minutes) => minutes === value);
  return (
    <Input.Wrapper
      label={`Recovery point objective (RPO)${which}`}
      labelElement="div"
      labelProps={{ id }}
      error={error}
      description={`A datacenter${which} is overdue when its latest good snapshot is older than ${formatRpo(value)}, plus a short grace period.`}
    >
      <fieldset className="row wrap" aria-labelledby={id}>
        <SegmentedControl
          aria-label="Recovery point objective"
          value={preset === undefined ? "" : String(preset)}
          onChange={(minutes) => setRpoMinutes(Number(minutes))}
          data={presets.map((minutes) => ({ value: String(minutes), label: formatRpo(minutes) }))}
        />
        <WholeNumberInput
          aria-label="RPO in minutes"
          w={132}
          value={value}
          min={minutesMin}
          max={minutesMax}
          thousandSeparator=","
          suffix=" min"
          onChange={setRpoMinutes}
        />
      </fieldset>
    </Input.Wrapper>
  );
}
