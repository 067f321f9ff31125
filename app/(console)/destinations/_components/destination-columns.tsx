import { IconBucket, IconDeviceFloppy, IconFolder } from "@tabler/icons-react";
import { useQuery } from "@tanstack/react-query";
import type { ReactNode } from "react";
import { datacentersQuery } from "#app/_client/shared-data/cluster-queries.ts";
import { formatDatacenterLabel } from "#app/_client/shared-data/datacenter-label.ts";
import type { TableColumn } from "#app/_ui/table/column.ts";
import { formatBytes, formatNumber, unknownText } from "#app/_ui/text/format.ts";
import { Time, useNow } from "#app/_ui/text/time.tsx";
import type { Destination } from "#core/backup/destinations/contract.ts";
import { describeHoldReason } from "#core/backup/destinations/names.ts";
import { formatCountWithNoun } from "#core/kernel/text/format-text.ts";
import { dayMs } from "#core/kernel/time/durations.ts";
import { notOffHostLabels } from "../_lib/copy-text.ts";
import css from "./destinations.module.css";

/** The first row, for the local archives. */
export type SnapkeepHostRow = {
  id: "host";
  folder: string;
  count: number | undefined;
  bytes: number | undefined;
  freeBytes: number | null;
};

export const isSnapkeepHostRow = (row: Destination | SnapkeepHostRow): row is SnapkeepHostRow =>
  "folder" in row;

type Props = { destination: Destination };

function createColumn(
  head: string,
  Cell: (props: Props) => ReactNode,
  renderHostCell: (host: SnapkeepHostRow) => ReactNode = () => null,
): TableColumn<Destination | SnapkeepHostRow> {
  return { head, cell: (row) => (isSnapkeepHostRow(row) ? renderHostCell(row) : <Cell destination={row} />) };
}

export const destinationColumns: readonly TableColumn<Destination | SnapkeepHostRow>[] = [
  {
    ...createColumn("Destination", DestinationName, ({ folder }) => (
      <Name icon={<IconDeviceFloppy aria-hidden />} location={folder}>
        <b className="med">Snapkeep host</b>
      </Name>
    )),
    rowHead: true,
  },
  createColumn("Copies of", Scope, () => "all datacenters"),
  createColumn("Good copies", GoodCopies, ({ count }) =>
    count === undefined ? unknownText : formatCountWithNoun(count, "archive"),
  ),
  createColumn("Size", Size, ({ bytes, freeBytes }) => (
    <>
      {formatBytes(bytes)}
      {freeBytes !== null && <small>{formatBytes(freeBytes, { digits: 0 })} free</small>}
    </>
  )),
  createColumn("Protection", Protection, () => "disk encryption unknown"),
  createColumn("Latest copy", LatestCopy),
  createColumn("Last verified", LastVerified),
];

type NameProps = {
  icon: ReactNode;
  location: string;
  service?: string | null;
  children: ReactNode;
};

function Name({ icon, location, service, children }: NameProps) {
  return (
    <div className={css.name}>
      {icon}
      <div className="grow">
        {children}
        <small className="t3 mono">{location}</small>
        {service && <small className="t3">at {service}</small>}
      </div>
    </div>
  );
}

function DestinationName({ destination: { name, kind, location, lostWith, enabled, hold } }: Props) {
  const Icon = kind === "folder" ? IconFolder : IconBucket;
  return (
    <Name icon={<Icon aria-hidden />} location={location?.address ?? unknownText} service={location?.service}>
      <b className="med">{name}</b>
      {!enabled && <b className="c-warn med"> Disabled</b>}
      {hold !== null && <b className="c-warn med"> {describeHoldReason(hold.reason)}</b>}
      {lostWith !== null && <small className="c-late">{notOffHostLabels[lostWith]}</small>}
    </Name>
  );
}

function GoodCopies({ destination: { counts } }: Props) {
  const total = counts.good + counts.waiting + counts.bad;
  return (
    <span className="tn">
      {formatNumber(counts.good)} of {formatNumber(total)}
      <span className={css.bar} aria-hidden>
        <i style={{ width: `${total === 0 ? 0 : (100 * counts.good) / total}%` }} />
      </span>
    </span>
  );
}

function Size({ destination: { bytes, counts } }: Props) {
  return (
    <>
      {formatBytes(bytes)}
      {counts.bad > 0 && <small className="c-bad">{formatNumber(counts.bad)} unusable</small>}
      {counts.waiting > 0 && <small className="t3">{formatNumber(counts.waiting)} waiting</small>}
    </>
  );
}

function LatestCopy({ destination: { copiedAt, hold } }: Props) {
  if (hold !== null) return <span className="t3">{unknownText}</span>;
  return copiedAt === null ? (
    <span className="t3">no copies yet</span>
  ) : (
    <span className="tn">
      <Time at={copiedAt} as="short" />
    </span>
  );
}

function Scope({ destination: { clusterId, datacenter } }: Props) {
  const { data } = useQuery(datacentersQuery);
  if (clusterId === null) return datacenter ?? "all datacenters";
  const clusterName = data?.datacenters.find((dc) => dc.clusterId === clusterId)?.clusterName ?? clusterId;
  return datacenter === null
    ? `all datacenters in ${clusterName}`
    : formatDatacenterLabel({ clusterId, clusterName, datacenter });
}

/** Whether the copies are encrypted, and until when they are locked. */
function Protection({ destination }: Props) {
  const { isSealed, placeFields, lockedUntil, unencrypted } = destination;
  const readable = unencrypted.copies + unencrypted.backupFiles;
  const { lockBy, lockDays = "0" } = placeFields;
  return (
    <>
      {isSealed ? "encrypted" : "not encrypted"}
      {readable > 0 && <small className="c-warn">except for {formatCountWithNoun(readable, "file")}</small>}
      {lockBy === "rules" && (
        <small>
          {lockedUntil === null ? (
            "locked while retained"
          ) : (
            <>
              locked until <Time at={lockedUntil} as="day" />
            </>
          )}
        </small>
      )}
      {lockBy !== "rules" && Number(lockDays) > 0 && (
        <small>locked for {formatCountWithNoun(Number(lockDays), "day")}</small>
      )}
    </>
  );
}

function LastVerified({ destination: { checkedAt, checkDays, hold } }: Props) {
  const now = useNow(3_600_000);
  if (hold !== null) return <span className="t3">{unknownText}</span>;
  if (checkedAt === null) return <span className="t3">not verified yet</span>;
  const days = Math.floor((now - Date.parse(checkedAt)) / dayMs);
  if (days <= checkDays)
    return (
      <>
        since <Time at={checkedAt} as="short" />
      </>
    );
  return <span className="c-warn">up to {days} days ago</span>;
}
