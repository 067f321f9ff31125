"use client";

import { Button, Checkbox, Radio, Select, TextInput } from "@mantine/core";
import { IconCamera } from "@tabler/icons-react";
import { useQuery } from "@tanstack/react-query";
import { type FormEvent, useState } from "react";
import { useActionAndRefresh } from "#app/_client/server-actions/use-action.ts";
import { useCan, useScopePermissionCheck } from "#app/_client/session/viewer.tsx";
import { clustersQuery, datacentersQuery } from "#app/_client/shared-data/cluster-queries.ts";
import { formatDatacenterLabel } from "#app/_client/shared-data/datacenter-label.ts";
import { type DatacenterChoice, DatacenterSelect } from "#app/_ui/clusters/datacenter-select.tsx";
import { OneOffTokenField } from "#app/_ui/controls/one-off-token-field.tsx";
import { OptionalMark } from "#app/_ui/controls/optional.tsx";
import { ModalFooter } from "#app/_ui/dialogs/modal-footer.tsx";
import { CliTabs } from "#app/_ui/layout/cli-tabs.tsx";
import { Fold } from "#app/_ui/layout/fold.tsx";
import { ErrorNote } from "#app/_ui/status/error-panel.tsx";
import { formatBytes, formatDuration } from "#app/_ui/text/format.ts";
import { Ago } from "#app/_ui/text/time.tsx";
import { maxStaleMsDefault, noteCharsMax } from "#core/backup/snapshots/names.ts";
import { buildConsulSaveCommand, buildCurlSaveCommand } from "../../_lib/commands.ts";
import { closeTakeDialog, showTakeProgress, type TakeDialogDefaults } from "../../_lib/take-store.ts";
import { takeSnapshot } from "../../actions.ts";
import classes from "./take.module.css";
import { useLatestGoodSnapshot } from "./use-last-good.ts";

type Mode = "consistent" | "stale";

type Options = { mode: Mode; maxStaleMs: number; note: string; pin: boolean };

const staleOptions = [
  { value: "200", label: "200 ms" },
  { value: "1000", label: "1 s" },
  { value: "5000", label: "5 s" },
  { value: "30000", label: "30 s" },
  { value: "300000", label: "5 min" },
  { value: "3600000", label: "1 h" },
];

/** The options of a snapshot. The rare ones are collapsed, so that the form fits a laptop's screen. */
export function TakeForm({ seed }: { seed: TakeDialogDefaults }) {
  const [target, setTarget] = useTargetDatacenter(seed);
  const { mode = "consistent", maxStaleMs = maxStaleMsDefault, note = "", pin = false } = seed;
  const [options, setOptions] = useState<Options>({ mode, maxStaleMs, note, pin });
  const [token, setToken] = useState(seed.token ?? "");
  const can = useCan("snapshot.take", target ?? undefined);
  const enteredToken = token.trim();
  const request = { ...options, ...(enteredToken === "" ? {} : { token: enteredToken }) };
  const take = useActionAndRefresh(takeSnapshot, ({ id }) => showTakeProgress(id, { ...target, ...request }));
  const updateOptions = (next: Partial<Options>) => setOptions({ ...options, ...next });

  function submit(event: FormEvent) {
    event.preventDefault();
    if (target === null || !can.allowed || take.isPending) return;
    take.mutate({ ...target, ...request });
  }

  return (
    <form onSubmit={submit}>
      <div className={`stack ${classes.content}`}>
        <DatacenterSelect label="Datacenter" value={target} onChange={setTarget} />
        <ModeCards mode={options.mode} onMode={(mode) => updateOptions({ mode })} />
        <NoteFields options={options} onChange={updateOptions} />
        <OneOffTokenField dc={target} value={token} onChange={setToken} purpose="this snapshot" />
        <Fold look="section" title="Advanced" sub="maximum staleness, command line">
          <StalenessField options={options} onChange={updateOptions} />
          {target !== null && <TakeCommands target={target} stale={options.mode === "stale"} />}
        </Fold>
        <ErrorNote title="Could not start the snapshot." error={take.error} />
      </div>
      <ModalFooter
        hint={
          can.allowed ? (
            <LatestSnapshotEstimate target={target} />
          ) : (
            <span id="take-refused">{can.reason}</span>
          )
        }
      >
        <Button onClick={closeTakeDialog}>Cancel</Button>
        <Button
          type="submit"
          variant="primary"
          leftSection={<IconCamera aria-hidden />}
          disabled={target === null || !can.allowed}
          {...(can.allowed ? {} : { "aria-describedby": "take-refused" })}
          loading={take.isPending}
        >
          Take snapshot
        </Button>
      </ModalFooter>
    </form>
  );
}

type FieldsProps = { options: Options; onChange: (next: Partial<Options>) => void };

