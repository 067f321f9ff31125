"use client";
import { useQuery } from "@tanstack/react-query";
import { createStateColumn } from "#app/_ui/lists/job-columns.tsx";
import { PagedTable } from "#app/_ui/lists/paged-table.tsx";
import { useListParams } from "#app/_ui/lists/use-list-params.ts";
import type { Column } from "#app/_ui/table/column.ts";
import { Ago, Time } from "#app/_ui/text/time.tsx";
import { pluralize } from "#core/kernel/words.ts";
import type { DeliveryPage } from "#core/monitoring/alerts/contract.ts";
import { toDeliveryBadge } from "../_lib/channel-words.ts";
import { deliveriesQuery } from "../queries.ts";

type Delivery = DeliveryPage["rows"][number];

/** The sent messages and their results. */
export function DeliveriesPanel() {
  const { cursor, toCursor } = useListParams();
  const { data } = useQuery(deliveriesQuery(cursor === null ? {} : { cursor }));
  if (data === undefined) return null;
  return (
    <PagedTable label="Notifications" page={data} cursor={cursor} onCursor={toCursor} columns={columns} />
  );
}

const kinds = {
  raised: "",
  repeated: "Reminder: ",
  resolved: "Resolved: ",
  test: "Test: ",
  snapshot: "",
  restore: "",
} as const;
const formatDeliveryTitle = ({ kind, title }: Delivery): string => `${kinds[kind]}${title}`;
const describeDeliveryDetails = ({ attempts, text }: Delivery): string =>
  [attempts > 1 ? `${pluralize(attempts, "attempt")}.` : "", text ?? ""].filter(Boolean).join(" ");

const columns: readonly Column<Delivery>[] = [
  createStateColumn(toDeliveryBadge),
  {
    head: "Sent",
    sorted: "descending",
    className: "tn",
    phone: "side",
    cell: ({ at }) => (
      <>
        <Time at={at} as="short" /> <Ago at={at} className="t3" />
      </>
    ),
  },
  { head: "Channel", phone: "title", cell: ({ channelName }) => channelName },
  { head: "Alert", wraps: true, phone: "line", cell: formatDeliveryTitle },
  { head: "Details", className: "t2", wraps: true, phone: "line", cell: describeDeliveryDetails },
];
