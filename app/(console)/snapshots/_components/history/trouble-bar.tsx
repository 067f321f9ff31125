"use client";

import { IconCircleX } from "@tabler/icons-react";
import { useQuery } from "@tanstack/react-query";
import { formatDatacenterLabel } from "#app/_client/datacenter-label.ts";
import { worstVerdictsQuery } from "#app/_client/verdict-queries.ts";
import { Link } from "#app/_ui/controls/link.tsx";
import { LocalTimes, WrittenAt } from "#app/_ui/text/local-times.tsx";
import { buildDatacenterHref } from "#core/platform/clusters/names.ts";
import classes from "./history-panel.module.css";

/** A datacenter that is down adds no rows, so the latest snapshots can all be green during an outage. */
export function TroubleBar() {
  const { data, dataUpdatedAt } = useQuery(worstVerdictsQuery);
  if (data?.summary.tone !== "bad") return null;
  const troubled = data.datacenters.filter(({ verdict }) => verdict.isInTrouble);
  const only = troubled.length === 1 && data.unreached.length === 0 ? troubled[0] : undefined;
  return (
    <section className={classes.trouble} aria-label="Trouble">
      <IconCircleX aria-hidden />
      <span className="grow trunc">
        <b className="med">
          <WrittenAt value={dataUpdatedAt}>
            <LocalTimes text={only?.verdict.headlineParts ?? data.summary.headline} />
          </WrittenAt>
        </b>{" "}
        {only === undefined && (
          <span className="t2 from-768">
            {troubled.map((dc) => `${formatDatacenterLabel(dc)}: ${dc.verdict.label}`).join(" · ")}
          </span>
        )}
      </span>
      <Link className="link" href={only === undefined ? "/" : buildDatacenterHref(only)}>
        Open
      </Link>
    </section>
  );
}
