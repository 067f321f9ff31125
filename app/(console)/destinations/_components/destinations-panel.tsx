"use client";
import { Button } from "@mantine/core";
import {
  IconBucket,
  IconDeviceFloppy,
  IconFolder,
  IconHistory,
  IconLock,
  IconPencil,
  IconSend,
  IconTrash,
} from "@tabler/icons-react";
import { type UseMutationResult, useQuery } from "@tanstack/react-query";
import type { ReactNode } from "react";
import { datacentersQuery } from "#app/_client/cluster-queries.ts";
import { summaryQuery } from "#app/_client/snapshot-queries.ts";
import { ActionMenu } from "#app/_ui/action-menu.tsx";
import { Empty } from "#app/_ui/empty.tsx";
import { ErrorNote } from "#app/_ui/error-panel.tsx";
import table from "#app/_ui/fact-table.module.css";
import { formatBytes, formatCount, formatNumber, unknownText } from "#app/_ui/format.ts";
import { Note } from "#app/_ui/note.tsx";
import { Panel, PanelBody, PanelHeader } from "#app/_ui/panel.tsx";
import { SkeletonList } from "#app/_ui/skeleton-rows.tsx";
import { Utc, useNow } from "#app/_ui/time.tsx";
import type { Dialog } from "#app/_ui/use-dialog.ts";
import type { Destination } from "#core/copies/contract.ts";
import { dayMs } from "#core/kernel/durations.ts";
import { lostWithWords } from "../_lib/copy-words.ts";
import { destinationsQuery } from "../queries.ts";
import type { Act, Asked } from "./destination-dialogs.tsx";
import css from "./destinations.module.css";

type Test = Pick<UseMutationResult<unknown, Error, string>, "error" | "isSuccess" | "mutate">;

/** Lists the destinations with the number of copies, their protection, and problems. */
export function DestinationsPanel({ dialog, test }: { dialog: Dialog<Asked>; test: Test }) {
  const query = useQuery(destinationsQuery);
  const error = test.error ?? query.error;
  return (
    <Panel aria-busy={query.isPending}>
      <PanelHeader title="Destinations" sub="where copies of snapshots are stored" />
      {(error !== null || test.isSuccess) && (
        <PanelBody>
          {error !== null && <ErrorNote title="Can't use this destination." error={error} />}
          {test.isSuccess && (
            <Note tone="good" title="Test passed: Snapkeep can write, read and delete files." role="status" />
          )}
        </PanelBody>
      )}
      {query.isPending && <SkeletonList rows={2} height={52} />}
      {query.data !== undefined && (
        <table className={table.table} aria-label="Destinations">
          <thead>
            <tr>
              <th>Destination</th>
              <th>Copies of</th>
              <th>Good copies</th>
              <th>Size</th>
              <th>Protection</th>
              <th>Latest copy</th>
              <th>Read back</th>
              <th>
                <span className="sr-only">Actions</span>
              </th>
            </tr>
          </thead>
          <tbody>
            <OwnRow folder={query.data.archivesFolder} />
            {query.data.destinations.map((destination) => (
              <Row
                key={destination.id}
                destination={destination}
                onTest={() => test.mutate(destination.id)}
                onAsk={(act) => dialog.open({ act, destination })}
              />
            ))}
          </tbody>
        </table>
      )}
      {query.data?.destinations.length === 0 && (
        <Empty title="No destinations yet" picture={false}>
          Archives are stored only on the Snapkeep host. Add a disk of another host, an S3 bucket or an Azure
          container to keep copies elsewhere.
        </Empty>
      )}
    </Panel>
  );
}

type NameProps = { icon: ReactNode; name: ReactNode; place: string };

function NameCell({ icon, name, place }: NameProps) {
  return (
    <th scope="row">
      <div className={css.name}>
        {icon}
        <div className="grow">
          {name}
          <small className="t3 mono">{place}</small>
        </div>
      </div>
    </th>
  );
}

/** The row for the local archives. */
function OwnRow({ folder }: { folder: string }) {
  const { data } = useQuery(summaryQuery);
  const free = data?.store.freeBytes ?? null;
  return (
    <tr>
      <NameCell
        icon={<IconDeviceFloppy aria-hidden />}
        name={<b className="med">This host</b>}
        place={folder}
      />
      <td data-label="Copies of">every datacenter</td>
      <td data-label="Archives">{formatCount(data?.storedCount ?? 0, "archive")}</td>
      <td data-label="Size">
        {formatBytes(data?.storedBytes)}
        {free !== null && <small>{formatBytes(free, { digits: 0 })} free</small>}
      </td>
      <td data-label="Protection">disk encryption unknown</td>
      <td colSpan={3} />
    </tr>
  );
}

type RowProps = { destination: Destination; onTest: () => void; onAsk: (act: Act) => void };

