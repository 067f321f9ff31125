import { FactList } from "#app/_ui/layout/facts.tsx";
import { Panel, PanelHeader } from "#app/_ui/layout/panel.tsx";
import layout from "#app/_ui/restores/restore-page.module.css";
import { StateBadge } from "#app/_ui/status/state-badge.tsx";
import { Time } from "#app/_ui/text/time.tsx";
import type { RestoreDetail } from "#core/restore/full/contract.ts";

const badges = {
  approved: { state: "ok", word: "Approved" },
  declined: { state: "declined", word: "Declined" },
  withdrawn: { state: "cancelled", word: "Withdrawn" },
  expired: { state: "expired", word: "Expired" },
  outdated: { state: "expired", word: "Outdated" },
} as const;

/** How the request for a restore has ended. */
export function ApprovalPanel({ row: { approval } }: { row: RestoreDetail }) {
  if (approval === null || approval.state === "waiting") return null;
  return (
    <Panel aria-label="Approval">
      <PanelHeader title="Approval" actions={<StateBadge {...badges[approval.state]} />} />
      <FactList
        className={layout.facts}
        facts={[
          ...(approval.byName === null ? [] : [{ label: "By", value: approval.byName }]),
          { label: "Time", value: <Time at={approval.at ?? approval.expiresAt} /> },
        ]}
      />
    </Panel>
  );
}
