"use client";

import { Button } from "@mantine/core";
import { IconBan, IconFlask2, IconRestore, IconUsers } from "@tabler/icons-react";
import { useRouter } from "next/navigation";
import { useEffect, useRef } from "react";
import { Link } from "#app/_ui/controls/link.tsx";
import { restoreSentence } from "#app/_ui/restores/restore-words.ts";
import { runDrillHash } from "#app/_ui/restores/run-drill-hash.ts";
import { ErrorNote } from "#app/_ui/status/error-panel.tsx";
import { useTimes } from "#app/_ui/text/time.tsx";
import { DrillProgress, type Proof } from "#app/(console)/drills/index.ts";

type Props = {
  facts: { id: string; takenAt: string };
  name: string;
  asks: boolean;
  isBlocked: boolean;
  missing: string | null;
  pending: boolean;
  proof: Proof;
  takesFocus: boolean;
  onRestore: () => void;
};

/** If the archive has no proof yet and a drill can run, the drill is the first button and the restore the second. */
export function RestoreButtons({
  facts,
  name,
  asks,
  isBlocked,
  missing,
  pending,
  proof,
  takesFocus,
  onRestore,
}: Props) {
  const times = useTimes();
  const router = useRouter();
  const back = useRef<HTMLButtonElement>(null);
  useEffect(() => {
    if (takesFocus) back.current?.focus({ preventScroll: true });
  }, [takesFocus]);
  // A page opened from a link has no history.
  const goBack = () => (window.history.length > 1 ? router.back() : router.push(`/snapshots/${facts.id}`));
  const Picture = isBlocked ? IconBan : asks ? IconUsers : IconRestore;
  const sentence = restoreSentence(name === "" ? "a datacenter" : name, facts.takenAt, times);
  const provesFirst = !isBlocked && (proof.isOffered || proof.running !== null);
  return (
    <div className="stack" style={{ gap: 8 }}>
      {provesFirst && <ProveFirst proof={proof} />}
      <Button
        size={provesFirst ? "sm" : "md"}
        fullWidth
        variant={provesFirst ? "danger-outline" : "danger"}
        leftSection={<Picture aria-hidden />}
        disabled={missing !== null}
        loading={pending}
        aria-describedby="restore-missing"
        onClick={onRestore}
      >
        {asks ? "Request approval" : sentence}
      </Button>
      <span id="restore-missing" className="fs12 t3" role="status">
        {missing ?? ""}
      </span>
      <div className="row">
        <Button ref={back} className="grow" onClick={goBack}>
          Back
        </Button>
        {!provesFirst && (
          <Button
            className="grow"
            component={Link}
            href={`/snapshots/${facts.id}${runDrillHash}`}
            leftSection={<IconFlask2 aria-hidden />}
          >
            Run drill…
          </Button>
        )}
      </div>
    </div>
  );
}

function ProveFirst({ proof }: { proof: Proof }) {
  if (proof.running !== null) return <DrillProgress row={proof.running} />;
  return (
    <>
      <Button
        size="md"
        fullWidth
        variant="primary"
        leftSection={<IconFlask2 aria-hidden />}
        loading={proof.isStarting}
        onClick={proof.start}
      >
        Run drill
      </Button>
      <p className="fs12 t3">
        A drill restores the snapshot into a temporary Consul server and shows the result here.
      </p>
      {proof.error !== null && <ErrorNote title="Could not start the drill." error={proof.error} />}
    </>
  );
}
