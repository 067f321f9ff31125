"use client";

import { useQuery } from "@tanstack/react-query";
import { datacentersQuery } from "#app/_client/shared-data/cluster-queries.ts";
import { formatDatacenterLabel } from "#app/_client/shared-data/datacenter-label.ts";
import { LeaderText } from "#app/_ui/clusters/leader-text.tsx";
import { FactList } from "#app/_ui/layout/facts.tsx";
import { Panel, PanelHeader } from "#app/_ui/layout/panel.tsx";
import layout from "#app/_ui/restores/restore-page.module.css";
import { formatNumber, unknownText } from "#app/_ui/text/format.ts";
import { Time } from "#app/_ui/text/time.tsx";
import { isSameScope } from "#core/kernel/operations/scope.ts";
import { describeLeader } from "#core/platform/clusters/names.ts";
import type { RestoreDetail } from "#core/restore/full/contract.ts";

/** The current state of the target, independent of the restore. */
export function TargetStatePanel({ row }: { row: RestoreDetail }) {
  const { data } = useQuery(datacentersQuery);
  const health = data?.datacenters.find((dc) => isSameScope(dc, row));
  if (!health) return null;
  const servers =
    health.serversTotal === null
      ? unknownText
      : `${health.serversHealthy ?? "?"}/${health.serversTotal} healthy`;
  return (
    <Panel>
      <PanelHeader
        title={`Current state of ${formatDatacenterLabel(row)}`}
        actions={
          health.checkedAt !== null && (
            <span className="t3 fs12">
              checked <Time at={health.checkedAt} />
            </span>
          )
        }
      />
      <FactList
        className={layout.facts}
        facts={[
          {
            label: "Leader",
            value:
              health.state === "ok" ? (
                <span className="mono">{describeLeader(health)}</span>
              ) : (
                <LeaderText health={health} />
              ),
          },
          { label: "Servers", value: <span className="tn">{servers}</span> },
          { label: "Raft index", value: <span className="tn">{formatNumber(health.raftIndex)}</span> },
        ]}
      />
    </Panel>
  );
}
