"use client";

import { IconArrowBackUp, IconEqual, IconHelpCircle, IconMinus, IconRestore } from "@tabler/icons-react";
import { useQuery } from "@tanstack/react-query";
import { datacentersQuery } from "#app/_client/cluster-queries.ts";
import { utcShort } from "#app/_ui/format-time.ts";
import { Glyph } from "#app/_ui/glyph.tsx";
import { GuardedButton } from "#app/_ui/guarded-button.tsx";
import { Panel } from "#app/_ui/panel.tsx";
import { useNow } from "#app/_ui/time.tsx";
import { ConfirmRemoval } from "#app/(console)/snapshots/index.ts";
import type { ChangesPage } from "#core/changes/contract.ts";
import { type ChangedPlace, type Span, spanWords } from "../_lib/changed-url.ts";
import { lossWords } from "../_lib/changed-words.ts";
import type { RestoreKeys } from "./use-restore-keys.ts";
import classes from "./what-changed.module.css";

type Props = { page: ChangesPage; place: ChangedPlace; since: Span; restore: RestoreKeys };

/** The most severe change in one sentence, and the action that helps. */
export function ChangedVerdict({ page: { missing, rows, waiting }, place, since, restore }: Props) {
  const now = useNow(60_000);
  const span = spanWords(since);
  const { data } = useQuery(datacentersQuery);
  const isHere = ({ clusterId, datacenter }: ChangedPlace) =>
    clusterId === place.clusterId && datacenter === place.datacenter;
  const here = data?.datacenters.find(isHere);
  const removal = here?.removal ?? null;
  if (missing === null || rows.length === 0) {
    const [title, detail] =
      rows.length > 0
        ? ["Missing keys are unknown", "The contents of the latest snapshot can't be read."]
        : waiting > 0
          ? ["The snapshots are being compared", "This takes some seconds."]
          : [`No snapshot of ${place.datacenter} in the last ${span}`, "Choose a longer time."];
    return (
      <Panel className={classes.verdict} aria-label="Summary">
        <Glyph tone="idle" icon={IconHelpCircle} />
        <div className="grow">
          <h2>{title}</h2>
          <p>{detail}</p>
        </div>
      </Panel>
    );
  }
  const words = lossWords(missing, { datacenter: place.datacenter, span, now });
  const isLoss = missing.keys > 0;
  const full = removal?.lastFull ?? null;
  const hasLostAcls = removal?.lost.includes("ACL records") === true;
  const fullWords = full === null ? "" : `The snapshot of ${utcShort(full.takenAt, now)} has them all.`;
  return (
    <Panel className={classes.verdict} aria-label="Summary">
      <Glyph
        {...(isLoss || removal !== null
          ? { tone: "bad", icon: IconMinus }
          : { tone: "idle", icon: IconEqual })}
      />
      <div className="grow">
        <h2>{removal === null ? words.title : `${place.datacenter} has lost ${removal.lost}`}</h2>
        <p>{removal === null || isLoss ? words.detail : fullWords}</p>
      </div>
      {here !== undefined && removal !== null && <ConfirmRemoval place={here} />}
      {full !== null && (
        <GuardedButton
          permission="restore.run"
          places={[place]}
          variant={isLoss || hasLostAcls ? "default" : "primary"}
          leftSection={<IconRestore aria-hidden />}
          href={`/restores/new?snapshot=${encodeURIComponent(full.id)}`}
        >
          Restore everything…
        </GuardedButton>
      )}
      {full !== null && hasLostAcls && (
        <GuardedButton
          permission="restore.run"
          places={[place]}
          variant={isLoss ? "default" : "primary"}
          leftSection={<IconArrowBackUp aria-hidden />}
          onClick={() => restore.restoreAcls(full.id)}
        >
          Restore ACL records…
        </GuardedButton>
      )}
      {isLoss && (
        <GuardedButton
          permission="restore.run"
          places={[place]}
          reason={restore.reason}
          variant="primary"
          leftSection={<IconArrowBackUp aria-hidden />}
          onClick={restore.restore}
        >
          Restore keys…
        </GuardedButton>
      )}
    </Panel>
  );
}