function Row({ destination, onTest, onAsk }: RowProps) {
  const { name, kind, place, lostWith, counts, bytes, enabled, hold, copiedAt } = destination;
  const all = counts.good + counts.waiting + counts.bad;
  const Icon = kind === "folder" ? IconFolder : IconBucket;
  return (
    <>
      <tr>
        <NameCell
          icon={<Icon aria-hidden />}
          name={
            <>
              <b className="med">{name}</b>
              {!enabled && <b className="c-warn med"> Disabled</b>}
              {hold !== null && <b className="c-warn med"> On hold</b>}
              {lostWith !== null && <small className="c-late">{lostWithWords[lostWith]}</small>}
            </>
          }
          place={place}
        />
        <td data-label="Copies of">
          <Scope destination={destination} />
        </td>
        <td data-label="Good copies" className="tn">
          {formatNumber(counts.good)} of {formatNumber(all)}
          <span className={css.bar} aria-hidden>
            <i style={{ width: `${all === 0 ? 0 : (100 * counts.good) / all}%` }} />
          </span>
        </td>
        <td data-label="Size">
          {formatBytes(bytes)}
          {counts.bad > 0 && <small className="c-bad">{formatNumber(counts.bad)} unusable</small>}
          {counts.waiting > 0 && <small className="t3">{formatNumber(counts.waiting)} waiting</small>}
        </td>
        <td data-label="Protection">
          <Protection destination={destination} />
        </td>
        <td data-label="Latest copy" className="tn">
          {copiedAt === null || hold !== null ? (
            <span className="t3">{hold === null ? "none yet" : unknownText}</span>
          ) : (
            <Utc at={copiedAt} as="short" />
          )}
        </td>
        <td data-label="Read back">
          <ReadBack destination={destination} />
        </td>
        <td className={table.menu}>
          <Menu destination={destination} onTest={onTest} onAsk={onAsk} />
        </td>
      </tr>
      <More destination={destination} onAsk={onAsk} />
    </>
  );
}

function Scope({ destination: { clusterId, datacenter } }: Pick<RowProps, "destination">) {
  const { data } = useQuery(datacentersQuery);
  if (clusterId === null) return datacenter ?? "every datacenter";
  const clusterName = data?.datacenters.find((one) => one.clusterId === clusterId)?.clusterName ?? clusterId;
  return datacenter === null ? clusterName : `${datacenter} in ${clusterName}`;
}

/** Whether the copies are encrypted, and until when they are locked. */
function Protection({ destination }: Pick<RowProps, "destination">) {
  const { isSealed, placeFields, lockedUntil, unencrypted } = destination;
  const readable = unencrypted.copies + unencrypted.backupFiles;
  const { lockBy, lockDays = "0" } = placeFields;
  return (
    <>
      {isSealed ? "encrypted" : "not encrypted"}
      {readable > 0 && <small className="c-warn">except for {formatCount(readable, "file")}</small>}
      {lockBy === "rules" && (
        <small>
          {lockedUntil === null ? (
            "locked while retained"
          ) : (
            <>
              locked until <Utc at={lockedUntil} as="day" />
            </>
          )}
        </small>
      )}
      {lockBy !== "rules" && Number(lockDays) > 0 && (
        <small>locked for {formatCount(Number(lockDays), "day")}</small>
      )}
    </>
  );
}

function ReadBack({ destination: { checkedAt, checkDays, hold } }: Pick<RowProps, "destination">) {
  const now = useNow(3_600_000);
  if (hold !== null) return <span className="t3">{unknownText}</span>;
  if (checkedAt === null) return <span className="t3">nothing yet</span>;
  const days = Math.floor((now - Date.parse(checkedAt)) / dayMs);
  if (days <= checkDays) return <>all within {formatCount(checkDays, "day")}</>;
  return <span className="c-warn">oldest {days} days ago</span>;
}

/** Shows why copies are missing, and what waits for a decision. */
function More({ destination, onAsk }: Pick<RowProps, "destination" | "onAsk">) {
  const { hold, fault, searchText, older, unaccepted, enabled } = destination;
  const problem = hold?.text ?? fault ?? searchText;
  const lines: { text: string; act?: Act; label?: string }[] = [];
  if (hold !== null && hold.reason !== "unreachable")
    lines.push({ text: hold.text, act: "confirm", label: "Confirm location…" });
  else if (problem !== null) lines.push({ text: problem });
  else if (older > 0 && enabled)
    lines.push({
      text: `${formatCount(older, "existing snapshot")} not copied.`,
      act: "older",
      label: "Copy…",
    });
  if (unaccepted > 0) {
    const text = `${formatCount(unaccepted, "unknown snapshot")} found here. No rule applies until you accept what was found.`;
    lines.push({ text, act: "accept", label: "Accept…" });
  }
  return lines.map(({ text, act, label }) => (
    <tr key={text} className={table.more}>
      <td colSpan={8} className={table.whole}>
        <div className={css.more}>
          <span className="t2">{text}</span>
          {act !== undefined && (
            <Button size="xs" onClick={() => onAsk(act)}>
              {label}
            </Button>
          )}
        </div>
      </td>
    </tr>
  ));
}

function Menu({ destination: { name, isSealed, fixed, older }, onTest, onAsk }: RowProps) {
  return (
    <ActionMenu
      label={`Actions for ${name}`}
      actions={[
        { label: "Test", icon: IconSend, onSelect: onTest },
        {
          label: "Copy existing snapshots…",
          icon: IconHistory,
          disabledReason: older === 0 ? "All existing snapshots are copied or waiting." : null,
          onSelect: () => onAsk("older"),
        },
        {
          label: isSealed ? "Change encryption keys…" : "Encrypt…",
          icon: IconLock,
          onSelect: () => onAsk("encrypt"),
        },
        { label: "Edit…", icon: IconPencil, disabledReason: fixed, onSelect: () => onAsk("edit") },
        {
          label: "Remove…",
          icon: IconTrash,
          danger: true,
          rule: true,
          disabledReason: fixed,
          onSelect: () => onAsk("remove"),
        },
      ]}
    />
  );
}