function StalenessField({ options, onChange }: FieldsProps) {
  return (
    <Select
      label="Maximum staleness"
      description={describeStalenessLimit(options.mode)}
      classNames={{ root: classes.staleness, wrapper: classes.staleField }}
      data={staleOptions}
      value={String(options.maxStaleMs)}
      onChange={(value) => onChange({ maxStaleMs: Number(value ?? maxStaleMsDefault) })}
      disabled={options.mode === "consistent"}
    />
  );
}

function NoteFields({ options, onChange }: FieldsProps) {
  return (
    <>
      <TextInput
        label={
          <>
            Note
            <OptionalMark />
          </>
        }
        value={options.note}
        maxLength={noteCharsMax}
        onChange={(event) => onChange({ note: event.currentTarget.value })}
        data-autofocus
      />
      <Checkbox
        checked={options.pin}
        onChange={(event) => onChange({ pin: event.currentTarget.checked })}
        label={
          <>
            <span className="med">Pin</span> <span className="t3">Pinned snapshots can't be deleted.</span>
          </>
        }
      />
    </>
  );
}

function describeStalenessLimit(mode: Mode): string {
  const explanation =
    "If the server's last contact with the leader is older than this, Snapkeep still saves the snapshot, but marks it as stale.";
  return mode === "consistent" ? `Stale mode only. ${explanation}` : explanation;
}

function ModeCards({ mode, onMode }: { mode: Mode; onMode: (mode: Mode) => void }) {
  return (
    <Radio.Group
      label="Mode"
      value={mode}
      onChange={(value) => onMode(value === "stale" ? "stale" : "consistent")}
      className={classes.modes}
    >
      <div className={classes.modeCards}>
        <ModeCard value="consistent" title="Consistent">
          Includes all committed writes. Fails if there is no leader.
        </ModeCard>
        <ModeCard value="stale" title="Stale">
          Works without a leader. Recent writes may be missing.
        </ModeCard>
      </div>
    </Radio.Group>
  );
}

function ModeCard({ value, title, children }: { value: Mode; title: string; children: string }) {
  return (
    <Radio.Card value={value} aria-label={title} aria-describedby={`mode-${value}`}>
      <Radio.Indicator />
      <div>
        <b className="med">{title}</b>
        <p id={`mode-${value}`}>{children}</p>
      </div>
    </Radio.Card>
  );
}

/**
 * The datacenter given by the opener, or else the first one that has a leader and that the user may take snapshots of.
 * It doesn't change if that datacenter loses its leader while the form is open.
 */
function useTargetDatacenter(
  seed: TakeDialogDefaults,
): [DatacenterChoice | null, (next: DatacenterChoice | null) => void] {
  const { data } = useQuery(datacentersQuery);
  const canTake = useScopePermissionCheck("snapshot.take");
  const [target, setTarget] = useState<DatacenterChoice | null>(null);
  if (target !== null || data === undefined) return [target, setTarget];
  const matchingDatacenters = data.datacenters.filter(
    (dc) =>
      (seed.datacenter === undefined || dc.datacenter === seed.datacenter) &&
      (seed.clusterId === undefined || dc.clusterId === seed.clusterId),
  );
  const allowedDatacenters = matchingDatacenters.filter(canTake);
  // A datacenter given by name stays, with or without a leader.
  const first =
    (seed.datacenter === undefined ? allowedDatacenters.find((dc) => dc.state === "ok") : undefined) ??
    allowedDatacenters[0] ??
    matchingDatacenters[0];
  if (first) setTarget({ clusterId: first.clusterId, datacenter: first.datacenter });
  return [target, setTarget];
}

/** `Latest snapshot: 212.4 MB in 7 s, 42 min ago`, as an estimate for the next. */
function LatestSnapshotEstimate({ target }: { target: DatacenterChoice | null }) {
  const last = useLatestGoodSnapshot(target);
  if (last === undefined || target === null) return null;
  if (last === null) return <>No good snapshot of {formatDatacenterLabel(target)} yet</>;
  const durationSuffix = last.durationMs === null ? "" : ` in ${formatDuration(last.durationMs)}`;
  return (
    <>
      Latest snapshot: {formatBytes(last.archiveBytes)}
      {durationSuffix}, <Ago at={last.takenAt} suffix=" ago" />
    </>
  );
}

/** Commands that take the same snapshot with Consul's own tools, from the first address that Snapkeep would use. */
function TakeCommands({ target, stale }: { target: DatacenterChoice; stale: boolean }) {
  const { data } = useQuery(clustersQuery);
  const cluster = data?.clusters.find((candidate) => candidate.id === target.clusterId);
  const input = {
    address: cluster?.addresses[0] ?? null,
    datacenter: target.datacenter,
    stale,
    ownCa: cluster !== undefined && cluster.caPem !== "",
  };
  const commands = [
    { name: "consul", command: buildConsulSaveCommand(input) },
    { name: "curl", command: buildCurlSaveCommand(input) },
  ];
  return <CliTabs commands={commands} />;
}
